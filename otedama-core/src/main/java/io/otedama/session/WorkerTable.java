package io.otedama.session;

import io.otedama.account.AccountDirectory;
import io.otedama.annotation.Internal;
import io.otedama.chain.Difficulty;
import io.otedama.internal.PackedNames;
import io.otedama.memory.Lease;
import io.otedama.memory.MemoryBudget;
import io.otedama.memory.Table;
import io.otedama.session.NameRoom.Reservation;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.MergedName;
import io.otedama.spi.MetricsSink.Counter;
import io.otedama.spi.MinerAuthenticator;
import io.otedama.spi.Owner;
import io.otedama.spi.PoolClock;
import io.otedama.spi.WorkerState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The registry of all workers that are connected or have been credited. Thread-safe.
 *
 * <p>A worker without a credited share is removed when its last connection and pending share are gone. A credited one stays
 * among the {@code IdleWorkers} while they have room. After its eviction only its entry in {@code KnownNames} is left, from which
 * it returns with the same id. {@code NameRoom} decides who may add a name.
 */
@Internal
public final class WorkerTable implements AutoCloseable {
    /** How many of an account's newest names {@link #evictedOf} looks at, because any visitor can ask for them. */
    static final int MAX_LISTED = 4_096;

    /** How many of them a login without room for its own name looks at. */
    private static final int MAX_SUBSTITUTES = 16;

    /** Proxies add names to an account until it uses this fraction of the table. */
    private static final int ACCOUNT_DIVISOR = 8;

    private final int maxWorkers;
    private final PoolClock clock;
    private final int maxEvictedTracks;

    /** The workers that have statistics. Changed only with this table's lock. */
    private final Map<String, Worker> byName = new ConcurrentHashMap<>();

    /** Difficulties that the operator fixed, by display name; they also apply to logins with new addresses. */
    private final Map<String, Difficulty> fixedDifficulties = new ConcurrentHashMap<>();

    private final RejectedLogins rejectedLogins = new RejectedLogins();
    private volatile LoginObserver logins = LoginObserver.NONE;
    private volatile SessionEvents events = SessionEvents.NONE;
    private volatile AccountDirectory accounts = AccountDirectory.EMPTY;

    // Guarded by this.
    private final KnownNames known = new KnownNames();
    private final NameRoom room;
    private final IdleWorkers idle;
    private final Set<String> finders = new LinkedHashSet<>();
    private final Map<String, Integer> proxiedByAccount = new HashMap<>();

    /**
     * The persisted state of workers that the ledger does not know. It is kept after a login, because a worker that is
     * removed before its first share may log in again.
     */
    private final Map<String, SavedState> savedStates = new HashMap<>();

    private final Lease savedStatesLease;
    private final long maxSavedStates;
    private Counter refusedNames = count -> {};
    private int proxiedUses;

    /** Negative once the ids are exhausted; they are never reused. */
    private final AtomicInteger nextId = new AtomicInteger(1);

    /**
     * An accepted login.
     *
     * @param worker the one that is credited, which has another name if there was no room for a new one
     * @param doublings how often the starting difficulty must be doubled until a share is accepted
     */
    record Login(Worker worker, int doublings) {}

    /**
     * Creates an empty table without a limit on its memory.
     *
     * @param maxWorkers the maximum number of workers with statistics; further logins are rejected if all are in use
     */
    public WorkerTable(int maxWorkers) {
        this(maxWorkers, new MemoryBudget(Long.MAX_VALUE, PoolClock.system()), PoolClock.system());
    }

