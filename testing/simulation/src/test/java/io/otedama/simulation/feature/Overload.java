package io.otedama.simulation.feature;

import io.otedama.health.HealthCode;
import io.otedama.simulation.world.Excuses;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.World;
import java.util.Map;

/** A pool with little capacity, and floods of shares that exceed it. */
public final class Overload implements Feature {
    private static final int SMALL_LIMIT = 128;

    @Override
    public void install(World world) {
        if (!world.choices().chance("smallCapacity", 15)) {
            return;
        }
        Map<String, Object> pipeline = world.settings().section("pipeline");
        pipeline.put("ringSize", 64);
        pipeline.put("duplicateCapacity", SMALL_LIMIT);
        pipeline.put("maxSharesPerBlock", SMALL_LIMIT);
        world.excuses().allowAlways("DUPLICATE_FILTER_FULL");
        world.addFault("flood", fault -> {
            int steps = fault.nextInt(2, 6);
            world.fleet().setHashratePercent(2_000);
            world.excuses().allow("^outcomes/credit", steps + Excuses.AFTERMATH_STEPS);
            world.after(steps, () -> world.fleet().setHashratePercent(100));
        });
        world.operator().waitsOn(HealthCode.DUPLICATE_FILTER_FULL, HealthCode.PIPELINE_FULL);
    }
}
