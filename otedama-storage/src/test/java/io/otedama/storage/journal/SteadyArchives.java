package io.otedama.storage.journal;

import io.otedama.spi.JournalCursor;
import io.otedama.spi.PoolClock;
import io.otedama.spi.RecordView;
import io.otedama.storage.growth.SteadyJournal;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds the journal directory that a pool leaves after a given number of days: archives, followed by segments for the
 * last hours. Not thread-safe.
 *
 * <p>One day's shares are split into columns and compressed once. The archives of every day reuse those bytes, with
 * different times, jobs and non-share records; see {@link DayBlock}.
 */
public final class SteadyArchives {
    /** The number of slots per file: roughly what a 64 MiB segment holds for a pool of 1,000 miners. */
    private static final int FILE_SLOTS = 90;

    private static final int FILES_PER_DAY = SteadyJournal.SLOTS / FILE_SLOTS;

    /** The number of files that a restart may still need, and that therefore stay unarchived. */
    private static final int OPEN_FILES = 4;

    private static final int BATCH = 4_096;

    private final NioDisk disk;
    private final SteadyJournal journal;
    private final List<DayBlock> blocks = new ArrayList<>();
    private int files;

    /** @param directory a directory that contains no journal */
    public SteadyArchives(Path directory, SteadyJournal journal) {
        this.disk = new NioDisk(directory);
        this.journal = journal;
    }

    /** Extends the journal to the given number of days, which must not be fewer than before. */
    public void growTo(int days) throws IOException {
        if (files == 0) {
            disk.makeDirectory();
            writeInitialRecords();
            journal.endAt(1, 0);
            for (int slot = 0; slot < SteadyJournal.SLOTS; slot += DayBlock.SLOTS) {
                blocks.add(new DayBlock(journal, slot));
            }
        }
        for (String name : disk.list()) {
            if (!Segment.isArchiveName(name)) {
                disk.delete(name);
            }
        }
        journal.endAt(days, 0);
        int archives = days * FILES_PER_DAY - OPEN_FILES;
        while (files < archives) {
            writeArchive(files / FILES_PER_DAY, files % FILES_PER_DAY * FILE_SLOTS);
            files++;
        }
        writeSegments(days - 1, SteadyJournal.SLOTS - OPEN_FILES * FILE_SLOTS);
    }

    /** Writes the records that precede the first day. */
    private void writeInitialRecords() throws IOException {
        Segment first = Segment.archive(1, 0, journal.millisOf(0, 0), true);
        journal.endAt(0, 0);
        try (ArchiveWriter archive = new ArchiveWriter(disk.create(first.name()), first);
                JournalCursor records = journal.readFrom(1)) {
            ByteBuffer bytes = ByteBuffer.allocate(RecordView.MAX_BYTES).order(ByteOrder.LITTLE_ENDIAN);
            while (records.next()) {
                records.record().copyTo(bytes, 0, records.record().sequence());
                archive.add(bytes, 0);
            }
            archive.finish();
        }
    }

    private void writeArchive(int day, int slot) throws IOException {
        long first = journal.firstSequenceOf(day, slot);
        long end = journal.firstSequenceOf(day, slot + FILE_SLOTS);
        Segment archive = Segment.archive(first, 0, journal.millisOf(day, slot), true);
        try (JournalFile file = disk.create(archive.name())) {
            long position = ArchiveHeader.BYTES;
            int nonShareCount = 0;
            for (int at = slot; at < slot + FILE_SLOTS; at += DayBlock.SLOTS) {
                DayBlock block = blocks.get(at / DayBlock.SLOTS);
                ByteBuffer compressed = block.forDay(day);
                position += compressed.remaining();
                file.write(compressed, position - compressed.remaining());
                nonShareCount += block.nonShareCount();
            }
            long lastMillis = journal.millisOf(day, slot + FILE_SLOTS) - 1;
            long shares = end - first - nonShareCount;
            file.write(
                    new ArchiveHeader(archive, end - 1, archive.createdMillis(), lastMillis, shares, nonShareCount)
                            .encode(),
                    0);
        }
    }

    private void writeSegments(int day, int slot) throws IOException {
        long first = journal.firstSequenceOf(day, slot);
        Segment segment =
                new Segment(FrameFormat.CURRENT_VERSION, (int) first, first, 0, journal.millisOf(day, slot), true);
        try (JournalFile file = disk.create(segment.name())) {
            file.write(segment.header(), 0);
        }
        JournalConfig config = JournalConfig.defaults().withDurability(Durability.OPERATING_SYSTEM);
        try (FileJournal file = FileJournal.open(disk, config, PoolClock.system());
                JournalCursor records = journal.readFrom(first)) {
            for (int i = 1; records.next(); i++) {
                file.append(records.record());
                if (i % BATCH == 0) {
                    file.flush();
                }
            }
            file.flush();
        }
    }
}
