package io.otedama.gateway.view;

import io.otedama.MergedCoinStatus;
import io.otedama.PoolSnapshot;
import io.otedama.WorkerSnapshot;
import io.otedama.chain.Hash256;
import io.otedama.internal.RecentMap;
import io.otedama.ledger.BlockBook;
import io.otedama.metrics.HashrateSnapshot;
import io.otedama.spi.MergedName;
import io.otedama.spi.MiningJob;
import java.lang.ref.WeakReference;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A pool snapshot with lazily built indexes and sorted lists, shared by all requests that arrive while it is current.
 * Thread-safe.
 */
public final class PoolPicture {
    private static final int MAX_RECENT_MINERS = 256;

    private final PoolSnapshot snapshot;
    private final List<WorkerSnapshot> workers;
    private final List<BlockBook.Entry> blocks;
    private final int height;
    private final long takenMillis;
    private final EvictedWorkers evicted;
    private final Map<String, PoolPicture> coins = new ConcurrentHashMap<>();
    private final Map<WorkerOrder, List<WorkerSnapshot>> sorted = new EnumMap<>(WorkerOrder.class);
    private final Map<MinerOrder, List<MinerTotals>> sortedMiners = new EnumMap<>(MinerOrder.class);

    /** Only weakly reachable, because the evicted workers in them are outside the memory budget. */
    private final Map<String, WeakReference<MinerTotals>> recentMiners =
            Collections.synchronizedMap(RecentMap.byAge(MAX_RECENT_MINERS));

    private @Nullable MinerTotals all;
    private @Nullable Map<String, WorkerSnapshot> byName;
    private @Nullable Map<Integer, WorkerSnapshot> byId;
    private @Nullable Map<String, MinerTotals> miners;
    private @Nullable Map<Hash256, Integer> blockIndexes;
    private @Nullable Map<String, BlockBook.Entry> lastBlocks;
    private @Nullable Rankings rankings;
    private @Nullable Counts counts;

    record Counts(int accounts, int connectedAccounts, int connectedWorkers) {}

    public PoolPicture(PoolSnapshot snapshot, long takenMillis) {
        this(snapshot, takenMillis, EvictedWorkers.NONE);
    }

    PoolPicture(PoolSnapshot snapshot, long takenMillis, EvictedWorkers evicted) {
        this(snapshot, takenMillis, evicted, snapshot.workers(), snapshot.blocks(), jobHeight(snapshot.job()));
    }

    private PoolPicture(
            PoolSnapshot snapshot,
            long takenMillis,
            EvictedWorkers evicted,
            List<WorkerSnapshot> workers,
            List<BlockBook.Entry> blocks,
            int height) {
        this.snapshot = snapshot;
        this.takenMillis = takenMillis;
        this.evicted = evicted;
        this.workers = workers;
        this.blocks = blocks;
        this.height = height;
    }

    private static int jobHeight(@Nullable MiningJob job) {
        return job == null ? 0 : job.height();
    }

    /**
     * Returns the view of a merge-mined coin: the workers that have an address on that chain, each with that address as
     * its account. The blocks are the coin's; everything else is the pool's.
     *
     * @param merged called at most once per coin and snapshot
     */
    PoolPicture ofCoin(String ticker, Supplier<List<MergedCoinStatus>> merged) {
        return coins.computeIfAbsent(ticker, t -> {
            Optional<MergedCoinStatus> status = merged.get().stream()
                    .filter(coin -> coin.ticker().equals(t))
                    .findFirst();
            return new PoolPicture(
                    snapshot,
                    takenMillis,
                    evicted.onChain(t),
                    workers.stream()
                            .flatMap(worker -> worker.onChain(t).stream())
                            .toList(),
                    status.map(MergedCoinStatus::blocks).orElse(List.of()),
                    status.map(MergedCoinStatus::height).orElse(0));
        });
    }

    /** Returns the height of the block being mined; 0 while there is no work. */
    int height() {
        return height;
    }

    /** Returns when the snapshot was taken, in epoch milliseconds. */
    public long takenMillis() {
        return takenMillis;
    }

    /** Returns the leaderboard and the device statistics, computed on first use. */
    public synchronized Rankings rankings() {
        if (rankings == null) {
            rankings = Rankings.of(miners().values(), workers);
        }
        return rankings;
    }

    public PoolSnapshot snapshot() {
        return snapshot;
    }

    /** Returns all workers, sorted in ascending order. */
    public synchronized List<WorkerSnapshot> workers(WorkerOrder order) {
        return sorted.computeIfAbsent(
                order,
                key -> workers.stream().sorted(order.comparatorAt(takenMillis)).toList());
    }

    /** Returns a worker as the API shows it. */
    public WorkerView view(WorkerSnapshot worker) {
        return WorkerView.of(worker, takenMillis);
    }

    /** Returns the worker with this name, even if the pool has evicted its statistics. */
    public Optional<WorkerSnapshot> worker(String name) {
        return listedWorker(name).or(() -> evicted.named(name));
    }

    private synchronized Optional<WorkerSnapshot> listedWorker(String name) {
        if (byName == null) {
            byName = index(WorkerSnapshot::name);
        }
        return Optional.ofNullable(byName.get(MergedName.worker(name)));
    }

