package io.otedama.simulation.world;

import java.util.List;

/**
 * The targets that a share meets and those that it misses, each given as its work. The seed draws a share's band, and
 * the miner searches for a real hash within it. The same seed therefore finds the same blocks whatever the jobs contain.
 */
public record LuckBand(long atLeast, long below) {
    /**
     * Keeps hashes away from a target, which rounding may place on either side of its nominal work. It must stay below
     * half a percent, or the pool rightly takes the missing hashes for a hardware floor.
     */
    private static final double MARGIN = 1.001;

    /** Returns the band around a drawn luck, between two neighbouring targets. */
    static LuckBand around(double luck, long shareWork, List<Long> targets) {
        long atLeast = shareWork;
        long below = Long.MAX_VALUE;
        for (long target : targets) {
            if (target <= luck) {
                atLeast = Math.max(atLeast, target);
            } else {
                below = Math.min(below, target);
            }
        }
        return new LuckBand(atLeast, below);
    }

    public boolean meets(long work) {
        return atLeast >= work;
    }

    public boolean contains(double luck) {
        return luck > atLeast * MARGIN && luck * MARGIN < below;
    }
}
