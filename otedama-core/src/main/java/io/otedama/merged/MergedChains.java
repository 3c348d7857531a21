package io.otedama.merged;

import io.otedama.annotation.Internal;
import io.otedama.error.ConfigProblem;
import io.otedama.internal.ConfigChecks;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Validates a list of merge-mined chains without contacting their daemons. Stateless. */
@Internal
public final class MergedChains {
    /**
     * The version bit that marks a header as having its own AuxPoW. Some chains reject a proof whose parent header has
     * it set.
     */
    private static final int AUXPOW_VERSION_BIT = 0x100;

    private MergedChains() {}

    /**
     * Returns every configuration error.
     *
     * @param versionMask the version bits that miners may roll
     */
    public static List<ConfigProblem> problems(List<MergedChain> chains, int versionMask) {
        return problemsOfIds(
                chains.stream()
                        .map(chain -> Map.entry("merged." + chain.name(), chain.chainId()))
                        .toList(),
                versionMask);
    }

    /** Validates chain ids, each paired with the settings key to use in error messages. */
    public static List<ConfigProblem> problemsOfIds(List<Map.Entry<String, Integer>> chains, int versionMask) {
        ConfigChecks checks = new ConfigChecks("");
        Map<Integer, String> ids = new HashMap<>();
        Set<String> keys = new HashSet<>();
        for (Map.Entry<String, Integer> chain : chains) {
            String key = chain.getKey();
            String other = ids.putIfAbsent(chain.getValue(), key);
            if (!keys.add(key)) {
                checks.add(key, "is listed twice", "Name each chain once");
            } else if (other != null) {
                checks.add(
                        key,
                        "has chain id " + chain.getValue() + ", which " + other + " also uses",
                        "Remove one of them: merged mining allows one chain per id. List several daemons of one "
                                + "chain under its nodes");
            }
        }
        if (!chains.isEmpty() && (versionMask & AUXPOW_VERSION_BIT) != 0) {
            checks.add(
                    "versionMask",
                    "has bit 8, which merge-mined chains use as the AuxPoW flag",
                    "Leave it at 1fffe000, or 0 for no version rolling");
        }
        return checks.problems();
    }
}