    private <K> Map<K, WorkerSnapshot> index(Function<WorkerSnapshot, K> key) {
        return workers.stream().collect(Collectors.toMap(key, worker -> worker, (earlier, later) -> later));
    }

    /** Returns the account that a worker's work is credited to; empty if the worker ID is unknown. */
    public String accountOf(int workerId) {
        return worker(workerId).map(WorkerSnapshot::account).orElse("");
    }

    public synchronized Optional<WorkerSnapshot> worker(int workerId) {
        if (byId == null) {
            Map<Integer, WorkerSnapshot> index = new HashMap<>(index(WorkerSnapshot::id));
            workers.forEach(worker -> worker.logins().forEach(login -> index.put(login.id(), worker)));
            byId = index;
        }
        return Optional.ofNullable(byId.get(workerId));
    }

    /** Returns the accounts that have a worker, keyed by account name. The workers of each are sorted by name. */
    public synchronized Map<String, MinerTotals> miners() {
        if (miners == null) {
            Map<String, List<WorkerSnapshot>> groups =
                    workers(WorkerOrder.NAME).stream().collect(Collectors.groupingBy(WorkerSnapshot::account));
            Map<String, MinerTotals> totals = new HashMap<>();
            groups.forEach((account, accountWorkers) -> totals.put(account, MinerTotals.of(account, accountWorkers)));
            miners = Collections.unmodifiableMap(totals);
        }
        return miners;
    }

    /** Returns the accounts that have a worker, sorted. */
    synchronized List<MinerTotals> miners(MinerOrder order) {
        return sortedMiners.computeIfAbsent(
                order, key -> miners().values().stream().sorted(order::compare).toList());
    }

    /** Every page needs these, so they do without the sorting and grouping of {@link #miners()}. */
    synchronized Counts counts() {
        if (counts == null) {
            Map<String, Boolean> isConnected = new HashMap<>(2 * workers.size());
            int connectedAccounts = 0;
            int connectedWorkers = 0;
            for (WorkerSnapshot worker : workers) {
                if (worker.connected()) {
                    connectedWorkers++;
                    connectedAccounts += Boolean.TRUE.equals(isConnected.put(worker.account(), true)) ? 0 : 1;
                } else {
                    isConnected.putIfAbsent(worker.account(), false);
                }
            }
            counts = new Counts(isConnected.size(), connectedAccounts, connectedWorkers);
        }
        return counts;
    }

    /** Returns an account's totals, including its evicted workers; with an empty worker list if it has none. */
    public MinerTotals miner(String account) {
        WeakReference<MinerTotals> recent = recentMiners.get(account);
        MinerTotals totals = recent == null ? null : recent.get();
        if (totals == null) {
            totals = withEvictedWorkers(account);
            if (account.length() <= MergedName.MAX_CHARS) {
                recentMiners.put(account, new WeakReference<>(totals));
            }
        }
        return totals;
    }

    private MinerTotals withEvictedWorkers(String account) {
        MinerTotals listed = miners().getOrDefault(account, MinerTotals.of(account, List.of()));
        List<WorkerSnapshot> others = evicted.of(account);
        if (others.isEmpty()) {
            return listed;
        }
        Set<String> names = listed.workers().stream().map(WorkerSnapshot::name).collect(Collectors.toSet());
        return MinerTotals.of(
                account,
                Stream.concat(
                                listed.workers().stream(),
                                others.stream().filter(worker -> !names.contains(worker.name())))
                        .sorted(WorkerOrder.NAME.comparatorAt(takenMillis))
                        .toList());
    }

    /** Returns all workers as one unnamed account with the pool's hashrate. */
    public synchronized MinerTotals all() {
        if (all == null) {
            all = new MinerTotals("", workers, snapshot.hashrate());
        }
        return all;
    }

    /** Returns the blocks in the order in which they were found. */
    public List<BlockBook.Entry> blocks() {
        return blocks;
    }

    /** Returns the block with this hash; empty if it is not in {@link #blocks}. */
    public Optional<BlockBook.Entry> block(@Nullable Hash256 hash) {
        int index = hash == null ? -1 : indexOf(hash);
        return index < 0 ? Optional.empty() : Optional.of(blocks.get(index));
    }

    /** Returns the newest block that a worker of the account has found. */
    synchronized Optional<BlockBook.Entry> lastBlockOf(String account) {
        if (lastBlocks == null) {
            lastBlocks = blocks.stream()
                    .collect(Collectors.toMap(
                            block -> accountOf(block.workerId()), block -> block, (earlier, later) -> later));
        }
        return Optional.ofNullable(lastBlocks.get(account));
    }

    /** Returns the index of a block in {@link #blocks}, or -1. */
    public synchronized int indexOf(Hash256 block) {
        if (blockIndexes == null) {
            blockIndexes = new HashMap<>();
            for (int i = 0; i < blocks.size(); i++) {
                blockIndexes.put(blocks.get(i).hash(), i);
            }
        }
        return blockIndexes.getOrDefault(block, -1);
    }

    /** Returns the hashrate that tables display and sort by. */
    static double displayedHashrate(HashrateSnapshot rate) {
        return rate.fiveMinutes();
    }
}
