package io.otedama.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.error.ConfigProblem;
import org.junit.jupiter.api.Test;

class ConfigChecksTest {
    private final ConfigChecks checks = new ConfigChecks("pool.");

    @Test
    void eachErrorNamesKeyValueAndRemedy() {
        checks.range("low", 0, 1, 9).range("high", 10, 1, 9).atLeast("few", 4, 5);
        checks.powerOfTwo("odd", 12, 4, 16).powerOfTwo("large", 32, 4, 16);

        assertThat(checks.problems())
                .containsExactly(
                        new ConfigProblem("pool.low", "is 0", "Use 1 to 9"),
                        new ConfigProblem("pool.high", "is 10", "Use 1 to 9"),
                        new ConfigProblem("pool.few", "is 4", "Use at least 5"),
                        new ConfigProblem("pool.odd", "is 12", "Use a power of two from 4 to 16"),
                        new ConfigProblem("pool.large", "is 32", "Use a power of two from 4 to 16"));
    }

    @Test
    void boundsAreInclusive() {
        checks.range("low", 1, 1, 9).range("high", 9, 1, 9).atLeast("few", 5, 5);
        checks.powerOfTwo("small", 4, 4, 16).powerOfTwo("large", 16, 4, 16);

        assertThat(checks.problems()).isEmpty();
    }
}
