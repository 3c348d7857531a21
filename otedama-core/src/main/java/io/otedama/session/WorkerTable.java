package io.otedama.session;

import io.otedama.account.AccountDirectory;
import io.otedama.annotation.Internal;
import io.otedama.chain.Difficulty;
import io.otedama.metrics.WorkerCondition;
import io.otedama.spi.MergedName;
import io.otedama.spi.MinerAuthenticator;
import io.otedama.spi.Owner;
import io.otedama.spi.WorkerState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The registry of all workers that are connected or have been credited. Thread-safe.
 *
 * <p>Its size is bounded. A worker without a credited share is removed when its last connection and pending share are
 * gone. A credited one is evicted only when a new name needs room and it has not mined for 30 days. A worker that
 * returns gets a new id, so the ledger may know several ids for one name.
 */
@Internal
public final class WorkerTable {
    /** The minimum interval between scans of a full table in which no worker could be evicted. */
    static final long SCAN_INTERVAL_MS = 60_000;

    /** Proxies add names to an account until it has this fraction of the table. */
    private static final int ACCOUNT_DIVISOR = 8;

    private final int maxWorkers;
    private final Map<String, Worker> byName = new ConcurrentHashMap<>();

    /** The number of entries in {@link #byName} by the account part of their names. */
    private final Map<String, Integer> namesByAccount = new ConcurrentHashMap<>();

    /**
     * The persisted state of workers that are not in the table. It is kept after a login, because a worker that is
     * removed before its first share may log in again.
     */
    private final Map<String, SavedState> savedStates = new ConcurrentHashMap<>();

    /** Difficulties that the operator fixed, by display name; they also apply to logins with new addresses. */
    private final Map<String, Difficulty> fixedDifficulties = new ConcurrentHashMap<>();

