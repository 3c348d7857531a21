package io.otedama.security.detect;

import io.otedama.annotation.Internal;
import java.util.Map;

/**
 * The blocks that were expected between those found, by worker and account name, from before the detectors began to watch them. The
 * gaps are oldest first, and a block has ended each but the last. They include the totals of the current samples.
 */
@Internal
public record BlockHistory(Map<String, double[]> workers, Map<String, double[]> accounts) {
    public static final BlockHistory NONE = new BlockHistory(Map.of(), Map.of());
}
