package io.otedama.pool.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.Pool;
import io.otedama.PoolBuilder;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.ShareTarget;
import io.otedama.chain.Target;
import io.otedama.payout.PayoutTerms;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.share.ShareVerdict;
import io.otedama.snapshot.SnapshotPolicy;
import io.otedama.spi.LedgerStore;
import io.otedama.spi.MiningJob;
import io.otedama.spi.QueryStore;
import io.otedama.storage.jdbc.SqliteStore;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import io.otedama.storage.journal.JournalReader;
import io.otedama.storage.journal.Retention;
import io.otedama.storage.snapshot.FileLedgerStore;
import io.otedama.testkit.FakeFrontEnd;
import io.otedama.testkit.FakeMiner;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.Tags;
import io.otedama.testkit.VirtualClock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands on a journal whose oldest segments have been deleted or archived. */
@Tag(Tags.LONG)
class ShortJournalCommandIT {
    private static final String ALICE = "bcrt1qdavt4j2sd7dlhqsavtnfxvzppw6k7qy97tmnu9";
    private static final Target EASIEST = ShareTarget.of(Difficulty.MIN, 1).target();
    private static final int SHARES = 300;
    private static final int MAX_ROUNDS = 30;
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    @TempDir
    Path data;

    private final VirtualClock clock = new VirtualClock(1_700_000_000);
    private long accepted;
    private int tips;
    private Retention retention = Retention.segments(1);

    /** The condition that each run of the pool waits for before it stops. */
    private BooleanSupplier stopCondition = () -> true;

    private void mineUntilJournalIsTruncated() throws InterruptedException {
        runPool(null, MAX_ROUNDS);
    }

    /** Runs the pool once, until the journal's oldest segment is removed or the given number of rounds has passed. */
    private void runPool(@Nullable QueryStore queryStore, int rounds) throws InterruptedException {
        FakeNode node = new FakeNode(FakeNode.HARD_BITS);
        FakeFrontEnd frontEnd = new FakeFrontEnd();
        LedgerStore store = FileLedgerStore.open(DataDirectory.SNAPSHOTS.in(data));
        JournalConfig config = JournalConfig.defaults()
                .withSegmentBytes(JournalConfig.MIN_SEGMENT_BYTES * 4)
                .withPreallocationBytes(JournalConfig.MIN_PREALLOCATION_BYTES)
                .withRetention(retention);
        PoolBuilder builder = Pool.builder();
        if (queryStore != null) {
            builder.store(queryStore);
        }
        try (Pool pool = builder.node(node)
                .payoutAddress("mipcBbFg9gMiCh81Kj8tqqdgoZub1ZJRfn")
                .frontEnd(frontEnd)
                .payout(PayoutTerms.parse("prop:fee=100"))
                .fixedDifficulty(Difficulty.MIN)
                .clock(clock)
                .journal(FileJournal.open(DataDirectory.JOURNAL.in(data), config))
                .ledgerStore(store)
                .snapshots(new SnapshotPolicy(SnapshotPolicy.MIN_RECORDS, SnapshotPolicy.MIN_INTERVAL))
                .build()) {
            pool.start();
            for (int round = 1; firstSequence() == 1 && round <= rounds; round++) {
                assertThat(++tips).as("rounds").isLessThan(MAX_ROUNDS);
                List<Long> before = store.sequences();
                mine(frontEnd);
                clock.advance(Duration.ofMinutes(20));
                await().atMost(TIMEOUT).until(() -> !store.sequences().equals(before));
                Hash256 tip = node.pushBlock(round + 1, tips).previousBlock();
                await().atMost(TIMEOUT).until(() -> tip.equals(newestTip(frontEnd)));
            }
            await().atMost(TIMEOUT).until(stopCondition::getAsBoolean);
        }
    }

    private static Hash256 newestTip(FakeFrontEnd frontEnd) {
        return frontEnd.ingress().currentJob().previousBlock();
    }

    private long firstSequence() {
        if (Files.notExists(DataDirectory.JOURNAL.in(data))) {
            return 1;
        }
        try (JournalReader reader = JournalReader.open(DataDirectory.JOURNAL.in(data))) {
            return reader.firstSequence();
        }
    }

