package io.otedama.session;

import io.otedama.chain.Difficulty;
import org.jspecify.annotations.Nullable;

/**
 * The difficulty settings of one port, shared by all its sessions. They take precedence over the pool's. Immutable.
 *
 * @param policy the vardiff policy, including the starting difficulty; null for the pool's
 * @param fixed a difficulty for every session, whatever the miner requests; null for none
 * @param minimum a minimum difficulty, effective only above the pool's own; null for none
 */
public record PortDifficulty(
        @Nullable VardiffPolicy policy,
        @Nullable Difficulty fixed,
        @Nullable Difficulty minimum) {
    /** No port-specific settings: the pool's apply. */
    public static final PortDifficulty POOL = new PortDifficulty(null, null, null);

    /**
     * Validates the settings.
     *
     * @throws IllegalArgumentException if the fixed difficulty is below the minimum
     */
    public PortDifficulty {
        if (fixed != null && minimum != null && fixed.compareTo(minimum) < 0) {
            throw new IllegalArgumentException("fixed difficulty " + fixed + " is below the minimum " + minimum);
        }
    }

    /** Returns settings that give every session the same difficulty. */
    public static PortDifficulty fixed(Difficulty difficulty) {
        return new PortDifficulty(null, difficulty, null);
    }

    /** Returns settings with a vardiff policy of their own. */
    public static PortDifficulty of(VardiffPolicy policy) {
        return new PortDifficulty(policy, null, null);
    }

    /** Returns a copy with this minimum difficulty. */
    public PortDifficulty withMinimum(Difficulty minDifficulty) {
        return new PortDifficulty(policy, fixed, minDifficulty);
    }

    /** Returns this port's vardiff policy, or else the pool's. */
    VardiffPolicy policyOr(VardiffPolicy poolPolicy) {
        return policy == null ? poolPolicy : policy;
    }
}
