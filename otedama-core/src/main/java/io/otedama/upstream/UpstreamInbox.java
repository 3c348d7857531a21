package io.otedama.upstream;

import io.otedama.chain.Address;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.chain.Target;
import io.otedama.job.Job;
import io.otedama.spi.ClientClass;
import io.otedama.spi.PoolClock;
import io.otedama.spi.UpstreamJob;
import io.otedama.spi.UpstreamPool;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Validates one upstream's jobs as they arrive, and tracks which of them still accept shares. It runs on the
 * connection's thread, so that shares for an expired job earn no credit even while the job thread is busy. Thread-safe.
 */
final class UpstreamInbox implements UpstreamPool.Listener {

    /** Bounds the memory that a flood of jobs can take. The oldest job expires early. */
    private static final int MAX_LIVE_JOBS = 256;

    /**
     * The upstream's newest job, or the reason why there is none.
     *
     * @param detail specifics of the fault
     */
    record Latest(@Nullable ReceivedWork work, @Nullable Fault fault, String detail) {}

    private record Superseded(ReceivedWork work, long sinceNs) {}

    private final UpstreamPool.Request needed;
    private final PoolClock clock;
    private final @Nullable CoinbaseExpectation expect;
    private final byte @Nullable [] payee;
    private final Runnable changed;
    private final Deque<Superseded> superseded = new ArrayDeque<>();
    private volatile Latest latest = new Latest(null, Fault.DISCONNECTED, "");
    private volatile @Nullable Threshold newestTarget;
    private boolean interrupted;

    /** @param changed called after every change; must not block */
    UpstreamInbox(
            Network chain,
            UpstreamPool.Request needed,
            @Nullable CoinbaseExpectation expect,
            PoolClock clock,
            Runnable changed) {
        this.needed = needed;
        this.clock = clock;
        this.expect = expect;
        this.payee =
                expect == null ? null : Address.parse(expect.address(), chain).script();
        this.changed = changed;
    }

    @Override
    public void onJob(UpstreamJob job) {
        replace(validate(job), job.clean());
    }

    @Override
    public void onTarget(Target target) {
        newestTarget = Threshold.of(target);
    }

    @Override
    public void onDisconnected(String reason) {
        newestTarget = null;
        replace(new Latest(null, Fault.DISCONNECTED, reason), true);
    }

    private Latest validate(UpstreamJob job) {
        if (job.extranonceBytes() < needed.extranonceBytes()) {
            return new Latest(
                    null,
                    Fault.SMALL_EXTRANONCE,
                    job.extranonceBytes() + " bytes instead of " + needed.extranonceBytes());
        }
        if ((needed.versionMask() & ~job.versionMask()) != 0) {
            return new Latest(
                    null,
                    Fault.NO_VERSION_ROLLING,
                    "mask " + Hex.encode8(job.versionMask()) + " instead of " + Hex.encode8(needed.versionMask()));
        }
        long nowSeconds = clock.epochMillis() / 1000;
        ReceivedWork work;
        try {
            work = new ReceivedWork(job, ForeignCoinbase.read(job, payee), needed.shareMultiplier(), nowSeconds);
        } catch (IllegalArgumentException | ArithmeticException e) {
            return new Latest(null, Fault.INVALID_JOB, "its target is out of range");
        }
        if (work.coinbaseBytes() > ClientClass.STANDARD.maxCoinbaseBytes()) {
            return new Latest(null, Fault.INVALID_JOB, "its coinbase has " + work.coinbaseBytes() + " bytes");
        }
        if (work.minTime() > nowSeconds + Job.MAX_FUTURE_SECONDS) {
            return new Latest(null, Fault.INVALID_JOB, "its time is more than two hours ahead");
        }
        ForeignCoinbase coinbase = work.coinbase();
        if (expect != null && !expect.isMetBy(coinbase.paid(), coinbase.total())) {
            return new Latest(null, Fault.UNEXPECTED_COINBASE, coinbase.paid() + " of " + coinbase.total());
        }
        return new Latest(work, null, "");
    }

    private void replace(Latest next, boolean clean) {
        synchronized (this) {
            ReceivedWork before = latest.work();
            ReceivedWork work = next.work();
            if (before != null) {
                superseded.addLast(new Superseded(before, clock.nanoTime()));
                interrupted |= next.fault() == Fault.DISCONNECTED;
            }
            boolean continues = !clean
                    && work != null
                    && before != null
                    && work.previousBlock().equals(before.previousBlock());
            while (superseded.size() > (continues ? MAX_LIVE_JOBS : 0)) {
                superseded.removeFirst().work().expire();
            }
            latest = next;
        }
        changed.run();
    }

    /** Expires the jobs whose successor arrived at least this long ago. */
    synchronized void expireOlderThan(long nowNs, long overlapNs) {
        while (!superseded.isEmpty() && nowNs - superseded.getFirst().sinceNs() >= overlapNs) {
            superseded.removeFirst().work().expire();
        }
    }

    /** Returns whether a working connection has ended since the last call, even if it is back already. */
    synchronized boolean takeInterruption() {
        boolean was = interrupted;
        interrupted = false;
        return was;
    }

    Latest latest() {
        return latest;
    }

    /** Returns the target that the upstream announced last, or null. */
    @Nullable
    Threshold newestTarget() {
        return newestTarget;
    }
}
