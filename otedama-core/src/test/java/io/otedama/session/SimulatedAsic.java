package io.otedama.session;

import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.ShareTarget;
import io.otedama.job.Job;
import io.otedama.job.UpstreamWork;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.ClientClass;
import io.otedama.spi.JobVariant;
import io.otedama.testkit.VirtualClock;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.DoubleUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A miner with imperfect firmware, connected to a real {@link MinerSession} in virtual time.
 *
 * <p>The miner reports the hashes that meet its own threshold, which may differ from the job's difficulty; the pool
 * accepts those that meet the job's. Credit is integrated in expectation, so the luck of single shares affects it only
 * through the difficulties that the session chooses.
 */
final class SimulatedAsic implements MinerConnection {
    private static final Duration STEP = Duration.ofSeconds(1);
    private static final int TICK_SECONDS = 5;
    private static final int JOB_SECONDS = 30;
    private static final double DIFFICULTY_1 = 0xffff * 0x1p-48;
    private static final List<JobVariant> COINBASES =
            List.of(new JobVariant(ClientClass.STANDARD, "", 0, new byte[1], new byte[1]));

    private record Announcement(long appliedAt, double difficulty) {}

    private final MinerSession session;
    private final VirtualClock clock;
    private final SplittableRandom random;
    private final DoubleUnaryOperator firmware;
    private final int delaySeconds;
    private final Deque<Announcement> announced = new ArrayDeque<>();
    private @Nullable UpstreamWork upstream;
    private long seconds;
    private double threshold;
    private double difficulty;
    private double work;
    private double credit;
    private long shares;

    /**
     * @param firmware maps the difficulty that the miner was sent to the lowest one that it reports
     * @param delaySeconds how long the miner keeps its old threshold after a difficulty change
     */
    SimulatedAsic(
            SessionTerms terms,
            VirtualClock clock,
            String userAgent,
            String password,
            DoubleUnaryOperator firmware,
            int delaySeconds,
            long seed) {
        this.session = new MinerSession(this, 1, terms);
        this.clock = clock;
        this.random = new SplittableRandom(seed);
        this.firmware = firmware;
        this.delaySeconds = delaySeconds;
        session.authorize("alice.rig", password);
        session.identify(userAgent);
        sendJob();
        threshold = firmware.applyAsDouble(difficulty);
    }

    /** @param speed difficulty-1 shares per second; 0 for a pause */
    void mine(double speed, Duration time) {
        for (long end = seconds + time.toSeconds(); seconds < end; ) {
            findShares(speed);
            clock.advance(STEP);
            seconds++;
            if (seconds % TICK_SECONDS == 0) {
                session.onTick();
            }
            if (seconds % JOB_SECONDS == 0 || session.hasPendingDifficulty()) {
                sendJob();
            }
            while (!announced.isEmpty() && announced.peek().appliedAt() <= seconds) {
                threshold = firmware.applyAsDouble(announced.remove().difficulty());
            }
        }
    }

    private void findShares(double speed) {
        double accepted = Math.max(threshold, difficulty);
        double rate = speed / accepted;
        work += speed;
        credit += rate * difficulty;
        ShareTarget target = session.currentTarget();
        for (double at = random.nextExponential(); at < rate; at += random.nextExponential()) {
            shares++;
            double hash = DIFFICULTY_1 / accepted * (1 - random.nextDouble());
            session.deliver(shares, ShareVerdict.ACCEPTED, target, hash);
        }
    }

    private void sendJob() {
        Job.Builder job = Job.builder()
                .number(seconds + 1)
                .header(0x20000000, Hash256.ZERO, 0x1702c070, 100)
                .variants(COINBASES)
                .solutions(solution -> {});
        if (upstream != null) {
            job.upstream(upstream);
        }
        if (session.assign(job.build())) {
            difficulty = session.currentTarget().difficulty().toBigDecimal().doubleValue();
            announced.add(new Announcement(seconds + delaySeconds, difficulty));
        }
    }

    /** Takes all further jobs from an upstream pool with this difficulty. */
    void useUpstream(long upstreamDifficulty) {
        upstream = (UpstreamWork) Proxy.newProxyInstance(
                UpstreamWork.class.getClassLoader(),
                new Class<?>[] {UpstreamWork.class},
                (proxy, method, arguments) ->
                        method.getName().equals("difficultyCap") ? Difficulty.of(upstreamDifficulty) : null);
        sendJob();
    }

    void countIn(ClientCensus census) {
        session.countIn(census);
    }

    /** Resets the measured work, credit and share count. */
    void resetCounts() {
        work = 0;
        credit = 0;
        shares = 0;
    }

    /** Expected credit as a fraction of the work done. */
    double creditedFraction() {
        return credit / work;
    }

    long shares() {
        return shares;
    }

    double difficulty() {
        return difficulty;
    }

    @Override
    public void onVerdict(long token, ShareVerdict verdict) {}

    @Override
    public void onVerdictsDelivered() {}
}
