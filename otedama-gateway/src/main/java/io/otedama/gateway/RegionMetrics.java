package io.otedama.gateway;

import io.otedama.RegionStatus;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Writes one series per regional server in the Prometheus text format. The pool's metrics sink has no labels, and a
 * separate gateway has only the reported status.
 */
final class RegionMetrics {
    private static final List<Family> FAMILIES = List.of(
            new Family(
                    "online", "1 if the server has reported within the last minute", region -> region.online() ? 1 : 0),
            new Family("connections", "Open mining sessions at the server's last report", RegionStatus::connections),
            new Family("hashrate", "Hashes per second at the server's last report", RegionStatus::hashrate),
            new Family("height", "Height of the server's chain tip", RegionStatus::height),
            new Family(
                    "on_tip",
                    "0 if the server mines on another tip than the main pool",
                    region -> region.onTip() ? 1 : 0),
            new Family(
                    "lag_seconds",
                    "How far the ledger is behind the server's journal",
                    region -> region.lagMillis() / 1_000.0),
            new Family(
                    "stale_work_ratio",
                    "Part of the server's recent work that was done on replaced tips",
                    RegionStatus::staleWorkRatio),
            new Family("shares_booked_total", "Shares of the server in the ledger", RegionStatus::bookedShares));

    private RegionMetrics() {}

    static String of(List<RegionStatus> regions) {
        return regions.isEmpty()
                ? ""
                : FAMILIES.stream().map(family -> family.text(regions)).collect(Collectors.joining());
    }

    private record Family(String suffix, String help, Function<RegionStatus, Number> value) {
        /** A server's name has no characters that a label would have to escape. */
        String text(List<RegionStatus> regions) {
            String name = "otedama_regions_" + suffix;
            String type = suffix.endsWith("_total") ? "counter" : "gauge";
            String header = "# HELP " + name + " " + help + "\n# TYPE " + name + " " + type + "\n";
            return regions.stream()
                    .map(region -> name + "{server=\"" + region.name() + "\"} " + value.apply(region) + "\n")
                    .collect(Collectors.joining("", header, ""));
        }
    }
}
