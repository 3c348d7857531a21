package io.otedama.storage.journal;

import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import io.otedama.spi.ShareRecord;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * Splits the records of one archive block into columns of similar values, which compress well. {@link Reader}
 * reassembles the records. Not thread-safe.
 *
 * <pre>
 *   RUNS         the number of shares before each non-share record, and after the last one
 *   RECORDS      the non-share records, unchanged
 *   TIME         each share's time, as a delta from the previous share
 *   WORKER       the lowest byte of the worker id
 *   WORKER_HIGH  its remaining bytes
 *   HASH_LENGTH  the length of the hash without its trailing zero bytes
 *   HASH         the hash without those bytes
 *   CHANGES      flags for the values that are present in CHANGED
 *   CHANGED      JOB: a delta from the previous share; BITS, if they differ from the previous share's; FLAGS, if any;
 *                TARGET: its index in TARGETS, if it differs from that of the worker's last share
 *   TARGETS      each distinct pair of work and difficulty, encoded as in a record
 * </pre>
 *
 * <p>Offsets are those of {@link ShareRecord} format 1, which never change. A share in any other format is stored
 * whole.
 */
final class ArchiveColumns {
    static final int RUNS = 0;
    static final int RECORDS = 1;
    static final int TIME = 2;
    static final int WORKER = 3;
    static final int WORKER_HIGH = 4;
    static final int HASH_LENGTH = 5;
    static final int HASH = 6;
    static final int CHANGES = 7;
    static final int CHANGED = 8;
    static final int TARGETS = 9;
    static final int COUNT = 10;

    /** The size of the table of column lengths at the start of a block. */
    static final int LENGTHS_BYTES = Integer.BYTES * COUNT;

    private static final int JOB = 1;
    private static final int BITS = 2;
    private static final int FLAGS = 4;
    private static final int TARGET = 8;

    private static final int TIME_OFFSET = 16;
    private static final int JOB_OFFSET = 24;
    private static final int WORKER_OFFSET = 32;
    private static final int FLAGS_OFFSET = 36;
    private static final int HASH_OFFSET = 40;
    private static final int HASH_BYTES = 32;
    private static final int TARGET_OFFSET = 72;
    private static final int TARGET_BYTES = 28;
    private static final int BITS_OFFSET = 100;

    /** The length, type and format fields of a share record, read as one {@code long}. */
    private static final long SHARE_PREFIX = ShareRecord.BYTES | (long) RecordType.SHARE.code() << 32 | 1L << 40;

    private static final int WORKER_SLOTS = 1 << 16;

    private final Column[] columns = new Column[COUNT];

    /**
     * The index of each worker's last target, or 0 if it has none. Workers whose IDs have the same low 16 bits share a
     * slot.
     */
    private final int[] lastTargets = new int[WORKER_SLOTS];

    private final Map<ByteBuffer, Integer> targets = new HashMap<>();
    private final ByteBuffer target = ByteBuffer.allocate(TARGET_BYTES);
    private final RecordView other = new RecordView();
    private long shareRunLength;
    private long lastMillis;
    private long lastJob;
    private int lastBits;

    ArchiveColumns() {
        Arrays.setAll(columns, i -> new Column());
    }

    private static int slotOf(int worker) {
        return worker & WORKER_SLOTS - 1;
    }

    /** Returns the offset in a block at which the share columns start. */
    static int sharesOffset(byte[] block) {
        ByteBuffer lengths = ByteBuffer.wrap(block).order(ByteOrder.LITTLE_ENDIAN);
        return LENGTHS_BYTES + lengths.getInt(Integer.BYTES * RUNS) + lengths.getInt(Integer.BYTES * RECORDS);
    }

    /** Adds a record and returns whether it was a share. */
    boolean add(ByteBuffer bytes, int offset) {
        if (bytes.getLong(offset) == SHARE_PREFIX) {
            addShare(bytes, offset);
            shareRunLength++;
            return true;
        }
        columns[RUNS].putVarint(shareRunLength);
        shareRunLength = 0;
        columns[RECORDS].put(bytes, offset, other.wrap(bytes, offset).length());
        return false;
    }

