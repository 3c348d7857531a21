package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.OfflineLedger;
import io.otedama.ShareFeed;
import io.otedama.ShareFeed.Position;
import io.otedama.ShareFeed.Share;
import io.otedama.accounting.Accounting;
import io.otedama.accounting.MergedJournal;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.ShareTarget;
import io.otedama.internal.LittleEndian;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.CommandThread;
import io.otedama.pool.testkit.QuickDemo;
import io.otedama.pool.testkit.TimeAndWorkerScheme;
import io.otedama.pool.testkit.TimeAndWorkerScheme.Book;
import io.otedama.pool.testkit.TimeAndWorkerScheme.ReceivedShare;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import io.otedama.spi.LedgerSnapshot;
import io.otedama.spi.LedgerStore;
import io.otedama.spi.MergedRecord;
import io.otedama.spi.RecordView;
import io.otedama.spi.ShareRecord;
import io.otedama.spi.WorkerRecord;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import io.otedama.storage.journal.JournalReader;
import io.otedama.storage.snapshot.FileLedgerStore;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Payout schemes and share feeds see the same time and worker for a share, however the ledger was loaded. */
@Timeout(300)
class TimeAndWorkerIT extends ReleasedDirectories {
    private static final int SHARES = 150;
    private static final long YEAR_MILLIS = Duration.ofDays(365).toMillis();

    private final ByteBuffer bytes = LittleEndian.bytes(1_024);
    private final List<ReceivedShare> written = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(strings = {WALLET, COINBASE, MERGED, ARCHIVE})
    void replayFromStartSnapshotsAndArchivesAgrees(String name) throws IOException {
        Path data = unpack(name);
        Path files = DataDirectory.JOURNAL.in(data);
        LedgerStore snapshots = FileLedgerStore.open(DataDirectory.SNAPSHOTS.in(data));
        LedgerSnapshot old = snapshots.load(snapshots.sequences().get(0));
        assertThat(drain(ShareFeed.open(JournalReader.open(files), snapshots, Position.behind(0))))
                .hasSize((int) OfflineLedger.replay(JournalReader.open(files), sequence -> {})
                        .creditedShares())
                .isEqualTo(drain(ShareFeed.open(JournalReader.open(files), null, Position.behind(0))))
                .allMatch(share -> !share.worker().isEmpty());

        try (FileJournal journal =
                FileJournal.open(files, JournalConfig.defaults().withSegmentBytes(JournalConfig.MIN_SEGMENT_BYTES))) {
            Accounting before = replay(journal, new byte[0], journal.durableSequence());
            long startSequence = journal.durableSequence() + 1;
            write(journal, before, old);
            journal.archiveBefore(journal.durableSequence() - SHARES / 3);
            await().atMost(TIMEOUT).until(() -> Files.notExists(files.resolve("%020d.seg".formatted(startSequence))));

            assertThat(assertAllReplayPathsAgree(journal, old.state(), startSequence))
                    .isEqualTo(written.subList(SHARES - 9, SHARES));
            old.coins()
                    .forEach(coin -> assertThat(assertAllReplayPathsAgree(
                                    new MergedJournal(journal, coin.chain(), coin.ticker()),
                                    coin.state(),
                                    startSequence))
                            .extracting(seen -> seen.worker() + seen.millis())
                            .containsExactlyElementsOf(written.subList(SHARES - 9, SHARES).stream()
                                    .map(seen -> (seen.worker().contains(coin.ticker() + "=") ? seen.worker() : "")
                                            + seen.millis())
                                    .toList()));
        }
    }

    /**
     * Appends shares of the existing workers, some under new IDs, with an erratic clock, scheme changes and a period
     * without a scheme.
     */
    private void write(FileJournal journal, Accounting before, LedgerSnapshot old) {
        List<Map.Entry<Integer, String>> workers =
                List.copyOf(before.workers().names().entrySet());
        Map<Integer, String> changes = Map.of(0, "shares=20", 40, "", 50, "shares=20", 60, "shares=30", 70, "shares=9");
        for (int i = 0; i < SHARES; i++) {
            long millis = 1_800_000_000_000L + i * 1_000L - i / 7 * 9_000L + (i / 11 % 2) * YEAR_MILLIS;
            String change = changes.get(i);
            if (change != null) {
                RecordView terms = new ConfigRecord()
                        .encodeKeeping(
                                bytes, millis, change.isEmpty() ? "" : TimeAndWorkerScheme.NAME, change, 0, 0, "");
                journal.append(terms);
                old.coins().forEach(coin -> journal.append(MergedRecord.of(coin.chain(), terms)));
            }
            Map.Entry<Integer, String> worker = workers.get(i % workers.size());
            int account = before.workers().account(worker.getKey());
            int id = i % 4 == 0 ? 100_000 + i : worker.getKey();
            if (i % 4 == 0) {
                journal.append(new WorkerRecord()
                        .encode(
                                bytes,
                                millis,
                                id,
                                worker.getValue(),
                                before.accounts().name(account)));
            }
            ShareTarget target = ShareTarget.of(Difficulty.of("0.000001"), 1);
            long sequence = journal.append(
                    new ShareRecord().encode(bytes, millis, 1, id, 0, new byte[Hash256.BYTES], target, 0x207fffff));
            written.add(new ReceivedShare(sequence, account, worker.getValue(), millis));
            journal.flush();
        }
    }

