package io.otedama.stratum.firmware;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.chain.Target;
import io.otedama.internal.Sha256;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.security.DigestException;
import java.security.MessageDigest;

/** A miner's block header and the search through its nonces. */
final class NonceSearch {
    private static final int SHA_BLOCK = 64;
    private static final int MAX_HASHES = 50_000_000;

    private final byte[] header;
    private final byte[] hash = new byte[Hash256.BYTES];
    private final MessageDigest midstate = Sha256.digest();
    private final MessageDigest secondRound = Sha256.digest();

    NonceSearch(int version, Hash256 previous, Hash256 root, long time, int bits) {
        header = new BlockHeader(version, previous, root, (int) time, bits, 0).toBytes();
        // The first SHA-256 block does not contain the nonce, so this third of the work is done only once.
        midstate.update(header, 0, SHA_BLOCK);
    }

    /**
     * Returns the first nonce, starting at {@code from}, whose hash meets the target; or misses it, if
     * {@code meetsTarget} is false.
     */
    int search(int from, Target target, boolean meetsTarget) {
        ByteBuffer fields = ByteBuffer.wrap(header).order(ByteOrder.LITTLE_ENDIAN);
        for (int nonce = from; nonce - from < MAX_HASHES; nonce++) {
            fields.putInt(BlockHeader.NONCE_OFFSET, nonce);
            hash();
            if (target.isMetBy(hash, 0) == meetsTarget) {
                return nonce;
            }
        }
        throw new IllegalStateException("no share at " + target);
    }

    private void hash() {
        try {
            MessageDigest firstRound = (MessageDigest) midstate.clone();
            firstRound.update(header, SHA_BLOCK, header.length - SHA_BLOCK);
            firstRound.digest(hash, 0, hash.length);
            secondRound.update(hash);
            secondRound.digest(hash, 0, hash.length);
        } catch (CloneNotSupportedException | DigestException e) {
            throw new IllegalStateException("the JDK's SHA-256 can be copied", e);
        }
    }
}
