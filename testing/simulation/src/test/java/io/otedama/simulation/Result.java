package io.otedama.simulation;

import io.otedama.simulation.world.World;
import java.util.List;
import java.util.Optional;

/**
 * The outcome of one simulation.
 *
 * @param scenario with the history that was played
 * @param configuration every choice that was made
 * @param received the base units that all miners received
 * @param notes what happened, in order
 */
record Result(
        Scenario scenario,
        String configuration,
        int steps,
        int shares,
        long received,
        List<String> notes,
        Optional<Violation> violation) {
    private static final int REPORTED_NOTES = 60;

    double days() {
        return (double) steps / World.STEPS_PER_DAY;
    }

    /** Describes the violation, what led to it, and how to repeat it. */
    String report() {
        Violation failure = violation.orElseThrow();
        return failure.kind() + " at step " + steps + ": " + failure.getMessage()
                + "\nRepeat with " + scenario
                + "\nConfiguration: " + configuration
                + "\n" + String.join("\n", notes.subList(Math.max(0, notes.size() - REPORTED_NOTES), notes.size()));
    }
}
