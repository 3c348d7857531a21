package io.otedama.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.job.Job;
import io.otedama.pow.ProofOfWork;
import io.otedama.session.PoissonVardiff;
import io.otedama.session.VardiffConfig;
import io.otedama.share.ShareVerdict;
import io.otedama.testkit.FakeProofOfWork;
import io.otedama.testkit.FaultyJournal;
import io.otedama.testkit.Tags;
import io.otedama.testkit.VirtualClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rules 13 and 16 while the journal hangs and the ring is full. */
class OverloadTest {
    private final CountDownLatch gate = new CountDownLatch(1);
    private final Set<Hash256> solved = ConcurrentHashMap.newKeySet();
    private PipelineRig rig;

    private void open(ProofOfWork algorithm, int bits) {
        open(algorithm, bits, new FaultyJournal(), PipelineRig.config());
    }

    private void open(ProofOfWork algorithm, int bits, FaultyJournal journal, PipelineConfig config) {
        open(new PipelineRig(config, algorithm, journal), bits, journal);
    }

    private void open(PipelineRig unstarted, int bits, FaultyJournal journal) {
        rig = unstarted.started();
        rig.bits = bits;
        rig.solutions = s -> solved.add(s.blockHash());
        journal.failFlush = n -> {
            try {
                gate.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            return false;
        };
    }

    @AfterEach
    void close() {
        gate.countDown();
        rig.close();
    }

    private static long fill(PipelineRig.Miner miner, Job job) {
        long extranonce2 = 0;
        while (!miner.session.isParked()) {
            miner.submit(job, extranonce2++);
        }
        return extranonce2;
    }

    @Test
    void journalWritesAreBatchedUpToMaxBatch() {
        FaultyJournal journal = new FaultyJournal();
        open(PipelineRig.SHA256D, 0x1d00ffff, journal, PipelineRig.config().withMaxBatch(4));
        LongPredicate hang = journal.failFlush;
        List<Long> appended = new ArrayList<>(List.of(0L));
        journal.failFlush = n -> {
            appended.add(journal.appends());
            return hang.test(n);
        };
        Job job = rig.issue(1);
        PipelineRig.Miner miner = rig.loop().miner("miner");
        miner.session.assign(job);
        long submitted = fill(miner, job);
        gate.countDown();
        assertThat(rig.pipeline.drain(60_000)).isTrue();
        assertThat(submitted).isGreaterThan(32);
        for (int i = 1; i < appended.size(); i++) {
            // The first batch also has the worker record.
            assertThat(appended.get(i) - appended.get(i - 1)).isLessThanOrEqualTo(4 + 1);
        }
    }

    @Test
    void rule16_fullRingParksOneShareAndRejectsNext() {
        open(PipelineRig.SHA256D, 0x1d00ffff);
        Job job = rig.issue(1);
        PipelineRig.Loop loop = rig.loop();
        PipelineRig.Miner first = loop.miner("first");
        PipelineRig.Miner second = loop.miner("second");
        first.session.assign(job);
        second.session.assign(job);
        long sent = fill(first, job);
        assertThat(sent).isBetween(60L, 70L);
        assertThat(first.submit(job, 1000)).isEqualTo(ShareVerdict.OVERLOADED);
        assertThat(second.submit(job, 0)).isEqualTo(ShareVerdict.PENDING);
        assertThat(second.session.isParked()).isTrue();
        assertThat(loop.lane.retryParked(second.session)).isFalse();
        gate.countDown();
        for (PipelineRig.Miner m : List.of(first, second)) {
            while (!loop.lane.retryParked(m.session)) {
                loop.drainNow();
            }
            m.awaitAll();
        }
        assertThat(first.count(ShareVerdict.ACCEPTED)).isEqualTo((int) sent);
        assertThat(second.count(ShareVerdict.ACCEPTED)).isEqualTo(1);
        assertThat(rig.ingress.awaitUnparked(1)).isTrue();
    }

    @Test
    void vardiffDoesNotMistakeStalledJournalForSlowMiner() {
        VirtualClock clock = new VirtualClock(System.currentTimeMillis() / 1000);
        FaultyJournal journal = new FaultyJournal();
        PoissonVardiff vardiff =
                new PoissonVardiff(VardiffConfig.defaults().withStartDifficulty(Difficulty.of("1e-12")));
        open(
                new PipelineRig(
                        PipelineRig.config(),
                        PipelineRig.SHA256D,
                        journal,
                        clock,
                        vardiff,
                        Difficulty.MIN,
                        Difficulty.MAX),
                0x1d00ffff,
                journal);
        Job job = rig.issue(1);
        PipelineRig.Loop loop = rig.loop();
        PipelineRig.Miner waiting = loop.miner("waiting");
        PipelineRig.Miner silent = loop.miner("silent");
        waiting.session.assign(job);
        silent.session.assign(job);
        fill(waiting, job);

        for (int tick = 0; tick < 12; tick++) {
            clock.advance(Duration.ofSeconds(5));
            waiting.session.onTick();
            silent.session.onTick();
        }

        assertThat(waiting.session.hasPendingDifficulty()).isFalse();
        assertThat(silent.session.hasPendingDifficulty()).isTrue();
    }

    @Test
    @Tag(Tags.SLOW)
    void sharesAndQueriesCannotTakeSlotsReservedForJobs() {
        open(
                PipelineRig.SHA256D,
                0x1d00ffff,
                new FaultyJournal(),
                PipelineRig.config().withRingSize(256));
        Job job = rig.issue(1);
        PipelineRig.Miner miner = rig.loop().miner("miner");
        miner.session.assign(job);
        long sent = fill(miner, job);

        CompletableFuture<Job> newest = CompletableFuture.supplyAsync(() -> {
            while (!rig.pipeline.query(books -> 1).isCompletedExceptionally()) {
                Thread.onSpinWait(); // Simulates a page that is requested repeatedly.
            }
            return IntStream.rangeClosed(2, 4).mapToObj(rig::issue).toList().get(2);
        });

        assertThat(newest).succeedsWithin(Duration.ofSeconds(60)).isSameAs(rig.jobs.newest());
        gate.countDown();
        while (!miner.loop.lane.retryParked(miner.session)) {
            miner.loop.drainNow();
        }
        miner.awaitAll();
        assertThat(miner.count(ShareVerdict.ACCEPTED)).isEqualTo((int) sent);
    }

    @Test
    void blockShareEntersRingBeforeParkedShares() {
        open(
                PipelineRig.SHA256D,
                0x1d00ffff,
                new FaultyJournal(),
                PipelineRig.config().withRingSize(256));
        Job hard = rig.issue(1);
        PipelineRig.Loop loop = rig.loop();
        PipelineRig.Miner filler = loop.miner("filler");
        filler.session.assign(hard);
        fill(filler, hard);
        rig.bits = 0x2100ffff; // Nearly every hash is a block.
        Job easy = CompletableFuture.supplyAsync(() -> rig.issue(2))
                .orTimeout(60, TimeUnit.SECONDS)
                .join();
        PipelineRig.Miner finder = loop.miner("finder");
        finder.session.assign(easy);

        finder.submit(easy, 0);

        assertThat(solved).hasSize(1);
        assertThat(finder.session.isParked()).isFalse();
    }

    @Test
    void rule13_blocksAreDetectedWhileRingIsFull() {
        open(PipelineRig.SHA256D, 0x207fffff);
        Job job = rig.issue(1);
        PipelineRig.Loop loop = rig.loop();
        PipelineRig.Miner miner = loop.miner("miner");
        miner.session.assign(job);
        long sent = fill(miner, job);
        int before = solved.size();
        assertThat(before).isPositive();
        for (int i = 0; i < 64; i++) {
            miner.submit(job, sent + i); // Half of these are blocks; none finds room in the ring buffer.
        }
        assertThat(solved.size()).isGreaterThan(before + 10);
        assertThat(miner.count(ShareVerdict.OVERLOADED)).isEqualTo(64);
    }

    @Test
    void rule13_parkedShareOfExpensiveAlgorithmIsHashedOnDisconnect() {
        open(FakeProofOfWork.alwaysBlock(), 0x1d00ffff);
        Job job = rig.issue(1);
        PipelineRig.Loop loop = rig.loop();
        PipelineRig.Miner filler = loop.miner("filler");
        filler.session.assign(job);
        fill(filler, job);
        List<PipelineRig.Miner> leaving = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            PipelineRig.Miner m = loop.miner("leaving." + i);
            m.session.assign(job);
            m.submit(job, 5);
            assertThat(m.session.isParked()).isTrue();
            leaving.add(m);
        }
        org.awaitility.Awaitility.await().until(() -> solved.size() == filler.tokens - 1);
        loop.lane.disconnect(leaving.get(0).session);
        assertThat(solved).hasSize(filler.tokens);
        loop.lane.disconnect(leaving.get(0).session);
        loop.lane.close();
        assertThat(solved).as("the other two and the filler's own").hasSize(filler.tokens + 3);
        assertThat(rig.ingress.awaitUnparked(1)).isTrue();
    }
}
