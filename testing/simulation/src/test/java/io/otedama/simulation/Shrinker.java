package io.otedama.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Shortens the history of a failed simulation, by leaving out faults for as long as the same invariant breaks. */
final class Shrinker {
    private Shrinker() {}

    /** @param runs how many more simulations may be run */
    static Result shrink(Result failure, Function<Scenario, Result> simulation, int runs) {
        Violation.Kind kind = failure.violation().orElseThrow().kind();
        Result shortest = failure;
        List<Event> history = failure.scenario().history().orElseThrow().stream()
                .filter(event -> event.step() <= failure.steps())
                .toList();
        int runsLeft = runs;
        for (int chunk = history.size(); chunk > 0; chunk /= 2) {
            int from = 0;
            while (from < history.size() && runsLeft-- > 0) {
                List<Event> candidate = new ArrayList<>(history);
                candidate.subList(from, Math.min(from + chunk, history.size())).clear();
                Result result = simulation.apply(failure.scenario().withHistory(candidate));
                if (result.violation()
                        .filter(violation -> violation.kind() == kind)
                        .isPresent()) {
                    shortest = result;
                    history = candidate;
                } else {
                    from += chunk;
                }
            }
        }
        return shortest;
    }

    /** Runs a scenario, and fails the test with a shortened history if an invariant breaks. */
    static Result runOrFail(Scenario scenario) {
        System.out.println("Simulating " + scenario);
        Result result = Simulation.run(scenario);
        if (result.violation().isEmpty()) {
            return result;
        }
        System.out.println(result.report());
        Result shortest = shrink(result, Simulation::run, Integer.getInteger("simulation.shrinkRuns", 24));
        throw new AssertionError(shortest.report(), shortest.violation().orElseThrow());
    }
}
