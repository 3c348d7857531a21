package io.otedama.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.error.ErrorHandler;
import io.otedama.job.JobTable;
import io.otedama.metrics.InMemoryMetrics;
import io.otedama.testkit.FakeNode;
import io.otedama.watch.WorkWatch;
import io.otedama.watch.status.StatusMetrics;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An application's health check throws, for changing reasons. */
class FailingHealthCheckTest {
    private static final List<String> REASONS = List.of("refused", "refused", "denied", "denied");

    private final Iterator<String> reasons = REASONS.iterator();
    private final List<String> reported = new ArrayList<>();
    private final ErrorHandler errors = (where, error, fatal) -> reported.add(error.getMessage());

    private <T> T fail() {
        throw new IllegalStateException(reasons.next());
    }

    @Test
    void thePeriodicCheckReportsEachNewReasonOnce() {
        PoolSetup setup = new PoolSetup();
        setup.node = new FakeNode(FakeNode.HARD_BITS);
        try (PoolHealthCheck health =
                new PoolHealthCheck(setup, new WorkWatch(new JobTable(), setup.clock), List.of(this::fail))) {
            REASONS.forEach(reason -> health.check(errors));
        }

        assertThat(reported).containsExactly("refused", "denied");
    }

    @Test
    void theMetricsReportEachNewReasonOnce() {
        try (StatusMetrics metrics = new StatusMetrics(new InMemoryMetrics(), this::fail, errors)) {
            REASONS.forEach(reason -> metrics.refresh());
        }

        assertThat(reported).containsExactly("refused", "denied");
    }
}