    private final RejectedLogins rejectedLogins = new RejectedLogins();
    private final AtomicInteger nextId = new AtomicInteger(1);
    private final AtomicInteger proxiedUses = new AtomicInteger();
    private long lastFailedScanMillis = -SCAN_INTERVAL_MS;
    private long lastAccountScanMillis = -SCAN_INTERVAL_MS;
    private volatile LoginObserver logins = LoginObserver.NONE;
    private volatile SessionEvents events = SessionEvents.NONE;
    private volatile AccountDirectory accounts = AccountDirectory.EMPTY;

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
        return acquire(name, owner, accounts.isRegisteredName(owner.account()), maxWorkers);
    }

    /**
     * Like {@link #acquire(String, Owner, long)}, for a worker that a regional server has admitted. Its shares are already
     * acknowledged, so a full table takes it too; the servers' own tables limit the excess.
     */
    public Worker acquireRemote(String name, Owner owner, boolean isRegistered, long nowMillis) {
        Worker existing = byName.get(name);
        if (existing == null && byName.size() >= maxWorkers) {
            makeRoom(maxWorkers, nowMillis);
        }
        // A session of this pool may rely on the script of the existing owner.
        Owner kept = existing != null && existing.account().equals(owner.account()) ? existing.owner() : owner;
        return Objects.requireNonNull(
                acquire(name, kept, isRegistered, Integer.MAX_VALUE), "the worker ids are exhausted");
    }

    /**
     * Returns the worker that {@link #acquireRemote} would, if the journal already has it. It needs no reference while it
     * {@linkplain Worker#isJournaled is journaled}, because its id stays valid even if the worker is evicted.
     */
    public @Nullable Worker findJournaled(String name, Owner owner, boolean isRegistered) {
        Worker existing = byName.get(name);
        return existing != null && existing.isJournaled() && !needsNewId(existing, owner, isRegistered)
                ? existing
                : null;
    }

    private @Nullable Worker acquire(String name, Owner owner, boolean isRegistered, int capacity) {
        return byName.compute(name, (key, existing) -> {
            Worker worker = existing == null || needsNewId(existing, owner, isRegistered) ? null : existing;
            if (worker == null) {
                // An overflowed counter means that the ids are exhausted; they are never reused.
                if ((existing == null && byName.size() >= capacity) || nextId.get() < 0) {
                    return null;
                }
                if (existing == null) {
                    count(key, 1);
                }
                worker = new Worker(nextId.getAndIncrement(), key, owner, isRegistered, this);
                worker.fixDifficulty(fixedDifficulties.get(worker.displayName()));
                SavedState saved = savedStates.get(key);
                if (saved != null) {
                    worker.restoreState(saved.state, saved.atMillis);
                }
            }
            worker.setOwner(owner);
            worker.retain();
            return worker;
        });
    }

    /**
     * Returns whether the worker's shares are credited differently from those of a new login. The ledgers tie an id to
     * its accounts permanently, so a name needs a new id when its owner changes or becomes a registered name.
     */
    private static boolean needsNewId(Worker existing, Owner owner, boolean isRegistered) {
        return existing.isRegistered() != isRegistered
                || ((existing.isJournaled() || existing.isInUse())
                        && !existing.account().equals(owner.account()));
    }

    /**
     * Like {@link #acquire(String, Owner)}, but if the table is full, evicts unused workers that have had no share
     * credited for {@link SessionKeeper#FORGET_MS}.
     */
    public @Nullable Worker acquire(String name, Owner owner, long nowMillis) {
        Worker worker = acquire(name, owner);
        return worker == null && makeRoom(maxWorkers, nowMillis) ? acquire(name, owner) : worker;
    }

    /**
     * Acquires a worker behind a proxy, which is credited exactly as the proxy's login is. Such names are added only while
     * the table is less than half full, so that they never lock out a login, and only up to a limit for each account,
     * so that one farm does not lock out the others. Pair with {@link #releaseProxied}.
     *
     * @return null if there is no room, or if the name belongs to another account
     */
    @Nullable
    Worker acquireProxied(String name, Worker login, long nowMillis) {
        int capacity = maxWorkers / 2;
        Worker existing = byName.get(name);
        boolean isAvailable = existing == null
                ? hasRoomInAccount(name, nowMillis) && (byName.size() < capacity || makeRoom(capacity, nowMillis))
                : existing.account().equals(login.account());
        if (!isAvailable) {
            return null;
        }
        // Many sessions can hold the same names, so the table's size alone does not bound their memory.
        Worker worker = proxiedUses.incrementAndGet() <= maxWorkers
                ? acquire(name, login.owner(), login.isRegistered(), capacity)
                : null;
        if (worker == null) {
            proxiedUses.decrementAndGet();
        }
        return worker;
    }

    void releaseProxied(Worker worker) {
        proxiedUses.decrementAndGet();
        worker.release();
    }

    private boolean hasRoomInAccount(String name, long nowMillis) {
        if (isAccountFull(name)) {
            evictFromFullAccounts(nowMillis);
        }
        return !isAccountFull(name);
    }

    /** A login and all the names of its channel always fit. */
    private boolean isAccountFull(String name) {
        return namesByAccount.getOrDefault(MinerAuthenticator.accountOf(name), 0)
                > Math.max(ProxiedWorkers.MAX_NAMES, maxWorkers / ACCOUNT_DIVISOR);
    }

    private synchronized void evictFromFullAccounts(long nowMillis) {
        if (Math.abs(nowMillis - lastAccountScanMillis) >= SCAN_INTERVAL_MS) {
            lastAccountScanMillis = nowMillis;
            byName.values().stream()
                    .filter(worker -> worker.isEvictable(nowMillis) && isAccountFull(worker.name()))
                    .toList() // First, because an account is no longer full after one eviction.
                    .forEach(worker -> removeIf(worker.name(), existing -> existing.isEvictable(nowMillis)));
        }
    }

    private void removeIf(String name, Predicate<Worker> condition) {
        byName.computeIfPresent(name, (key, existing) -> {
            if (!condition.test(existing)) {
                return existing;
            }
            count(key, -1);
            return null;
        });
    }

    private void count(String name, int change) {
        namesByAccount.merge(
                MinerAuthenticator.accountOf(name), change, (count, more) -> count + more == 0 ? null : count + more);
    }

    /** Evicts a batch of workers, so that not every new login has to scan the table. */
    private synchronized boolean makeRoom(int capacity, long nowMillis) {
        int excess = byName.size() - capacity + 1;
        if (excess > 0 && Math.abs(nowMillis - lastFailedScanMillis) >= SCAN_INTERVAL_MS) {
            byName.values().stream()
                    .filter(worker -> worker.isEvictable(nowMillis))
                    // Its owner's page should keep showing a worker that awaits repair.
                    .map(worker ->
                            Map.entry(worker.statistics().condition().state() == WorkerCondition.State.OFFLINE, worker))
                    .sorted(Map.Entry.comparingByKey())
                    .map(Map.Entry::getValue)
                    .limit(excess + capacity / 16)
                    .forEach(worker -> removeIf(worker.name(), existing -> existing.isEvictable(nowMillis)));
            if (byName.size() >= capacity) {
                lastFailedScanMillis = nowMillis;
            }
        }
        return byName.size() < capacity;
    }

    /** Sets the observer of logins. Called before the pool starts. */
    public void observeLogins(LoginObserver observer) {
        logins = observer;
    }

    /** Sets where logins and disconnects are published. Called before the pool starts. */
    public void publishTo(SessionEvents destination) {
        events = destination;
    }

    /** Sets where registered accounts are looked up. Called before the pool starts. */
    public void useAccounts(AccountDirectory directory) {
        accounts = directory;
    }

    /** Returns where registered accounts are looked up. */
    public AccountDirectory accounts() {
        return accounts;
    }

    @Internal
    public RejectedLogins rejectedLogins() {
        return rejectedLogins;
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

    /** Returns the name under which a worker's difficulty is fixed; empty if it is neither known nor fixed. */
    public Optional<String> nameToFix(String name) {
        String displayName = MergedName.worker(name);
        boolean isKnown = fixedDifficulties.containsKey(displayName)
                || byName.values().stream()
                        .anyMatch(worker -> worker.displayName().equals(displayName));
        return isKnown ? Optional.of(displayName) : Optional.empty();
    }

    /**
     * Fixes the difficulty of a worker, whichever merged-mining addresses it logs in with.
     *
     * @param difficulty null to return the worker to vardiff
     * @return false if no worker of that name is known
     */
    public boolean fixDifficulty(String name, @Nullable Difficulty difficulty) {
        String displayName = nameToFix(name).orElse(null);
        if (displayName == null) {
            return false;
        }

        fixedDifficulties.compute(displayName, (key, previous) -> difficulty);
        byName.values().stream()
                .filter(worker -> worker.displayName().equals(displayName))
                .forEach(worker -> worker.fixDifficulty(difficulty));
        return true;
    }

    /** Returns the fixed difficulties by display name, including those of workers that are not in the table. */
    public Map<String, Difficulty> fixedDifficulties() {
        return Map.copyOf(fixedDifficulties);
    }

    /** Restores fixed difficulties by display name. Called before the pool starts, after the last {@link #restore}. */
    public void fixDifficulties(Map<String, Difficulty> difficulties) {
        fixedDifficulties.putAll(difficulties);
        byName.values().forEach(worker -> worker.fixDifficulty(fixedDifficulties.get(worker.displayName())));
    }

    /** Releases one connection's use of a worker. */
    public void release(Worker worker) {
        worker.release();
    }

    /** Removes a worker, unless it has been acquired again or journaled. */
    void removeUnused(Worker worker) {
        removeIf(worker.name(), existing -> existing.uses.get() <= 0 && !existing.isJournaled());
    }

    /** Restores a worker whose account is not a registered name. Called before the pool starts. */
    public Worker restore(int id, String name) {
        return restore(id, name, false);
    }

    /** Restores a worker from the journal. Called before the pool starts. */
    public Worker restore(int id, String name, boolean isRegistered) {
        Worker worker = new Worker(id, name, Owner.of(MinerAuthenticator.accountOf(name)), isRegistered, this);
        worker.markJournaled(true);
        reserve(id);
        if (byName.put(name, worker) == null) {
            count(name, 1);
        }
        return worker;
    }

    /** Sets the owner of a restored worker. Called before the pool starts. */
    public void belong(String name, Owner owner) {
        Worker existing = byName.get(name);
        if (existing != null) {
            existing.setOwner(owner);
        }
    }

    /**
     * Applies a worker's state from the session store. Called before the pool starts, after the last {@link #restore}.
     */
    void restoreState(String name, WorkerState state, long nowMillis) {
        Worker existing = byName.get(name);
        if (existing == null) {
            savedStates.put(name, new SavedState(state, nowMillis));
        } else {
            existing.restoreState(state, nowMillis);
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

    /** Visits the workers in no particular order, without copying them. */
    public void forEach(Consumer<Worker> visitor) {
        byName.values().forEach(visitor);
    }

    /** Returns a copy of the workers, in no particular order. */
    public List<Worker> list() {
        return new ArrayList<>(byName.values());
    }

    private record SavedState(WorkerState state, long atMillis) {}
}