    private void addShare(ByteBuffer bytes, int offset) {
        long millis = bytes.getLong(offset + TIME_OFFSET);
        columns[TIME].putSignedVarint(millis - lastMillis);
        lastMillis = millis;
        int worker = bytes.getInt(offset + WORKER_OFFSET);
        columns[WORKER].put(worker);
        columns[WORKER_HIGH].putVarint(worker >>> Byte.SIZE);
        int length = HASH_BYTES;
        while (length > 0 && bytes.get(offset + HASH_OFFSET + length - 1) == 0) {
            length--;
        }
        columns[HASH_LENGTH].put(length);
        columns[HASH].put(bytes, offset + HASH_OFFSET, length);
        columns[CHANGES].put(
                encodeChanges(bytes, offset) | encodeTarget(bytes, offset + TARGET_OFFSET, slotOf(worker)));
    }

    private int encodeChanges(ByteBuffer bytes, int offset) {
        int changes = 0;
        long job = bytes.getLong(offset + JOB_OFFSET);
        if (job != lastJob) {
            changes |= JOB;
            columns[CHANGED].putSignedVarint(job - lastJob);
            lastJob = job;
        }
        int bits = bytes.getInt(offset + BITS_OFFSET);
        if (bits != lastBits) {
            changes |= BITS;
            columns[CHANGED].putVarint(Integer.toUnsignedLong(bits));
            lastBits = bits;
        }
        int flags = bytes.getInt(offset + FLAGS_OFFSET);
        if (flags != 0) {
            changes |= FLAGS;
            columns[CHANGED].putVarint(Integer.toUnsignedLong(flags));
        }
        return changes;
    }

    private int encodeTarget(ByteBuffer bytes, int offset, int slot) {
        target.put(0, bytes, offset, TARGET_BYTES);
        Integer targetIndex = targets.get(target);
        if (targetIndex == null) {
            targetIndex = targets.size() + 1;
            targets.put(ByteBuffer.allocate(TARGET_BYTES).put(0, target, 0, TARGET_BYTES), targetIndex);
            columns[TARGETS].put(bytes, offset, TARGET_BYTES);
        }
        if (targetIndex == lastTargets[slot]) {
            return 0;
        }
        lastTargets[slot] = targetIndex;
        columns[CHANGED].putVarint(targetIndex);
        return TARGET;
    }

    /** Returns the approximate size of all columns so far, in bytes. */
    int size() {
        int size = LENGTHS_BYTES;
        for (Column column : columns) {
            size += column.length();
        }
        return size;
    }

    /**
     * Returns the block of all records added since the last call (the length of each column, then the columns) and
     * resets the columns.
     */
    byte[] drainBlock() {
        columns[RUNS].putVarint(shareRunLength);
        ByteBuffer buffer = ByteBuffer.allocate(size()).order(ByteOrder.LITTLE_ENDIAN);
        for (Column column : columns) {
            buffer.putInt(column.length());
        }
        for (Column column : columns) {
            column.moveTo(buffer);
        }
        Arrays.fill(lastTargets, 0);
        targets.clear();
        shareRunLength = 0;
        lastMillis = 0;
        lastJob = 0;
        lastBits = 0;
        return buffer.array();
    }

