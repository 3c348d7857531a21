package io.otedama.activity;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Stores the numbered segments of an activity log. Callers serialise their changes. */
interface Segments {
    /** Returns the numbers in ascending order. */
    List<Long> numbers() throws IOException;

    long size(long number) throws IOException;

    /** Returns no bytes for a segment that has been deleted. */
    byte[] read(long number) throws IOException;

    /** Appends a line to a segment, which it creates if necessary, and returns the line's offset. */
    long append(long number, byte[] line, boolean fsync) throws IOException;

    void delete(long number) throws IOException;

    /** The segments of a pool without a data directory. */
    final class InMemory implements Segments {
        private final Map<Long, ByteArrayOutputStream> segments = new TreeMap<>();

        @Override
        public List<Long> numbers() {
            return List.copyOf(segments.keySet());
        }

        @Override
        public long size(long number) {
            return segments.getOrDefault(number, new ByteArrayOutputStream()).size();
        }

        @Override
        public byte[] read(long number) {
            return segments.getOrDefault(number, new ByteArrayOutputStream()).toByteArray();
        }

        @Override
        public long append(long number, byte[] line, boolean fsync) {
            long offset = size(number);
            segments.computeIfAbsent(number, absent -> new ByteArrayOutputStream())
                    .writeBytes(line);
            return offset;
        }

        @Override
        public void delete(long number) {
            segments.remove(number);
        }
    }
}
