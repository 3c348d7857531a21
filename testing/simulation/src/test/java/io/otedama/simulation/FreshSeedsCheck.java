package io.otedama.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.testkit.Tags;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Simulates pools with new seeds for a number of minutes, or repeats one scenario. The module's README lists the options. */
@Timeout(value = 30, unit = TimeUnit.DAYS)
@Tag(Tags.MANUAL)
@Tag(Tags.FRESH_SEEDS)
class FreshSeedsCheck {
    private final String choices = System.getProperty("simulation.choices", "");
    private final List<String> failures = new ArrayList<>();
    private int pools;
    private double days;
    private long shares;

    @Test
    void everyPoolKeepsItsInvariants() {
        Long seed = Long.getLong("simulation.seed");
        if (seed != null) {
            simulate(scenario(seed));
        } else {
            long endNs = System.nanoTime()
                    + Duration.ofMinutes(Long.getLong("simulation.minutes", 60)).toNanos();
            int mostFailures = Integer.getInteger("simulation.failures", 1);
            while (System.nanoTime() - endNs < 0 && failures.size() < mostFailures) {
                simulate(scenario(new Random().nextInt(Integer.MAX_VALUE)));
            }
        }
        assertThat(failures).isEmpty();
    }

    private Scenario scenario(long seed) {
        String history = System.getProperty("simulation.history");
        Scenario scenario = Scenario.of(seed, choices);
        return history == null ? scenario : scenario.withHistory(Event.parse(history));
    }

    private void simulate(Scenario scenario) {
        try {
            Result result = Shrinker.runOrFail(scenario);
            pools++;
            days += result.days();
            shares += result.shares();
            System.out.printf(Locale.ROOT, "Passed: %d pools, %.0f simulated days, %d shares%n", pools, days, shares);
        } catch (AssertionError e) {
            System.out.println("FAILED " + e.getMessage());
            if (e.getCause().getCause() != null) {
                e.getCause().getCause().printStackTrace(System.out);
            }
            failures.add(e.getMessage().lines().limit(2).toList().toString());
        }
    }
}
