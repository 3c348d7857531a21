package io.otedama.session;

import io.otedama.annotation.Internal;
import io.otedama.chain.Difficulty;
import io.otedama.spi.MergedName;
import io.otedama.spi.MinerAuthenticator;
import io.otedama.spi.Owner;
import io.otedama.spi.WorkerState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The registry of all workers that are connected or have been credited. Thread-safe.
 *
 * <p>Its size is bounded. A worker without a credited share is removed when its last connection and pending share are
 * gone. A credited one is evicted only when the table is full and it has not mined for 30 days. A worker that returns
 * gets a new id, so the ledger may know several ids for one name.
 */
@Internal
public final class WorkerTable {
    /** Between two looks through a table in which nobody may leave. */
    static final long LOOK_MS = 60_000;

    private final int maxWorkers;
    private final Map<String, Worker> byName = new ConcurrentHashMap<>();

    /** What a session store remembers of names that have not come back; kept, since a name that leaves early returns again. */
    private final Map<String, Recalled> recalled = new ConcurrentHashMap<>();

    /** Difficulties that the operator fixed, by display name; they also apply to logins with new addresses. */
    private final Map<String, Difficulty> fixedDifficulties = new ConcurrentHashMap<>();

    private final AtomicInteger nextId = new AtomicInteger(1);
    private long lookedMillis = -LOOK_MS;
    private volatile LoginObserver logins = LoginObserver.NONE;
    private volatile SessionEvents events = SessionEvents.NONE;

    /**
     * @param maxWorkers names that may be known at one time; one more is refused
     */
    public WorkerTable(int maxWorkers) {
        this.maxWorkers = maxWorkers;
    }

    /**
     * The worker of that name, counted as used by one more connection.
     *
     * @param owner whom its work belongs to from now on
     * @return null when the table is full
     */
    public @Nullable Worker acquire(String name, Owner owner) {
        return byName.compute(name, (n, known) -> {
            Worker worker = known == null || isSomebodyElses(known, owner) ? null : known;
            if (worker == null) {
                if ((known == null && byName.size() >= maxWorkers) || nextId.get() < 0) { // ids are never used twice
                    return null;
                }
                worker = new Worker(nextId.getAndIncrement(), n, owner, this);
                worker.fixDifficulty(fixedDifficulties.get(worker.displayName()));
                Recalled before = recalled.get(n);
                if (before != null) {
                    worker.recall(before.state, before.atMillis);
                }
            }
            worker.belongTo(owner);
            worker.retain();
            return worker;
        });
    }

    /** The ledger ties an id to one account for ever, so a name needs a new id when its owner changes. */
    private static boolean isSomebodyElses(Worker known, Owner owner) {
        return (known.isJournaled() || known.isInUse()) && !known.account().equals(owner.account());
    }

    /**
     * As {@link #acquire(String, Owner)}; but in a full table, workers that nobody uses make room when they have had no share
     * credited for {@link SessionKeeper#FORGET_MS}.
     */
    public @Nullable Worker acquire(String name, Owner owner, long nowMillis) {
        Worker worker = acquire(name, owner);
        return worker == null && makeRoom(nowMillis) ? acquire(name, owner) : worker;
    }

    /** Evicts a batch of workers, so that not every new login has to scan the table. */
    private synchronized boolean makeRoom(long nowMillis) {
        int tooMany = byName.size() - maxWorkers + 1;
        if (tooMany > 0 && Math.abs(nowMillis - lookedMillis) >= LOOK_MS) {
            byName.values().stream()
                    .filter(worker -> worker.isForgotten(nowMillis))
                    .limit(tooMany + maxWorkers / 16)
                    .forEach(worker -> byName.computeIfPresent(
                            worker.name(), (name, known) -> known.isForgotten(nowMillis) ? null : known));
            if (byName.size() >= maxWorkers) {
                lookedMillis = nowMillis;
            }
        }
        return byName.size() < maxWorkers;
    }

    /** Sets the observer of logins. Called before the pool starts. */
    public void observeLogins(LoginObserver observer) {
        logins = observer;
    }

    /** Sets where logins and disconnects are published. Called before the pool starts. */
    public void publishTo(SessionEvents destination) {
        events = destination;
    }

    SessionEvents events() {
        return events;
    }

    LoginObserver logins() {
        return logins;
    }

    /** The worker of that name; null when none is known. */
    public @Nullable Worker find(String name) {
        return byName.get(name);
    }

    /**
     * Fixes the difficulty of a worker, whichever merged-mining addresses it logs in with.
     *
     * @param difficulty null to return the worker to vardiff
     * @return false if no worker of that name is known
     */
    public boolean fixDifficulty(String name, @Nullable Difficulty difficulty) {
        String displayName = MergedName.worker(name);
        List<Worker> logins = byName.values().stream()
                .filter(worker -> worker.displayName().equals(displayName))
                .toList();
        if (logins.isEmpty()) {
            return false;
        }
        fixedDifficulties.compute(displayName, (key, before) -> difficulty);
        logins.forEach(worker -> worker.fixDifficulty(difficulty));
        return true;
    }

    /** Releases one connection's use of a worker. */
    public void release(Worker worker) {
        worker.release();
    }

    /** Takes a worker out unless somebody has begun to use it again. */
    void removeUnused(Worker worker) {
        byName.computeIfPresent(
                worker.name(), (n, known) -> known.uses.get() <= 0 && !known.isJournaled() ? null : known);
    }

    /** Puts a worker back that the journal knows. Called before the pool starts. */
    public Worker restore(int id, String name) {
        Worker worker = new Worker(id, name, Owner.of(MinerAuthenticator.accountOf(name)), this);
        worker.markJournaled(true);
        reserve(id);
        byName.put(name, worker);
        return worker;
    }

    /** Sets the owner of a restored worker. Called before the pool starts. */
    public void belong(String name, Owner owner) {
        Worker known = byName.get(name);
        if (known != null) {
            known.belongTo(owner);
        }
    }

    /** What a session store remembers of that name. Called before the pool starts, after the last {@link #restore}. */
    void recall(String name, WorkerState state, long nowMillis) {
        Worker known = byName.get(name);
        if (known == null) {
            recalled.put(name, new Recalled(state, nowMillis));
        } else {
            known.recall(state, nowMillis);
        }
    }

    /** An id that the journal knows, with or without its name, is not given out again. Called before the pool starts. */
    public void reserve(int id) {
        nextId.accumulateAndGet(id + 1, Math::max);
    }

    public int size() {
        return byName.size();
    }

    /** A copy, in no particular order. */
    public List<Worker> list() {
        return new ArrayList<>(byName.values());
    }

    private record Recalled(WorkerState state, long atMillis) {}
}