    /** Creates an empty table that charges names and idle workers to a budget, until it is closed. */
    @SuppressWarnings("exports") // only other packages of this module use it
    public WorkerTable(int maxWorkers, MemoryBudget budget, PoolClock clock) {
        this.maxWorkers = maxWorkers;
        this.clock = clock;
        this.room = new NameRoom(budget);
        this.idle = new IdleWorkers(budget, clock);
        this.savedStatesLease = budget.lease(Table.IDLE_WORKERS);
        long eighth = budget.limitBytes(Table.IDLE_WORKERS) / 8;
        this.maxSavedStates = eighth / MemoryPrices.SAVED_STATE_BYTES;
        this.maxEvictedTracks = (int) Math.min(eighth / MemoryPrices.TRACK_BYTES, Integer.MAX_VALUE);
    }

    /**
     * Returns the worker with this name, creating it if necessary, and adds a reference. It admits a new name whatever the
     * memory, so it is not for a client's login.
     *
     * @param owner the owner to whom its work is credited from now on
     * @return null if the table is full
     */
    public synchronized @Nullable Worker acquire(String name, Owner owner) {
        return hasSlotFor(name) ? take(name, owner, accounts.isRegisteredName(owner.account())) : null;
    }

    /**
     * Acquires a worker.
     *
     * @deprecated eviction uses the table's clock; use {@link #acquire(String, Owner)}
     */
    @Deprecated
    @SuppressWarnings("InlineMeSuggester") // The annotation would add a dependency.
    public @Nullable Worker acquire(String name, Owner owner, long nowMillis) {
        return acquire(name, owner);
    }

    /**
     * Acquires the worker for a client's login. If a new name has no room, another worker of its account is credited.
     *
     * @param canRaiseDifficulty whether the session has no other login and no job, so that its first share is hard and this name's
     * @return null if there is no room
     */
    synchronized @Nullable Login logIn(String name, Owner owner, String address, boolean canRaiseDifficulty) {
        boolean isRegistered = accounts.isRegisteredName(owner.account());
        Reservation wanted = reservationFor(name, owner, address);
        int doublings = wanted == null ? 0 : room.doublingsFor(wanted);
        if (wanted != null && doublings != 0) {
            String substitute = substituteFor(name, owner, isRegistered);
            if (substitute != null || doublings == NameRoom.REFUSED || !canRaiseDifficulty) {
                if (!name.equals(substitute)) {
                    onRefused(wanted);
                }
                return substitute != null && hasSlotFor(substitute)
                        ? new Login(take(substitute, owner, isRegistered), 0)
                        : null;
            }
        }
        if (!hasSlotFor(name)) {
            return null;
        }
        Worker worker = take(name, owner, isRegistered);
        if (wanted != null) {
            reserve(worker, wanted, doublings);
        }
        // Otherwise a second connection would enter the name with an easy share.
        int owed = worker.isJournaled() ? 0 : worker.owedDoublings;
        if (owed > 0 && !canRaiseDifficulty) {
            worker.release();
            return null;
        }
        return new Login(worker, owed);
    }

    /** Returns the room that a name would need, or null if it is already this account's. */
    private @Nullable Reservation reservationFor(String name, Owner owner, String address) {
        return owner.account().equals(accountOf(name))
                ? null
                : new Reservation(NameRoom.sourceOf(address), priceOf(name, owner.account()));
    }

    private @Nullable String accountOf(String name) {
        Worker resident = byName.get(name);
        if (resident != null) {
            return resident.account();
        }
        int entry = known.find(name);
        return entry == PackedNames.NONE ? null : known.account(entry);
    }

    private int priceOf(String name, String account) {
        return MemoryPrices.ofName(name, known.newestOf(account) == PackedNames.NONE);
    }

    private void reserve(Worker worker, Reservation wanted, int doublings) {
        room.reserve(wanted);
        worker.reservation = wanted;
        worker.owedDoublings = doublings;
    }

    private void endReservation(Worker worker, boolean isKept) {
        if (worker.reservation != null) {
            room.end(worker.reservation, isKept);
            worker.reservation = null;
        }
    }

    private void onRefused(Reservation wanted) {
        refusedNames.increment();
        room.onRefused(wanted.source());
    }

