package io.otedama.registry;

import io.otedama.chain.Difficulty;
import io.otedama.internal.RecentMap;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.spi.DifficultyPinRecord;
import java.util.Map;

/**
 * The share difficulties that the operator has pinned, by worker name. They are part of the ledger's state so that they outlast
 * the journal records that set them. Not thread-safe.
 */
public final class DifficultyPins {
    /** Beyond this, a restart ends the oldest pins. */
    static final int MAX_PINS = 100_000;

    private final Map<String, Difficulty> byWorker = RecentMap.byAge(MAX_PINS);

    void apply(DifficultyPinRecord record) {
        byWorker.remove(record.worker());
        record.difficulty().ifPresent(difficulty -> byWorker.put(record.worker(), difficulty));
    }

    /** Returns a copy. */
    public Map<String, Difficulty> all() {
        return Map.copyOf(byWorker);
    }

    public void write(StateWriter out) {
        out.putInt(byWorker.size());
        byWorker.forEach((worker, difficulty) -> out.putText(worker).putText(difficulty.toString()));
    }

    public void read(StateReader in) {
        for (int i = in.getInt(); i > 0; i--) {
            byWorker.put(in.getText(), Difficulty.of(in.getText()));
        }
    }
}
