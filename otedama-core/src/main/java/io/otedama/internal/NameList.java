package io.otedama.internal;

import java.nio.charset.StandardCharsets;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.Objects;
import java.util.RandomAccess;

/**
 * An append-only list of names that costs their UTF-8 bytes and four more for each. {@link #get} creates a string, so it is
 * not for the path of a share. Not thread-safe.
 */
public final class NameList extends AbstractList<String> implements RandomAccess {
    private static final int CHUNK_BITS = 14;
    private static final int CHUNK_BYTES = 1 << CHUNK_BITS;
    private static final int MIN_BYTES = 256;

    /** The position after each name, in the concatenation of the chunks. */
    private final IntColumn ends;

    private byte[][] chunks;
    private int size;

    public NameList() {
        this(new IntColumn(), new byte[][] {new byte[MIN_BYTES]}, 0);
    }

    private NameList(IntColumn ends, byte[][] chunks, int size) {
        this.ends = ends;
        this.chunks = chunks;
        this.size = size;
    }

    /** Appends a name and returns its index. */
    public int append(String name) {
        byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
        int start = start(size);
        ends.set(size, Math.addExact(start, bytes.length));
        for (int done = 0; done < bytes.length; ) {
            int offset = (start + done) & (CHUNK_BYTES - 1);
            int length = Math.min(bytes.length - done, CHUNK_BYTES - offset);
            System.arraycopy(bytes, done, chunk((start + done) >>> CHUNK_BITS, offset + length), offset, length);
            done += length;
        }
        return size++;
    }

    private byte[] chunk(int number, int minLength) {
        if (number == chunks.length) {
            chunks = Arrays.copyOf(chunks, 2 * number);
        }
        if (chunks[number] == null) {
            chunks[number] = new byte[CHUNK_BYTES];
        } else if (chunks[number].length < minLength) {
            chunks[number] = Arrays.copyOf(chunks[number], Math.min(CHUNK_BYTES, 2 * minLength));
        }
        return chunks[number];
    }

    @Override
    public String get(int index) {
        int start = start(Objects.checkIndex(index, size));
        byte[] bytes = new byte[ends.get(index) - start];
        for (int done = 0; done < bytes.length; ) {
            int offset = (start + done) & (CHUNK_BYTES - 1);
            int length = Math.min(bytes.length - done, CHUNK_BYTES - offset);
            System.arraycopy(chunks[(start + done) >>> CHUNK_BITS], offset, bytes, done, length);
            done += length;
        }
        return new String(bytes, StandardCharsets.UTF_8);
    }

    /** Orders two names as {@link String#compareTo} does. Allocates nothing if they are ASCII. */
    public int compare(int first, int second) {
        int a = start(Objects.checkIndex(first, size));
        int b = start(Objects.checkIndex(second, size));
        int endA = ends.get(first);
        int endB = ends.get(second);
        for (; a < endA && b < endB; a++, b++) {
            int byteA = byteAt(a);
            int byteB = byteAt(b);
            if (byteA != byteB) {
                return (byteA | byteB) < 0 ? get(first).compareTo(get(second)) : byteA - byteB;
            }
        }
        return (endA - a) - (endB - b);
    }

    @Override
    public int size() {
        return size;
    }

    /** Returns the names so far without copying their bytes. Any thread may read the result, and none may append to it. */
    public NameList share() {
        return new NameList(ends.share(), chunks.clone(), size);
    }

    private int start(int index) {
        return index == 0 ? 0 : ends.get(index - 1);
    }

    private byte byteAt(int position) {
        return chunks[position >>> CHUNK_BITS][position & (CHUNK_BYTES - 1)];
    }
}
