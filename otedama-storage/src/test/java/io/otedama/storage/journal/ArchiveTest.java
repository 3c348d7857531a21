package io.otedama.storage.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.otedama.chain.SeededRandom;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import io.otedama.spi.ShareRecord;
import io.otedama.testkit.VirtualClock;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Tests that archiving closed segments is transparent to readers. */
class ArchiveTest {
    private static final JournalConfig SMALL =
            JournalConfig.defaults().withSegmentBytes(64 << 10).withPreallocationBytes(4096);
    private static final int RECORDS = 5_000;

    private final FaultyDisk disk = new FaultyDisk(new Random(1));
    private final VirtualClock clock = new VirtualClock(1_700_000_000);

    /**
     * Returns a random record: usually a share, sometimes another type, and occasionally bytes that no pool would
     * write.
     */
    private static ByteBuffer randomRecord(Random random, long millis) {
        boolean isShare = random.nextInt(10) > 0;
        int length = isShare ? ShareRecord.BYTES : RecordView.HEADER_BYTES + random.nextInt(600);
        ByteBuffer bytes = ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
        boolean isGarbage = random.nextInt(20) == 0;
        if (isGarbage || !isShare) {
            random.nextBytes(bytes.array());
        } else {
            bytes.putLong(24, millis / 10_000).putInt(32, random.nextInt(500));
            bytes.putInt(36, random.nextInt(50) == 0 ? ShareRecord.FLAG_BLOCK : 0);
            for (int at = 40; at < 67; at++) {
                bytes.put(at, (byte) random.nextInt());
            }
            bytes.putLong(80, 1L << (40 + random.nextInt(4))).putLong(88, 256).putInt(100, 0x1d00ffff);
        }
        RecordType other = random.nextBoolean() ? RecordType.JOB : RecordType.PAYMENT_NOTE;
        bytes.putInt(0, length).put(4, (byte) (isShare ? RecordType.SHARE : other).code());
        if (!isGarbage) {
            bytes.putShort(6, (short) 0).put(5, (byte) 1).putLong(16, millis);
        }
        return bytes;
    }

    /** Returns the bytes of a record as a journal returns them. */
    private static byte[] copy(RecordView record) {
        ByteBuffer copy = ByteBuffer.allocate(record.length()).order(ByteOrder.LITTLE_ENDIAN);
        record.copyTo(copy, 0, record.sequence());
        return copy.array();
    }

    private static byte[] withTruncatedHash(byte[] record) {
        ShareRecord view = new ShareRecord();
        view.wrap(ByteBuffer.wrap(record).order(ByteOrder.LITTLE_ENDIAN), 0);
        if (view.type() == RecordType.SHARE) {
            view.cutHash();
        }
        return record;
    }

    private static List<byte[]> write(FileJournal journal, Random random) {
        List<byte[]> written = new ArrayList<>();
        long millis = 1_700_000_000_000L;
        for (int i = 1; i <= RECORDS; i++) {
            millis += random.nextInt(50) - 2;
            ByteBuffer bytes = randomRecord(random, millis);
            RecordView record = new RecordView().wrap(bytes, 0);
            journal.append(record);
            record.assignSequence(i);
            written.add(copy(record));
            if (random.nextInt(20) == 0 || i == RECORDS) {
                journal.flush();
            }
        }
        return written;
    }

    private static void assertReads(JournalCursor cursor, List<byte[]> expected, int from) {
        for (int i = from; i <= expected.size(); i++) {
            assertThat(cursor.next()).as("record %s", i).isTrue();
            assertThat(copy(cursor.record())).as("record %s", i).isEqualTo(expected.get(i - 1));
        }
        assertThat(cursor.next()).isFalse();
    }

