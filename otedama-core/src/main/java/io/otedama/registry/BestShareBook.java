package io.otedama.registry;

import io.otedama.chain.Difficulty;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.spi.BestShareRecord;
import io.otedama.spi.RecordView;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tracks the highest-difficulty shares of each worker. They are part of the ledger state, so snapshots keep them after
 * old journal records are deleted. Not thread-safe.
 */
public final class BestShareBook {
    private final Map<Integer, List<Share>> byWorker = new TreeMap<>();
    private final BestShareRecord record = new BestShareRecord();

    /** One best share, with the values of its journal record. */
    public record Share(Difficulty difficulty, long epochMillis) {
        private void write(StateWriter out) {
            out.putLong(difficulty.unscaled()).putInt(difficulty.scale()).putLong(epochMillis);
        }

        private static Share read(StateReader in) {
            return new Share(Difficulty.of(BigDecimal.valueOf(in.getLong(), in.getInt())), in.getLong());
        }
    }

    void add(RecordView view) {
        record.wrap(view);
        Share newest = new Share(record.difficulty(), record.epochMillis());
        List<Share> previous = of(record.workerId());
        boolean isBest = previous.isEmpty() || newest.difficulty.compareTo(previous.get(0).difficulty) > 0;
        byWorker.put(record.workerId(), List.of(isBest ? newest : previous.get(0), newest));
    }

    /**
     * Returns the worker's best share ever, followed by the best share of the last day that had one; empty before the
     * first share.
     */
    public List<Share> of(int workerId) {
        return byWorker.getOrDefault(workerId, List.of());
    }

    public void write(StateWriter out) {
        out.putAll(byWorker, (id, shares) -> {
            out.putInt(id);
            shares.forEach(share -> share.write(out));
        });
    }

    public void read(StateReader in) {
        byWorker.putAll(in.getMap(in::getInt, () -> List.of(Share.read(in), Share.read(in))));
    }
}
