package io.otedama.storage.journal;

import io.otedama.spi.JournalCursor;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import io.otedama.spi.ShareRecord;
import io.otedama.storage.growth.SteadyJournal;
import io.otedama.storage.journal.ArchiveColumns.Column;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.zip.CRC32C;
import java.util.zip.Deflater;

/**
 * The archive block that covers the same few minutes of each day. Compressed data can be concatenated where the
 * deflater was flushed, so only the parts that differ between days are recompressed. Not thread-safe.
 *
 * <pre>
 *   lengths, RUNS, RECORDS, first of TIME | TIME … CHANGES | first of CHANGED | CHANGED, TARGETS
 *   anew                                  | once           | anew             | once
 * </pre>
 */
final class DayBlock {
    /** The number of slots whose records fit into one archive block. */
    static final int SLOTS = 10;

    private static final int MOST_PACKED_BYTES = 1 << 20;

    private final SteadyJournal journal;
    private final int slot;
    private final boolean hasBlock;
    private final Deflater deflater = new Deflater(Deflater.DEFAULT_COMPRESSION, true);
    private final CRC32C crc = new CRC32C();
    private final ByteBuffer packed = ByteBuffer.allocate(MOST_PACKED_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    private int[] lengths = {};
    private byte[] runs = {};
    private byte[] shares = {};
    private byte[] changes = {};
    private int others;

    DayBlock(SteadyJournal journal, int slot) {
        this.journal = journal;
        this.slot = slot;
        this.hasBlock = SteadyJournal.hasBlock(slot + SLOTS - 1);
        take(0);
    }

    private void take(int day) {
        ArchiveColumns columns = new ArchiveColumns();
        ByteBuffer bytes = ByteBuffer.allocate(RecordView.MAX_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        ShareRecord view = new ShareRecord();
        others = 0;
        try (JournalCursor records = journal.readFrom(journal.firstOf(day, slot))) {
            for (long left = count(day); left > 0 && records.next(); left--) {
                records.record().copyTo(bytes, 0, records.record().sequence());
                if (view.wrap(bytes, 0).type() == RecordType.SHARE) {
                    view.cutHash();
                }
                others += columns.add(bytes, 0) ? 0 : 1;
            }
        }
        ByteBuffer all = ByteBuffer.wrap(columns.drainBlock()).order(ByteOrder.LITTLE_ENDIAN);
        lengths = new int[ArchiveColumns.COUNT];
        int[] starts = new int[ArchiveColumns.COUNT + 1];
        starts[0] = Integer.BYTES * ArchiveColumns.COUNT;
        for (int i = 0; i < lengths.length; i++) {
            lengths[i] = all.getInt(Integer.BYTES * i);
            starts[i + 1] = starts[i] + lengths[i];
        }
        runs = Arrays.copyOfRange(all.array(), starts[ArchiveColumns.RUNS], starts[ArchiveColumns.RECORDS]);
        int firstTime = numberBytes(all, starts[ArchiveColumns.TIME]);
        int firstChange = numberBytes(all, starts[ArchiveColumns.CHANGED]);
        shares = packOnce(all, starts[ArchiveColumns.TIME] + firstTime, starts[ArchiveColumns.CHANGED], false);
        changes = packOnce(all, starts[ArchiveColumns.CHANGED] + firstChange, all.capacity(), true);
        lengths[ArchiveColumns.TIME] -= firstTime;
        lengths[ArchiveColumns.CHANGED] -= firstChange;
    }

    private long count(int day) {
        return journal.firstOf(day, slot + SLOTS) - journal.firstOf(day, slot);
    }

    private static int numberBytes(ByteBuffer all, int at) {
        ByteBuffer column = all.slice(at, all.capacity() - at);
        var unused = Column.readVarint(column);
        return column.position();
    }

    private byte[] packOnce(ByteBuffer all, int from, int to, boolean isLast) {
        packed.clear();
        pack(all.array(), from, to - from, isLast);
        return Arrays.copyOf(packed.array(), packed.position());
    }

    /** Returns the number of records that are not shares. */
    int others() {
        return others;
    }

    /** Returns the complete block for one day. The buffer is valid until the next call. */
    ByteBuffer of(int day) {
        if (hasBlock) {
            take(day);
        }
        Column records = new Column();
        ByteBuffer event = ByteBuffer.allocate(RecordView.MAX_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        for (int i = 0; i < SLOTS; i++) {
            journal.forEachEvent(day, slot + i, record -> {
                record.copyTo(event, 0, record.sequence());
                records.put(event, 0, record.length());
            });
        }
        Column time = new Column();
        time.putSignedVarint(journal.millisOf(day, slot) + journal.firstDelay(slot));
        Column job = new Column();
        job.putSignedVarint(SteadyJournal.job(day, slot));
        int[] now = lengths.clone();
        now[ArchiveColumns.RECORDS] = records.length();
        now[ArchiveColumns.TIME] += time.length();
        now[ArchiveColumns.CHANGED] += job.length();
        int size = Integer.BYTES * now.length + Arrays.stream(now).sum();
        ByteBuffer head = ByteBuffer.allocate(size).order(ByteOrder.LITTLE_ENDIAN);
        Arrays.stream(now).forEach(head::putInt);
        head.put(runs);
        records.moveTo(head);
        time.moveTo(head);

        packed.clear().position(ArchiveWriter.BLOCK_HEADER_BYTES);
        pack(head.array(), 0, head.position(), false);
        packed.put(shares);
        head.clear();
        job.moveTo(head);
        pack(head.array(), 0, head.position(), false);
        packed.put(changes);
        return end(day, size);
    }

    private ByteBuffer end(int day, int size) {
        int length = packed.position();
        packed.putInt(4, length - ArchiveWriter.BLOCK_HEADER_BYTES)
                .putInt(8, size)
                .putInt(12, (int) count(day));
        packed.putLong(16, journal.firstOf(day, slot));
        crc.reset();
        crc.update(packed.array(), Integer.BYTES, length - Integer.BYTES);
        return packed.putInt(0, (int) crc.getValue()).flip();
    }

    private void pack(byte[] bytes, int from, int length, boolean isLast) {
        deflater.reset();
        deflater.setInput(bytes, from, length);
        if (isLast) {
            deflater.finish();
        }
        int written;
        do {
            written = deflater.deflate(
                    packed.array(),
                    packed.position(),
                    packed.remaining(),
                    isLast ? Deflater.NO_FLUSH : Deflater.FULL_FLUSH);
            packed.position(packed.position() + written);
        } while (written > 0 && packed.hasRemaining() && isLast && !deflater.finished());
    }
}