    /**
     * Returns a name whose shares pay the same accounts in every coin, or null. The account's own name comes first, because it
     * distorts no device's statistics. A registered account may add that one.
     */
    private @Nullable String substituteFor(String name, Owner owner, boolean isRegistered) {
        String account = owner.account();
        String addresses = mergedAddressesOf(name);
        String holder = accountOf(account + addresses);
        boolean mayAdd = addresses.isEmpty() && accounts.find(account) != null;
        if (holder == null
                ? mayAdd
                : holder.equals(account) && (mayAdd || known.find(account + addresses) != PackedNames.NONE)) {
            return account + addresses;
        }
        int entry = known.newestOf(account);
        for (int i = 0; i < MAX_SUBSTITUTES && entry != PackedNames.NONE; i++) {
            String other = known.name(entry);
            if (known.isRegistered(entry) == isRegistered
                    && mergedAddressesOf(other).equals(addresses)
                    && account.equals(accountOf(other))) {
                return other;
            }
            entry = known.olderOfAccount(entry);
        }
        return null;
    }

    private static String mergedAddressesOf(String name) {
        return name.substring(MergedName.worker(name).length());
    }

    /**
     * Like {@link #acquire(String, Owner)}, for a worker that a regional server has admitted. Its shares are already acknowledged, so a full
     * table takes it too; the servers' own tables limit the excess.
     */
    public synchronized Worker acquireRemote(String name, Owner owner, boolean isRegistered) {
        Worker existing = byName.get(name);
        if (existing == null) {
            evictDownTo(maxWorkers - 1);
        }
        // A session of this pool may rely on the script of the existing owner.
        Owner kept = existing != null && existing.account().equals(owner.account()) ? existing.owner() : owner;
        return take(name, kept, isRegistered);
    }

    /**
     * Acquires a regional server's worker.
     *
     * @deprecated eviction uses the table's clock; use {@link #acquireRemote(String, Owner, boolean)}
     */
    @Deprecated
    @SuppressWarnings("InlineMeSuggester") // The annotation would add a dependency.
    public Worker acquireRemote(String name, Owner owner, boolean isRegistered, long nowMillis) {
        return acquireRemote(name, owner, isRegistered);
    }

    /**
     * Returns the worker that {@link #acquireRemote(String, Owner, boolean)} would, if the journal already has it and it has not been evicted. It needs no
     * reference while it {@linkplain Worker#isJournaled is journaled}, because its id stays valid after an eviction.
     */
    public @Nullable Worker findJournaled(String name, Owner owner, boolean isRegistered) {
        Worker existing = byName.get(name);
        return existing != null && existing.isJournaled() && !needsNewId(existing, owner, isRegistered)
                ? existing
                : null;
    }

    private Worker take(String name, Owner owner, boolean isRegistered) {
        Worker worker = byName.get(name);
        if (worker != null && needsNewId(worker, owner, isRegistered)) {
            evict(worker);
            worker = null;
        }
        if (worker == null) {
            worker = recallOrCreate(name, owner, isRegistered);
            add(worker);
        }
        worker.setOwner(owner);
        worker.retain();
        idle.remove(worker);
        evictSurplus();
        return worker;
    }

    private Worker recallOrCreate(String name, Owner owner, boolean isRegistered) {
        int entry = known.find(name);
        Worker returning = entry == PackedNames.NONE ? null : known.load(entry, this);
        if (returning != null && !needsNewId(returning, owner, isRegistered)) {
            returning.markAsReturned();
            return returning;
        }
        if (nextId.get() < 0) {
            throw new IllegalStateException("the worker ids are exhausted");
        }
        Worker worker = new Worker(nextId.getAndIncrement(), name, owner, isRegistered, this);
        SavedState saved = savedStates.get(name);
        if (saved != null) {
            worker.restoreState(saved.state, saved.atMillis);
        }
        return worker;
    }

    private void add(Worker worker) {
        worker.fixDifficulty(fixedDifficulties.get(worker.displayName()));
        byName.put(worker.name(), worker);
    }

