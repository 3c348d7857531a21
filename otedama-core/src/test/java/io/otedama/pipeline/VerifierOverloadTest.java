package io.otedama.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.ShareTarget;
import io.otedama.job.Job;
import io.otedama.session.MinerConnection;
import io.otedama.session.MinerSession;
import io.otedama.session.PoissonVardiff;
import io.otedama.session.PortDifficulty;
import io.otedama.session.ShareSubmission;
import io.otedama.session.StaticVardiff;
import io.otedama.session.VardiffConfig;
import io.otedama.session.VardiffPolicy;
import io.otedama.session.Worker;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.ComponentHealth;
import io.otedama.testkit.FaultyJournal;
import io.otedama.testkit.VirtualClock;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Honest miners that send more shares than one verifier thread can hash, on a real pipeline in simulated time. Each step
 * of the simulation lasts one hash. The seed is fixed, because the assertions are statistical.
 */
class VerifierOverloadTest {
    private static final long SEED = 1;
    private static final Duration HASH = Duration.ofMillis(200);
    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final int STEPS_PER_INTERVAL = (int) INTERVAL.dividedBy(HASH);

    /** This many miners at the target share rate keep the verifier busy. */
    private static final int CAPACITY = STEPS_PER_INTERVAL;

    private static final int MOST_RECOVERY_INTERVALS = 360;

    /** The starting difficulty, which suits every miner's hashrate. */
    private static final Difficulty START = Difficulty.of("0.0000152587890625");

    private final Random random = new Random(SEED);
    private final VirtualClock clock = new VirtualClock(System.currentTimeMillis() / 1000);
    private final SteppedVerifier verifier = new SteppedVerifier();
    private final List<Miner> miners = new ArrayList<>();

    private PipelineRig rig;
    private PipelineRig.Loop loop;
    private boolean isFamily;
    private Job job;
    private long shares;
    private int unverified;
    private double foundWork;
    private double creditedWork;

    private enum DifficultySource {
        VARDIFF,
        FIXED_BY_POOL,
        FIXED_BY_PORT,
        FIXED_FOR_WORKER,
        REQUESTED_BY_MINER
    }

    private void openFamily(DifficultySource source) {
        if (source == DifficultySource.FIXED_BY_POOL) {
            open(true, new StaticVardiff(START), START, START);
        } else {
            open(true);
        }
    }

    private void open(boolean family) {
        open(family, new PoissonVardiff(new VardiffConfig(INTERVAL, START)), Difficulty.MIN, Difficulty.MAX);
    }

    private void open(boolean family, VardiffPolicy vardiff, Difficulty min, Difficulty max) {
        isFamily = family;
        PipelineConfig config = PipelineRig.config().withRingSize(128).withMaxBatch(1);
        rig = new PipelineRig(config, verifier, new FaultyJournal(), clock, vardiff, min, max).started();
        rig.bits = SteppedVerifier.NETWORK_BITS;
        if (family) {
            rig.puzzle = verifier;
            rig.ingress.serveFamily(link -> null, 1);
        }
        loop = rig.loop();
        job = rig.issue(1);
    }

    @AfterEach
    void close() {
        verifier.finishAll();
        rig.ingress.stopVerifying(0);
        rig.close();
    }

    private void connect(int count, DifficultySource source) {
        for (int i = 0; i < count; i++) {
            miners.add(new Miner(source));
        }
    }

    /** Returns the fraction of the work found in this time that was credited in it. */
    private double run(Duration time) throws InterruptedException {
        foundWork = 0;
        creditedWork = 0;
        for (int step = 0; step < time.dividedBy(HASH); step++) {
            miners.forEach(Miner::mine);
            verifyOneShare();
            if (step % STEPS_PER_INTERVAL == 0) {
                miners.forEach(miner -> miner.session.onTick());
                sendChangedDifficulties();
            }
        }
        return creditedWork / foundWork;
    }

    private void verifyOneShare() throws InterruptedException {
        int before = unverified;
        if (before == 0) {
            clock.advance(HASH);
            return;
        }
        verifier.awaitHash();
        clock.advance(HASH);
        verifier.finishHash();
        while (unverified == before) {
            loop.await();
        }
    }

    private void sendChangedDifficulties() {
        List<Miner> waiting = miners.stream()
                .filter(miner -> miner.session.hasPendingDifficulty())
                .toList();
        if (!waiting.isEmpty()) {
            job = rig.issue(1);
            waiting.forEach(Miner::takeJob);
        }
    }

    private Optional<ComponentHealth> problem() {
        return rig.pipeline.verifierOverload("pipeline");
    }

    private List<Difficulty> difficulties() {
        return miners.stream()
                .map(miner -> miner.session.currentTarget().difficulty())
                .toList();
    }

    @ParameterizedTest
    @EnumSource
    void coinFamilyRaisesDifficultiesUntilAllWorkIsCredited(DifficultySource source) throws InterruptedException {
        openFamily(source);
        connect(2 * CAPACITY, source);

        run(Duration.ofSeconds(60));

        assertThat(run(Duration.ofSeconds(40))).isGreaterThan(0.9);
        assertThat(problem().orElseThrow().status()).isEqualTo(ComponentHealth.Status.DEGRADED);
        assertThat(problem().orElseThrow().detail()).contains("difficulties are raised", "rejected unverified");
    }

