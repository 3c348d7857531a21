package io.otedama.p2p.wire;

import io.otedama.chain.Hash256;
import io.otedama.chain.TemplateTransaction;
import io.otedama.internal.ByteArrays;
import io.otedama.internal.Sha256;
import java.security.MessageDigest;
import java.util.List;

/**
 * Computes the six-byte IDs that stand for transactions in a compact block: the first bytes of SHA-256(block hash,
 * wtxid). Collisions cannot be prepared before the block is found.
 */
public final class ShortIds {
    /** The size of a short ID. */
    public static final int BYTES = 6;

    private final MessageDigest digest;
    private final byte[] block;
    private final byte[] buffer = new byte[Hash256.BYTES];

    /** Creates the ID generator for one block's transactions. */
    public ShortIds(Hash256 block) {
        this.digest = Sha256.digest();
        this.block = block.toBytes();
    }

    /** Returns a transaction's short ID as a number. */
    public long of(Hash256 wtxid) {
        digest.update(block);
        wtxid.writeTo(buffer, 0);
        return read(digest.digest(buffer), 0);
    }

    /** Reads the short ID at an offset. */
    public static long read(byte[] bytes, int offset) {
        return ByteArrays.bigEndian(bytes, offset, BYTES);
    }

    /** Returns the concatenated short IDs of a block's transactions. */
    static byte[] of(Hash256 block, List<TemplateTransaction> transactions) {
        ShortIds ids = new ShortIds(block);
        byte[] out = new byte[BYTES * transactions.size()];
        for (int i = 0; i < transactions.size(); i++) {
            ByteArrays.putBigEndian(
                    out, i * BYTES, BYTES, ids.of(transactions.get(i).wtxid()));
        }
        return out;
    }
}
