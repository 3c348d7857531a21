package io.otedama.simulation.feature;

import io.otedama.health.HealthCode;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.Issue;
import io.otedama.simulation.world.World;
import java.util.List;

/** The remedies of the outcome checks, which defer to another component's if that has one. */
public final class OutcomeRemedies implements Feature {
    @Override
    public void install(World world) {
        restartsUnlessExplained(world, HealthCode.CREDIT_SHARES_REJECTED, "pipeline", "journal", "reserve");
        restartsUnlessExplained(world, HealthCode.CREDIT_SHARES_STALE, "work", "node", "upstreams");
        restartsUnlessExplained(world, HealthCode.LEDGER_UNRESPONSIVE, "journal", "pipeline");
        restartsUnlessExplained(world, HealthCode.OVERDUE_BALANCES, "payments");
        restartsUnlessExplained(world, HealthCode.OVERDUE_CONFIRMATION, "payments");
        restartsUnlessExplained(world, HealthCode.TIP_OUTDATED, "node", "upstreams", "federation");
        restartsUnlessExplained(world, HealthCode.UNPAYABLE_UPSTREAM_OVERDUE, "earnings");
        restartsUnlessExplained(world, HealthCode.REGION_BOOKING_FAILING, "journal", "pipeline");
        world.operator()
                .waitsOn(
                        HealthCode.CREDIT_INVALID_HEADERS,
                        HealthCode.CREDIT_REJECTED_UPSTREAM,
                        HealthCode.CREDIT_SHARES_DROPPED,
                        HealthCode.OVERDUE_APPROVAL,
                        HealthCode.TRIAL_NO_VERDICT);
    }

    private static void restartsUnlessExplained(World world, HealthCode code, String... components) {
        world.operator().on(code, issue -> {
            boolean isDeferred = Issue.of(world.host().health()).stream()
                    .anyMatch(other ->
                            List.of(components).contains(other.component().split("[ /]", -1)[0]));
            if (!isDeferred) {
                world.note("the operator restarts the pool");
                world.restart();
            }
        });
    }
}