    /**
     * Returns whether the worker's shares are credited differently from those of a new login. The ledgers tie an id to
     * its accounts permanently, so a name needs a new id when its owner changes or becomes a registered name.
     */
    private static boolean needsNewId(Worker existing, Owner owner, boolean isRegistered) {
        return existing.isRegistered() != isRegistered || !existing.account().equals(owner.account());
    }

    /**
     * Acquires a worker behind a proxy, which is credited exactly as the proxy's login is. Such names are added only while
     * less than half of the table is in use, so that they never lock out a login, and only up to a limit for each account,
     * so that one farm does not lock out the others. Pair with {@link #releaseProxied}.
     *
     * @return null if there is no room, or if the name belongs to another account
     */
    synchronized @Nullable Worker acquireProxied(String name, Worker login, String address) {
        String account = login.account();
        Worker resident = byName.get(name);
        String holder = accountOf(name);
        boolean isAvailable = resident == null
                ? (holder == null || holder.equals(account)) && hasProxiedRoom(account) && hasSlotFor(name)
                : account.equals(holder) && (resident.isJournaled() || resident.owedDoublings == 0);
        // Many sessions can hold the same names, so the table's size alone does not bound their memory.
        if (!isAvailable || proxiedUses >= maxWorkers) {
            return null;
        }
        Reservation wanted = reservationFor(name, login.owner(), address);
        if (wanted != null && room.doublingsFor(wanted) != 0) {
            onRefused(wanted);
            return null;
        }
        Worker worker = take(name, login.owner(), login.isRegistered());
        if (wanted != null) {
            reserve(worker, wanted, 0);
        }
        countProxied(account, 1);
        return worker;
    }

    /** All the names of one channel always fit in an account. */
    private boolean hasProxiedRoom(String account) {
        return byName.size() - idle.size() < maxWorkers / 2
                && proxiedByAccount.getOrDefault(account, 0)
                        < Math.max(ProxiedWorkers.MAX_NAMES, maxWorkers / ACCOUNT_DIVISOR);
    }

    synchronized void releaseProxied(Worker worker) {
        countProxied(worker.account(), -1);
        worker.release();
    }

    private void countProxied(String account, int change) {
        proxiedUses += change;
        proxiedByAccount.merge(account, change, (count, more) -> count + more == 0 ? null : count + more);
    }

    /** Evicts idle workers if that makes room for this name. */
    private boolean hasSlotFor(String name) {
        if (byName.containsKey(name)) {
            return true;
        }
        evictDownTo(maxWorkers - 1);
        return byName.size() < maxWorkers && nextId.get() >= 0;
    }

    private void evictDownTo(int size) {
        while (byName.size() > size && idle.size() > 0) {
            evictUnlessInUse(Objects.requireNonNull(idle.lowest()));
        }
    }

    /** Evicts the idle workers that have no room. Call it regularly, because time ends their claim to spare memory. */
    public synchronized void evictSurplus() {
        for (Worker worker = idle.pollSurplus(); worker != null; worker = idle.pollSurplus()) {
            evictUnlessInUse(worker);
        }
    }

    /** A proxy's late share refers to an idle worker without acquiring it. */
    private void evictUnlessInUse(Worker worker) {
        idle.remove(worker);
        if (!worker.isInUse()) {
            evict(worker);
        }
    }

    private void evict(Worker worker) {
        idle.remove(worker);
        byName.remove(worker.name(), worker);
        worker.markAsEvicted();
        int entry = entryOf(worker);
        if (entry != PackedNames.NONE) {
            known.save(entry, worker);
        }
    }

    private int entryOf(Worker worker) {
        int entry = known.find(worker.name());
        return entry != PackedNames.NONE && known.id(entry) == worker.id() ? entry : PackedNames.NONE;
    }

