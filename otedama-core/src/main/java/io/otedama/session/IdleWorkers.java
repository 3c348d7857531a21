package io.otedama.session;

import io.otedama.memory.Lease;
import io.otedama.memory.MemoryBudget;
import io.otedama.memory.Table;
import io.otedama.spi.PoolClock;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The credited workers that no connection uses, in the order of their eviction. Not thread-safe; no operation scans them.
 *
 * <p>A worker ranks by all its credited work, which counts half for every three days since its last share. To displace another,
 * a name must therefore do more work than it. A registered account's worker counts as 65,536 times its work.
 *
 * <p>They get three quarters of {@link Table#IDLE_WORKERS}; the rest is for what is remembered about other absent workers. Those
 * that are still mining at a regional server, or will reconnect after an outage, may also borrow memory that nobody needs.
 */
final class IdleWorkers {
    /** A worker with a share in this period is expected to send more. */
    static final long RECENT_MS = TimeUnit.HOURS.toMillis(1);

    /** The shares after which a local worker may borrow memory. */
    static final int ESTABLISHED_SHARES = 16;

    private static final double HALF_LIFE_MS = (double) TimeUnit.DAYS.toMillis(3);
    private static final double REGISTERED_DOUBLINGS = 16;

    private final NavigableSet<Worker> lowestFirst = new TreeSet<>(
            Comparator.<Worker>comparingDouble(worker -> worker.idleRank).thenComparingInt(Worker::id));
    private final MemoryBudget budget;
    private final Lease lease;
    private final PoolClock clock;
    private final long ownBytes;

    IdleWorkers(MemoryBudget budget, PoolClock clock) {
        this.budget = budget;
        this.lease = budget.lease(Table.IDLE_WORKERS);
        this.clock = clock;
        this.ownBytes = budget.limitBytes(Table.IDLE_WORKERS) / 4 * 3;
    }

    int size() {
        return lowestFirst.size();
    }

    /** Adds a worker, unless it is here already. Follow with {@link #pollSurplus}. */
    void add(Worker worker) {
        if (Double.isNaN(worker.idleRank)) {
            worker.idleRank = rankOf(worker);
            lowestFirst.add(worker);
        }
    }

    void remove(Worker worker) {
        if (!Double.isNaN(worker.idleRank)) {
            lowestFirst.remove(worker);
            worker.idleRank = Double.NaN;
        }
    }

    /** Returns the binary logarithm of its weight. Time lowers all weights alike, so the order stays valid. */
    private static double rankOf(Worker worker) {
        // Without a session store, a restart knows only the day of the last share.
        long lastMillis = Math.max(
                worker.lastShareMillis(), worker.statistics().bestShares().ofDayMillis());
        return Math.log1p(worker.statistics().creditedHashes()) / Math.log(2)
                + lastMillis / HALF_LIFE_MS
                + (worker.isRegistered() ? REGISTERED_DOUBLINGS : 0);
    }

    /** Removes and returns the lowest worker if there is no room for it. Otherwise charges the others, and returns null. */
    @Nullable
    Worker pollSurplus() {
        long bytes = (long) size() * MemoryPrices.WORKER_BYTES;
        Worker lowest = bytes > ownBytes ? lowest() : null;
        if (lowest == null || (isExpectedBack(lowest) && bytes <= spareBytes())) {
            lease.force(bytes);
            return null;
        }
        remove(lowest);
        return lowest;
    }

    /** Returns null if there is no idle worker. */
    @Nullable
    Worker lowest() {
        while (!lowestFirst.isEmpty()) {
            Worker first = lowestFirst.first();
            if (rankOf(first) <= first.idleRank) {
                return first;
            }
            remove(first); // Shares from a regional server or the journal have raised it.
            add(first);
        }
        return null;
    }

    private boolean isExpectedBack(Worker worker) {
        return clock.epochMillis() - worker.lastShareMillis() <= RECENT_MS
                && (!worker.region().isEmpty() || worker.statistics().acceptedShares() >= ESTABLISHED_SHARES);
    }

    /** Stays well below the use at which the budget denies anything to others. */
    private long spareBytes() {
        return budget.limitBytes() / 8 * 5 - (budget.usedBytes() - budget.usedBytes(Table.IDLE_WORKERS));
    }

    void close() {
        lease.release();
    }
}
