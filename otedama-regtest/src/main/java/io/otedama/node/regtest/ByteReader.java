package io.otedama.node.regtest;

import io.otedama.chain.CompactSize;
import io.otedama.chain.Hash256;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Reads Bitcoin's serialisation. No count is believed before the bytes for it are there, so a lying count costs nothing.
 */
final class ByteReader {
    private final byte[] bytes;
    private final ByteBuffer in;

    ByteReader(byte[] bytes) {
        this.bytes = bytes;
        this.in = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    int remaining() {
        return in.remaining();
    }

    int readByte() {
        need(1);
        return in.get() & 0xff;
    }

    /** The byte that many places ahead, which stays unread; -1 beyond the end. */
    int peek(int ahead) {
        int at = in.position() + ahead;
        return at < bytes.length ? bytes[at] & 0xff : -1;
    }

    int readInt() {
        need(Integer.BYTES);
        return in.getInt();
    }

    long readLong() {
        need(Long.BYTES);
        return in.getLong();
    }

    Hash256 readHash() {
        return Hash256.ofInternal(readBytes(Hash256.BYTES));
    }

    byte[] readBytes(int length) {
        need(length);
        byte[] out = new byte[length];
        in.get(out);
        return out;
    }

    byte[] readVarBytes() {
        return readBytes(readCount(1));
    }

    /**
     * A CompactSize that announces items of at least {@code itemBytes} each.
     *
     * @throws IllegalArgumentException when it is not in its shortest form or the items cannot be there
     */
    int readCount(int itemBytes) {
        try {
            int start = in.position();
            long value = CompactSize.read(in);
            boolean isShortest = in.position() - start == CompactSize.size(value);
            if (!isShortest || value < 0 || value > in.remaining() / itemBytes) {
                throw new IllegalArgumentException("count " + value + " of at least " + itemBytes + " bytes each");
            }
            return (int) value;
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("ends within a count");
        }
    }

    /** A count, then so many items of at least {@code itemBytes} each. */
    <T> List<T> readList(int itemBytes, Supplier<T> item) {
        List<T> items = new ArrayList<>();
        for (int left = readCount(itemBytes); left > 0; left--) {
            items.add(item.get());
        }
        return items;
    }

    private void need(int length) {
        if (in.remaining() < length) {
            throw new IllegalArgumentException(length + " bytes wanted, " + in.remaining() + " left");
        }
    }
}
