package io.otedama.security;

import io.otedama.spi.GuardRecord;
import java.util.Comparator;

/** The guard's state for one worker at one IP address: its behaviour score and share rate limit. Thread-safe. */
final class WorkerEntry implements BoundedTable.Ranked {
    /** The heap of an entry and its key, without the characters of the name. */
    private static final int OWN_BYTES = 136;

    /** Identifies a worker by its source address and name. It is ordered so that names with one hash code are still found quickly. */
    record Key(Source source, String worker) implements Comparable<Key> {
        private static final Comparator<Key> ORDER = Comparator.comparing(Key::worker)
                .thenComparingLong(key -> key.source.bits())
                .thenComparing(key -> key.source.v6());

        @Override
        public int compareTo(Key other) {
            return ORDER.compare(this, other);
        }
    }

    final Key key;
    final AddressEntry address;
    private final GuardConfig config;
    private final BehaviourScore score;
    private long sharesFullAtNs;
    private int uses;
    private long lastSubmitPeriod = RecentWorkers.NEVER;
    private long lastBadPeriod = RecentWorkers.NEVER;

    WorkerEntry(Key key, AddressEntry address, GuardConfig config, long nowNs, long nowMillis) {
        this.key = key;
        this.address = address;
        this.config = config;
        this.score = new BehaviourScore(config, nowMillis);
        this.sharesFullAtNs = nowNs;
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
        lastSubmitPeriod = address.onWorkerSubmitted(lastSubmitPeriod, nowMillis);
    }

    private void updateBadStatus(long nowMillis) {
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

    /** Removes this worker from its address's counts. */
    synchronized void onEvicted() {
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
        return busy + 2 * score.excess(nowMillis);
    }

    /** Includes the address's entry, which stays in use for as long as this one exists. */
    @Override
    public synchronized int bytes() {
        return OWN_BYTES
                + key.worker.length()
                + BehaviourScore.BYTES
                + BehaviourScore.tallyBytes(score)
                + BoundedTable.SLOT_BYTES
                + address.bytes();
    }
}
