package io.otedama.pow;

import io.otedama.internal.LittleEndian;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * The base class of block-oriented hash functions. It splits the message into blocks and pads the last one with a
 * marker byte, leaving room for a trailer that the subclass writes.
 */
abstract class PaddedHash implements Hash512 {
    static final VarHandle INTS = LittleEndian.INTS;
    static final VarHandle LONGS = LittleEndian.LONGS;
    static final VarHandle BIG_INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
    static final VarHandle BIG_LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private final byte[] block;
    private final byte paddingMarker;
    private final int trailerBytes;

    /**
     * @param paddingMarker the first padding byte after the message
     * @param trailerBytes the number of bytes that must remain free after it in the last block
     */
    PaddedHash(int blockBytes, int paddingMarker, int trailerBytes) {
        this.block = new byte[blockBytes];
        this.paddingMarker = (byte) paddingMarker;
        this.trailerBytes = trailerBytes;
    }

    @Override
    public final void hash(byte[] in, int offset, int length, byte[] out) {
        reset();
        int done = 0;
        for (; length - done >= block.length; done += block.length) {
            System.arraycopy(in, offset + done, block, 0, block.length);
            compress(block, 8L * (done + block.length));
        }
        int remaining = length - done;
        Arrays.fill(block, (byte) 0);
        System.arraycopy(in, offset + done, block, 0, remaining);
        block[remaining] = paddingMarker;
        long bits = remaining == 0 ? 0 : 8L * length;
        if (remaining + 1 + trailerBytes > block.length) {
            compress(block, bits);
            Arrays.fill(block, (byte) 0);
            bits = 0;
        }
        finish(block, bits, 8L * length, out);
    }

    /** Resets the state for a new message. */
    abstract void reset();

    /**
     * Compresses one block.
     *
     * @param bits the number of message bits up to the end of this block; 0 if the block contains none
     */
    abstract void compress(byte[] last, long bits);

    /**
     * Writes the trailer into the last block, compresses it and writes the digest.
     *
     * @param bits as for {@link #compress}
     * @param length the message length in bits
     */
    abstract void finish(byte[] last, long bits, long length, byte[] out);
}
