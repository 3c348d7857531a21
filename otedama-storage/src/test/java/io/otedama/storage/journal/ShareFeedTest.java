package io.otedama.storage.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import io.otedama.ShareFeed;
import io.otedama.ShareFeed.GapException;
import io.otedama.ShareFeed.Position;
import io.otedama.ShareFeed.Share;
import io.otedama.ShareFeed.UnknownPositionException;
import io.otedama.accounting.Accounting;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.ShareTarget;
import io.otedama.error.JournalException;
import io.otedama.internal.LittleEndian;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.LedgerSnapshot;
import io.otedama.spi.ShareRecord;
import io.otedama.spi.WorkerRecord;
import io.otedama.storage.snapshot.FileLedgerStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a share feed while its journal is written, archived and deleted. */
class ShareFeedTest {
    private static final int WORKERS = 5;

    @TempDir
    private Path directory;

    private final ByteBuffer bytes = LittleEndian.bytes(512);
    private final List<Share> written = new ArrayList<>();
    private long startMillis = 1_700_000_000_000L;
    private FileJournal journal;
    private FileLedgerStore snapshots;

    @BeforeEach
    void setUp() {
        journal = open();
        snapshots = FileLedgerStore.open(directory.resolve("snapshots"));
    }

    private FileJournal open() {
        return FileJournal.open(
                directory.resolve("journal"),
                JournalConfig.defaults()
                        .withSegmentBytes(JournalConfig.MIN_SEGMENT_BYTES)
                        .withPreallocationBytes(512)
                        .withDurability(Durability.OPERATING_SYSTEM));
    }

    @AfterEach
    void tearDown() {
        journal.close();
    }

    /**
     * Writes shares. Some workers keep their first ID, while one gets a new ID for every share. The clock occasionally
     * steps back.
     */
    private void write(int shares) {
        for (int n = 0; n < shares; n++) {
            int i = written.size();
            int id = i % WORKERS == 0 ? i : i % WORKERS;
            String account = "miner" + i % WORKERS;
            long millis = startMillis + i % 17 * 1_000L + i;
            if (id == i) {
                journal.append(new WorkerRecord().encode(bytes, millis, id, account + ".rig", account));
            }
            ShareTarget target = ShareTarget.of(Difficulty.of(i % 3 + ".5"), 1);
            int flags = i % 40 == 7 ? ShareRecord.FLAG_BLOCK : 0;
            long sequence = journal.append(new ShareRecord()
                    .encode(
                            bytes,
                            millis,
                            1,
                            id,
                            flags,
                            LedgerSnapshot.digest(new byte[i]).toBytes(),
                            target,
                            0x1d00ffff));
            journal.flush();
            written.add(new Share(
                    sequence,
                    Instant.ofEpochMilli(millis),
                    account + ".rig",
                    account,
                    target.difficulty(),
                    target.work(),
                    flags != 0));
        }
    }

    private void snapshot() {
        try (Accounting accounting = new Accounting(journal);
                JournalCursor all = journal.readFrom(1)) {
            while (all.next()) {
                accounting.apply(all.record());
            }
            long last = accounting.lastSequence();
            snapshots.save(new LedgerSnapshot(
                    last,
                    accounting.stateFormat(),
                    "pool",
                    Hash256.ZERO,
                    LedgerSnapshot.digest(accounting.state()),
                    last,
                    last,
                    accounting.state()));
        }
    }

    private void deleteBefore(long sequence) {
        journal.retain(sequence);
        journal.deleteBefore(sequence);
    }

    private ShareFeed feed(long sequence) {
        return feed(Position.behind(sequence));
    }

    private ShareFeed feed(Position position) {
        return ShareFeed.open(JournalReader.open(directory.resolve("journal")), snapshots, position);
    }

    private static List<Share> drain(ShareFeed feed) {
        return Stream.generate(feed::poll)
                .takeWhile(Optional::isPresent)
                .map(Optional::get)
                .toList();
    }

    private List<Share> sharesAfter(long position) {
        return written.stream().filter(share -> share.sequence() > position).toList();
    }

    @Test
    void marksTheSharesOfUpstreamJobs() {
        write(1);
        journal.append(new ShareRecord()
                .encode(
                        bytes,
                        startMillis,
                        1,
                        0,
                        ShareRecord.upstreamFlags(0, false),
                        new byte[32],
                        ShareTarget.of(Difficulty.ONE, 1),
                        0x1d00ffff));
        write(1);

        List<Boolean> marks = new ArrayList<>();
        try (ShareFeed feed = ShareFeed.open(journal, null, ShareFeed.Position.behind(0))) {
            while (feed.poll().isPresent()) {
                marks.add(feed.isUpstream());
            }
        }

        assertThat(marks).containsExactly(false, true, false);
    }

    @Test
    void followsJournalAcrossRestartAndReturnsOnlyAcknowledgedShares() {
        try (ShareFeed feed = feed(0)) {
            assertThat(feed.poll()).isEmpty();
            write(100);
            journal.append(new WorkerRecord().encode(bytes, 1, 9_999, "late.rig", "late"));
            assertThat(drain(feed)).isEqualTo(written);
            long position = feed.position().sequence();
            assertThat(position).isEqualTo(journal.durableSequence());
            journal.close();
            journal = open();
            write(50);
            assertThat(drain(feed)).hasSize(50).isEqualTo(sharesAfter(position));
        }
    }

