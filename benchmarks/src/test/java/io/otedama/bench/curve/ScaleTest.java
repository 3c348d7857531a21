package io.otedama.bench.curve;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.bench.curve.CurveChart.Scale;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScaleTest {
    private static final Offset<Double> TOLERANCE = Offset.offset(1e-9);

    @ParameterizedTest
    @CsvSource({"107800, 10, 120000, 20000", "1.9, 4, 2, 0.5", "2, 4, 2, 0.5", "0.07, 4, 0.08, 0.02", "9, 10, 9, 1"})
    void linearAxisEndsAtFirstTickCoveringMaximum(double max, int ticks, double end, double step) {
        Scale scale = Scale.linear(max, ticks);
        assertThat(scale.ticks().lastKey()).isEqualTo(end, TOLERANCE);
        assertThat(scale.ticks().higherKey(0.0)).isEqualTo(step, TOLERANCE);
        assertThat(scale.at(end)).isEqualTo(1, TOLERANCE);
    }

    @Test
    void ticksOfALinearAxisHaveAsManyDecimalsAsTheyNeed() {
        assertThat(Scale.linear(1.9, 4).ticks().values()).containsExactly("0.0", "0.5", "1.0", "1.5", "2.0");
        assertThat(Scale.linear(4_000, 4).ticks().values()).containsExactly("0", "1,000", "2,000", "3,000", "4,000");
    }

    @Test
    void aLogarithmicAxisHasWholeDecades() {
        Scale scale = Scale.logarithmic(37, 12_000);
        assertThat(scale.ticks().values()).containsExactly("10 µs", "100 µs", "1 ms", "10 ms", "100 ms");
        assertThat(scale.at(10)).isEqualTo(0, TOLERANCE);
        assertThat(scale.at(1_000)).isEqualTo(0.5, TOLERANCE);
        assertThat(scale.minorTicks()).hasSize(4 * 8);
        assertThat(Scale.logarithmic(10, 10).ticks()).containsOnlyKeys(10.0, 100.0);
    }

    @ParameterizedTest
    @CsvSource({"0.55, 0.6 µs", "8, 8 µs", "85.4, 85 µs", "1234, 1.2 ms", "56789, 57 ms", "3400000, 3.4 s"})
    void durationsAreHumanReadable(double micros, String text) {
        assertThat(Scale.duration(micros)).isEqualTo(text);
    }
}
