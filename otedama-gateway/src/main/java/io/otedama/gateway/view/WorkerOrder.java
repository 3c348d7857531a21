package io.otedama.gateway.view;

import io.otedama.WorkerSnapshot;
import io.otedama.chain.Difficulty;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;

/** The sort orders of worker lists; ties are broken by name. Every key is an integer, so that a cursor can hold it. */
public enum WorkerOrder {
    NAME("name"),
    HASHRATE("hashrate"),
    ACCEPTED("accepted"),
    REJECTED("rejected"),
    DIFFICULTY("difficulty"),
    LAST_SHARE("lastShare"),
    STATUS("status"),
    BEST_SHARE("bestShare");

    private final String queryName;

    WorkerOrder(String queryName) {
        this.queryName = queryName;
    }

    /** Returns the name of this order as it is written in a query. */
    public String queryName() {
        return queryName;
    }

    public static Optional<WorkerOrder> of(String queryName) {
        return Arrays.stream(values())
                .filter(order -> order.queryName.equals(queryName))
                .findFirst();
    }

    /**
     * Returns the worker's sort key. A double is represented by its bits, which sort in the same order if it is not
     * negative.
     */
    long key(WorkerSnapshot worker, long nowMillis) {
        return switch (this) {
            case NAME -> 0;
            case HASHRATE -> Double.doubleToLongBits(PoolPicture.displayedHashrate(worker.hashrate()));
            case ACCEPTED -> worker.acceptedShares();
            case REJECTED -> worker.rejectedShares();
            case DIFFICULTY -> difficultyKey(worker);
            case LAST_SHARE -> worker.lastShareMillis();
            case STATUS -> WorkerStatus.of(worker, nowMillis).rank();
            case BEST_SHARE -> Double.doubleToLongBits(worker.bestShares().ever());
        };
    }

    /** Returns the sort key for difficulty. A worker without a difficulty sorts below all others. */
    private static long difficultyKey(WorkerSnapshot worker) {
        Difficulty difficulty = worker.difficulty();
        return difficulty == null
                ? -1
                : Double.doubleToLongBits(difficulty.toBigDecimal().doubleValue());
    }

    /** Returns the ascending comparator for the given time, which matters because a worker's status depends on it. */
    public Comparator<WorkerSnapshot> comparatorAt(long nowMillis) {
        return (a, b) -> compare(a, key(b, nowMillis), b.name(), nowMillis);
    }

    /** Compares a worker with the position given by a sort key and a name, such as those from a cursor. */
    int compare(WorkerSnapshot worker, long key, String name, long nowMillis) {
        int byKey = Long.compare(key(worker, nowMillis), key);
        return byKey != 0 ? byKey : worker.name().compareTo(name);
    }
}
