package io.otedama.gateway.route;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OtherPoolsRoutesTest {
    @ParameterizedTest
    @CsvSource({"0,0", "999.9,999", "1000,1K", "4872000000000,4.87T", "500000000,500M", "120400000000000000,120P"})
    void ratesHaveThreeDigitsAndAUnit(double hashesPerSecond, String text) {
        assertThat(OtherPoolsRoutes.formatHashrate(hashesPerSecond)).isEqualTo(text);
    }
}
