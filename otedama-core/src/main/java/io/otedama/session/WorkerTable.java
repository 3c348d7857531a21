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
    /** The minimum interval between scans of a full table in which no worker could be evicted. */
    static final long LOOK_MS = 60_000;

    private final int maxWorkers;
    private final Map<String, Worker> byName = new ConcurrentHashMap<>();

    /**
     * The persisted state of workers that are not in the table. It is kept after a login, because a worker that is
     * removed before its first share may log in again.
     */
    private final Map<String, Recalled> recalled = new ConcurrentHashMap<>();

    /** Difficulties that the operator fixed, by display name; they also apply to logins with new addresses. */
    private final Map<String, Difficulty> fixedDifficulties = new ConcurrentHashMap<>();

    private final AtomicInteger nextId = new AtomicInteger(1);
    private long lookedMillis = -LOOK_MS;
    private volatile LoginObserver logins = LoginObserver.NONE;
    private volatile SessionEvents events = SessionEvents.NONE;

    /**
     * Creates an empty table.
     *
     * @param maxWorkers the maximum number of workers at one time; further names are rejected
     */
    public WorkerTable(int maxWorkers) {
        this.maxWorkers = maxWorkers;
    }

    /**
     * Returns the worker with this name, creating it if necessary, and adds a reference for one connection.
     *
     * @param owner the owner to whom its work is credited from now on
     * @return null if the table is full
     */
    public @Nullable Worker acquire(String name, Owner owner) {
        return byName.compute(name, (n, known) -> {
            Worker worker = known == null || isSomebodyElses(known, owner) ? null : known;
            if (worker == null) {
                // An overflowed counter means that the ids are exhausted; they are never reused.
                if ((known == null && byName.size() >= maxWorkers) || nextId.get() < 0) {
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

    /**
     * Returns whether the worker belongs to another account. The ledger ties an id to one account permanently, so a
     * name needs a new id when its owner changes.
     */
    private static boolean isSomebodyElses(Worker known, Owner owner) {
        return (known.isJournaled() || known.isInUse()) && !known.account().equals(owner.account());
    }

    /**
     * Like {@link #acquire(String, Owner)}, but if the table is full, evicts unused workers that have had no share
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

    /** Returns the worker with this name, or null if there is none. */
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

    /** Removes a worker, unless it has been acquired again or journaled. */
    void removeUnused(Worker worker) {
        byName.computeIfPresent(
                worker.name(), (n, known) -> known.uses.get() <= 0 && !known.isJournaled() ? null : known);
    }

    /** Restores a worker from the journal. Called before the pool starts. */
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

    /**
     * Applies a worker's state from the session store. Called before the pool starts, after the last {@link #restore}.
     */
    void recall(String name, WorkerState state, long nowMillis) {
        Worker known = byName.get(name);
        if (known == null) {
            recalled.put(name, new Recalled(state, nowMillis));
        } else {
            known.recall(state, nowMillis);
        }
    }

    /**
     * Reserves an id that appears in the journal, with or without its name, so that it is not assigned again. Called
     * before the pool starts.
     */
    public void reserve(int id) {
        nextId.accumulateAndGet(id + 1, Math::max);
    }

    public int size() {
        return byName.size();
    }

    /** Returns a copy of the workers, in no particular order. */
    public List<Worker> list() {
        return new ArrayList<>(byName.values());
    }

    private record Recalled(WorkerState state, long atMillis) {}
}
