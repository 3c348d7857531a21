package io.otedama.security;

import io.otedama.spi.GuardRecord;

/** The guard's state for one worker at one IP address: its behaviour score and share rate limit. Thread-safe. */
final class WorkerEntry implements BoundedTable.Ranked {
    private static final long IN_USE = 1L << 32;

    /** Identifies a worker by its source address and name. */
    record Key(Source source, String worker) {}

    final Key key;
    final AddressEntry address;
    private final GuardConfig config;
    private final BehaviourScore conduct;
    private long sharesFullAtNs;
    private int uses;
    private long sentIn = RecentWorkers.NEVER;
    private long badIn = RecentWorkers.NEVER;
    private boolean forgotten;

    WorkerEntry(Key key, AddressEntry address, GuardConfig config, long nowNs, long nowMillis) {
        this.key = key;
        this.address = address;
        this.config = config;
        this.conduct = new BehaviourScore(config, nowMillis);
        this.sharesFullAtNs = nowNs;
        address.workerKnown();
    }

    synchronized void used(int change) {
        uses += change;
    }

    /**
     * Charges submitted shares to the worker's rate limit, and returns how many nanoseconds it must wait before the
     * next.
     */
    synchronized long charge(long shares, long nowNs, long nowMillis) {
        noteSending(nowMillis);
        sharesFullAtNs = config.workerShares().fullAtAfter(sharesFullAtNs, shares, nowNs);
        return config.workerShares().debtNs(sharesFullAtNs, nowNs);
    }

    synchronized void praise(long shares, long nowMillis) {
        conduct.praise(shares, nowMillis);
        noteBad(nowMillis);
    }

    /**
     * Scores misbehaviour under this name. Anyone at the address can use the name, and a ban hits them all. So no
     * connection is dropped or banned for what another did, and while several connections share a name with accepted
     * shares, the harshest sanction is {@link GuardStep#DROP}. Returning a ban resets the score, so the caller must
     * enforce it.
     *
     * @param here whether this connection's own behaviour under the name warrants a sanction
     * @param allowed whether the address is on the allow list and thus never banned
     */
    synchronized GuardStep blame(Misbehaviour kind, long nowMillis, boolean here, boolean allowed) {
        GuardStep news = conduct.blame(kind, nowMillis);
        noteSending(nowMillis);
        noteBad(nowMillis);
        boolean works =
                conduct.hasAcceptedSince(nowMillis - config.workQuiet().toMillis()) || address.isSpared(nowMillis);
        if (!here && (works || uses > 1)) {
            return news.atMost(GuardStep.RESEND_JOB);
        }
        if (allowed || conduct.step(nowMillis) != GuardStep.BAN) {
            return news.atMost(GuardStep.DROP);
        }
        if (works && uses > 1) {
            return GuardStep.DROP;
        }
        forgive(nowMillis, true);
        return GuardStep.BAN;
    }

    /** Returns whether several connections use this worker name. */
    synchronized boolean isShared() {
        return uses > 1;
    }

    private void noteSending(long nowMillis) {
        if (!forgotten) {
            sentIn = address.workerSends(sentIn, nowMillis);
        }
    }

    private void noteBad(long nowMillis) {
        if (forgotten) {
            return;
        }
        if (conduct.step(nowMillis) != GuardStep.NONE) {
            badIn = address.workerIsBad(badIn, nowMillis);
        } else if (badIn != RecentWorkers.NEVER) {
            address.workerIsNotBad(badIn);
            badIn = RecentWorkers.NEVER;
        }
    }

    /**
     * Resets the score after a ban or an unban. After a ban, the address still counts the worker as misbehaving for a
     * while.
     */
    synchronized void forgive(long nowMillis, boolean banned) {
        conduct.forgive(nowMillis);
        if (!banned) {
            noteBad(nowMillis);
        }
    }

    /**
     * Called when the entry is evicted from the table. Connections that still hold it no longer affect the address's
     * worker counts.
     */
    synchronized void forgotten() {
        forgotten = true;
        address.workerForgotten(sentIn, badIn);
    }

    synchronized GuardRecord record(long nowMillis) {
        return conduct.record(key.source().subject(key.worker()).toString(), conduct.events(), nowMillis);
    }

    synchronized void restore(GuardRecord kept) {
        conduct.restore(kept, kept.events());
    }

    @Override
    public synchronized long interest(long nowNs, long nowMillis) {
        long busy = sharesFullAtNs - nowNs > 0 ? 1 : 0;
        return busy + 2 * conduct.excess(nowMillis) + (uses > 0 ? IN_USE : 0);
    }
}
