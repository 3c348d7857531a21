package io.otedama.internal;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.random.RandomGenerator;

/** Byte array utilities: concatenation, big-endian integers and bounds-checked reads. */
public final class ByteArrays {
    private ByteArrays() {}

    /** Concatenates the parts into a new array. */
    public static byte[] concat(byte[]... parts) {
        int length = 0;
        for (byte[] part : parts) {
            length += part.length;
        }
        ByteBuffer whole = ByteBuffer.allocate(length);
        for (byte[] part : parts) {
            whole.put(part);
        }
        return whole.array();
    }

    /** Writes the low {@code length} bytes of a value, up to eight, in big-endian order. */
    public static void putBigEndian(byte[] bytes, int offset, int length, long value) {
        for (int i = 0; i < length; i++) {
            bytes[offset + i] = (byte) (value >>> (8 * (length - 1 - i)));
        }
    }

    /** Reads a big-endian value of up to eight bytes. */
    public static long bigEndian(byte[] bytes, int offset, int length) {
        long value = 0;
        for (int i = 0; i < length; i++) {
            value = value << 8 | (bytes[offset + i] & 0xff);
        }
        return value;
    }

    /**
     * Reads the next bytes of a buffer.
     *
     * @param count unsigned, and may come from untrusted input
     * @throws BufferUnderflowException if fewer bytes remain
     */
    public static byte[] take(ByteBuffer from, long count) {
        if (Long.compareUnsigned(count, from.remaining()) > 0) {
            throw new BufferUnderflowException();
        }
        byte[] taken = new byte[(int) count];
        from.get(taken);
        return taken;
    }

    /** Returns {@code count} random bytes. */
    public static byte[] random(RandomGenerator from, int count) {
        byte[] bytes = new byte[count];
        from.nextBytes(bytes);
        return bytes;
    }
}
