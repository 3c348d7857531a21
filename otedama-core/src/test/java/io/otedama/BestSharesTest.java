package io.otedama;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.otedama.chain.Difficulty;
import io.otedama.chain.Target;
import io.otedama.metrics.BestShares;
import io.otedama.session.ShareSubmission;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import io.otedama.spi.MiningJob;
import io.otedama.spi.RecordType;
import io.otedama.testkit.FakeFrontEnd;
import io.otedama.testkit.FakeMiner;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.FaultyJournal;
import io.otedama.testkit.InMemoryLedgerStore;
import io.otedama.testkit.PlainPool;
import io.otedama.testkit.VirtualClock;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A best-share record is journaled for each new best share of a worker, and for no other share. */
class BestSharesTest {
    private static final int HARD_BITS = 0x1d00ffff;

    private final VirtualClock clock = new VirtualClock(1_800_000_000L);
    private final FaultyJournal journal = new FaultyJournal();
    private final InMemoryLedgerStore snapshots = new InMemoryLedgerStore();
    private Pool pool;
    private FakeMiner miner;
    private MiningJob job;
    private int extranonce;

    private record Share(ShareSubmission submission, double difficulty) {}

    private void start() {
        FakeFrontEnd frontEnd = new FakeFrontEnd();
        pool = PlainPool.builder(new FakeNode(HARD_BITS), frontEnd)
                .clock(clock)
                .journal(journal)
                .ledgerStore(new InMemoryLedgerStore(snapshots.snapshots))
                .build();
        pool.start();
        job = frontEnd.ingress().currentJob();
        miner = new FakeMiner(frontEnd, "alice.1", "x");
        miner.session.assign(job);
    }

    @AfterEach
    void stop() {
        pool.close();
    }

    /** Returns shares in ascending order of difficulty. */
    private List<Share> shares(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> miner.solve(job, ++extranonce, Target.MAX, null))
                .map(share -> new Share(
                        share,
                        Difficulty.exactly(
                                        Target.ofLittleEndian(
                                                miner.header(job, share).hash().toBytes(), 0),
                                        1)
                                .doubleValue()))
                .sorted(Comparator.comparingDouble(Share::difficulty))
                .toList();
    }

    private void submit(Share... shares) throws InterruptedException {
        for (Share share : shares) {
            assertThat(miner.submit(share.submission)).isEqualTo(ShareVerdict.ACCEPTED);
        }
    }

    private void assertBest(Share today, Share ever) {
        Awaitility.await().untilAsserted(() -> {
            BestShares best = pool.snapshot().workers().get(0).bestShares();
            assertThat(best.today(clock.epochMillis())).isCloseTo(today.difficulty, withinPercentage(1e-6));
            assertThat(best.ever()).isCloseTo(ever.difficulty, withinPercentage(1e-6));
        });
    }

    static int countBestShareRecords(JournalSource journal) {
        int count = 0;
        try (JournalCursor cursor = journal.readFrom(1)) {
            while (cursor.next()) {
                count += cursor.record().type() == RecordType.BEST_SHARE ? 1 : 0;
            }
        }
        return count;
    }

    @Test
    void dailyAndAllTimeBestSharesSurviveRestartFromSnapshot() throws InterruptedException {
        start();
        List<Share> s = shares(6);
        submit(s.get(3), s.get(2), s.get(5), s.get(4));
        assertBest(s.get(5), s.get(5));
        assertThat(countBestShareRecords(journal)).isEqualTo(2);

        clock.shiftWallClock(Duration.ofDays(1));
        assertThat(pool.snapshot().workers().get(0).bestShares().today(clock.epochMillis()))
                .isZero();
        submit(s.get(1), s.get(0));
        assertBest(s.get(1), s.get(5));
        assertThat(countBestShareRecords(journal)).isEqualTo(3);

        pool.close();
        assertThat(snapshots.snapshots).isNotEmpty();
        start();
        assertBest(s.get(1), s.get(5));
        submit(shares(400).get(0));
        assertThat(countBestShareRecords(journal))
                .as("a start knows what is no new best")
                .isEqualTo(3);
    }

    @Test
    void shareRejectedByJournalIsNotBestUntilResubmitted() throws InterruptedException {
        start();
        List<Share> s = shares(3);
        submit(s.get(0));
        journal.failFlush = n -> true;
        assertThat(miner.submit(s.get(2).submission)).isEqualTo(ShareVerdict.JOURNAL_UNAVAILABLE);
        journal.failFlush = n -> false;
        submit(s.get(1));
        assertBest(s.get(1), s.get(1));
        submit(s.get(2));
        assertBest(s.get(2), s.get(2));
    }

    @Test
    void sharesInAscendingDifficultyWriteFewRecords() throws InterruptedException {
        start();
        submit(shares(400).toArray(Share[]::new));
        assertThat(countBestShareRecords(journal)).isBetween(64, 100);
    }

    @Test
    void writesNoBestShareWhileOlderVersionSharesJournal() throws InterruptedException {
        journal.bootFormat = 3;
        start();
        submit(shares(1).get(0));
        assertThat(countBestShareRecords(journal)).isZero();
    }
}
