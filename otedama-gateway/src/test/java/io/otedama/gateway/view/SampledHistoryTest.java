package io.otedama.gateway.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.otedama.gateway.view.HistoryViews.SeriesView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SampledHistoryTest {
    private static final long STEP = 300_000;
    private static final long DAY = 288 * STEP;
    private static final long START = 20_000 * DAY;
    private static final double RATE = 1.2e12;

    @TempDir
    Path directory;

    private static SeriesView series(SampledHistory history, ChartRange range, long now) {
        return history.series("a", List.of("a.rig"), range, now);
    }

    /**
     * Records ten days at a steady rate, with the worker offline in every second sample. Returns the time of the last
     * sample.
     */
    private long fill(SampledHistory history) {
        long now = START;
        for (; now < START + 10 * DAY; now += STEP) {
            history.sample(now, now / STEP % 2 == 0 ? Map.of("a.rig", RATE) : Map.of());
        }
        return now - STEP;
    }

    @Test
    void shortLivedNamesDoNotKeepWorkersOutOfAFullHistory() {
        SampledHistory history = new SampledHistory(null, 3);
        history.sample(START, Map.of("old.rig", RATE));
        history.sample(START + DAY, Map.of("old.rig", RATE, "x", 10.0, "y", 10.0));
        long now = START + DAY + STEP;

        history.sample(now, Map.of("a.rig", RATE, "p", 10.0, "q", 10.0, "r", 10.0));

        assertThat(series(history, ChartRange.DAY, now).items()).hasSize(1);
        assertThat(history.series("old", List.of("old.rig"), ChartRange.DAY, now)
                        .items())
                .isNotEmpty();
    }

    @Test
    void eachRangeAveragesItsBucketsAndSurvivesARestart() {
        SampledHistory history = new SampledHistory(directory);
        long now = fill(history);
        history.save();
        SampledHistory restarted = new SampledHistory(directory);
        assertThat(series(restarted, ChartRange.DAY, now).items())
                .hasSize(144)
                .allSatisfy(point -> assertThat(point.hashrate()).isCloseTo(RATE, withinPercentage(0.1)));
        assertThat(series(restarted, ChartRange.WEEK, now).items())
                .hasSize(168)
                .allSatisfy(point -> assertThat(point.hashrate()).isCloseTo(RATE / 2, withinPercentage(0.1)));
        assertThat(series(restarted, ChartRange.ALL, now)).isEqualTo(series(history, ChartRange.MONTH, now));
    }

    @Test
    void downtimeShowsAsAGapInsteadOfStaleSamples() {
        SampledHistory history = new SampledHistory(null);
        long later = fill(history) + 2 * DAY;
        assertThat(series(history, ChartRange.DAY, later).items()).isEmpty();
        history.sample(later, Map.of("a.rig", RATE));
        assertThat(series(history, ChartRange.DAY, later).items()).hasSize(1);
    }

    @Test
    void corruptFileOnlyResetsTheChartHistory() throws IOException {
        Files.write(directory.resolve(SampledHistory.FILE), new byte[] {0, 0, 0, 1, 9});
        SampledHistory history = new SampledHistory(directory);
        history.sample(START, Map.of("a.rig", RATE));
        assertThat(series(history, ChartRange.DAY, START).items()).hasSize(1);
    }
}
