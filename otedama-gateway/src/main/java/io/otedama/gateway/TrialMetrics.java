package io.otedama.gateway;

import io.otedama.spi.TrialStatus;
import io.otedama.spi.TrialStatus.Verdict;
import java.util.Locale;

/** Writes the trial blocks' counters in the Prometheus text format, because the pool's metrics sink has no label for a node. */
final class TrialMetrics {

    private static final String NAME = "otedama_trial_blocks_total";

    private TrialMetrics() {}

    static String of(TrialStatus status) {
        if (status.byNode().isEmpty()) {
            return "";
        }
        StringBuilder text = new StringBuilder("# HELP " + NAME
                + " Trial blocks proposed to each node, by its verdict\n# TYPE " + NAME + " counter\n");
        status.byNode().forEach((node, counts) -> {
            for (Verdict verdict : Verdict.values()) {
                text.append("%s{node=\"%s\",verdict=\"%s\"} %s\n"
                        .formatted(
                                NAME,
                                escape(node),
                                verdict.name().toLowerCase(Locale.ROOT),
                                counts.getOrDefault(verdict, 0L)));
            }
        });
        return text.toString();
    }

    /** An application's own node adapter may have any name. */
    private static String escape(String label) {
        return label.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
    }
}
