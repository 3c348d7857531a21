package io.otedama.gateway.view;

import io.otedama.PoolSnapshot;
import io.otedama.error.PoolException;
import io.otedama.internal.RecentMap;
import io.otedama.spi.PoolClock;
import io.otedama.spi.PoolQuery;
import io.otedama.spi.StoredWork;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Hashrate history between two times, from the query store or, without one, from samples of the last day. Thread-safe; may
 * block on the store.
 */
public final class HistoryViews {
    /** The longest period of a pool-wide series, which has to sum the buckets of every account. */
    public static final long MAX_POOL_MILLIS = 2 * 86_400_000L;

    /** The longest period of one account's series. */
    public static final long MAX_MILLIS = (PoolQuery.MAX_BUCKETS - 1) * StoredWork.BUCKET_MILLIS;

    /** The period used when the request specifies none. */
    public static final long DEFAULT_MILLIS = 86_400_000L;

    /** The maximum number of cached pool-wide series. Each is valid for one minute. */
    public static final int MAX_CACHED_SERIES = 16;

    private static final long CACHE_TTL_NS = 60_000_000_000L;

    /**
     * The minimum elapsed time assumed for a bucket that has just started. Without it, a single share would show as a
     * huge hashrate.
     */
    static final long MIN_BUCKET_MILLIS = 60_000;

    private final PoolSource pool;
    private final PoolClock clock;
    private final HashrateSamples samples = new HashrateSamples();
    private final Map<List<Long>, CachedSeries> cache = Collections.synchronizedMap(RecentMap.byAge(MAX_CACHED_SERIES));

    private final ReentrantLock queryLock = new ReentrantLock();

    private record CachedSeries(SeriesView series, long atNs) {}

    public HistoryViews(PoolSource pool, PoolClock clock) {
        this.pool = pool;
        this.clock = clock;
    }

    /**
     * Samples the pool's hashrate at most once a minute, because a snapshot costs a pass over all workers. Does nothing
     * if the pool has a query store, whose history is better.
     */
    public void sample(PictureCache pictures) {
        long time = now();
        if (pool.query().isEmpty() && samples.isDue(time)) {
            PoolSnapshot snapshot = pictures.current().snapshot();
            samples.sample(time, snapshot.hashrate().oneMinute(), snapshot.creditedShares());
        }
    }

    public long now() {
        return clock.epochMillis();
    }

    /** Returns one account's series from the query store. */
    public SeriesView ofAccount(PoolQuery query, String account, long fromMillis, long toMillis) {
        return series(account, query.work(account, fromMillis, toMillis));
    }

    /**
     * Returns the pool-wide series. Requests for the same range of buckets share one query per minute.
     *
     * @throws BusyException if another pool-wide query is running
     */
    public SeriesView ofPool(long fromMillis, long toMillis) {
        PoolQuery query = pool.query().orElse(null);
        if (query == null) {
            return new SeriesView(null, HashrateSamples.INTERVAL_MILLIS, samples.between(fromMillis, toMillis));
        }
        long from = StoredWork.bucketOf(fromMillis);
        long to = StoredWork.bucketOf(toMillis) + StoredWork.BUCKET_MILLIS;
        CachedSeries cached = cache.get(List.of(from, to));
        return cached == null || clock.nanoTime() - cached.atNs >= CACHE_TTL_NS
                ? queryAndCache(query, from, to)
                : cached.series;
    }

    /** Runs one pool-wide query at a time, so that requests for arbitrary ranges cannot tie up all worker threads. */
    private SeriesView queryAndCache(PoolQuery query, long from, long to) {
        if (!queryLock.tryLock()) {
            throw new BusyException("Another hashrate history query is running; try again in a second");
        }
        try {
            CachedSeries entry = new CachedSeries(series(null, query.work(from, to)), clock.nanoTime());
            // Remove the entry first, or it would keep its old position in the eviction order.
            cache.remove(List.of(from, to));
            cache.put(List.of(from, to), entry);
            return entry.series;
        } finally {
            queryLock.unlock();
        }
    }

    /** Thrown while another pool-wide history query is running. The client should retry in a second. */
    public static final class BusyException extends PoolException {
        private static final long serialVersionUID = 1L;

        BusyException(String message) {
            super(message);
        }
    }

    private SeriesView series(@Nullable String account, List<StoredWork> work) {
        return new SeriesView(
                account,
                StoredWork.BUCKET_MILLIS,
                work.stream()
                        .map(bucket -> new SeriesView.Point(bucket.bucketMillis(), hashrate(bucket), bucket.shares()))
                        .toList());
    }

    /**
     * Returns a bucket's hashrate for display; the work itself stays exact. For the newest bucket, only the time
     * elapsed so far counts.
     */
    private double hashrate(StoredWork bucket) {
        long elapsedMillis = Math.max(clock.epochMillis() - bucket.bucketMillis(), MIN_BUCKET_MILLIS);
        BigInteger perSecond = bucket.work().toBigInteger().multiply(BigInteger.valueOf(1_000));
        return new BigDecimal(perSecond)
                .divide(BigDecimal.valueOf(Math.min(elapsedMillis, bucket.lengthMillis())), MathContext.DECIMAL64)
                .doubleValue();
    }

    /** The pool's hashrate over the last day, sampled once a minute for pools without a query store. Thread-safe. */
    static final class HashrateSamples {
        public static final long INTERVAL_MILLIS = 60_000;

        /** One day of samples. */
        public static final int MAX_SAMPLES = 1_440;

        private final Deque<SeriesView.Point> samples = new ArrayDeque<>(MAX_SAMPLES);
        private long previousShares = -1;

        /** Returns whether {@link #sample} would take a sample at this time. */
        public synchronized boolean isDue(long epochMillis) {
            SeriesView.Point last = samples.peekLast();
            return last == null || last.at() != minuteOf(epochMillis);
        }

        private static long minuteOf(long epochMillis) {
            return Math.floorDiv(epochMillis, INTERVAL_MILLIS) * INTERVAL_MILLIS;
        }

        /**
         * Takes a sample, unless one was already taken in this minute.
         *
         * @param hashrate hashes per second
         * @param shares the total number of shares that the pool has credited
         */
        public synchronized void sample(long epochMillis, double hashrate, long shares) {
            long bucket = minuteOf(epochMillis);
            // The clock was set back, so drop the samples that now lie in the future.
            while (!samples.isEmpty() && samples.getLast().at() > bucket) {
                samples.removeLast();
            }
            if (!isDue(epochMillis)) {
                return;
            }
            if (samples.size() == MAX_SAMPLES) {
                samples.removeFirst();
            }
            samples.addLast(new SeriesView.Point(bucket, hashrate, previousShares < 0 ? 0 : shares - previousShares));
            previousShares = shares;
        }

        /** Returns the samples in the period, oldest first. */
        public synchronized List<SeriesView.Point> between(long fromMillis, long toMillis) {
            return samples.stream()
                    .filter(point -> point.at() >= fromMillis && point.at() < toMillis)
                    .toList();
        }
    }

    /**
     * A hashrate series, oldest first. Buckets without work are omitted.
     *
     * @param account null for the whole pool
     * @param bucketMillis the bucket length; history that is old enough to be stored hourly has longer buckets
     */
    public record SeriesView(@Nullable String account, long bucketMillis, List<Point> items) {
        /**
         * One point of a series.
         *
         * @param at the start of its bucket
         * @param hashrate hashes per second
         */
        public record Point(long at, double hashrate, long shares) {}
    }
}
