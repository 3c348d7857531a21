package io.otedama.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.otedama.accounting.Accounting;
import io.otedama.chain.Hash256;
import io.otedama.chain.SeededRandom;
import io.otedama.error.JournalException;
import io.otedama.internal.LittleEndian;
import io.otedama.internal.Threads;
import io.otedama.job.Job;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.BootRecord;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.CorrectionRecord;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.JobRecord;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.RecordView;
import io.otedama.spi.WorkerRecord;
import io.otedama.testkit.Tags;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Shares do not wait for slow work on a large ledger, and the ledger still equals a replay of the journal. */
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LargeLedgerTest {
    private static final int FIRST_IDLE_WORKER = 1_000_000;

    /** One share in 256 is a block. */
    private static final int EASY_BITS = 0x2000ffff;

    private final InMemoryJournal journal = new InMemoryJournal();
    private final CompletableFuture<Void> slowWork = new CompletableFuture<>();
    private PipelineRig rig;
    private PipelineRig.Miner miner;
    private Job job;

    private void start(int stageThreads, int bits) {
        rig = new PipelineRig(PipelineRig.config().withStageThreads(stageThreads), PipelineRig.SHA256D, journal);
        rig.bits = bits;
        rig.started();
        rig.pipeline.write(
                new BootRecord().encode(bytes(), 1, 1, Hash256.ZERO, "rig").withNewestRules());
        rig.pipeline.write(new ConfigRecord().encodeKeeping(bytes(), 1, "pplns", "", 100, 0, ""));
        for (int i = 0; i < AccountStage.LARGE_LEDGER_ACCOUNTS; i++) {
            var unused = rig.pipeline.publish(WorkerRecord.of(1, FIRST_IDLE_WORKER + i, "idle" + i, "idle" + i));
        }
        job = rig.issue(1);
        miner = rig.loop().miner("miner");
        miner.session.assign(job);
    }

    private void start(int stageThreads) {
        start(stageThreads, 0x1d00ffff);
    }

    @AfterEach
    void stop() {
        slowWork.complete(null);
        rig.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void sharesAndJobsAreAcknowledgedWhileTheLedgerIsBusy(int stageThreads) {
        start(stageThreads);
        CompletableFuture<Long> before = occupyLedger();
        mine(miner, 200);
        CompletableFuture<Long> after = rig.pipeline.query(LargeLedgerTest::credited);
        CompletableFuture<Long> covered = rig.pipeline.publish(correction("pool:fee", "idle0"));
        CompletableFuture<Long> overdrawn = rig.pipeline.publish(correction("idle1", "idle0"));
        rig.pipeline.write(new JobRecord().encode(bytes(), 1, job, job.coinbaseValue(), job.coinbaseValue(), 0));
        mine(miner, 200);

        assertThat(miner.count(ShareVerdict.ACCEPTED)).isEqualTo(400);
        assertThat(covered).isNotDone();
        assertThat(overdrawn).isNotDone();
        assertThat(rig.pipeline.drain(1)).isFalse();

        slowWork.complete(null);
        assertThat(before.join()).isZero();
        assertThat(after.join()).isEqualTo(200);
        assertThat(covered.join()).isPositive();
        assertThatThrownBy(overdrawn::join).hasCauseInstanceOf(JournalException.class);
        assertLedgerEqualsReplay();
    }

    @Test
    @Tag(Tags.SLOW)
    void whenTheBacklogIsFullSharesWaitAndNoneIsLost() {
        start(1);
        long sequenceBefore = rig.pipeline.ask(Accounting::lastSequence);
        var unused = occupyLedger();
        CompletableFuture<Void> mining = CompletableFuture.runAsync(
                () -> mine(miner, LedgerBacklog.CAPACITY + 1_000),
                task -> Threads.of("miner", task).start());
        await().until(() -> journal.durableSequence() >= sequenceBefore + LedgerBacklog.CAPACITY - 1);
        assertThat(mining).isNotDone();

        slowWork.complete(null);
        mining.join();
        assertThat(rig.pipeline.<Long>ask(LargeLedgerTest::credited)).isEqualTo(miner.tokens);
        assertLedgerEqualsReplay();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void randomMixOfSharesBlocksAndQueriesMatchesReplay(int stageThreads) {
        SeededRandom random = SeededRandom.forTest(LargeLedgerTest.class);
        start(stageThreads, EASY_BITS);
        PipelineRig.Miner[] miners = IntStream.range(0, 3)
                .mapToObj(number -> miner.loop.miner("other" + number))
                .toArray(PipelineRig.Miner[]::new);
        Status[] statuses = {Status.FOUND, Status.IN_CHAIN, Status.ORPHANED, Status.MATURE};
        for (PipelineRig.Miner one : miners) {
            one.session.assign(job);
        }
        for (int step = SeededRandom.rounds(1_500, 50_000); step > 0; step--) {
            PipelineRig.Miner one = miners[random.nextInt(miners.length)];
            one.submitAndUnpark(job, step);
            one.loop.drainNow();
            if (random.nextInt(40) == 0) {
                var unused = rig.pipeline.publish(block(random.nextInt(20), statuses[random.nextInt(4)]));
            } else if (random.nextInt(40) == 0) {
                var unused = rig.pipeline.query(Accounting::state);
            }
        }
        assertLedgerEqualsReplay();
    }

    @Test
    void throwingLedgerStopsPipelineAndFailsPendingCallers() {
        start(1);
        var unused = occupyLedger();
        CompletableFuture<Long> invalid = rig.pipeline.publish(new BlockRecord()
                .encode(bytes(), 1, Status.IN_CHAIN, 1, Hash256.ZERO, job.number(), FIRST_IDLE_WORKER, 0, -1, 0));
        CompletableFuture<Long> later = rig.pipeline.query(LargeLedgerTest::credited);
        mine(miner, 1);

        slowWork.complete(null);
        await().until(() -> !rig.fatal.isEmpty());
        assertThat(rig.pipeline.drain(1)).isFalse();
        rig.close();
        assertThat(rig.fatal).singleElement().isInstanceOf(IllegalArgumentException.class);
        assertThat(invalid).isCompletedExceptionally();
        assertThat(later).isCompletedExceptionally();
        assertThat(credited(rig.accounting)).isZero();
    }

    /** Returns a query that blocks until {@link #slowWork} completes, and then reports the credited shares. */
    private CompletableFuture<Long> occupyLedger() {
        return rig.pipeline.query(ledger -> {
            slowWork.join();
            return credited(ledger);
        });
    }

    private static long credited(Accounting ledger) {
        return ledger.credits().totalShares();
    }

    private void mine(PipelineRig.Miner one, int shares) {
        for (int i = 0; i < shares; i++) {
            one.submitAndUnpark(job, one.tokens);
            one.loop.drainNow();
        }
        one.awaitAll();
    }

    private void assertLedgerEqualsReplay() {
        assertThat(rig.pipeline.drain(TimeUnit.MINUTES.toMillis(1))).isTrue();
        assertThat(rig.fatal).isEmpty();
        try (Accounting replay = new Accounting(journal);
                JournalCursor cursor = journal.readFrom(1)) {
            while (cursor.next()) {
                replay.apply(cursor.record());
            }
            assertThat(rig.accounting.state()).isEqualTo(replay.state());
        }
    }

    private RecordView block(int number, Status status) {
        byte[] hash = new byte[Hash256.BYTES];
        hash[0] = (byte) number;
        Hash256 blockHash = Hash256.ofInternal(hash);
        return new BlockRecord()
                .encode(bytes(), 1, status, number, blockHash, job.number(), FIRST_IDLE_WORKER, 0, 625, 0);
    }

    private static RecordView correction(String from, String to) {
        return new CorrectionRecord().encode(bytes(), 1, 5, from, to, "test");
    }

    private static ByteBuffer bytes() {
        return LittleEndian.bytes(512);
    }
}
