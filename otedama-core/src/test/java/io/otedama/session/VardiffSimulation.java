package io.otedama.session;

import io.otedama.chain.Difficulty;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.NullMarked;

/**
 * One miner and one session on a virtual clock. It simulates shares rather than hashes: at hashrate H a job of
 * difficulty d
 * gives shares at intervals exponentially distributed with mean d * 2^32 / H seconds.
 *
 * <pre>
 *   job       every job interval, the last proposed difficulty is clamped, is sent if it changed, and applies from that job
 *   latency   the miner receives a job NETWORK_DELAY_NS later and mines the old one until then; those shares are credited
 *             at their job's difficulty and are not reported to vardiff
 *   timer     the session consults vardiff every TIMER_INTERVAL_NS and after each share
 * </pre>
 */
@NullMarked
final class VardiffSimulation {
    static final long SECOND = 1_000_000_000L;

    private static final long NETWORK_DELAY_NS = SECOND / 5;
    private static final long TIMER_INTERVAL_NS = 5 * SECOND;
    private static final double HASHES_PER_DIFFICULTY = 0x1p48 / 0xffff;

    /** A difficulty update sent to the miner. */
    record Message(long atNs, Difficulty difficulty) {}

    private final Vardiff vardiff;
    private final SplittableRandom random;
    private final List<Message> messages = new ArrayList<>();
    private DifficultyBounds bounds = new DifficultyBounds(Difficulty.MIN, Difficulty.MAX);
    private long jobIntervalNs = 5 * SECOND;

    private double hashrate;
    private long nowNs;
    private long clockErrorNs;
    private long nextJobNs;
    private long nextTimerNs;
    private Difficulty currentDifficulty;
    private Difficulty pendingDifficulty;
    private Difficulty mined;
    private double minedDifficulty;
    private long minedFromNs;

    private long shares;
    private double credited;
    private double creditedVariance;
    private double expectedCredit;

    VardiffSimulation(VardiffPolicy policy, Difficulty start, double hashrate, long seed) {
        this.vardiff = policy.open(0);
        this.random = new SplittableRandom(seed);
        this.hashrate = hashrate;
        this.currentDifficulty = start;
        this.pendingDifficulty = start;
        mine(start);
        this.nextJobNs = jobIntervalNs;
        this.nextTimerNs = TIMER_INTERVAL_NS;
    }

    VardiffSimulation within(DifficultyBounds newBounds) {
        bounds = newBounds;
        currentDifficulty = newBounds.clamp(currentDifficulty);
        pendingDifficulty = currentDifficulty;
        mine(currentDifficulty);
        return this;
    }

    VardiffSimulation withJobsEvery(long intervalNs) {
        jobIntervalNs = intervalNs;
        nextJobNs = nowNs + intervalNs;
        return this;
    }

    void hashrate(double newHashrate) {
        hashrate = newHashrate;
    }

    /** Steps the session's clock without affecting the miner. */
    void stepClock(long offsetNs) {
        clockErrorNs += offsetNs;
    }

    void run(long durationNs) {
        long endNs = nowNs + durationNs;
        while (nowNs < endNs) {
            step(endNs);
        }
    }

    /**
     * Runs until the current difficulty is within a factor of two of the ideal one. Returns false if that takes longer
     * than the limit.
     */
    boolean runUntilConverged(Difficulty ideal, long limitNs) {
        long endNs = nowNs + limitNs;
        while (!isWithinTwo(ideal)) {
            if (nowNs >= endNs) {
                return false;
            }
            step(endNs);
        }
        return true;
    }

    /**
     * Returns whether the current difficulty lies between half the ideal one (rounded down to a power of two, as
     * vardiff does) and twice the ideal one.
     */
    boolean isWithinTwo(Difficulty ideal) {
        double now = currentDifficulty.toBigDecimal().doubleValue();
        return now >= ideal.toPowerOfTwo().toBigDecimal().doubleValue() / 2
                && now <= ideal.toBigDecimal().doubleValue() * 2;
    }

    /**
     * Advances to the next event, but not past {@code endNs}. Exponential waiting times are memoryless, so cutting one
     * short is exact.
     */
    private void step(long endNs) {
        long switchNs = mined.equals(currentDifficulty) ? Long.MAX_VALUE : minedFromNs;
        long eventNs = Math.min(Math.min(endNs, switchNs), Math.min(nextJobNs, nextTimerNs));
        long shareNs = nextShareNs();
        expectedCredit += (Math.min(eventNs, shareNs) - nowNs) * (hashrate / HASHES_PER_DIFFICULTY / SECOND);
        if (shareNs < eventNs) {
            nowNs = shareNs;
            submitShare();
            return;
        }
        nowNs = eventNs;
        if (nowNs == switchNs) {
            mine(currentDifficulty);
        }
        if (nowNs == nextTimerNs) {
            nextTimerNs += TIMER_INTERVAL_NS;
            pollVardiff();
        }
        if (nowNs == nextJobNs) {
            nextJobNs += jobIntervalNs;
            sendJob();
        }
    }

    private long nextShareNs() {
        if (hashrate == 0) {
            return Long.MAX_VALUE;
        }
        double meanNs = minedDifficulty * HASHES_PER_DIFFICULTY / hashrate * SECOND;
        double waitNs = -Math.log(1 - random.nextDouble()) * meanNs;
        return waitNs > 1e17 ? Long.MAX_VALUE : nowNs + (long) waitNs;
    }

    private void mine(Difficulty difficulty) {
        mined = difficulty;
        minedDifficulty = difficulty.toBigDecimal().doubleValue();
    }

    private void submitShare() {
        shares++;
        credited += minedDifficulty;
        creditedVariance += minedDifficulty * minedDifficulty;
        if (mined.equals(currentDifficulty)) {
            vardiff.onShare(nowNs + clockErrorNs);
            pollVardiff();
        }
    }

    private void pollVardiff() {
        Difficulty proposed = vardiff.propose(currentDifficulty, nowNs + clockErrorNs);
        if (proposed != null) {
            pendingDifficulty = proposed;
        }
    }

    private void sendJob() {
        Difficulty next = bounds.clamp(pendingDifficulty);
        if (!next.equals(currentDifficulty)) {
            currentDifficulty = next;
            minedFromNs = nowNs + NETWORK_DELAY_NS;
            messages.add(new Message(nowNs, next));
            vardiff.onChanged(nowNs + clockErrorNs);
        }
    }

    /** Returns the difficulty at which a hashrate yields one share per interval. */
    static Difficulty ideal(double hashrate, long intervalNs) {
        double difficulty = hashrate * intervalNs / SECOND / HASHES_PER_DIFFICULTY;
        return Difficulty.of(BigDecimal.valueOf(difficulty));
    }

    List<Message> messages() {
        return messages;
    }

    Difficulty currentDifficulty() {
        return currentDifficulty;
    }

    long nowNs() {
        return nowNs;
    }

    long shares() {
        return shares;
    }

    double credited() {
        return credited;
    }

    /** Variance of {@link #credited()}: each share adds the square of its difficulty. */
    double creditedVariance() {
        return creditedVariance;
    }

    /** Returns hashrate times elapsed time, divided by the hashes per difficulty-1 share. */
    double expectedCredit() {
        return expectedCredit;
    }
}