    /** Called when a worker's last reference is gone. */
    synchronized void onUnused(Worker worker) {
        if (worker.isInUse()) {
            return;
        }
        endReservation(worker, false);
        if (!worker.equals(byName.get(worker.name()))) {
            return;
        }
        if (worker.isJournaled()) {
            idle.add(worker);
            evictSurplus();
        } else {
            evict(worker);
        }
    }

    /** Called when a worker's record has been appended to the journal, or rolled back. */
    synchronized void onJournaled(Worker worker) {
        if (worker.isJournaled()) {
            endReservation(worker, true);
            register(worker.id(), worker.name(), worker.account(), worker.isRegistered());
        }
        int entry = entryOf(worker);
        if (entry != PackedNames.NONE) {
            known.setJournaled(entry, worker.isJournaled());
        }
    }

    /** Makes a name from the ledger known and charges it, without creating a worker. The highest id of a name counts. */
    public synchronized void register(int id, String name, String account, boolean isRegistered) {
        reserve(id);
        int entry = known.find(name);
        if (entry == PackedNames.NONE || known.id(entry) < id) {
            room.keep(priceOf(name, account));
            known.add(id, name, account, isRegistered);
        }
    }

    /** Keeps a block's finder in the pool's snapshots after its eviction, because they name finders by id. */
    public synchronized void markAsFinder(String name) {
        finders.add(name);
    }

    /** Returns the evicted workers that have found a block, for display. */
    public List<Worker> evictedFinders() {
        List<String> names;
        synchronized (this) {
            names = List.copyOf(finders);
        }
        return names.stream().map(this::findEvicted).filter(Objects::nonNull).toList();
    }

    /** Returns the totals of an evicted worker, for display; null if the name is unknown or has not been evicted. */
    public @Nullable Worker findEvicted(String name) {
        if (byName.containsKey(name)) {
            return null;
        }
        synchronized (this) {
            int entry = known.find(name);
            return entry == PackedNames.NONE ? null : describe(entry);
        }
    }

    /** Returns the evicted workers among an account's newest names, for display. Logins do not wait for all of them. */
    public List<Worker> evictedOf(String account) {
        List<Worker> evicted = new ArrayList<>();
        int entry;
        synchronized (this) {
            entry = known.newestOf(account);
        }
        for (int i = 0; i < MAX_LISTED && entry != PackedNames.NONE; i++) {
            synchronized (this) {
                if (!byName.containsKey(known.name(entry)) && !known.isReplaced(entry)) {
                    evicted.add(describe(entry));
                }
                entry = known.olderOfAccount(entry);
            }
        }
        return evicted;
    }

    private Worker describe(int entry) {
        Worker worker = known.describe(entry, this, clock.epochMillis());
        worker.fixDifficulty(fixedDifficulties.get(worker.displayName()));
        return worker;
    }

    /** Returns for how many evicted workers the fleet watch has memory. */
    public int maxEvictedTracks() {
        return maxEvictedTracks;
    }

    /** Returns the part of the memory for names that is taken. */
    public synchronized double nameFill() {
        return room.fill();
    }

    /** Returns null while there is ample room for new names. */
    public synchronized @Nullable ComponentHealth health() {
        return room.health();
    }

