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
    private int shares;
    private int accepted;
    private long acceptedHere;
    private @Nullable BehaviourScore here;
    private boolean banned;
    private long expelledUntilMillis; // 0 if the worker is not banned on this connection.
    private int uses = 1;

    GuardedWorker(@Nullable GuardedConnection connection, @Nullable WorkerEntry entry) {
        this.connection = connection;
        this.entry = entry;
        if (entry != null) {
            entry.used(1);
        }
    }

    GuardedWorker again() {
        uses++;
        return this;
    }

    boolean isLastUse() {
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
        if (entry != null && ++shares >= GuardedConnection.BATCH_SHARES) {
            settle(nowNs);
        }
    }

    /** Counts an accepted share. */
    public void onAccepted() {
        if (connection != null) {
            accepted++;
            acceptedHere++;
            connection.countAccepted();
        }
    }

    /** Scores a rejected share or other misbehaviour, and returns the sanction to apply. */
    public GuardStep onMisbehaviour(Misbehaviour kind) {
        return connection == null || entry == null ? GuardStep.NONE : connection.blame(this, entry, kind);
    }

    /**
     * Scores one misbehaviour, and returns whether the worker's behaviour on this connection alone warrants a sanction.
     */
    boolean blame(Misbehaviour kind, GuardConfig config, long nowMillis) {
        if (here == null) {
            here = new BehaviourScore(config, nowMillis);
        }
        here.praise(acceptedHere, nowMillis);
        acceptedHere = 0;
        here.blame(kind, nowMillis);
        return here.step(nowMillis) != GuardStep.NONE;
    }

    /** Returns whether the worker is banned, either from its address or on this connection. */
    public boolean isBanned() {
        return banned || expelledUntilMillis != 0;
    }

    /** Bans the worker on this connection until the given time. Other connections may still use the name. */
    void expel(long untilMillis) {
        expelledUntilMillis = untilMillis;
    }

    long expelledUntilMillis() {
        return expelledUntilMillis;
    }

    void ban() {
        banned = true;
    }

    void look(long nowMillis) {
        if (connection != null && entry != null) {
            banned = connection.judge.bans.of(entry.key.source(), name(), nowMillis) != null;
            expelledUntilMillis = nowMillis < expelledUntilMillis ? expelledUntilMillis : 0;
        }
    }

    void settle(long nowNs) {
        if (connection != null && entry != null && (shares | accepted) != 0) {
            int sent = shares;
            int good = accepted;
            shares = 0;
            accepted = 0;
            connection.settle(entry, sent, good, nowNs);
        }
    }

    void leave(long nowNs) {
        settle(nowNs);
        if (entry != null) {
            entry.used(-1);
        }
    }
}
