package io.otedama.job;

import io.otedama.spi.JobVariant;
import io.otedama.spi.Owner;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * A bounded cache of per-miner coinbases, as used in solo mode, across all jobs. If it is more than half full when a
 * job is added, the coinbases of the oldest jobs are evicted.
 */
final class OwnerCache {
    /** The maximum number of cached coinbases; one without split outputs takes about 250 bytes. */
    static final int MAX_CACHED = 1 << 18;

    private final int maxCached;
    private final AtomicInteger size = new AtomicInteger();
    private final Deque<OwnerVariants> jobs = new ArrayDeque<>(); // Oldest first; accessed only by the job thread.

    OwnerCache(int maxCached) {
        this.maxCached = maxCached;
    }

    /** Creates the coinbase cache for the newest job. Job thread only. */
    OwnerVariants add(List<CoinbasePlan> plans) {
        while (!jobs.isEmpty() && (size.get() > maxCached / 2 || jobs.size() >= JobTable.MAX_JOBS)) {
            size.addAndGet(-jobs.removeFirst().evict());
        }
        OwnerVariants newest = new OwnerVariants(plans);
        jobs.addLast(newest);
        return newest;
    }

    /** Reserves room for one more coinbase, and returns false if the cache is full. Thread-safe. */
    private boolean tryReserve() {
        if (size.incrementAndGet() <= maxCached) {
            return true;
        }
        size.decrementAndGet();
        return false;
    }

    int size() {
        return size.get();
    }

    /**
     * The per-miner coinbases of one job, built on first use. Cache hits neither lock nor allocate. Thread-safe.
     *
     * <p>If the shared cache is full, a coinbase is rebuilt on each request with identical bytes, which costs only
     * time.
     */
    final class OwnerVariants {
        private final List<CoinbasePlan> plans;
        private final List<Map<Owner, JobVariant>> byPlan;

        private boolean evicted; // Guarded by this.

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
            JobVariant cached = byPlan.get(planIndex).get(owner);
            return cached != null
                    ? cached
                    : cache(planIndex, owner, plans.get(planIndex).payRemainderTo(owner.account(), owner.script()));
        }

        private synchronized JobVariant cache(int planIndex, Owner owner, JobVariant variant) {
            JobVariant existing = byPlan.get(planIndex).get(owner);
            if (existing != null) {
                return existing; // Another thread cached it first.
            }
            if (!evicted && tryReserve()) {
                byPlan.get(planIndex).put(owner, variant);
            }
            return variant;
        }

        /** Evicts all coinbases, disables further caching, and returns the number evicted. */
        synchronized int evict() {
            evicted = true;
            int count = byPlan.stream().mapToInt(Map::size).sum();
            byPlan.forEach(Map::clear);
            return count;
        }
    }
}
