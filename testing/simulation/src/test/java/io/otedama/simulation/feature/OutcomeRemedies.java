package io.otedama.simulation.feature;

import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.Issue;
import io.otedama.simulation.world.World;
import java.util.List;

/** The remedies of the outcome checks, which defer to another component's if that has one. */
public final class OutcomeRemedies implements Feature {
    private static final String CONDITION_END = " reports an issue";

    @Override
    public void install(World world) {
        world.operator().on("^If [a-z, ]+" + CONDITION_END, issue -> {
            String condition = issue.remedy().substring(0, issue.remedy().indexOf(CONDITION_END));
            List<String> components = List.of(condition.split(",? "));
            boolean isDeferred = Issue.of(world.host().health()).stream()
                    .anyMatch(other -> components.contains(other.component().split("[ /]", -1)[0]));
            if (!isDeferred && issue.remedy().contains("restart the pool")) {
                world.note("the operator restarts the pool");
                world.restart();
            }
        });
    }
}
