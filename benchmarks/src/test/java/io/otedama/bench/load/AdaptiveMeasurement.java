package io.otedama.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.Predicate;

/** Extends a measurement until it has enough data, because half a second may be too short on a busy host. */
final class AdaptiveMeasurement {
    private static final double FIRST_SECONDS = 0.5;
    private static final double MAX_SECONDS = 30;

    private AdaptiveMeasurement() {}

    /**
     * Measures in phases, each twice as long as the previous one, and returns the last. The earlier phases must not
     * lose a share.
     */
    static Measurement measure(LoadRun run, Pace pace, Predicate<Measurement> isEnough) {
        double seconds = FIRST_SECONDS;
        Measurement measured = run.measure(pace, seconds);
        while (!isEnough.test(measured) && seconds < MAX_SECONDS) {
            assertThat(measured.tally().lost + measured.tally().disconnects).isZero();
            seconds *= 2;
            measured = run.measure(pace, seconds);
        }
        return measured;
    }
}
