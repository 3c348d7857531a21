package io.otedama.gateway.view;

import io.otedama.MergedCoinStatus;
import io.otedama.PoolSnapshot;
import io.otedama.WorkerSnapshot;
import io.otedama.chain.Hash256;
import io.otedama.ledger.BlockBook;
import io.otedama.metrics.HashrateSnapshot;
import io.otedama.spi.MergedName;
import io.otedama.spi.MiningJob;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A pool snapshot with lazily built indexes and sorted lists, shared by all requests that arrive while it is current.
 * Thread-safe.
 */
public final class PoolPicture {
    private final PoolSnapshot snapshot;
    private final List<WorkerSnapshot> workers;
    private final List<BlockBook.Entry> blocks;
    private final int height;
    private final long takenMillis;
    private final Map<String, PoolPicture> coins = new ConcurrentHashMap<>();
    private final Map<WorkerOrder, List<WorkerSnapshot>> sorted = new EnumMap<>(WorkerOrder.class);
    private @Nullable Map<String, WorkerSnapshot> byName;
    private @Nullable Map<Integer, WorkerSnapshot> byId;
    private @Nullable Map<String, MinerTotals> miners;
    private @Nullable Map<Hash256, Integer> blockPlaces;
    private @Nullable Rankings rankings;

    public PoolPicture(PoolSnapshot snapshot, long takenMillis) {
        this(snapshot, takenMillis, snapshot.workers(), snapshot.blocks(), heightOfWork(snapshot.job()));
    }

    private PoolPicture(
            PoolSnapshot snapshot,
            long takenMillis,
            List<WorkerSnapshot> workers,
            List<BlockBook.Entry> blocks,
            int height) {
        this.snapshot = snapshot;
        this.takenMillis = takenMillis;
        this.workers = workers;
        this.blocks = blocks;
        this.height = height;
    }

    private static int heightOfWork(@Nullable MiningJob job) {
        return job == null ? 0 : job.height();
    }

    /**
     * The same for a merge-mined coin: the workers that name an address there, each with that as its account. Its
     * blocks are the coin's, everything else is the pool's.
     *
     * @param merged asked once for each picture
     */
    PoolPicture ofCoin(String ticker, Supplier<List<MergedCoinStatus>> merged) {
        return coins.computeIfAbsent(ticker, t -> {
            Optional<MergedCoinStatus> status = merged.get().stream()
                    .filter(coin -> coin.ticker().equals(t))
                    .findFirst();
            return new PoolPicture(
                    snapshot,
                    takenMillis,
                    workers.stream()
                            .flatMap(worker -> worker.onChain(t).stream())
                            .toList(),
                    status.map(MergedCoinStatus::blocks).orElse(List.of()),
                    status.map(MergedCoinStatus::height).orElse(0));
        });
    }

    /** Of the block that is worked on; 0 while there is no work. */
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

    /** All workers in ascending order. */
    public synchronized List<WorkerSnapshot> workers(WorkerOrder order) {
        return sorted.computeIfAbsent(
                order, first -> workers.stream().sorted(order.at(takenMillis)).toList());
    }

    public synchronized Optional<WorkerSnapshot> worker(String name) {
        if (byName == null) {
            byName = index(WorkerSnapshot::name);
        }
        return Optional.ofNullable(byName.get(MergedName.worker(name)));
    }

    private <K> Map<K, WorkerSnapshot> index(Function<WorkerSnapshot, K> key) {
        return workers.stream().collect(Collectors.toMap(key, worker -> worker, (earlier, later) -> later));
    }

    /** The account that a worker's work is credited to; empty when the number is not known. */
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

    /** Accounts with a worker, by name; the workers of each in the order of their names. */
    public synchronized Map<String, MinerTotals> miners() {
        if (miners == null) {
            Map<String, List<WorkerSnapshot>> groups =
                    workers(WorkerOrder.NAME).stream().collect(Collectors.groupingBy(WorkerSnapshot::account));
            Map<String, MinerTotals> totals = new HashMap<>();
            groups.forEach((account, its) -> totals.put(account, MinerTotals.of(account, its)));
            miners = Collections.unmodifiableMap(totals);
        }
        return miners;
    }

    /** Without workers when the account has none. */
    public MinerTotals miner(String account) {
        return miners().getOrDefault(account, MinerTotals.of(account, List.of()));
    }

    /** All workers as those of one account without a name, with the pool's hash rate. */
    public MinerTotals all() {
        return new MinerTotals("", workers, snapshot.hashrate());
    }

    /** In the order they were found. */
    public List<BlockBook.Entry> blocks() {
        return blocks;
    }

    /** Empty when it is not one of these. */
    public Optional<BlockBook.Entry> block(@Nullable Hash256 hash) {
        int place = hash == null ? -1 : placeOf(hash);
        return place < 0 ? Optional.empty() : Optional.of(blocks.get(place));
    }

    /** Place of a block in {@link #blocks}, or -1. */
    public synchronized int placeOf(Hash256 block) {
        if (blockPlaces == null) {
            blockPlaces = new HashMap<>();
            for (int i = 0; i < blocks.size(); i++) {
                blockPlaces.put(blocks.get(i).hash(), i);
            }
        }
        return blockPlaces.getOrDefault(block, -1);
    }

    /** The rate that tables sort by and show. */
    static double shown(HashrateSnapshot rate) {
        return rate.fiveMinutes();
    }
}
