package io.otedama.gateway;

import io.otedama.Accounts;
import io.otedama.CoinOutlook;
import io.otedama.LedgerCorrections;
import io.otedama.Pool;
import io.otedama.PoolCoin;
import io.otedama.PoolHealth;
import io.otedama.PoolSnapshot;
import io.otedama.PoolState;
import io.otedama.RegionStatus;
import io.otedama.WorkerSnapshot;
import io.otedama.chain.Difficulty;
import io.otedama.event.PoolEvent;
import io.otedama.event.PoolListener;
import io.otedama.gateway.view.PoolSource;
import io.otedama.gateway.view.SourceView;
import io.otedama.metrics.Fleet;
import io.otedama.metrics.HashrateSnapshot;
import io.otedama.payment.PayoutRun;
import io.otedama.spi.AccountIssue;
import io.otedama.spi.BackupPool;
import io.otedama.spi.PoolControl;
import io.otedama.spi.PoolQuery;
import io.otedama.spi.TrialStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Wraps a real pool and adds a fake guard, any number of extra workers, and events on demand. */
final class RigSource implements PoolSource {
    private final Pool pool;
    final RigControl control;
    private final List<PoolListener> listeners = new CopyOnWriteArrayList<>();
    volatile List<WorkerSnapshot> extraWorkers = List.of();

    /** Replaces the pool's own hashrate, if set. */
    volatile @Nullable HashrateSnapshot hashrate;

    volatile List<SourceView> sources = List.of();
    volatile List<RegionStatus> extraRegions = List.of();
    volatile Map<String, List<AccountIssue>> issues = Map.of();

    /** Whether corrections leave the ledger alone, as they must if other tests share the pool. */
    volatile boolean fakesCorrections = true;

    /** Runs before each snapshot is taken. */
    volatile Runnable beforeSnapshot = () -> {};

    RigSource(Pool pool) {
        this.pool = pool;
        this.control = new RigControl(() -> pool.control().orElseThrow());
    }

    /** Creates fake workers, numbered from 0, each with different statistics. */
    static List<WorkerSnapshot> workers(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> new WorkerSnapshot(
                        1_000_000 + i,
                        String.format("farm%02d.worker%05d", i % 50, i),
                        String.format("farm%02d", i % 50),
                        i % 3 != 0,
                        Difficulty.of(1 + i % 7),
                        null,
                        i % 101,
                        i % 5,
                        1_700_000_000_000L + i * 37L % 5_003,
                        new HashrateSnapshot(i, (i * 7_919L) % 5_000, i, i)))
                .toList();
    }

    /** Publishes an event as if it came from the pool. */
    void publish(PoolEvent event) {
        listeners.forEach(listener -> listener.onEvent(event));
    }

    @Override
    public List<RegionStatus> regions() {
        return Stream.concat(pool.regions().stream(), extraRegions.stream()).toList();
    }

    @Override
    public List<SourceView> sources() {
        return sources;
    }

    @Override
    public Map<String, List<AccountIssue>> accountIssues(String ticker) {
        return issues;
    }

    @Override
    public TrialStatus trialBlocks() {
        return pool.trialBlocks();
    }

    @Override
    public PoolState state() {
        return pool.state();
    }

    @Override
    public PoolHealth health() {
        return pool.health();
    }

    @Override
    public PoolSnapshot snapshot() {
        beforeSnapshot.run();
        PoolSnapshot s = pool.unsortedSnapshot();
        List<WorkerSnapshot> workers = new ArrayList<>(s.workers());
        workers.addAll(extraWorkers);
        return new PoolSnapshot(
                s.state(),
                s.network(),
                s.algorithm(),
                s.job(),
                s.connections(),
                Objects.requireNonNullElse(hashrate, s.hashrate()),
                workers,
                s.blocks(),
                s.earned(),
                s.creditedShares(),
                s.creditedWork(),
                s.counters(),
                s.latencies(),
                s.health());
    }

    @Override
    public void forEachWorker(Consumer<WorkerSnapshot> visitor) {
        pool.forEachWorker(visitor);
        extraWorkers.forEach(visitor);
    }

    @Override
    public Optional<PoolQuery> query() {
        return pool.query();
    }

    @Override
    public Optional<PayoutRun> payouts() {
        return pool.payouts();
    }

    @Override
    public Optional<LedgerCorrections> corrections() {
        return fakesCorrections ? Optional.of(new RigCorrections()) : pool.corrections();
    }

    @Override
    public Optional<Fleet> fleet() {
        return pool.fleet();
    }

    @Override
    public Optional<PoolControl> control() {
        return Optional.of(control);
    }

    @Override
    public List<BackupPool> backupPools() {
        return List.of(new BackupPool(
                "1a2b3c4d", true, List.of("stratum+tcp://pool-b.example:3333"), "pplns", 100, 3, 1_700_000_000_000L));
    }

    @Override
    public List<CoinOutlook> outlooks() {
        return pool.outlooks();
    }

    @Override
    public Optional<Accounts> accounts() {
        return Optional.of(pool.accounts());
    }

    @Override
    public List<PoolCoin> coins() {
        return pool.coins();
    }

    @Override
    public void addListener(PoolListener listener) {
        listeners.add(listener);
        pool.addListener(listener);
    }

    @Override
    public void removeListener(PoolListener listener) {
        listeners.remove(listener);
        pool.removeListener(listener);
    }
}
