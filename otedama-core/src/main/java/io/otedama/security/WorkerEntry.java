package io.otedama.security;

import io.otedama.spi.GuardRecord;

/** The guard's state for one worker at one IP address: its behaviour score and share rate limit. Thread-safe. */
final class WorkerEntry implements BoundedTable.Ranked {
    private static final long IN_USE_PRIORITY = 1L << 32;

    /** Identifies a worker by its source address and name. */
    record Key(Source source, String worker) {}

    final Key key;
    final AddressEntry address;
    private final GuardConfig config;
    private final BehaviourScore score;
    private long sharesFullAtNs;
    private int uses;
    private long lastSubmitPeriod = RecentWorkers.NEVER;
    private long lastBadPeriod = RecentWorkers.NEVER;
    private boolean forgotten;

    WorkerEntry(Key key, AddressEntry address, GuardConfig config, long nowNs, long nowMillis) {
        this.key = key;
        this.address = address;
        this.config = config;
        this.score = new BehaviourScore(config, nowMillis);
        this.sharesFullAtNs = nowNs;
        address.onWorkerAdded();
    }

    synchronized void addUses(int delta) {
        uses += delta;
    }

    /**
     * Charges submitted shares to the worker's rate limit, and returns how many nanoseconds it must wait before the
     * next.
     */
    synchronized long charge(long shares, long nowNs, long nowMillis) {
        markSubmitting(nowMillis);
        sharesFullAtNs = config.workerShares().fullAtAfter(sharesFullAtNs, shares, nowNs);
        return config.workerShares().debtNs(sharesFullAtNs, nowNs);
    }

    synchronized void creditShares(long shares, long nowMillis) {
        score.creditShares(shares, nowMillis);
        updateBadStatus(nowMillis);
    }

    /**
     * Scores misbehaviour under this name. Anyone at the address can use the name, and a ban hits them all. So no
     * connection is dropped or banned for what another did, and while several connections share a name with accepted
     * shares, the harshest sanction is {@link GuardStep#DROP}. Returning a ban resets the score, so the caller must
     * enforce it.
     *
     * @param connectionAtFault whether this connection's own behaviour under the name warrants a sanction
     * @param allowListed whether the address is on the allow list and thus never banned
     */
    synchronized GuardStep penalize(Misbehaviour kind, long nowMillis, boolean connectionAtFault, boolean allowListed) {
        GuardStep newStep = score.penalize(kind, nowMillis);
        markSubmitting(nowMillis);
        updateBadStatus(nowMillis);
        boolean hasAcceptedShares =
                score.hasAcceptedSince(nowMillis - config.workQuiet().toMillis()) || address.isInGracePeriod(nowMillis);
        if (!connectionAtFault && (hasAcceptedShares || uses > 1)) {
            return newStep.atMost(GuardStep.RESEND_JOB);
        }
        if (allowListed || score.step(nowMillis) != GuardStep.BAN) {
            return newStep.atMost(GuardStep.DROP);
        }
        if (hasAcceptedShares && uses > 1) {
            return GuardStep.DROP;
        }
        resetPenalties(nowMillis, true);
        return GuardStep.BAN;
    }

    /** Returns whether several connections use this worker name. */
    synchronized boolean isShared() {
        return uses > 1;
    }

    private void markSubmitting(long nowMillis) {
        if (!forgotten) {
            lastSubmitPeriod = address.onWorkerSubmitted(lastSubmitPeriod, nowMillis);
        }
    }

    private void updateBadStatus(long nowMillis) {
        if (forgotten) {
            return;
        }
        if (score.step(nowMillis) != GuardStep.NONE) {
            lastBadPeriod = address.markWorkerBad(lastBadPeriod, nowMillis);
        } else if (lastBadPeriod != RecentWorkers.NEVER) {
            address.unmarkWorkerBad(lastBadPeriod);
            lastBadPeriod = RecentWorkers.NEVER;
        }
    }

    /**
     * Resets the score after a ban or an unban. After a ban, the address still counts the worker as misbehaving for a
     * while.
     */
    synchronized void resetPenalties(long nowMillis, boolean banned) {
        score.resetPenalties(nowMillis);
        if (!banned) {
            updateBadStatus(nowMillis);
        }
    }

    /**
     * Called when the entry is evicted from the table. Connections that still hold it no longer affect the address's
     * worker counts.
     */
    synchronized void onEvicted() {
        forgotten = true;
        address.onWorkerEvicted(lastSubmitPeriod, lastBadPeriod);
    }

    synchronized GuardRecord toRecord(long nowMillis) {
        return score.toRecord(key.source().subject(key.worker()).toString(), score.events(), nowMillis);
    }

    synchronized void restore(GuardRecord saved) {
        score.restore(saved, saved.events());
    }

    @Override
    public synchronized long priority(long nowNs, long nowMillis) {
        long busy = sharesFullAtNs - nowNs > 0 ? 1 : 0;
        return busy + 2 * score.excess(nowMillis) + (uses > 0 ? IN_USE_PRIORITY : 0);
    }
}
