package io.otedama.history;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoreFollowerTest {
    @ParameterizedTest
    @CsvSource({"0, 100, 100", "19, 100, 100", "20, 100, 500", "100, 500, 500", "99, 500, 100"})
    void pollIntervalGrowsOnlyWhilePoolIsBusy(long records, long waitedMillis, long nextWaitMillis) {
        assertThat(StoreFollower.pollMillis(records, waitedMillis)).isEqualTo(nextWaitMillis);
    }
}
