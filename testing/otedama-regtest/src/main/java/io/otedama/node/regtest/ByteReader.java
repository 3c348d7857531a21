package io.otedama.node.regtest;

import io.otedama.chain.CompactSize;
import io.otedama.internal.ByteArrays;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Reads the parts of Bitcoin's serialization that {@link ByteBuffer} lacks. Each count is checked against the remaining
 * bytes first, so a false count cannot cause a large allocation.
 */
final class ByteReader {
    private ByteReader() {}

    /**
     * Parses the whole array as one value.
     *
     * @param what the name of the value, for error messages
     * @throws IllegalArgumentException if it is malformed or followed by extra bytes
     */
    static <T> T parseAll(byte[] bytes, String what, Function<ByteBuffer, T> reader) {
        ByteBuffer in = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        try {
            T value = reader.apply(in);
            if (in.hasRemaining()) {
                throw new IllegalArgumentException(in.remaining() + " bytes after the " + what);
            }
            return value;
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("the " + what + " is longer than its " + bytes.length + " bytes", e);
        }
    }

    static byte[] varBytes(ByteBuffer in) {
        return ByteArrays.take(in, count(in, 1));
    }

    /** Reads a count, then that many items of at least {@code itemBytes} each. */
    static <T> List<T> list(ByteBuffer in, int itemBytes, Function<ByteBuffer, T> item) {
        List<T> items = new ArrayList<>();
        for (int remaining = count(in, itemBytes); remaining > 0; remaining--) {
            items.add(item.apply(in));
        }
        return items;
    }

    /**
     * Reads a CompactSize count that fits the remaining data. Minimal encoding is checked here too, because the regtest
     * chain serves as an independent check of the pool's core.
     */
    private static int count(ByteBuffer in, int itemBytes) {
        int start = in.position();
        long value = CompactSize.read(in);
        boolean isMinimal = in.position() - start == CompactSize.size(value);
        if (!isMinimal || value < 0 || value > in.remaining() / itemBytes) {
            throw new IllegalArgumentException(
                    "count " + value + " exceeds the remaining data, at " + itemBytes + " or more bytes per item");
        }
        return (int) value;
    }
}
