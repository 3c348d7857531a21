package io.otedama.security;

import org.jspecify.annotations.Nullable;

/**
 * Tracks the shares and misbehaviour of one worker on a {@link GuardedConnection}. Use it only on the connection's
 * thread.
 */
public final class GuardedWorker {
    /** The no-op instance for workers of exempt networks, for which nothing is counted. */
    static final GuardedWorker EXEMPT = new GuardedWorker(null, null);

    private final @Nullable GuardedConnection connection;
    private final @Nullable WorkerEntry entry;
    private int pendingShares;
    private int pendingAccepted;
    private long unscoredAccepted;
    private @Nullable BehaviourScore localScore;
    private boolean banned;
    private long localBanUntilMillis; // 0 if the worker is not banned on this connection.
    private int uses = 1;

    GuardedWorker(@Nullable GuardedConnection connection, @Nullable WorkerEntry entry) {
        this.connection = connection;
        this.entry = entry;
        if (entry != null) {
            entry.addUses(1);
        }
    }

    GuardedWorker retain() {
        uses++;
        return this;
    }

    boolean release() {
        return entry != null && --uses == 0;
    }

    /** Returns a no-op instance, for workers that no guard tracks. */
    public static GuardedWorker uncounted() {
        return EXEMPT;
    }

    /** Returns the worker's name; empty for the no-op instance. */
    public String name() {
        return entry == null ? "" : entry.key.worker();
    }

    /** Counts a submitted share. */
    public void onShare(long nowNs) {
        if (entry != null && ++pendingShares >= GuardedConnection.BATCH_SHARES) {
            flush(nowNs);
        }
    }

    /** Counts an accepted share. */
    public void onAccepted() {
        if (connection != null) {
            pendingAccepted++;
            unscoredAccepted++;
            connection.countAccepted();
        }
    }

    /** Scores a rejected share or other misbehaviour, and returns the sanction to apply. */
    public GuardStep onMisbehaviour(Misbehaviour kind) {
        return connection == null || entry == null ? GuardStep.NONE : connection.penalizeWorker(this, entry, kind);
    }

    /**
     * Scores one misbehaviour, and returns whether the worker's behaviour on this connection alone warrants a sanction.
     */
    boolean penalize(Misbehaviour kind, GuardConfig config, long nowMillis) {
        if (localScore == null) {
            localScore = new BehaviourScore(config, nowMillis);
        }
        localScore.creditShares(unscoredAccepted, nowMillis);
        unscoredAccepted = 0;
        localScore.penalize(kind, nowMillis);
        return localScore.step(nowMillis) != GuardStep.NONE;
    }

    /** Returns whether the worker is banned, either from its address or on this connection. */
    public boolean isBanned() {
        return banned || localBanUntilMillis != 0;
    }

    /** Bans the worker on this connection until the given time. Other connections may still use the name. */
    void banLocally(long untilMillis) {
        localBanUntilMillis = untilMillis;
    }

    long localBanUntilMillis() {
        return localBanUntilMillis;
    }

    void ban() {
        banned = true;
    }

    void refreshBanState(long nowMillis) {
        if (connection != null && entry != null) {
            banned = connection.judge.bans.findActive(entry.key.source(), name(), nowMillis) != null;
            localBanUntilMillis = nowMillis < localBanUntilMillis ? localBanUntilMillis : 0;
        }
    }

    void flush(long nowNs) {
        if (connection != null && entry != null && (pendingShares | pendingAccepted) != 0) {
            int submitted = pendingShares;
            int accepted = pendingAccepted;
            pendingShares = 0;
            pendingAccepted = 0;
            connection.chargeShares(entry, submitted, accepted, nowNs);
        }
    }

    void detach(long nowNs) {
        flush(nowNs);
        if (connection != null && entry != null) {
            entry.addUses(-1);
            connection.judge.workers.release(entry.key);
        }
    }
}
