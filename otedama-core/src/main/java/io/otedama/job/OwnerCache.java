package io.otedama.job;

import io.otedama.spi.JobVariant;
import io.otedama.spi.Owner;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A cache of per-miner coinbases, as used in solo mode, whose bytes are bounded across all jobs. If it is more than half full when a
 * job is added, the coinbases of the oldest jobs are evicted.
 */
final class OwnerCache {
    /** The heap of a cached coinbase and its owner, without the bytes of the suffix and the account. */
    private static final int ENTRY_BYTES = 224;

    private final long maxBytes;
    private final AtomicLong bytes = new AtomicLong();
    private final Deque<OwnerVariants> jobs = new ArrayDeque<>(); // Oldest first; accessed only by the job thread.

    OwnerCache(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Returns a thirty-second of the heap, up to 96 MiB. That holds two jobs' coinbases for 5,000 owners in a heap of 128 MiB. */
    static long defaultBytes(long heapBytes) {
        return Math.min(heapBytes / 32, 96L << 20);
    }

    /** Creates the coinbase cache for the newest job. Job thread only. */
    OwnerVariants add(List<CoinbasePlan> plans) {
        while (!jobs.isEmpty() && (bytes.get() > maxBytes / 2 || jobs.size() >= JobTable.MAX_JOBS)) {
            bytes.addAndGet(-jobs.removeFirst().evict());
        }
        OwnerVariants newest = new OwnerVariants(plans);
        jobs.addLast(newest);
        return newest;
    }

    /** Reserves room for one more coinbase, and returns false if the cache is full. Thread-safe. */
    private boolean tryReserve(int entryBytes) {
        if (bytes.addAndGet(entryBytes) <= maxBytes) {
            return true;
        }
        bytes.addAndGet(-entryBytes);
        return false;
    }

    long bytes() {
        return bytes.get();
    }

    /**
     * The per-miner coinbases of one job, built on first use. Cache hits neither lock nor allocate. Thread-safe.
     *
     * <p>If the shared cache is full, a coinbase is rebuilt on each request with identical bytes, which costs only
     * time.
     */
    final class OwnerVariants {
        private final List<CoinbasePlan> plans;

        /** Null once evicted, because a cleared map would keep its table for as long as the job exists. */
        private volatile @Nullable List<Map<Owner, JobVariant>> byPlan;

        private long cachedBytes; // Guarded by this.

        OwnerVariants(List<CoinbasePlan> plans) {
            this.plans = plans;
            this.byPlan = Stream.<Map<Owner, JobVariant>>generate(ConcurrentHashMap::new)
                    .limit(plans.size())
                    .toList();
        }

        /**
         * Returns an owner's coinbase.
         *
         * @param planIndex the index of the plan
         * @param owner an owner that has a script
         */
        JobVariant of(int planIndex, Owner owner) {
            List<Map<Owner, JobVariant>> maps = byPlan;
            JobVariant cached = maps == null ? null : maps.get(planIndex).get(owner);
            return cached != null
                    ? cached
                    : cache(planIndex, owner, plans.get(planIndex).payRemainderTo(owner.account(), owner.script()));
        }

        private synchronized JobVariant cache(int planIndex, Owner owner, JobVariant variant) {
            List<Map<Owner, JobVariant>> maps = byPlan;
            if (maps == null) {
                return variant;
            }
            JobVariant existing = maps.get(planIndex).get(owner);
            if (existing != null) {
                return existing; // Another thread cached it first.
            }
            int entryBytes = ENTRY_BYTES
                    + variant.coinbaseSuffix().length
                    + owner.account().length();
            if (tryReserve(entryBytes)) {
                cachedBytes += entryBytes;
                maps.get(planIndex).put(owner, variant);
            }
            return variant;
        }

        /** Evicts all coinbases, disables further caching, and returns their bytes. Call it once. */
        synchronized long evict() {
            byPlan = null;
            return cachedBytes;
        }
    }
}
