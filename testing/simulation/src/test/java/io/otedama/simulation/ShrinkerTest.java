package io.otedama.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.simulation.Violation.Kind;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ShrinkerTest {
    private static final Scenario SCENARIO = Scenario.of(7, "scheme=tides")
            .withHistory(Event.parse("3:kill,9:refund,12:fee-spike,20:restart,31:restore,40:kill,90:restore"));

    /** Overpays after a refund and a restore. A restore alone breaks another invariant. */
    private static Result simulate(Scenario scenario) {
        List<String> faults =
                scenario.history().orElseThrow().stream().map(Event::fault).toList();
        Optional<Violation> violation = faults.contains("restore")
                ? Optional.of(new Violation(faults.contains("refund") ? Kind.OVERPAID : Kind.UNPAID, "too much"))
                : Optional.empty();
        return new Result(scenario, "", 50, 0, 0, List.of(), violation);
    }

    @Test
    void keepsOnlyTheFaultsThatBreakTheSameInvariant() {
        Result shortest = Shrinker.shrink(simulate(SCENARIO), ShrinkerTest::simulate, 24);

        assertThat(shortest.report())
                .contains("OVERPAID")
                .contains(
                        "-Dsimulation.seed=7 -Dsimulation.choices=scheme=tides -Dsimulation.history=9:refund,31:restore\n");
    }

    @Test
    void reportsTheOriginalFailureWhenNoRunsAreAllowed() {
        assertThat(Shrinker.shrink(simulate(SCENARIO), ShrinkerTest::simulate, 0)
                        .scenario())
                .isEqualTo(SCENARIO);
    }
}
