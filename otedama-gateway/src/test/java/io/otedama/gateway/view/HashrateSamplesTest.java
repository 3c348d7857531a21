package io.otedama.gateway.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.gateway.view.HistoryViews.HashrateSamples;
import io.otedama.gateway.view.HistoryViews.SeriesView;
import org.junit.jupiter.api.Test;

class HashrateSamplesTest {
    private static final long MINUTE = HashrateSamples.INTERVAL_MILLIS;

    @Test
    void samplingContinuesAfterTheClockIsSetBack() {
        HashrateSamples samples = new HashrateSamples();
        for (int i = 1; i <= 60; i++) {
            samples.sample(i * MINUTE, 5, i);
        }
        samples.sample(30 * MINUTE, 7, 61);
        samples.sample(31 * MINUTE, 8, 63);

        assertThat(samples.between(0, Long.MAX_VALUE))
                .hasSize(31)
                .endsWith(new SeriesView.Point(30 * MINUTE, 5, 1), new SeriesView.Point(31 * MINUTE, 8, 3));
    }
}
