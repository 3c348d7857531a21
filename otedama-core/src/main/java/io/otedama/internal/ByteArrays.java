package io.otedama.internal;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.random.RandomGenerator;

/** Byte array utilities: concatenation, big-endian integers and bounds-checked reads. */
public final class ByteArrays {
    private ByteArrays() {}

    /** A new array with all the parts, one after the other. */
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

    /** The lowest bytes of a number, up to eight, the most significant first. */
    public static void putBigEndian(byte[] bytes, int offset, int length, long value) {
        for (int i = 0; i < length; i++) {
            bytes[offset + i] = (byte) (value >>> (8 * (length - 1 - i)));
        }
    }

    /** The number in up to eight bytes, the most significant first. */
    public static long bigEndian(byte[] bytes, int offset, int length) {
        long value = 0;
        for (int i = 0; i < length; i++) {
            value = value << 8 | (bytes[offset + i] & 0xff);
        }
        return value;
    }

    /**
     * The next bytes of a buffer.
     *
     * @param count as a stranger may have written it, unsigned
     * @throws BufferUnderflowException when there are fewer
     */
    public static byte[] take(ByteBuffer from, long count) {
        if (Long.compareUnsigned(count, from.remaining()) > 0) {
            throw new BufferUnderflowException();
        }
        byte[] taken = new byte[(int) count];
        from.get(taken);
        return taken;
    }

    /** So many bytes from a generator. */
    public static byte[] random(RandomGenerator from, int count) {
        byte[] bytes = new byte[count];
        from.nextBytes(bytes);
        return bytes;
    }
}
