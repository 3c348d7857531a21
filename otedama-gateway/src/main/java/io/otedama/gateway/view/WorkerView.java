package io.otedama.gateway.view;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.otedama.WorkerSnapshot;
import io.otedama.metrics.HashrateSnapshot;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One worker. Difficulties are decimal texts, times milliseconds since 1970. */
public record WorkerView(
        String name,
        String account,
        boolean connected,
        @Nullable String difficulty,
        @Nullable String fixedDifficulty,
        long acceptedShares,
        long rejectedShares,
        @Nullable Long lastShareAt,
        HashrateSnapshot hashrate,
        @Nullable Double bestEver) {
    public static WorkerView of(WorkerSnapshot worker) {
        return new WorkerView(
                worker.name(),
                worker.account(),
                worker.connected(),
                Objects.toString(worker.difficulty(), null),
                Objects.toString(worker.fixedDifficulty(), null),
                worker.acceptedShares(),
                worker.rejectedShares(),
                EpochMillis.orNull(worker.lastShareMillis()),
                worker.hashrate(),
                Prospects.Best.orNull(worker.bestShares().ever()));
    }

    /**
     * A worker and why its difficulty is what it is.
     *
     * @param difficultyExplanation for people, one or two sentences
     */
    public record Detail(@JsonUnwrapped WorkerView worker, String difficultyExplanation) {}
}
