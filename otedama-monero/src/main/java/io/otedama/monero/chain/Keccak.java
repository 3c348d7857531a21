package io.otedama.monero.chain;

import org.bouncycastle.crypto.digests.KeccakDigest;

/** The original Keccak-256, which Monero uses for ids and checksums. Its padding differs from SHA3-256's. */
final class Keccak {
    static final int BYTES = 32;

    private Keccak() {}

    /** Hashes the concatenation of the parts. */
    static byte[] hash(byte[]... parts) {
        KeccakDigest digest = new KeccakDigest(BYTES * Byte.SIZE);
        for (byte[] part : parts) {
            digest.update(part, 0, part.length);
        }
        byte[] hash = new byte[BYTES];
        digest.doFinal(hash, 0);
        return hash;
    }
}
