package io.otedama.watch.fleet;

import io.otedama.metrics.Fleet;
import io.otedama.metrics.ShareTally;
import io.otedama.metrics.WorkerCondition;
import io.otedama.metrics.WorkerCondition.State;
import io.otedama.session.Worker;
import io.otedama.spi.WorkerMark;
import org.jspecify.annotations.Nullable;

/**
 * The rule that judges one worker, and what it remembers between scans. A worker is missing while it is disconnected, or has been
 * without a share for longer than {@linkplain ShareGaps bad luck explains}. Only time in which its shares could arrive counts. Not
 * thread-safe.
 */
final class WorkerTrack {
    /** A fast worker is overdue after seconds, which a retransmission explains. */
    private static final long MIN_STOPPED_MS = 120_000;

    private static final long RETURN_MS = 300_000;

    /** By how much the usual hashrate may change before it is journaled again. */
    private static final double UNSAVED_DRIFT = 0.05;

    private final String name;
    private final long offlineAfterMs;
    private final ShareGaps gaps = new ShareGaps();
    private final HashrateBaseline baseline = new HashrateBaseline();

    private ShareTally tally = ShareTally.NONE;
    private long scannedMillis;
    private long connectedMillis;

    /** Its last share or, if that is unknown, its first login. */
    private long activeMillis;

    /** The part of the time since then in which its shares could not arrive. */
    private long excusedMs;

    /** For how long it has been disconnected while it could have connected. */
    private long disconnectedMs;

    private boolean isOffline;
    private boolean isDismissed;
    private boolean isJudged;
    private boolean isGone;

    /** The last share of the outage that listeners know of; 0 if there is none. */
    long announcedMillis;

    /** What the journal has; null for no mark. */
    @Nullable
    WorkerMark saved;

    WorkerTrack(String name, long offlineAfterMs) {
        this.name = name;
        this.offlineAfterMs = offlineAfterMs;
    }

    /** Call before the first {@link #judge}. */
    void recall(WorkerMark mark) {
        isOffline = mark.offline();
        isDismissed = mark.dismissed();
        activeMillis = mark.silentSinceMillis();
        announcedMillis = isOffline ? activeMillis : 0;
        baseline.recall(Double.longBitsToDouble(mark.usualHashrateBits()), mark.slowSinceMillis());
    }

    /** @param servedSinceMillis since when its shares have been able to arrive without interruption */
    Fleet.Finding judge(WorkerLogins worker, long servedSinceMillis, long now) {
        boolean hasMined = worker.acceptedShares() > 0;
        boolean isInGrace = now - servedSinceMillis < offlineAfterMs;
        countShares(worker, servedSinceMillis, now);
        activeMillis = isDismissed && !hasMined ? activeMillis : worker.activeMillis();
        excusedMs += Math.max(0, servedSinceMillis - Math.max(scannedMillis, activeMillis));
        long servedMs = Math.max(0, now - Math.max(scannedMillis, servedSinceMillis));
        scannedMillis = now;
        isJudged = true;
        // A regional server reports no connections.
        boolean mayBeConnected = worker.isConnected() || !worker.region().isEmpty();
        connectedMillis = mayBeConnected ? now : Math.min(connectedMillis, now);
        disconnectedMs = mayBeConnected ? 0 : disconnectedMs + servedMs;

        long quietMs = now - activeMillis - excusedMs;
        boolean isOverdue = quietMs > luckLimitMs(worker, hasMined);
        long missingSince = isOverdue ? activeMillis : Math.max(activeMillis, connectedMillis);
        long missingMs = Math.max(0, isOverdue ? quietMs : Math.min(quietMs, disconnectedMs));
        // An interruption gives it the full time to return, but repeated ones must not excuse it for ever.
        long silenceMs = Math.max(missingMs / 2, now - Math.max(missingSince, servedSinceMillis));
        isOffline |= hasMined && !isDismissed && silenceMs >= offlineAfterMs;

        State state = baseline.isSlow() ? State.UNDERPERFORMING : State.MINING;
        if (isDismissed) {
            state = State.DISMISSED;
        } else if (isOffline || silenceMs >= offlineAfterMs) {
            state = State.OFFLINE;
        } else if (!mayBeConnected || (isOverdue && quietMs >= MIN_STOPPED_MS)) {
            state = isInGrace && activeMillis <= servedSinceMillis ? State.EXCUSED : State.STOPPED;
        } else if (isInGrace && activeMillis < servedSinceMillis && !worker.isConnected()) {
            state = State.EXCUSED;
        }
        return new Fleet.Finding(
                name, worker.account(), worker.isConnected(), condition(state), hasMined ? activeMillis : 0, silenceMs);
    }

    private double luckLimitMs(WorkerLogins worker, boolean hasMined) {
        if (tally.shares() > 0) {
            return gaps.limitMs() * worker.pinnedRise();
        }
        // A worker without a share among the replayed ones may be a slow one.
        return hasMined ? ShareGaps.MAX_DOUBT_MS : FleetWatch.DEFAULT_SILENCE_MS;
    }