    /**
     * Reassembles the records of one block from its columns. Not thread-safe. Malformed input causes an unchecked
     * exception.
     */
    static final class Reader {
        private final ByteBuffer buffer;
        private final ByteBuffer[] columns = new ByteBuffer[COUNT];
        private final int[] lastTargets = new int[WORKER_SLOTS];
        private final ByteBuffer share = ByteBuffer.allocate(ShareRecord.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(0, SHARE_PREFIX);
        private final int recordsOffset;
        private long shareRunLength;
        private long sequence;

        /**
         * @param block a block returned by {@link ArchiveColumns#drainBlock}
         * @param first the sequence of the block's first record
         */
        Reader(byte[] block, long first) {
            buffer = ByteBuffer.wrap(block).order(ByteOrder.LITTLE_ENDIAN);
            int offset = LENGTHS_BYTES;
            for (int i = 0; i < columns.length; i++) {
                int length = buffer.getInt(Integer.BYTES * i);
                columns[i] = buffer.slice(offset, length).order(ByteOrder.LITTLE_ENDIAN);
                offset += length;
            }
            recordsOffset = LENGTHS_BYTES + columns[RUNS].capacity();
            sequence = first - 1;
            shareRunLength = Column.readVarint(columns[RUNS]);
        }

        /** Points {@code record} at the next record. The caller must not read more records than the block contains. */
        void next(RecordView record) {
            sequence++;
            if (shareRunLength > 0) {
                shareRunLength--;
                nextShare();
                record.wrap(share, 0);
            } else {
                shareRunLength = Column.readVarint(columns[RUNS]);
                ByteBuffer records = columns[RECORDS];
                record.wrap(buffer, recordsOffset + records.position());
                records.position(records.position() + record.length());
            }
        }

        /**
         * Skips the shares up to the next non-share record. Later shares of this block can then no longer be decoded.
         *
         * @param max the number of records left in the block
         * @return the number of shares skipped
         */
        int skipShares(int max) {
            int skipped = (int) Math.min(shareRunLength, max);
            shareRunLength -= skipped;
            sequence += skipped;
            return skipped;
        }

        private void nextShare() {
            share.putLong(Long.BYTES, sequence);
            share.putLong(TIME_OFFSET, share.getLong(TIME_OFFSET) + Column.readSignedVarint(columns[TIME]));
            int worker = (columns[WORKER].get() & 0xff) | ((int) Column.readVarint(columns[WORKER_HIGH]) << Byte.SIZE);
            share.putInt(WORKER_OFFSET, worker);
            for (int offset = HASH_OFFSET; offset < HASH_OFFSET + HASH_BYTES; offset += Long.BYTES) {
                share.putLong(offset, 0);
            }
            ByteBuffer hash = columns[HASH];
            int length = columns[HASH_LENGTH].get();
            share.put(HASH_OFFSET, hash, hash.position(), length);
            hash.position(hash.position() + length);
            int changes = columns[CHANGES].get();
            applyChanges(changes);
            int target = lastTargets[slotOf(worker)];
            if ((changes & TARGET) != 0) {
                target = (int) Column.readVarint(columns[CHANGED]);
                lastTargets[slotOf(worker)] = target;
            }
            share.put(TARGET_OFFSET, columns[TARGETS], TARGET_BYTES * (target - 1), TARGET_BYTES);
        }

        private void applyChanges(int changes) {
            ByteBuffer changed = columns[CHANGED];
            if ((changes & JOB) != 0) {
                share.putLong(JOB_OFFSET, share.getLong(JOB_OFFSET) + Column.readSignedVarint(changed));
            }
            if ((changes & BITS) != 0) {
                share.putInt(BITS_OFFSET, (int) Column.readVarint(changed));
            }
            share.putInt(FLAGS_OFFSET, (changes & FLAGS) != 0 ? (int) Column.readVarint(changed) : 0);
        }
    }

    /**
     * The write buffer of one column. Numbers are varints: 7 bits per byte, lowest first, with the top bit set if more
     * bytes follow. Not thread-safe.
     */
    static final class Column {
        private static final int INITIAL_BYTES = 1 << 12;
        private static final int MAX_VARINT_BYTES = 10;

        private byte[] bytes = new byte[INITIAL_BYTES];
        private int length;

        void put(int value) {
            ensureCapacity(1);
            bytes[length++] = (byte) value;
        }

        void put(ByteBuffer from, int index, int count) {
            ensureCapacity(count);
            from.get(index, bytes, length, count);
            length += count;
        }

        /** Writes a varint. Small values take the fewest bytes; a negative value takes 10. */
        void putVarint(long value) {
            ensureCapacity(MAX_VARINT_BYTES);
            long remaining = value;
            while ((remaining & ~0x7fL) != 0) {
                bytes[length++] = (byte) (remaining | 0x80);
                remaining >>>= 7;
            }
            bytes[length++] = (byte) remaining;
        }

        /** Writes a zigzag-encoded varint, which is short for values near zero of either sign. */
        void putSignedVarint(long value) {
            putVarint(value << 1 ^ value >> 63);
        }

        static long readVarint(ByteBuffer column) {
            long value = 0;
            for (int shift = 0; ; shift += 7) {
                byte next = column.get();
                value |= (next & 0x7fL) << shift;
                if (next >= 0) {
                    return value;
                }
            }
        }

        static long readSignedVarint(ByteBuffer column) {
            long value = readVarint(column);
            return value >>> 1 ^ -(value & 1);
        }

        private void ensureCapacity(int additional) {
            if (length + additional > bytes.length) {
                bytes = Arrays.copyOf(bytes, Math.max(length + additional, 2 * bytes.length));
            }
        }

        int length() {
            return length;
        }

        void moveTo(ByteBuffer target) {
            target.put(bytes, 0, length);
            length = 0;
        }
    }
}
