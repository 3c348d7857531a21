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
 *   RUNS         shares before each other record, and those after the last one
 *   RECORDS      all other records, whole
 *   TIME         of each share: difference to the share before
 *   WORKER       lowest byte
 *   WORKER_HIGH  the rest
 *   HASH_LENGTH  bytes of the hash up to the last one that is not 0
 *   HASH         these bytes
 *   CHANGES      which of the following differ from what is expected
 *   CHANGED      JOB: difference to the share before; BITS, if not those of the share before; FLAGS, if any;
 *                TARGET: its index in TARGETS, if not that of the worker's last share
 *   TARGETS      work and difficulty as records have them, each once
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

    private static final int TIME_AT = 16;
    private static final int JOB_AT = 24;
    private static final int WORKER_AT = 32;
    private static final int FLAGS_AT = 36;
    private static final int HASH_AT = 40;
    private static final int HASH_BYTES = 32;
    private static final int TARGET_AT = 72;
    private static final int TARGET_BYTES = 28;
    private static final int BITS_AT = 100;

    /** The length, type and format fields of a share record, read as one {@code long}. */
    private static final long SHARE = ShareRecord.BYTES | (long) RecordType.SHARE.code() << 32 | 1L << 40;

    private static final int WORKERS = 1 << 16;

    private final Column[] columns = new Column[COUNT];

    /**
     * The index of each worker's last target, or 0 if it has none. Workers whose IDs have the same low 16 bits share a
     * slot.
     */
    private final int[] lastTargets = new int[WORKERS];

    private final Map<ByteBuffer, Integer> targets = new HashMap<>();
    private final RecordView other = new RecordView();
    private long run;
    private long lastMillis;
    private long lastJob;
    private int lastBits;

    ArchiveColumns() {
        Arrays.setAll(columns, i -> new Column());
    }

    private static int placeOf(int worker) {
        return worker & WORKERS - 1;
    }

    /** Returns the offset in a block at which the share columns start. */
    static int sharesAt(byte[] block) {
        ByteBuffer lengths = ByteBuffer.wrap(block).order(ByteOrder.LITTLE_ENDIAN);
        return LENGTHS_BYTES + lengths.getInt(Integer.BYTES * RUNS) + lengths.getInt(Integer.BYTES * RECORDS);
    }

    /** Adds a record and returns whether it was a share. */
    boolean add(ByteBuffer bytes, int at) {
        if (bytes.getLong(at) == SHARE) {
            addShare(bytes, at);
            run++;
            return true;
        }
        columns[RUNS].putNumber(run);
        run = 0;
        columns[RECORDS].put(bytes, at, other.wrap(bytes, at).length());
        return false;
    }

    private void addShare(ByteBuffer bytes, int at) {
        long millis = bytes.getLong(at + TIME_AT);
        columns[TIME].putDifference(millis - lastMillis);
        lastMillis = millis;
        int worker = bytes.getInt(at + WORKER_AT);
        columns[WORKER].put(worker);
        columns[WORKER_HIGH].putNumber(worker >>> Byte.SIZE);
        int length = HASH_BYTES;
        while (length > 0 && bytes.get(at + HASH_AT + length - 1) == 0) {
            length--;
        }
        columns[HASH_LENGTH].put(length);
        columns[HASH].put(bytes, at + HASH_AT, length);
        columns[CHANGES].put(changes(bytes, at) | changedTarget(bytes, at + TARGET_AT, placeOf(worker)));
    }

    private int changes(ByteBuffer bytes, int at) {
        int changes = 0;
        long job = bytes.getLong(at + JOB_AT);
        if (job != lastJob) {
            changes |= JOB;
            columns[CHANGED].putDifference(job - lastJob);
            lastJob = job;
        }
        int bits = bytes.getInt(at + BITS_AT);
        if (bits != lastBits) {
            changes |= BITS;
            columns[CHANGED].putNumber(Integer.toUnsignedLong(bits));
            lastBits = bits;
        }
        int flags = bytes.getInt(at + FLAGS_AT);
        if (flags != 0) {
            changes |= FLAGS;
            columns[CHANGED].putNumber(Integer.toUnsignedLong(flags));
        }
        return changes;
    }

    private int changedTarget(ByteBuffer bytes, int at, int place) {
        ByteBuffer seen = bytes.slice(at, TARGET_BYTES);
        Integer known = targets.get(seen);
        if (known == null) {
            known = targets.size() + 1;
            targets.put(ByteBuffer.allocate(TARGET_BYTES).put(0, seen, 0, TARGET_BYTES), known);
            columns[TARGETS].put(bytes, at, TARGET_BYTES);
        }
        if (known == lastTargets[place]) {
            return 0;
        }
        lastTargets[place] = known;
        columns[CHANGED].putNumber(known);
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
    byte[] take() {
        columns[RUNS].putNumber(run);
        ByteBuffer all = ByteBuffer.allocate(size()).order(ByteOrder.LITTLE_ENDIAN);
        for (Column column : columns) {
            all.putInt(column.length());
        }
        for (Column column : columns) {
            column.moveTo(all);
        }
        Arrays.fill(lastTargets, 0);
        targets.clear();
        run = 0;
        lastMillis = 0;
        lastJob = 0;
        lastBits = 0;
        return all.array();
    }

    /**
     * Reassembles the records of one block from its columns. Not thread-safe. Malformed input causes an unchecked
     * exception.
     */
    static final class Reader {
        private final ByteBuffer all;
        private final ByteBuffer[] columns = new ByteBuffer[COUNT];
        private final int[] lastTargets = new int[WORKERS];
        private final ByteBuffer share = ByteBuffer.allocate(ShareRecord.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(0, SHARE);
        private final int recordsAt;
        private long run;
        private long sequence;

        /**
         * @param block a block returned by {@link ArchiveColumns#take}
         * @param first the sequence of the block's first record
         */
        Reader(byte[] block, long first) {
            all = ByteBuffer.wrap(block).order(ByteOrder.LITTLE_ENDIAN);
            int at = LENGTHS_BYTES;
            for (int i = 0; i < columns.length; i++) {
                int length = all.getInt(Integer.BYTES * i);
                columns[i] = all.slice(at, length).order(ByteOrder.LITTLE_ENDIAN);
                at += length;
            }
            recordsAt = LENGTHS_BYTES + columns[RUNS].capacity();
            sequence = first - 1;
            run = Column.number(columns[RUNS]);
        }

        /** Points {@code record} at the next record. The caller must not read more records than the block contains. */
        void next(RecordView record) {
            sequence++;
            if (run > 0) {
                run--;
                nextShare();
                record.wrap(share, 0);
            } else {
                run = Column.number(columns[RUNS]);
                ByteBuffer records = columns[RECORDS];
                record.wrap(all, recordsAt + records.position());
                records.position(records.position() + record.length());
            }
        }

        /**
         * Skips the shares up to the next non-share record. Later shares of this block can then no longer be decoded.
         *
         * @param most the number of records left in the block
         * @return the number of shares skipped
         */
        int passShares(int most) {
            int passed = (int) Math.min(run, most);
            run -= passed;
            sequence += passed;
            return passed;
        }

        private void nextShare() {
            share.putLong(Long.BYTES, sequence);
            share.putLong(TIME_AT, share.getLong(TIME_AT) + Column.difference(columns[TIME]));
            int worker = (columns[WORKER].get() & 0xff) | ((int) Column.number(columns[WORKER_HIGH]) << Byte.SIZE);
            share.putInt(WORKER_AT, worker);
            for (int at = HASH_AT; at < HASH_AT + HASH_BYTES; at += Long.BYTES) {
                share.putLong(at, 0);
            }
            ByteBuffer hash = columns[HASH];
            int length = columns[HASH_LENGTH].get();
            share.put(HASH_AT, hash, hash.position(), length);
            hash.position(hash.position() + length);
            int changes = columns[CHANGES].get();
            change(changes);
            int target = lastTargets[placeOf(worker)];
            if ((changes & TARGET) != 0) {
                target = (int) Column.number(columns[CHANGED]);
                lastTargets[placeOf(worker)] = target;
            }
            share.put(TARGET_AT, columns[TARGETS], TARGET_BYTES * (target - 1), TARGET_BYTES);
        }

        private void change(int changes) {
            ByteBuffer changed = columns[CHANGED];
            if ((changes & JOB) != 0) {
                share.putLong(JOB_AT, share.getLong(JOB_AT) + Column.difference(changed));
            }
            if ((changes & BITS) != 0) {
                share.putInt(BITS_AT, (int) Column.number(changed));
            }
            share.putInt(FLAGS_AT, (changes & FLAGS) != 0 ? (int) Column.number(changed) : 0);
        }
    }

    /**
     * The write buffer of one column. Numbers are varints: 7 bits per byte, lowest first, with the top bit set if more
     * bytes follow. Not thread-safe.
     */
    static final class Column {
        private static final int INITIAL_BYTES = 1 << 12;
        private static final int MAX_NUMBER_BYTES = 10;

        private byte[] bytes = new byte[INITIAL_BYTES];
        private int length;

        void put(int value) {
            makeRoom(1);
            bytes[length++] = (byte) value;
        }

        void put(ByteBuffer from, int at, int count) {
            makeRoom(count);
            from.get(at, bytes, length, count);
            length += count;
        }

        /** Writes a varint. Small values take the fewest bytes; a negative value takes 10. */
        void putNumber(long value) {
            makeRoom(MAX_NUMBER_BYTES);
            long left = value;
            while ((left & ~0x7fL) != 0) {
                bytes[length++] = (byte) (left | 0x80);
                left >>>= 7;
            }
            bytes[length++] = (byte) left;
        }

        /** Writes a zigzag-encoded varint, which is short for values near zero of either sign. */
        void putDifference(long value) {
            putNumber(value << 1 ^ value >> 63);
        }

        static long number(ByteBuffer column) {
            long value = 0;
            for (int shift = 0; ; shift += 7) {
                byte next = column.get();
                value |= (next & 0x7fL) << shift;
                if (next >= 0) {
                    return value;
                }
            }
        }

        static long difference(ByteBuffer column) {
            long value = number(column);
            return value >>> 1 ^ -(value & 1);
        }

        private void makeRoom(int more) {
            if (length + more > bytes.length) {
                bytes = Arrays.copyOf(bytes, Math.max(length + more, 2 * bytes.length));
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
