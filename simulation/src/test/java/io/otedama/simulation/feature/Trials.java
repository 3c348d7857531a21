package io.otedama.simulation.feature;

import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.World;
import io.otedama.spi.TrialStatus;
import io.otedama.spi.TrialStatus.Verdict;

/** Trial blocks, none of which may be rejected, although one rejection alone would not degrade health. */
public final class Trials implements Feature {

    @Override
    public void install(World world) {
        world.on(World.Hook.AFTER_MINING, () -> {
            // The other timers run when a step begins, and by then a new block has made every sampled share stale.
            world.time().runTasks("otedama-trials");
            if (world.host().isUp()) {
                check(world, world.host().pool().trialBlocks());
            }
        });
    }

    private static void check(World world, TrialStatus status) {
        if (status.verdict() == Verdict.REJECTED) {
            throw new AssertionError("a trial block failed, for a reason that the pool has logged: " + status);
        }
        if (status.lastAccepted() != null) {
            world.noteOnce("a trial block is accepted");
        }
    }
}
