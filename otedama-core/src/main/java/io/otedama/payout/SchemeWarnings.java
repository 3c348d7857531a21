package io.otedama.payout;

import io.otedama.annotation.Internal;
import io.otedama.chain.Network;
import io.otedama.error.ConfigProblem;
import java.util.ArrayList;
import java.util.List;

/** Finds payout settings that are valid, but have a surprising effect on a public network. */
@Internal
public final class SchemeWarnings {
    private static final String KEY = "payout";

    private SchemeWarnings() {}

    public static List<ConfigProblem> of(PayoutTerms terms, Network chain) {
        List<ConfigProblem> warnings = new ArrayList<>();
        if (!chain.test() && PplnsScheme.keepsUnearnedByDefault(terms)) {
            warnings.add(new ConfigProblem(
                    KEY,
                    "does not set underfull, so until the window has filled, the reserve keeps a part of each block. With the"
                            + " default window, that is more than half of a new pool's first block on average",
                    "Add underfull=scale to pay whole blocks from the start, or underfull=keep to confirm this"));
        }
        // A test network without a fixed adjustment interval allows blocks at the minimum difficulty.
        if (terms.bearsRisk()
                && chain.test()
                && !chain.isRegtest()
                && chain.rules().retargetBlocks() == 0) {
            warnings.add(new ConfigProblem(
                    KEY,
                    "pays per share, but " + chain.name()
                            + " may fall to its minimum difficulty. Each share then earns a whole"
                            + " block, and one ASIC empties the reserve within a second",
                    "Use pplns or tides on this network"));
        }
        return warnings;
    }
}