    private void countShares(WorkerLogins worker, long servedSinceMillis, long now) {
        ShareTally before = tally;
        tally = worker.tally();
        if (tally.shares() == before.shares()) {
            return;
        }
        // At the first scan the shares are replayed ones, which a mark may already include.
        if (tally.lastMillis() > activeMillis || (scannedMillis > 0 && tally.shares() > before.shares())) {
            isOffline = false;
            isDismissed = false;
            excusedMs = 0;
        }
        double hashes = tally.hashes() - before.hashes();
        if (tally.shares() < before.shares() || hashes <= 0) {
            return; // The table has dropped one of its logins.
        }
        // The difference of two large sums can round to nothing.
        double squares = Math.max(
                tally.squaredHashes() - before.squaredHashes(), hashes * hashes / (tally.shares() - before.shares()));
        if (before.shares() == 0) {
            double millis = firstSpanMs(worker.firstLoginMillis(), worker.acceptedShares() > tally.shares());
            gaps.add(millis, hashes, squares, tally.lastHashes());
            if (baseline.usualHashrate() == 0 || baseline.isSlow()) {
                baseline.add(millis, 0, hashes, squares, gaps.shareHashes(), now);
            }
            return;
        }
        // A long outage must not pass for the worker's pace.
        double millis = Math.max(0, tally.lastMillis() - before.lastMillis());
        double pauseMs = Math.min(millis, (double) Math.max(0, scannedMillis - before.lastMillis()));
        double outageMs =
                Math.max(0, pauseMs - Math.max(gaps.limitMs() * sizeRise(), (double) FleetWatch.DEFAULT_SILENCE_MS));
        gaps.add(millis - outageMs, hashes, squares, tally.lastHashes());
        // The ASICs that share one name return one by one after an outage of the pool.
        if (before.lastMillis() - servedSinceMillis >= Math.min(offlineAfterMs, RETURN_MS)) {
            baseline.add(millis - outageMs, pauseMs - outageMs, hashes, squares, gaps.shareHashes(), now);
        }
    }

    private double sizeRise() {
        return gaps.shareHashes() > 0 ? Math.max(1, tally.lastHashes() / gaps.shareHashes()) : 1;
    }

    /** Returns the time that the first shares took. A start replays at least {@link Worker#REMEMBER_MILLIS}. */
    private double firstSpanMs(long firstLoginMillis, boolean hasOlderShares) {
        long spanMs = tally.lastMillis() - tally.firstMillis();
        long sinceLoginMs = firstLoginMillis > 0 ? tally.lastMillis() - firstLoginMillis : 0;
        return Math.max(0, Math.max(spanMs, hasOlderShares ? Worker.REMEMBER_MILLIS : sinceLoginMs));
    }

    private WorkerCondition condition(State state) {
        return switch (state) {
            case MINING -> WorkerCondition.MINING;
            case UNDERPERFORMING ->
                new WorkerCondition(
                        state, baseline.slowSinceMillis(), baseline.usualHashrate(), baseline.slowHashrate());
            default -> new WorkerCondition(state, activeMillis, baseline.usualHashrate(), 0);
        };
    }

    void dismiss(State state) {
        if (state == State.UNDERPERFORMING) {
            baseline.accept();
        } else {
            isDismissed = true;
        }
    }

    /** Returns whether it has gone offline since its last share, even if it was dismissed afterwards. */
    boolean isOffline() {
        return isOffline;
    }

    /** A stray name without shares leaves the worker table whenever it disconnects, and must stay dismissed. */
    void endPass(long retiredBeforeMillis) {
        isGone = !isJudged && !(isDismissed && activeMillis > retiredBeforeMillis);
        isJudged = false;
    }

    /** Returns whether there is nothing left to remember. */
    boolean isGone() {
        return isGone;
    }

    long activeMillis() {
        return activeMillis;
    }

    /** Returns what a later run must know, or null. An outage is marked once it is announced, so that a restart loses no event. */
    @Nullable
    WorkerMark mark() {
        boolean isAnnounced = announcedMillis > 0;
        boolean isHealthy = !isAnnounced && !isDismissed && !baseline.isSlow();
        double usual = baseline.hashrateToRecall();
        if (isGone || (isHealthy && usual == 0)) {
            return null;
        }
        if (isHealthy
                && saved != null
                && saved.isHealthy()
                && Math.abs(Double.longBitsToDouble(saved.usualHashrateBits()) - usual) < UNSAVED_DRIFT * usual) {
            return saved;
        }
        long dismissedSince = isDismissed ? activeMillis : 0;
        return new WorkerMark(
                name,
                isAnnounced,
                isDismissed,
                isAnnounced ? announcedMillis : dismissedSince,
                baseline.slowSinceMillis(),
                Double.doubleToLongBits(usual));
    }
}
