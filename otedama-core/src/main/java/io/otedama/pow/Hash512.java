package io.otedama.pow;

/** A hash function with 512-bit output. Implementations are not thread-safe. */
interface Hash512 {
    /** Size of a result. */
    int BYTES = 64;

    /**
     * @param length at least 1
     * @param out {@value #BYTES} bytes, which may be {@code in}
     */
    void hash(byte[] in, int offset, int length, byte[] out);
}
