package io.otedama.bench.curve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.bench.curve.CurveCommand.CurveSteps;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CurveStepsTest {
    @Test
    void parsesIncreasingPercentages() {
        assertThat(CurveSteps.parse("5, 50,110").percents()).containsExactly(5, 50, 110);
        assertThat(CurveSteps.parse("5, 50,110")).hasToString("5,50,110");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "''      | '' is not a whole percentage",
                "10,,20  | '' is not a whole percentage",
                "0       | '0' is not a whole percentage",
                "1001    | '1001' is not a whole percentage from 1 to 1000",
                "5.5     | '5.5' is not a whole percentage",
                "-5      | '-5' is not a whole percentage",
                "50,40   | 40 comes after 50",
                "50,50   | 50 comes after 50",
            })
    void rejectsInvalidStepsWithReason(String text, String message) {
        assertThatThrownBy(() -> CurveSteps.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }

    @Test
    void numberOfStepsIsLimited() {
        String many = IntStream.rangeClosed(1, CurveSteps.MAX_STEPS + 1)
                .mapToObj(String::valueOf)
                .collect(Collectors.joining(","));
        assertThatThrownBy(() -> CurveSteps.parse(many)).hasMessageContaining("101 steps are more than 100");
    }
}
