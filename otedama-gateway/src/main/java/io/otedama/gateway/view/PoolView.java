package io.otedama.gateway.view;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.otedama.Trouble;
import io.otedama.metrics.HashrateSnapshot;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The pool at one moment. Times are milliseconds since 1970, amounts base units.
 *
 * @param workers all that are connected or were ever credited
 * @param miners accounts of all workers
 * @param blocks those in the chain
 * @param orphans those that the chain has left aside
 * @param connectedMiners accounts with a worker that is connected
 * @param workAgeSeconds of the newest template; a job is younger when old work is announced again
 * @param troubles without their details
 */
public record PoolView(
        String name,
        String state,
        String network,
        String algorithm,
        @Nullable String coinUnit,
        @Nullable Integer height,
        @Nullable String jobId,
        @Nullable Long jobAt,
        @Nullable String networkDifficulty,
        int connections,
        int workers,
        int miners,
        HashrateSnapshot hashrate,
        long acceptedShares,
        long rejectedShares,
        int blocks,
        long earned,
        Luck luck,
        @Nullable String payout,
        long startedAt,
        String version,
        List<String> stratum,
        int orphans,
        int connectedWorkers,
        int connectedMiners,
        boolean hasWork,
        @Nullable Long workAgeSeconds,
        List<Trouble> troubles,
        @JsonUnwrapped Prospects prospects,
        List<PoolCard.Link> links) {
    /**
     * @param blocks rounds that it is over
     * @param percent above 100 is lucky; null without rounds
     */
    public record Luck(int blocks, @Nullable Double percent) {
        /** Nothing is known. */
        public static final Luck NONE = new Luck(0, null);
    }
}
