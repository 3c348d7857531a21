package io.otedama.payout;

import io.otedama.chain.Work;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.ledger.WorkSums;
import io.otedama.payout.SlidingWindow.Worker;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.Object2IntHashMap;

/**
 * The per-worker sums of a {@link SlidingWindow}. The indexes that it assigns to workers differ after a restart, so
 * they are never stored or used for ordering. It allocates nothing for a known worker, and evicts workers without
 * shares in the window once there are many. Not thread-safe.
 */
final class WorkerSums {
    private static final int NO_INDEX = -1;

    /** The minimum number of workers that are tracked before any is evicted. */
    private static final int MIN_CAPACITY = 1_024;

    /** The capacity per worker in the window, so that a worker that merely pauses keeps its index. */
    private static final int CAPACITY_FACTOR = 4;

    private final WorkSums sums = new WorkSums();
    private final Int2ObjectHashMap<Object2IntHashMap<String>> indexesByAccount = new Int2ObjectHashMap<>();
    private final List<Worker> workers = new ArrayList<>();

    private int capacity = MIN_CAPACITY;

    void add(int account, String name, long hi, long lo) {
        sums.add(indexOf(account, name), hi, lo);
        if (workers.size() > capacity) {
            evictInactive();
        }
    }

    void subtract(int account, String name, long hi, long lo) {
        sums.subtract(indexOf(account, name), hi, lo);
    }

    void clear() {
        sums.clear();
    }

    private void evictInactive() {
        SortedMap<Worker, BigInteger> active = weights();
        sums.clear();
        indexesByAccount.clear();
        workers.clear();
        capacity = Math.max(MIN_CAPACITY, CAPACITY_FACTOR * active.size());
        active.forEach((worker, sum) -> {
            Work work = Work.of(sum);
            add(worker.account(), worker.name(), work.hi(), work.lo());
        });
    }

    private int indexOf(int account, String name) {
        Object2IntHashMap<String> indexes =
                indexesByAccount.computeIfAbsent(account, a -> new Object2IntHashMap<>(NO_INDEX));
        int number = indexes.getValue(name);
        if (number == NO_INDEX) {
            number = workers.size();
            indexes.put(name, number);
            workers.add(new Worker(account, name));
        }
        return number;
    }

    /** Returns the weights of the workers with shares in the window. */
    SortedMap<Worker, BigInteger> weights() {
        SortedMap<Worker, BigInteger> weights = new TreeMap<>();
        for (int i = 0; i < workers.size(); i++) {
            BigInteger weight = sums.get(i);
            if (weight.signum() > 0) {
                weights.put(workers.get(i), weight);
            }
        }
        return weights;
    }

    void write(StateWriter out) {
        out.putAll(
                weights(),
                (worker, sum) ->
                        out.putInt(worker.account()).putText(worker.name()).putWork(Work.of(sum)));
    }

    void read(StateReader in) {
        for (int i = in.getInt(); i > 0; i--) {
            add(in.getInt(), in.getText(), in.getLong(), in.getLong());
        }
    }
}
