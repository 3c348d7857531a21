package io.otedama.ledger;

import io.otedama.chain.Hash256;
import io.otedama.chain.Work;
import io.otedama.internal.ByteArrays;
import io.otedama.internal.LittleEndian;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Serialises ledger state into a growing little-endian buffer. Equal state always gives equal bytes. Not thread-safe.
 */
public final class StateWriter {
    private static final int FIRST_PART_BYTES = 4_096;

    /** Bytes are collected in parts of at most this size, so that growing copies nothing. */
    private static final int MAX_PART_BYTES = 65_536;

    private final List<byte[]> parts = new ArrayList<>();
    private final Consumer<ByteBuffer> sink;
    private ByteBuffer buffer = LittleEndian.bytes(FIRST_PART_BYTES);
    private int flushedBytes;

    /** Creates an empty writer, which grows as needed. */
    public StateWriter() {
        sink = part -> parts.add(ByteArrays.take(part, part.remaining()));
    }

    private StateWriter(Consumer<ByteBuffer> sink) {
        this.sink = sink;
    }

    /** Passes the state to the sink in parts, which are valid only during each call, and returns its length. */
    static int stream(Consumer<StateWriter> state, Consumer<ByteBuffer> sink) {
        StateWriter out = new StateWriter(sink);
        state.accept(out);
        out.flush();
        return out.flushedBytes;
    }

    /** Appends the value as 4 bytes. */
    public StateWriter putInt(int value) {
        ensureCapacity(Integer.BYTES).putInt(value);
        return this;
    }

    /** Appends the value as 8 bytes. */
    public StateWriter putLong(long value) {
        ensureCapacity(Long.BYTES).putLong(value);
        return this;
    }

    /** Appends the value as one byte. */
    public StateWriter putBoolean(boolean value) {
        ensureCapacity(1).put(value ? (byte) 1 : 0);
        return this;
    }

    /** Writes an ASCII string, prefixed with its length. */
    public StateWriter putText(String text) {
        return putBytes(text.getBytes(StandardCharsets.US_ASCII));
    }

    /** Writes a byte array, prefixed with its length. */
    public StateWriter putBytes(byte[] bytes) {
        putInt(bytes.length);
        for (int done = 0; done < bytes.length; ) {
            int length = Math.min(bytes.length - done, ensureCapacity(1).remaining());
            buffer.put(bytes, done, length);
            done += length;
        }
        return this;
    }

    /** Appends the hash's 32 bytes, in internal order. */
    public StateWriter putHash(Hash256 hash) {
        ensureCapacity(Hash256.BYTES).put(hash.toBytes());
        return this;
    }

    /** Appends the work as 16 bytes. */
    public StateWriter putWork(Work work) {
        return putLong(work.hi()).putLong(work.lo());
    }

    /** Appends a signed integer of any size, preceded by its length. */
    public StateWriter putBigInteger(BigInteger value) {
        return putBytes(value.toByteArray());
    }

    /** Writes the number of elements, then each element with {@code write}. */
    public <T> StateWriter putAll(Collection<T> all, Consumer<T> write) {
        putInt(all.size());
        all.forEach(write);
        return this;
    }

    /** Like {@link #putAll(Collection, Consumer)}, for a map's entries in iteration order. */
    public <K, V> StateWriter putAll(Map<K, V> all, BiConsumer<K, V> write) {
        putInt(all.size());
        all.forEach(write);
        return this;
    }

    /** Returns a copy of the bytes written so far. */
    public byte[] toBytes() {
        ByteBuffer all = ByteBuffer.allocate(Math.addExact(flushedBytes, buffer.position()));
        parts.forEach(all::put);
        return all.put(flushedBytes, buffer, 0, buffer.position()).array();
    }

    private ByteBuffer ensureCapacity(int bytes) {
        if (buffer.remaining() < bytes) {
            flush();
            if (buffer.capacity() < MAX_PART_BYTES) {
                buffer = LittleEndian.bytes(2 * buffer.capacity());
            }
        }
        return buffer;
    }

    private void flush() {
        flushedBytes = Math.addExact(flushedBytes, buffer.position());
        sink.accept(buffer.flip());
        buffer.clear();
    }
}