    private void mine(FakeFrontEnd frontEnd) throws InterruptedException {
        FakeMiner miner = new FakeMiner(frontEnd, ALICE, "x");
        MiningJob job = frontEnd.ingress().currentJob();
        miner.session.assign(job);
        for (int i = 0; i < SHARES; i++) {
            assertThat(miner.submit(miner.solve(job, i, EASIEST, job.networkTarget())))
                    .isEqualTo(ShareVerdict.ACCEPTED);
            accepted++;
        }
    }

    @Test
    void commandsReplayFromSnapshotAndReportIt() throws InterruptedException {
        mineUntilJournalIsTruncated();
        String begins =
                "the journal begins at record " + firstSequence() + "; replay starts from the snapshot of record ";

        CommandRun verify = CommandRun.of("ledger", "verify", "--data", data.toString());
        assertThat(verify.exitCode()).as(verify.err()).isZero();
        assertThat(verify.err()).contains(begins);
        assertThat(verify.out().get(0)).contains(" shares=" + accepted + " ", " snapshots=4 ");
        for (String[] command : new String[][] {{"ledger", "show"}, {"payout", "plan"}, {"payout", "status"}}) {
            CommandRun run = CommandRun.of(command[0], command[1], "--data", data.toString());
            assertThat(run.exitCode()).as(run.err()).isZero();
            assertThat(run.err()).contains(begins);
        }
        CommandRun named = CommandRun.of("ledger", "show", "--coin", "BTC", "--data", data.toString());
        assertThat(named.out())
                .as("only a snapshot still names the pool's own coin: " + named.err())
                .isEqualTo(CommandRun.of("ledger", "show", "--data", data.toString())
                        .out());
    }

    /** The state that the store saves at the end of one run lets the next run delete the earlier records. */
    @Test
    void queryStoreResumesWithoutOldestRecords() throws InterruptedException {
        while (firstSequence() == 1) {
            // This is more blocks than the pool reads back at startup.
            runPool(SqliteStore.at(DataDirectory.STORE.in(data)), 6);
        }
        runPool(SqliteStore.at(DataDirectory.STORE.in(data)), 0);

        try (JournalReader journal = JournalReader.open(DataDirectory.JOURNAL.in(data));
                SqliteStore store = SqliteStore.openSnapshot(DataDirectory.STORE.in(data))) {
            assertThat(store.position().sequence()).isEqualTo(journal.lastSequence());
        }
        CommandRun verify = CommandRun.of("ledger", "verify", "--data", data.toString());
        assertThat(verify.exitCode()).as(verify.err()).isZero();
        assertThat(verify.err()).contains("the store is not compared: the journal begins at record " + firstSequence());
    }

    @Test
    void poolArchivesSegmentsNotNeededAtStartupAndLedgerStillVerifies() throws InterruptedException {
        retention = Retention.KEEP_ALL;
        stopCondition = () -> Files.exists(DataDirectory.JOURNAL.in(data).resolve("00000000000000000001.archive"));
        runPool(SqliteStore.at(DataDirectory.STORE.in(data)), 12);
        runPool(SqliteStore.at(DataDirectory.STORE.in(data)), 0);

        CommandRun verify = CommandRun.of("ledger", "verify", "--data", data.toString());
        assertThat(verify.exitCode()).as(verify.err()).isZero();
        assertThat(verify.out().get(0)).contains(" shares=" + accepted + " ", " store=");
        List<String> shares = CommandRun.of("journal", "tail", "--data", data.toString(), "--from", "1").out().stream()
                .filter(line -> line.contains(" SHARE "))
                .toList();
        assertThat(shares).hasSize((int) accepted).first().asString().containsPattern(" hash=[0-9a-f]{8} ");
        assertThat(shares.get(shares.size() - 1)).containsPattern(" hash=[0-9a-f]{64} ");

        CommandRun inspect = CommandRun.of("journal", "inspect", "--data", data.toString());
        assertThat(inspect.exitCode()).as(inspect.err()).isZero();
        assertThat(inspect.out()).anyMatch(line -> line.matches("SHARE +" + accepted));
        assertThat(CommandRun.of("store", "rebuild", "--data", data.toString()).exitCode())
                .isZero();
        assertThat(CommandRun.of("ledger", "verify", "--data", data.toString()).out())
                .isEqualTo(verify.out());
    }
}
