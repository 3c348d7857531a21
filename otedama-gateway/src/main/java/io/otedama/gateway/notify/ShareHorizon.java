package io.otedama.gateway.notify;

import io.otedama.RegionStatus;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The time until which all shares have arrived, by regional server. A worker's silence is measured up to that time, so
 * that a lagging region does not make its workers look offline.
 *
 * @param localMillis the time for workers without a listed server
 */
record ShareHorizon(long localMillis, Map<String, Long> regionMillis) {
    /** Returns the present horizon. It never moves back, which would report a worker twice. */
    ShareHorizon advancedTo(long nowMillis, List<RegionStatus> regions) {
        return new ShareHorizon(
                nowMillis,
                regions.stream()
                        .collect(Collectors.toMap(
                                RegionStatus::name,
                                region -> Math.max(millis(region.name()), nowMillis - region.lagMillis()))));
    }

    long millis(String region) {
        return regionMillis.getOrDefault(region, localMillis);
    }
}