    @Test
    void resumesFromEveryPositionInSegmentsAndArchives() {
        write(60);
        snapshot();
        write(60);
        List<Position> saved = new ArrayList<>();
        try (JournalCursor all = journal.readFrom(1)) {
            while (all.next()) {
                saved.add(new Position(all.record().sequence(), all.record().epochMillis()));
            }
        }
        journal.archiveBefore(100);
        await().until(() -> Files.notExists(directory.resolve("journal").resolve(Segment.name(1))));
        for (Position position : saved) {
            try (ShareFeed feed = feed(position);
                    ShareFeed inProcessFeed = ShareFeed.open(journal, null, Position.behind(position.sequence()))) {
                assertThat(inProcessFeed.position()).isEqualTo(position);
                assertThat(drain(feed))
                        .isEqualTo(sharesAfter(position.sequence()))
                        .isEqualTo(drain(inProcessFeed));
            }
        }
    }

    @Test
    void reportsDeletedRangeAndLoadsWorkerNamesFromSnapshot() throws IOException {
        write(150);
        snapshot();
        write(20);
        snapshot();
        Files.write(
                directory.resolve("snapshots").resolve("%020d.snap".formatted(journal.durableSequence())), new byte[9]);
        deleteBefore(150);
        long first = journal.firstSequence();

        GapException gap = catchThrowableOfType(GapException.class, () -> feed(10));

        assertThat(gap).hasMessageStartingWith("records 11 to " + (first - 1) + " ");
        assertThat(gap.firstMissing()).isEqualTo(11);
        try (ShareFeed feed = feed(gap.lastMissing())) {
            assertThat(drain(feed)).isEqualTo(sharesAfter(first - 1));
        }
        assertThatThrownBy(() -> ShareFeed.open(journal, null, Position.behind(first)))
                .hasMessageContaining("no snapshot has the worker names");
    }

    @Test
    void slowFeedReportsGapWhenUnreadRecordsAreDeleted() {
        write(200);
        try (ShareFeed feed = feed(0)) {
            assertThat(feed.poll()).contains(written.get(0));
            deleteBefore(200);
            GapException gap = catchThrowableOfType(GapException.class, () -> drain(feed));
            assertThat(gap.firstMissing()).isEqualTo(feed.position().sequence() + 1);
            assertThat(gap.lastMissing()).isEqualTo(journal.firstSequence() - 1);
            assertThatThrownBy(feed::poll).isInstanceOf(GapException.class);
        }
    }

    @Test
    void everyPollFailsAfterJournalIsMoved() throws IOException {
        write(200);
        try (ShareFeed feed = feed(0)) {
            journal.close();
            Files.move(directory.resolve("journal"), directory.resolve("away"));
            Files.createDirectory(directory.resolve("journal"));
            assertThatThrownBy(feed::poll).isExactlyInstanceOf(JournalException.class);
            assertThatThrownBy(feed::poll).isExactlyInstanceOf(JournalException.class);
        }
    }

    /** Takes a backup after 30 shares, writes 30 more, and returns a feed that has read them all. */
    private ShareFeed feedAheadOfABackup() throws IOException {
        write(30);
        journal.close();
        Files.createDirectory(directory.resolve("backup"));
        try (Stream<Path> files = Files.list(directory.resolve("journal"))) {
            for (Path file : files.toList()) {
                Files.copy(file, directory.resolve("backup").resolve(file.getFileName()));
            }
        }
        journal = open();
        write(30);
        ShareFeed feed = feed(0);
        assertThat(drain(feed)).hasSize(60);
        return feed;
    }

    private void restore() throws IOException {
        journal.close();
        Files.move(directory.resolve("journal"), directory.resolve("lost"));
        Files.move(directory.resolve("backup"), directory.resolve("journal"));
        written.subList(30, 60).clear();
        startMillis += 60_000;
        journal = open();
    }

    @Test
    void rejectsPositionLostInRestoreAndResumesFromLastCommonShare() throws IOException {
        try (ShareFeed before = feedAheadOfABackup()) {
            List<Position> saved = written.stream()
                    .map(share -> new Position(share.sequence(), share.time().toEpochMilli()))
                    .toList();
            restore();
            write(60);

            assertThatThrownBy(() -> feed(before.position())).isInstanceOf(UnknownPositionException.class);
            for (Position lost : saved.subList(30, 60)) {
                assertThatThrownBy(() -> feed(lost)).isInstanceOf(UnknownPositionException.class);
            }
            try (ShareFeed after = feed(saved.get(29))) {
                assertThat(drain(after)).isEqualTo(written.subList(30, 90));
            }
        }
    }

    @Test
    void runningFeedFailsAfterBackupIsRestored() throws IOException {
        try (ShareFeed feed = feedAheadOfABackup()) {
            restore();
            write(1);
            assertThatThrownBy(feed::poll).hasMessageContaining("has gone back");
            write(60);
            assertThatThrownBy(feed::poll).hasMessageContaining("has gone back");
        }
    }

    @Test
    void rejectsPositionOutsideJournal() {
        write(3);
        assertThatThrownBy(() -> feed(7))
                .isExactlyInstanceOf(JournalException.class)
                .hasMessageContaining("holds records 1 to 6");
        assertThatThrownBy(() -> feed(-1)).isInstanceOf(IllegalArgumentException.class);
    }
}
