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
 *   compressed for each day               | reused         | for each day     | reused
 * </pre>
 */
final class DayBlock {
    /** The number of slots whose records fit into one archive block. */
    static final int SLOTS = 10;

    private static final int MAX_COMPRESSED_BYTES = 1 << 20;

    private final SteadyJournal journal;
    private final int slot;
    private final boolean hasBlock;
    private final Deflater deflater = new Deflater(Deflater.DEFAULT_COMPRESSION, true);
    private final CRC32C crc = new CRC32C();
    private final ByteBuffer compressed =
            ByteBuffer.allocate(MAX_COMPRESSED_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    private int[] lengths = {};
    private byte[] runs = {};
    private byte[] shares = {};
    private byte[] changes = {};
    private int nonShareCount;

    DayBlock(SteadyJournal journal, int slot) {
        this.journal = journal;
        this.slot = slot;
        this.hasBlock = SteadyJournal.hasBlock(slot + SLOTS - 1);
        loadDay(0);
    }

    private void loadDay(int day) {
        ArchiveColumns columns = new ArchiveColumns();
        ByteBuffer bytes = ByteBuffer.allocate(RecordView.MAX_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        ShareRecord view = new ShareRecord();
        nonShareCount = 0;
        try (JournalCursor records = journal.readFrom(journal.firstSequenceOf(day, slot))) {
            for (long remaining = recordCount(day); remaining > 0 && records.next(); remaining--) {
                records.record().copyTo(bytes, 0, records.record().sequence());
                if (view.wrap(bytes, 0).type() == RecordType.SHARE) {
                    view.cutHash();
                }
                nonShareCount += columns.add(bytes, 0) ? 0 : 1;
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
        shares = compressToArray(all, starts[ArchiveColumns.TIME] + firstTime, starts[ArchiveColumns.CHANGED], false);
        changes = compressToArray(all, starts[ArchiveColumns.CHANGED] + firstChange, all.capacity(), true);
        lengths[ArchiveColumns.TIME] -= firstTime;
        lengths[ArchiveColumns.CHANGED] -= firstChange;
    }

    private long recordCount(int day) {
        return journal.firstSequenceOf(day, slot + SLOTS) - journal.firstSequenceOf(day, slot);
    }

    private static int numberBytes(ByteBuffer all, int at) {
        ByteBuffer column = all.slice(at, all.capacity() - at);
        var unused = Column.readVarint(column);
        return column.position();
    }

    private byte[] compressToArray(ByteBuffer all, int from, int to, boolean isLast) {
        compressed.clear();
        compress(all.array(), from, to - from, isLast);
        return Arrays.copyOf(compressed.array(), compressed.position());
    }

    /** Returns the number of records that are not shares. */
    int nonShareCount() {
        return nonShareCount;
    }

    /** Returns the complete block for one day. The buffer is valid until the next call. */
    ByteBuffer forDay(int day) {
        if (hasBlock) {
            loadDay(day);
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
        int[] dayLengths = lengths.clone();
        dayLengths[ArchiveColumns.RECORDS] = records.length();
        dayLengths[ArchiveColumns.TIME] += time.length();
        dayLengths[ArchiveColumns.CHANGED] += job.length();
        int size = Integer.BYTES * dayLengths.length + Arrays.stream(dayLengths).sum();
        ByteBuffer head = ByteBuffer.allocate(size).order(ByteOrder.LITTLE_ENDIAN);
        Arrays.stream(dayLengths).forEach(head::putInt);
        head.put(runs);
        records.moveTo(head);
        time.moveTo(head);

        compressed.clear().position(ArchiveWriter.BLOCK_HEADER_BYTES);
        compress(head.array(), 0, head.position(), false);
        compressed.put(shares);
        head.clear();
        job.moveTo(head);
        compress(head.array(), 0, head.position(), false);
        compressed.put(changes);
        return finishBlock(day, size);
    }

    private ByteBuffer finishBlock(int day, int size) {
        int length = compressed.position();
        compressed
                .putInt(4, length - ArchiveWriter.BLOCK_HEADER_BYTES)
                .putInt(8, size)
                .putInt(12, (int) recordCount(day));
        compressed.putLong(16, journal.firstSequenceOf(day, slot));
        crc.reset();
        crc.update(compressed.array(), Integer.BYTES, length - Integer.BYTES);
        return compressed.putInt(0, (int) crc.getValue()).flip();
    }

    private void compress(byte[] bytes, int from, int length, boolean isLast) {
        deflater.reset();
        deflater.setInput(bytes, from, length);
        if (isLast) {
            deflater.finish();
        }
        int written;
        do {
            written = deflater.deflate(
                    compressed.array(),
                    compressed.position(),
                    compressed.remaining(),
                    isLast ? Deflater.NO_FLUSH : Deflater.FULL_FLUSH);
            compressed.position(compressed.position() + written);
        } while (written > 0 && compressed.hasRemaining() && isLast && !deflater.finished());
    }
}
