package io.otedama.pow;

/** A hash function with 512-bit output. Implementations are not thread-safe. */
interface Hash512 {
    /** The digest size in bytes. */
    int BYTES = 64;

    /**
     * Hashes a message.
     *
     * @param length at least 1
     * @param out receives the {@value #BYTES}-byte digest; may be the same array as {@code in}
     */
    void hash(byte[] in, int offset, int length, byte[] out);
}
