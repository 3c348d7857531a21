package io.otedama.monero.chain;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;

/** Monero's variable-length integers: seven bits per byte, least significant first. */
final class VarInt {
    private VarInt() {}

    /**
     * @throws IllegalArgumentException if the number has more than 64 bits
     * @throws java.nio.BufferUnderflowException if the buffer ends within it
     */
    static long read(ByteBuffer in) {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            byte next = in.get();
            value |= (long) (next & 0x7f) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw new IllegalArgumentException("a varint has more than 64 bits");
    }

    static byte[] encode(long value) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        long rest = value;
        while ((rest & ~0x7fL) != 0) {
            out.write((int) (rest & 0x7f) | 0x80);
            rest >>>= 7;
        }
        out.write((int) rest);
        return out.toByteArray();
    }
}