    private static void assertReadsNonShares(JournalCursor cursor, List<byte[]> expected, int from) {
        for (int i = from; i <= expected.size(); i++) {
            if (expected.get(i - 1)[4] != RecordType.SHARE.code()) {
                assertThat(cursor.next()).as("record %s", i).isTrue();
                assertThat(copy(cursor.record())).as("record %s", i).isEqualTo(expected.get(i - 1));
            }
        }
        assertThat(cursor.next()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void everyRecordRoundTripsThroughArchives(boolean wholeHashes) throws IOException {
        long seed = SeededRandom.seedFor(ArchiveTest.class);
        Random random = new Random(seed);
        JournalConfig config = SMALL.withWholeHashes(wholeHashes);
        try (FileJournal journal = disk.openJournal(config, clock)) {
            List<byte[]> written = write(journal, random);
            JournalReader before = disk.openReader();
            JournalCursor open = before.readFrom(1);
            assertThat(open.next()).isTrue();
            long last = before.segments().get(before.segments().size() - 1).firstSequence();

            journal.archiveNow(last);

            List<JournalSegment> files = disk.openReader().segments();
            assertThat(files).hasSizeGreaterThan(4);
            assertThat(files.subList(0, files.size() - 1))
                    .allSatisfy(file -> assertThat(file.file()).endsWith(Segment.ARCHIVE_SUFFIX));
            if (!wholeHashes) {
                written.subList(0, (int) last - 1).forEach(ArchiveTest::withTruncatedHash);
            }
            assertReads(journal.readFrom(1), written, 1);
            assertThat(before.segments())
                    .extracting(JournalSegment::firstSequence)
                    .hasSameSizeAs(files);
            assertThat(before.verify(bytes -> {})).isEmpty();
            for (int i = 0; i < 10; i++) {
                int from = 1 + random.nextInt(RECORDS);
                assertReads(before.readFrom(from), written, from);
                assertReadsNonShares(before.readWithoutShares(from), written, from);
                assertReadsNonShares(journal.readWithoutShares(from), written, from);
            }
        }
        try (FileJournal reopened = disk.openJournal(config, clock)) {
            assertThat(reopened.firstSequence()).isEqualTo(1);
            assertThat(reopened.durableSequence()).isEqualTo(RECORDS);
        }
    }

    @Test
    void archivesOnlySegmentsNotNeededAtStartupAndDeletesExpiredOnes() throws IOException {
        try (FileJournal journal =
                disk.openJournal(SMALL.withRetention(Retention.younger(Duration.ofDays(1))), clock)) {
            write(journal, new Random(2));
            long third = disk.openReader().segments().get(2).firstSequence();
            journal.archiveNow(third - 1);
            assertThat(archiveCount()).isEqualTo(1);
            journal.archiveNow(third);
            assertThat(archiveCount()).isEqualTo(2);
            journal.retain(third);
            clock.advance(Duration.ofDays(2));
            write(journal, new Random(3));
            assertThat(journal.firstSequence()).isEqualTo(third);
            assertThat(archiveCount()).isZero();
        }
    }

    private long archiveCount() throws IOException {
        return disk.list().stream().filter(Segment::isArchiveName).count();
    }

    @Test
    void wholeHashesSettingPersistsAcrossReopen() throws IOException {
        disk.openJournal(SMALL.withWholeHashes(true), clock).close();
        try (FileJournal journal = disk.openJournal(SMALL, clock)) {
            List<byte[]> written = write(journal, new Random(4));
            journal.archiveNow(Long.MAX_VALUE);
            assertThat(archiveCount()).isGreaterThan(3);
            assertReads(journal.readFrom(1), written, 1);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void findsFileTemporarilyMissingFromDirectoryListing(int which) throws IOException {
        List<byte[]> written;
        try (FileJournal journal = disk.openJournal(SMALL.withWholeHashes(true), clock)) {
            written = write(journal, new Random(7));
            journal.archiveNow(Long.MAX_VALUE);
        }
        List<JournalSegment> all = disk.openReader().segments();
        String omittedName = Segment.archive(all.get(which).firstSequence()).name();
        AtomicBoolean listed = new AtomicBoolean();
        JournalDisk flakyDisk = (JournalDisk) Proxy.newProxyInstance(
                JournalDisk.class.getClassLoader(), new Class<?>[] {JournalDisk.class}, (proxy, method, args) -> {
                    Object result = method.invoke(disk, args);
                    if (method.getName().equals("list") && !listed.getAndSet(true)) {
                        ((List<?>) result).remove(omittedName);
                    }
                    return result;
                });
        JournalReader reader = JournalReader.open(flakyDisk);
        assertThat(reader.segments()).isEqualTo(all);
        assertReads(reader.readFrom(1), written, 1);
        assertThat(listed).isTrue();
    }

    @Test
    void corruptArchiveDoesNotBlockAppendsDuringRetentionCleanup() throws IOException {
        JournalConfig oneDayRetention = SMALL.withRetention(Retention.younger(Duration.ofDays(1)));
        try (FileJournal journal = disk.openJournal(oneDayRetention, clock)) {
            write(journal, new Random(8));
            journal.archiveNow(Long.MAX_VALUE);
            long second = disk.openReader().segments().get(1).firstSequence();
            disk.flip(Segment.archive(second).name(), 40, 1);
            journal.retain(Long.MAX_VALUE);
            clock.advance(Duration.ofDays(2));
            write(journal, new Random(9));
            assertThat(journal.durableSequence()).isEqualTo(2 * RECORDS);
            assertThat(journal.firstSequence()).isEqualTo(1);
        }
    }

    @Test
    void expiredSegmentsAreDeletedInBoundedBatches() throws IOException {
        JournalConfig oneDayRetention = SMALL.withRetention(Retention.younger(Duration.ofDays(1)));
        try (FileJournal journal = disk.openJournal(oneDayRetention, clock)) {
            while (disk.list().size() < 3 * SegmentChain.MAX_DELETES_PER_ROLLOVER) {
                write(journal, new Random(10));
            }
            journal.retain(Long.MAX_VALUE);
            clock.advance(Duration.ofDays(2));
            int before = disk.list().size();
            int maxDeleted = 0;
            for (int i = 0; i < RECORDS; i++) {
                journal.append(new RecordView().wrap(randomRecord(new Random(i), clock.epochMillis()), 0));
                journal.flush();
                int now = disk.list().size();
                maxDeleted = Math.max(maxDeleted, before - now);
                before = now;
            }
            // Minus one, because a new segment is also created.
            assertThat(maxDeleted).isEqualTo(SegmentChain.MAX_DELETES_PER_ROLLOVER - 1);
            assertThat(disk.list()).hasSizeLessThan(2 * SegmentChain.MAX_DELETES_PER_ROLLOVER);
        }
    }

    @Test
    void startupReadsNoArchive() throws IOException {
        try (FileJournal journal = disk.openJournal(SMALL, clock)) {
            write(journal, new Random(5));
            journal.archiveNow(Long.MAX_VALUE);
        }
        for (String name : disk.list()) {
            if (Segment.isArchiveName(name)) {
                disk.flip(name, 3, 1);
            }
        }
        try (FileJournal journal = disk.openJournal(SMALL, clock)) {
            assertThat(journal.durableSequence()).isEqualTo(RECORDS);
            JournalCursor cursor = journal.readFrom(1);
            assertThatThrownBy(cursor::next).isInstanceOf(JournalDamagedException.class);
        }
    }

    @Test
    void persistentlyFullDiskIsLoggedOnlyOnce() throws IOException {
        try (FileJournal journal = disk.openJournal(SMALL, clock)) {
            write(journal, new Random(3));
        }
        SegmentChain chain = new SegmentChain(disk, SMALL, clock, SegmentCatalog.read(disk));
        Logger logger = (Logger) LoggerFactory.getLogger(SegmentArchiver.class);
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        logger.addAppender(lines);
        try (SegmentArchiver archiver = new SegmentArchiver(disk, chain, chain)) {
            disk.failAt(1, FaultyDisk.Fault.FULL);
            archiver.tryArchive(Long.MAX_VALUE);
            archiver.tryArchive(Long.MAX_VALUE);
        } finally {
            logger.detachAppender(lines);
        }
        assertThat(lines.list).singleElement().asString().contains("[WARN] Failed to archive an old journal segment");
    }

    @Test
    void verifyDetectsFlippedBitAndNamesArchive() throws IOException {
        Random random = new Random(6);
        try (FileJournal journal = disk.openJournal(SMALL, clock)) {
            write(journal, random);
            journal.archiveNow(Long.MAX_VALUE);
        }
        String name = Segment.archive(1).name();
        int length = disk.content(name).length;
        for (int i = 0; i < 60; i++) {
            int at = random.nextInt(length);
            int mask = 1 << random.nextInt(8);
            disk.flip(name, at, mask);
            assertThat(disk.openReader().verify(bytes -> {}))
                    .as("bit %s of byte %s", mask, at)
                    .singleElement()
                    .satisfies(damage -> assertThat(damage.segment()).endsWith(name));
            disk.flip(name, at, mask);
        }
        assertThat(disk.openReader().verify(bytes -> {})).isEmpty();
    }
}
