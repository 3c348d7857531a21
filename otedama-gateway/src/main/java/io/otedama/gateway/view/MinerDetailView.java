package io.otedama.gateway.view;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.otedama.WorkerSnapshot;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/**
 * An account, what it may expect, and which of its machines need a look.
 *
 * @param silent those that fell silent last first
 */
public record MinerDetailView(
        @JsonUnwrapped MinerView miner, @JsonUnwrapped Prospects prospects, List<Silent> silent) {
    /** A worker that is connected is silent after so long without a share; difficulties aim at one in seconds. */
    static final Duration SILENCE = Duration.ofMinutes(10);

    /** After that it has been put away. */
    static final Duration RETIRED = Duration.ofDays(7);

    static final int MAX_SILENT = 100;

    /**
     * @param sinceAt its last share
     */
    public record Silent(String name, boolean connected, long sinceAt) {
        static List<Silent> of(List<WorkerSnapshot> workers, long nowMillis) {
            return workers.stream()
                    .filter(worker -> nowMillis - worker.lastShareMillis() < RETIRED.toMillis())
                    .filter(worker -> !worker.connected() || nowMillis - worker.lastShareMillis() >= SILENCE.toMillis())
                    .sorted(Comparator.comparingLong(WorkerSnapshot::lastShareMillis)
                            .reversed())
                    .limit(MAX_SILENT)
                    .map(worker -> new Silent(worker.name(), worker.connected(), worker.lastShareMillis()))
                    .toList();
        }
    }
}