    @ParameterizedTest
    @EnumSource(names = {"FIXED_BY_POOL", "FIXED_BY_PORT"})
    void fixedDifficultyIsRestoredAndHealthRecoversWhenLoadDrops(DifficultySource source) throws InterruptedException {
        openFamily(source);
        connect(2 * CAPACITY, source);
        run(Duration.ofSeconds(60));
        assertThat(difficulties()).anyMatch(difficulty -> difficulty.compareTo(START) > 0);
        miners.stream().skip(2).forEach(miner -> miner.isMining = false);

        run(Duration.ofMinutes(8));

        assertThat(difficulties()).containsOnly(START);
        assertThat(problem()).isEmpty();
    }

    @Test
    void aBackloggedRingRaisesVardiffInsteadOfLoweringIt() throws InterruptedException {
        open(false);
        connect(3 * CAPACITY, DifficultySource.VARDIFF);

        run(Duration.ofMinutes(6));

        assertThat(problem()).isPresent();
        // When the pipeline's thread frees a slot decides who gets it, so the time to recover varies between runs.
        for (int interval = 0; interval < MOST_RECOVERY_INTERVALS && !hasRecovered(); interval++) {
            run(INTERVAL);
        }
        assertThat(difficulties()).allMatch(difficulty -> difficulty.compareTo(START) > 0);
        assertThat(miners).allMatch(miner -> miner.unsent.isEmpty());
    }

    private boolean hasRecovered() {
        return miners.stream().allMatch(miner -> miner.unsent.isEmpty() && miner.difficulty > valueOf(START));
    }

    @Test
    void aBackloggedRingKeepsFixedDifficultiesBecauseItDropsNothing() throws InterruptedException {
        open(false);
        connect(2 * CAPACITY, DifficultySource.FIXED_BY_PORT);

        run(Duration.ofSeconds(40));

        assertThat(difficulties()).containsOnly(START);
        assertThat(problem()).isPresent();
    }

    @ParameterizedTest
    @EnumSource(names = {"FIXED_BY_POOL", "FIXED_BY_PORT"})
    void aVerifierThatKeepsUpChangesNothing(DifficultySource source) throws InterruptedException {
        openFamily(source);
        connect(CAPACITY / 2, source);

        run(Duration.ofMinutes(2));

        assertThat(difficulties()).containsOnly(START);
        assertThat(problem()).isEmpty();
    }

    private static double valueOf(Difficulty difficulty) {
        return difficulty.toBigDecimal().doubleValue();
    }

    /** A miner of constant hashrate behind a socket, which buffers shares while the pool does not read. */
    private final class Miner implements MinerConnection {
        private final Deque<ShareSubmission> unsent = new ArrayDeque<>();
        private final MinerSession session;
        private final Worker worker;
        private Job mined;
        private double difficulty;
        private boolean isMining = true;

        Miner(DifficultySource source) {
            session = loop.lane.connect(
                    this, source == DifficultySource.FIXED_BY_PORT ? PortDifficulty.fixed(START) : PortDifficulty.POOL);
            worker = session.authorize(
                    "miner." + miners.size(), source == DifficultySource.REQUESTED_BY_MINER ? "d=" + START : "x");
            if (source == DifficultySource.FIXED_FOR_WORKER) {
                worker.fixDifficulty(START);
            }
            takeJob();
        }

        void takeJob() {
            mined = job;
            session.assign(job);
            difficulty = valueOf(session.currentTarget().difficulty());
        }

        void mine() {
            if (isMining && random.nextDouble() < valueOf(START) / difficulty / STEPS_PER_INTERVAL) {
                unsent.add(find(session.currentTarget()));
                foundWork += difficulty;
            }
            while (loop.lane.retryParked(session) && !unsent.isEmpty()) {
                unverified += loop.lane.submit(session, unsent.remove()) == ShareVerdict.PENDING ? 1 : 0;
            }
        }

        private ShareSubmission find(ShareTarget target) {
            ShareSubmission share = new ShareSubmission();
            share.worker = worker;
            share.jobNumber = mined.number();
            share.token = Double.doubleToLongBits(difficulty);
            share.extranonce2 = ++shares;
            share.extranonce2Size = session.extranonce2Size();
            share.ntime = (int) mined.curTime();
            share.nonce = (int) random.nextLong(1, SteppedVerifier.nonceBound(target.target()));
            if (isFamily) {
                share.answer = ByteBuffer.allocate(Hash256.BYTES)
                        .putInt(share.nonce)
                        .putLong(shares)
                        .array();
            }
            return share;
        }

        @Override
        public void onVerdict(long token, ShareVerdict verdict) {
            assertThat(verdict).isEqualTo(ShareVerdict.ACCEPTED);
            creditedWork += Double.longBitsToDouble(token);
            unverified--;
        }

        @Override
        public void onVerdictsDelivered() {}
    }
}