    /** Checks that all replay paths agree, and returns the last shares as the current scheme saw them. */
    private List<ReceivedShare> assertAllReplayPathsAgree(JournalSource journal, byte[] oldState, long startSequence) {
        Accounting fullReplay = replay(journal, new byte[0], Long.MAX_VALUE);
        assertThat(replay(journal, oldState, Long.MAX_VALUE).state()).isEqualTo(fullReplay.state());
        for (long sequence = startSequence; sequence < fullReplay.lastSequence(); sequence += 23) {
            Accounting partialReplay = replay(journal, oldState, sequence);
            assertThat(replay(journal, partialReplay.state(), Long.MAX_VALUE).state())
                    .isEqualTo(fullReplay.state());
            assertThat(lateBlockWeights(replay(journal, partialReplay.state(), sequence + 7)))
                    .isEqualTo(lateBlockWeights(replay(journal, oldState, sequence + 7)));
        }
        return ((Book) Objects.requireNonNull(fullReplay.book())).recentShares();
    }

    /** Returns the weight records for a block of that moment that is reported late. */
    private static List<ByteBuffer> lateBlockWeights(Accounting partialReplay) {
        return partialReplay.weighLate(Hash256.ZERO, 0, 1, 0).records(1).stream()
                .map(record -> {
                    ByteBuffer copy = LittleEndian.bytes(record.length());
                    record.copyTo(copy, 0, 1);
                    return copy;
                })
                .toList();
    }

    private static Accounting replay(JournalSource journal, byte[] state, long until) {
        try (Accounting accounting = new Accounting(journal)) {
            if (state.length > 0) {
                accounting.restore(state);
            }
            try (JournalCursor records = journal.readFrom(accounting.lastSequence() + 1)) {
                while (accounting.lastSequence() < until && records.next()) {
                    accounting.apply(records.record());
                }
            }
            return accounting;
        }
    }

    private static List<Share> drain(ShareFeed feed) {
        try (feed) {
            return Stream.generate(feed::poll)
                    .takeWhile(Optional::isPresent)
                    .map(Optional::get)
                    .toList();
        }
    }

    /** On close, the pool writes a digest of its ledger, which {@code ledger verify} must reproduce. */
    @Test
    @Tag(Tags.SLOW)
    void runningPoolAgreesWithItsReplayAndAConcurrentFeed() throws Exception {
        Path data = directory.resolve("demo");
        LedgerStore snapshots = FileLedgerStore.open(DataDirectory.SNAPSHOTS.in(data));
        List<Share> feedShares = new ArrayList<>();
        Position position = Position.behind(0);
        for (String terms : List.of(":shares=7", ":shares=3")) {
            try (CommandThread demo =
                    QuickDemo.start(data, "--merged", "--http", "off", "--payout", TimeAndWorkerScheme.NAME + terms)) {
                assertThat(demo.awaitPort()).isPositive();
                try (ShareFeed feed =
                        ShareFeed.open(JournalReader.open(DataDirectory.JOURNAL.in(data)), snapshots, position)) {
                    long started =
                            JournalReader.open(DataDirectory.JOURNAL.in(data)).lastSequence();
                    await().atMost(TIMEOUT).pollInSameThread().until(() -> {
                        Stream.generate(feed::poll)
                                .takeWhile(Optional::isPresent)
                                .forEach(share -> feedShares.add(share.orElseThrow()));
                        return feedShares.stream()
                                        .filter(share -> share.sequence() > started)
                                        .count()
                                > 10;
                    });
                    position = feed.position();
                }
            }
        }
        assertReplaysAgree(data, snapshots, feedShares, position);
    }

    private static void assertReplaysAgree(
            Path data, LedgerStore snapshots, List<Share> feedShares, Position position) {
        for (CommandRun verify : List.of(ledger("verify", data), ledger("verify", data, "--coin", "NMC"))) {
            assertThat(verify.exitCode()).as(verify.err()).isZero();
        }
        JournalReader journal = JournalReader.open(DataDirectory.JOURNAL.in(data));
        feedShares.addAll(drain(ShareFeed.open(journal, snapshots, position)));
        assertThat(feedShares).isEqualTo(drain(ShareFeed.open(journal, null, Position.behind(0))));
        Accounting live =
                replay(journal, snapshots.load(snapshots.sequences().get(0)).state(), Long.MAX_VALUE);
        assertThat(((Book) Objects.requireNonNull(live.book())).recentShares())
                .isEqualTo(feedShares.subList(feedShares.size() - 3, feedShares.size()).stream()
                        .map(share -> new ReceivedShare(
                                share.sequence(),
                                live.accounts().find(share.account()),
                                share.worker(),
                                share.time().toEpochMilli()))
                        .toList());
    }
}
