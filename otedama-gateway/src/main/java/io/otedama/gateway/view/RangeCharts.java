package io.otedama.gateway.view;

import io.otedama.PoolSnapshot;
import io.otedama.WorkerSnapshot;
import io.otedama.gateway.view.HistoryViews.SeriesView;
import io.otedama.spi.PoolClock;
import io.otedama.spi.PoolQuery;
import io.otedama.spi.StoredWork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Hashrate charts for a {@link ChartRange}. The pool's and the accounts' come from the query store. Workers' charts, and all charts of a
 * pool without a store, come from a {@link SampledHistory}. Thread-safe; may block on the store.
 */
public final class RangeCharts {
    private static final long POOL_CHART_MAX_AGE_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long SAVE_INTERVAL_MILLIS = TimeUnit.HOURS.toMillis(1);

    private final PoolSource pool;
    private final PictureCache pictures;
    private final SampledHistory sampledHistory;
    private final PoolClock clock;
    private final Map<ChartRange, Cached<SeriesView>> ofPool = new EnumMap<>(ChartRange.class);

    /** When the history was last saved. Accessed only by {@link #sample}. */
    private long lastSaveMillis;

    public RangeCharts(PoolSource pool, PictureCache pictures, SampledHistory sampledHistory, PoolClock clock) {
        this.pool = pool;
        this.pictures = pictures;
        this.sampledHistory = sampledHistory;
        this.clock = clock;
        this.lastSaveMillis = clock.epochMillis();
        for (ChartRange range : ChartRange.values()) {
            ofPool.put(range, new Cached<>(() -> readPool(range), clock, POOL_CHART_MAX_AGE_NS, Duration.ZERO));
        }
    }

    /** Takes a sample when one is due, and saves the history hourly. Call it regularly, from one thread at a time. */
    public void sample() {
        long now = clock.epochMillis();
        if (sampledHistory.isDue(now) && !pool.health().isJournalDown()) {
            PoolSnapshot snapshot = pictures.current().snapshot();
            Map<String, Double> rates = new HashMap<>();
            snapshot.workers()
                    .forEach(worker -> rates.put(worker.name(), PoolPicture.displayedHashrate(worker.hashrate())));
            rates.put(SampledHistory.POOL, PoolPicture.displayedHashrate(snapshot.hashrate()));
            sampledHistory.sample(now, rates);
        }
        if (Math.abs(now - lastSaveMillis) >= SAVE_INTERVAL_MILLIS) {
            lastSaveMillis = now;
            sampledHistory.save();
        }
    }

    public SeriesView ofPool(ChartRange range) {
        return Objects.requireNonNull(ofPool.get(range)).get();
    }

    private SeriesView readPool(ChartRange range) {
        long now = clock.epochMillis();
        return pool.query()
                .map(store -> storedSeries(null, store::work, range, range.start(now)))
                .orElseGet(() -> sampledHistory.series(null, List.of(SampledHistory.POOL), range, now));
    }

    public SeriesView ofAccount(CoinViews coin, String account, ChartRange range) {
        long now = clock.epochMillis();
        PoolQuery store = coin.query().orElse(null);
        if (store == null) {
            MinerTotals miner = coin.picture().miner(account);
            return miner.derive(
                    range,
                    () -> sampledHistory.series(
                            account,
                            miner.workers().stream().map(WorkerSnapshot::name).toList(),
                            range,
                            now));
        }
        // No account is older than the pool, so start at the first point of the pool's cached chart. For a young pool
        // this avoids most queries.
        long from = range != ChartRange.ALL
                ? range.start(now)
                : ofPool(range).items().stream()
                        .mapToLong(SeriesView.Point::at)
                        .findFirst()
                        .orElse(ChartRange.DAY.start(now));
        return storedSeries(account, (start, end) -> store.work(account, start, end), range, from);
    }

    public SeriesView ofWorker(WorkerView worker, ChartRange range) {
        return sampledHistory.series(worker.account(), List.of(worker.name()), range, clock.epochMillis());
    }

    private SeriesView storedSeries(
            @Nullable String account,
            BiFunction<Long, Long, List<StoredWork>> query,
            ChartRange requestedRange,
            long from) {
        long now = clock.epochMillis();
        List<StoredWork> work = new ArrayList<>();
        // Query whole days at a time, so that no query splits one of the store's hourly buckets.
        long step = TimeUnit.DAYS.toMillis(30);
        for (long start = from; start <= now; start += step) {
            work.addAll(
                    query.apply(start, Math.min(start + step, StoredWork.bucketOf(now) + StoredWork.BUCKET_MILLIS)));
        }
        long first = work.isEmpty() ? now : work.get(0).bucketMillis();
        long length =
                (requestedRange == ChartRange.ALL ? ChartRange.covering(now - first) : requestedRange).bucketMillis();
        Map<Long, List<StoredWork>> buckets = work.stream()
                .collect(Collectors.groupingBy(
                        bucket -> bucket.bucketMillis() / length * length, TreeMap::new, Collectors.toList()));
        List<SeriesView.Point> points = new ArrayList<>();
        buckets.forEach((at, parts) -> {
            double hashes = parts.stream()
                    .mapToDouble(bucket -> bucket.work().toBigInteger().doubleValue())
                    .sum();
            long elapsed = Math.max(Math.min(now, at + length) - Math.max(at, first), HistoryViews.MIN_BUCKET_MILLIS);
            points.add(new SeriesView.Point(
                    at,
                    hashes * 1_000 / elapsed,
                    parts.stream().mapToLong(StoredWork::shares).sum()));
        });
        return new SeriesView(account, length, points);
    }
}