    /** Sets the counter of new names that were not admitted. Called before the pool starts. */
    public synchronized void countRefusedNamesIn(Counter counter) {
        refusedNames = counter;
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

    /** Returns the worker with this name, or null if there is none or it has been evicted. */
    public @Nullable Worker find(String name) {
        return byName.get(name);
    }

    /** Returns whether the name is logged in or in the ledger. */
    synchronized boolean isKnown(String name) {
        return accountOf(name) != null;
    }

    /** Returns the name under which a worker's difficulty is fixed; empty if it is neither known nor fixed. */
    public Optional<String> nameToFix(String name) {
        String displayName = MergedName.worker(name);
        boolean isKnown = fixedDifficulties.containsKey(displayName)
                || isKnown(name)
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

    /** Restores fixed difficulties by display name. Called before the pool starts, after the journal has been replayed. */
    public void fixDifficulties(Map<String, Difficulty> difficulties) {
        fixedDifficulties.putAll(difficulties);
        byName.values().forEach(worker -> worker.fixDifficulty(fixedDifficulties.get(worker.displayName())));
    }

    /** Releases one connection's use of a worker. */
    public void release(Worker worker) {
        worker.release();
    }

    /** Restores a worker whose account is not a registered name. Called before the pool starts. */
    public Worker restore(int id, String name) {
        return restore(id, name, false);
    }

    /** Restores a worker whose name begins with its account. It may be evicted at once. Called before the pool starts. */
    public synchronized Worker restore(int id, String name, boolean isRegistered) {
        register(id, name, MinerAuthenticator.accountOf(name), isRegistered);
        return change(known.find(name), name, worker -> {});
    }

    /** Sets the owner of a restored worker. Called before the pool starts. */
    public void belong(String name, Owner owner) {
        update(name, worker -> worker.setOwner(owner));
    }

    /** Like {@link #belong}, unless the name has another id now. */
    public synchronized void reassign(int id, String name, String account) {
        int entry = known.find(name);
        if (entry != PackedNames.NONE
                && known.id(entry) == id
                && !known.account(entry).equals(account)) {
            belong(name, Owner.of(account));
        }
    }

    /**
     * Applies stored data to a {@linkplain #register registered} worker, which stays only if it ranks among the idle workers that
     * have room. Does nothing for another name. Called before the pool starts.
     */
    public synchronized void update(String name, Consumer<Worker> change) {
        int entry = known.find(name);
        if (entry != PackedNames.NONE) {
            change(entry, name, change);
        }
    }

    private Worker change(int entry, String name, Consumer<Worker> change) {
        Worker worker = byName.get(name);
        if (worker == null || worker.id() != known.id(entry)) {
            if (worker != null) {
                evict(worker);
            }
            worker = known.load(entry, this);
            add(worker);
        }
        change.accept(worker);
        if (!worker.account().equals(known.account(entry))) {
            known.add(worker.id(), name, worker.account(), worker.isRegistered());
        }
        onUnused(worker);
        return worker;
    }

    /** Applies a worker's state from the session store. Called before the pool starts, after the journal has been replayed. */
    synchronized void restoreState(String name, WorkerState state, long nowMillis) {
        if (known.find(name) != PackedNames.NONE) {
            update(name, worker -> worker.restoreState(state, nowMillis));
        } else if (savedStates.size() < maxSavedStates) {
            savedStates.put(name, new SavedState(state, nowMillis));
            savedStatesLease.force((long) savedStates.size() * MemoryPrices.SAVED_STATE_BYTES);
        }
    }

    /**
     * Reserves an id that appears in the journal, with or without its name, so that it is not assigned again. Called
     * before the pool starts.
     */
    public void reserve(int id) {
        nextId.accumulateAndGet(id + 1, Math::max);
    }

    /** Returns the number of workers that are logged in or in the ledger. Visits those that have statistics. */
    public int knownCount() {
        long unjournaled =
                byName.values().stream().filter(worker -> !worker.isJournaled()).count();
        synchronized (this) {
            return known.size() + (int) unjournaled;
        }
    }

    /** Returns the number of workers that have statistics. */
    public int size() {
        return byName.size();
    }

    /** Visits the workers that have statistics in no particular order, without copying them. */
    public void forEach(Consumer<Worker> visitor) {
        byName.values().forEach(visitor);
    }

    /** Returns a copy of the workers that have statistics, in no particular order. */
    public List<Worker> list() {
        return new ArrayList<>(byName.values());
    }

    /** Releases the table's memory from the budget, which may outlive the pool. */
    @Override
    public synchronized void close() {
        room.close();
        idle.close();
        savedStatesLease.release();
    }

    private record SavedState(WorkerState state, long atMillis) {}
}
