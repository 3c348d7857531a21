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
 * A window's sums by worker. The numbers are places in memory, and differ after a restart: they are never written, and order nothing.
 * Allocates nothing for a worker that it knows. One thread.
 */
final class WorkerSums {
    private static final int NEW = -1;

    final WorkSums sums = new WorkSums();
    private final Int2ObjectHashMap<Object2IntHashMap<String>> numbersByAccount = new Int2ObjectHashMap<>();
    private final List<Worker> workers = new ArrayList<>();

    WorkerSums() {}

    /** The worker's place in {@link #sums}. */
    int number(int account, String name) {
        Object2IntHashMap<String> numbers =
                numbersByAccount.computeIfAbsent(account, a -> new Object2IntHashMap<>(NEW));
        int number = numbers.getValue(name);
        if (number == NEW) {
            number = workers.size();
            numbers.put(name, number);
            workers.add(new Worker(account, name));
        }
        return number;
    }

    /**
     * @param cut what does not count of the worker with that number
     */
    SortedMap<Worker, BigInteger> weights(int number, BigInteger cut) {
        SortedMap<Worker, BigInteger> weights = new TreeMap<>();
        for (int i = 0; i < workers.size(); i++) {
            BigInteger weight = i == number ? sums.get(i).subtract(cut) : sums.get(i);
            if (weight.signum() > 0) {
                weights.put(workers.get(i), weight);
            }
        }
        return weights;
    }

    void write(StateWriter out) {
        SortedMap<Worker, BigInteger> all = weights(NEW, BigInteger.ZERO);
        out.putInt(all.size());
        all.forEach((worker, sum) ->
                out.putInt(worker.account()).putText(worker.name()).putWork(Work.of(sum)));
    }

    void read(StateReader in) {
        for (int i = in.getInt(); i > 0; i--) {
            sums.add(number(in.getInt(), in.getText()), in.getLong(), in.getLong());
        }
    }
}
