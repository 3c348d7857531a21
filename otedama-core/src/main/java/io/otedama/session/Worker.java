package io.otedama.session;

import io.otedama.annotation.Internal;
import io.otedama.chain.Difficulty;
import io.otedama.metrics.WorkerStatistics;
import io.otedama.spi.MergedName;
import io.otedama.spi.Owner;
import io.otedama.spi.SessionStore;
import io.otedama.spi.WorkerState;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A worker, identified by its name, and the {@link Owner} that its work is credited to. There is one instance per name
 * in the pool, shared by all connections that use it; an owner can have many workers. Thread-safe.
 */
public final class Worker {
    /** Longest user name; longer ones are refused. */
    public static final int MAX_NAME_CHARS = SessionStore.MAX_NAME_CHARS;

    /** How long the last difficulty is a good start for a new connection. */
    public static final long REMEMBER_MILLIS = 15 * 60_000L;

    private final int id;
    private final String name;
    private final WorkerTable table;

    /** Connections and shares on their way to the journal; the table keeps a worker that has any. */
    final AtomicInteger uses = new AtomicInteger();

    private volatile boolean journaled;
    private final WorkerStatistics statistics = new WorkerStatistics();
    private volatile @Nullable Object attachment;
    private volatile Owner owner;
    private volatile @Nullable Difficulty lastDifficulty;
    private volatile @Nullable Difficulty fixedDifficulty;
    private volatile HardwareFloor.@Nullable Detected hardwareFloor;
    private final AtomicLong lastShareMillis = new AtomicLong(Long.MIN_VALUE / 2);

    /** What the session store holds of it; {@link SessionKeeper}'s thread only. */
    @Nullable
    WorkerState saved;

    Worker(int id, String name, Owner owner, WorkerTable table) {
        this.table = table;
        this.id = id;
        this.name = name;
        this.owner = owner;
    }

    /** The id by which the journal refers to this worker; never reused. */
    public int id() {
        return id;
    }

    /** The name in the journal: the canonical user name, followed by any merged-mining addresses. */
    public String name() {
        return name;
    }

    /** The name that people see: {@link #name()} without merged-mining addresses. */
    public String displayName() {
        return MergedName.worker(name);
    }

    /** Whom the work is credited to: the canonical account that the authenticator gave. */
    public String account() {
        return owner.account();
    }

    /**
     * The account and payout script from the latest login. A worker restored from the journal has no script until it
     * logs in.
     */
    public Owner owner() {
        return owner;
    }

    /** Returns what the pool's share observer keeps for this worker, or null. It saves a map lookup for each share. */
    @Internal
    public @Nullable Object attachment() {
        return attachment;
    }

    @Internal
    public void attach(@Nullable Object state) {
        attachment = state;
    }

    /** Updates the owner after a new login. */
    void belongTo(Owner admitted) {
        owner = admitted;
    }

    /** Adds a reference, for a connection or a pending share. Must be paired with {@link #release()}. */
    public void retain() {
        uses.incrementAndGet();
    }

    /** Drops a reference. A worker that was never credited leaves the table with its last reference. */
    public void release() {
        if (uses.decrementAndGet() <= 0 && !isJournaled()) {
            table.removeUnused(this);
        }
    }

    /** True once a worker record is in the journal. */
    public boolean isJournaled() {
        return journaled;
    }

    /** Called by the journal thread; false when the record could not be kept. */
    public void markJournaled(boolean value) {
        journaled = value;
    }

    /** True while a connection uses it, or a share of it is on its way. */
    public boolean isInUse() {
        return uses.get() > 0;
    }

    /** Whether nobody uses it, and no share of it was credited for {@link SessionKeeper#FORGET_MS}. */
    boolean isForgotten(long nowMillis) {
        // the first of the two is kept for one worker of a connection alone
        long last = Math.max(lastShareMillis.get(), statistics.lastShareMillis());
        return !isInUse() && nowMillis - last > SessionKeeper.FORGET_MS;
    }

    /** Connections that use it, and shares of it on their way. */
    public int uses() {
        return uses.get();
    }

    /** Of its last credited share; null before the first. */
    public @Nullable Difficulty lastDifficulty() {
        return lastDifficulty;
    }

    /** The difficulty that the operator fixed, or null under vardiff. */
    public @Nullable Difficulty fixedDifficulty() {
        return fixedDifficulty;
    }

    /** Fixes the difficulty from the next job on; null returns the worker to vardiff. */
    public void fixDifficulty(@Nullable Difficulty difficulty) {
        fixedDifficulty = difficulty;
    }

    /** What this worker did since the pool started, or as far back as the journal reaches. */
    public WorkerStatistics statistics() {
        return statistics;
    }

    /** Records the difficulty of a share that was just credited, as the start for the next connection. */
    @SuppressWarnings("ReferenceEquality") // only spares a write
    public void rememberDifficulty(Difficulty difficulty, long epochMillis) {
        if (lastDifficulty != difficulty) {
            lastDifficulty = difficulty;
        }
        lastShareMillis.lazySet(epochMillis);
    }

    /** The hardware floor that one of its connections detected last, or null. Not kept over a restart. */
    HardwareFloor.@Nullable Detected hardwareFloor() {
        return hardwareFloor;
    }

    void rememberHardwareFloor(HardwareFloor.Detected detected) {
        hardwareFloor = detected;
    }

    /** Where to start after a reconnect, or null when nothing recent is known. */
    @Nullable
    Difficulty rememberedDifficulty(long nowMillis) {
        return nowMillis - lastShareMillis.get() <= REMEMBER_MILLIS ? lastDifficulty : null;
    }

    /**
     * Takes back what was remembered over a restart. What the journal knew is kept where it is newer or more; a time in the
     * future, from a clock that was wrong, counts as now.
     */
    void recall(WorkerState state, long nowMillis) {
        long seen = Math.min(state.lastSeenMillis(), nowMillis);
        if (seen > lastShareMillis.get()) {
            rememberDifficulty(state.difficulty(), seen);
        }
        statistics.recall(seen, state.acceptedShares(), state.rejectedShares());
        long firstLogin = TimeUnit.SECONDS.toMillis(state.firstLoginSeconds());
        statistics.loggedIn("", firstLogin == 0 ? seen : Math.min(firstLogin, seen)); // the user agent is not stored
    }

    /** What to remember over a restart, or null when it never had a share credited. Any thread. */
    @Nullable
    WorkerState state() {
        Difficulty last = lastDifficulty;
        return last == null
                ? null
                : new WorkerState(
                        last,
                        Math.max(lastShareMillis.get(), 0),
                        statistics.acceptedShares(),
                        statistics.rejectedShares(),
                        TimeUnit.MILLISECONDS.toSeconds(statistics.activity().firstLoginMillis()));
    }

    @Override
    public String toString() {
        return name;
    }
}
