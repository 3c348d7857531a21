package io.otedama.security;

import org.jspecify.annotations.Nullable;

/**
 * Tracks the shares and misbehaviour of one worker on a {@link GuardedConnection}. Use it only on the connection's
 * thread.
 */
public final class GuardedWorker {
    /** A worker of an exempt network: nothing is counted. */
    static final GuardedWorker EXEMPT = new GuardedWorker(null, null);

    private final @Nullable GuardedConnection connection;
    private final @Nullable WorkerEntry entry;
    private int shares;
    private int accepted;
    private long acceptedHere;
    private @Nullable BehaviourScore here;
    private boolean banned;
    private long expelledUntilMillis; // 0: it is not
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

    /** A share was sent. */
    public void onShare(long nowNs) {
        if (entry != null && ++shares >= GuardedConnection.BATCH_SHARES) {
            settle(nowNs);
        }
    }

    /** A share was accepted. */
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

    /** One more misbehaviour; true when what was done on this connection, and no other, leads to a step. */
    boolean blame(Misbehaviour kind, GuardConfig config, long nowMillis) {
        if (here == null) {
            here = new BehaviourScore(config, nowMillis);
        }
        here.praise(acceptedHere, nowMillis);
        acceptedHere = 0;
        here.blame(kind, nowMillis);
        return here.step(nowMillis) != GuardStep.NONE;
    }

    /** True while it may not mine here. */
    public boolean isBanned() {
        return banned || expelledUntilMillis != 0;
    }

    /** It may not mine on this connection until then; elsewhere the name may. */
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
