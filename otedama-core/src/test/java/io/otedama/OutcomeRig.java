package io.otedama;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Target;
import io.otedama.internal.LittleEndian;
import io.otedama.job.Job;
import io.otedama.metrics.WorkerStatistics;
import io.otedama.session.ShareSubmission;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.AccountIssue;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.ComponentHealth.Status;
import io.otedama.spi.CorrectionRecord;
import io.otedama.spi.JournalCursor;
import io.otedama.testkit.FakeFrontEnd;
import io.otedama.testkit.FakeMiner;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.FaultyJournal;
import io.otedama.testkit.PlainPool;
import io.otedama.testkit.VirtualClock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;

/** A whole pool in virtual time, whose outcome checks the test evaluates. It can be restarted on the same journal. */
final class OutcomeRig implements AutoCloseable {
    /** One hash in 16 is a share. */
    static final Difficulty SHARE = Difficulty.powerOfTwoFor(Target.ofCompact(0x200fffff), 1);

    /** 16 times the difficulty of {@link #SHARE}. */
    static final Difficulty HARDER = Difficulty.powerOfTwoFor(Target.ofCompact(0x2000ffff), 1);

    /** A block takes about 16 million hashes, so that a few shares are worth something. */
    static final int NETWORK_BITS = 0x1e010000;

    final VirtualClock clock = new VirtualClock(1_700_000_100);
    FaultyJournal journal = new FaultyJournal();
    FakeNode node;
    FakeFrontEnd frontEnd;
    Pool pool;
    private long extranonce2;
    private int height = 1;

    /** Starts the pool, or restarts it with other settings. */
    void start(UnaryOperator<PoolBuilder> settings) {
        close();
        node = new FakeNode(NETWORK_BITS);
        frontEnd = new FakeFrontEnd();
        PoolBuilder builder =
                PlainPool.builder(node, frontEnd).journal(journal).clock(clock).fixedDifficulty(SHARE);
        pool = settings.apply(builder).build();
        pool.start();
    }

    /** Stops the pool, and replaces its journal with an unmarked copy that ends at this record. */
    void truncateJournal(long lastSequence) {
        close();
        FaultyJournal copy = new FaultyJournal();
        try (JournalCursor cursor = journal.readFrom(1)) {
            while (cursor.next() && cursor.record().sequence() <= lastSequence) {
                copy.append(cursor.record());
            }
        }
        copy.flush();
        journal = copy;
    }

    /** Credits a payable balance. Call it while the pool runs. */
    void credit(String account, long amount) {
        credit(pool.coins().get(0), account, amount);
    }

    void credit(PoolCoin coin, String account, long amount) {
        coin.accounting()
                .gate()
                .write(new CorrectionRecord()
                        .encode(LittleEndian.bytes(512), clock.epochMillis(), amount, "chain", account, "test"));
    }

    FakeMiner miner(String user) {
        return new FakeMiner(frontEnd, user, "x");
    }

    Job newestJob() {
        return (Job) frontEnd.ingress().currentJob();
    }

    /** Has the node announce a block, and waits for the job on it. */
    void nextBlock() {
        Hash256 tip = node.pushBlock(++height, 1).previousBlock();
        awaitThat(() -> newestJob().previousBlock().equals(tip));
    }

    /** Sends the newest job to the miner, and returns a share for it. */
    ShareSubmission solve(FakeMiner miner) {
        miner.session.assign(newestJob());
        return solve(miner, newestJob(), miner.session.currentTarget().difficulty());
    }

    ShareSubmission solve(FakeMiner miner, Job job, Difficulty difficulty) {
        return miner.solve(job, ++extranonce2, difficulty.toTarget(1), job.networkTarget());
    }

    void mine(FakeMiner miner, int shares) {
        for (int i = 0; i < shares; i++) {
            submit(miner, solve(miner));
        }
    }

    /** Submits a share, and waits until the last pipeline stage has counted it. */
    @SuppressWarnings("ThreadPriorityCheck") // The stage runs within microseconds.
    ShareVerdict submit(FakeMiner miner, ShareSubmission share) {
        WorkerStatistics statistics = miner.worker.statistics();
        long counted = statistics.acceptedShares() + statistics.rejectedShares();
        try {
            ShareVerdict verdict = miner.submit(share);
            while (statistics.acceptedShares() + statistics.rejectedShares() == counted) {
                Thread.yield();
            }
            return verdict;
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** Repeats {@code count} times: runs the action, then advances the clock by a minute. */
    void runMinutes(int count, Runnable action) {
        for (int i = 0; i < count; i++) {
            action.run();
            advance(Duration.ofMinutes(1));
        }
    }

    /** Advances the clock, and then evaluates the checks once. */
    void advance(Duration time) {
        clock.advance(time);
        pool.evaluateOutcomes();
    }

    ComponentHealth outcomes() {
        return named(pool.health().components(), "outcomes");
    }

    ComponentHealth check(String name) {
        return named(outcomes().parts(), name);
    }

    private static ComponentHealth named(List<ComponentHealth> components, String name) {
        return components.stream()
                .filter(component -> component.component().equals(name))
                .findFirst()
                .orElseThrow();
    }

    void assertPasses() {
        assertThat(outcomes().status()).as("%s", outcomes()).isEqualTo(Status.UP);
    }

    /** Asserts that the check fails with this cause, and that exactly these accounts have an issue. */
    void assertFails(String check, String cause, String... accounts) {
        assertThat(check(check).status()).as("%s", outcomes()).isEqualTo(Status.DEGRADED);
        assertThat(check(check).cause()).contains(cause);
        assertThat(Long.parseLong(check(check).facts().get("atStake"))).isPositive();
        assertThat(pool.health().troubles())
                .anyMatch(issue ->
                        issue.component().equals("outcomes") && issue.cause().contains(cause));
        assertThat(issues().keySet()).containsExactlyInAnyOrder(accounts);
    }

    Map<String, List<AccountIssue>> issues() {
        return pool.accountIssues(pool.coins().get(0).ticker());
    }

    static void awaitThat(Callable<Boolean> condition) {
        await().atMost(Duration.ofSeconds(90))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(1))
                .until(condition);
    }

    @Override
    public void close() {
        if (pool != null) {
            pool.close();
        }
    }
}
