package io.otedama.gateway.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.gateway.notify.WorkerReports.Level;
import io.otedama.gateway.notify.WorkerReports.Told;
import io.otedama.metrics.Fleet;
import io.otedama.metrics.WorkerCondition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class WorkerReportsTest {
    private static final long FAILOVER = 1_800_000_000_000L;

    @Test
    void aNewLeaderTellsTheOperatorOfASlowdownThatMayNotHaveBeenSent() {
        List<Fleet.Finding> findings =
                List.of(slow("farm.recent", Duration.ofMinutes(40)), slow("farm.old", Duration.ofDays(1)));
        WorkerReports reports = new WorkerReports(Duration.ofMinutes(10), null, true);

        List<String> reported = new ArrayList<>();
        for (long minute = 1; minute < 60; minute++) {
            reports.check(new Fleet.Scan(FAILOVER + minute * 60_000, FAILOVER, 0, findings))
                    .forEach(change -> reported.add(change.worker()));
        }

        assertThat(reported).containsExactly("farm.recent");
    }

    @Test
    void anOfflineWorkerThatIsNoLongerWatchedIsNotReportedAsBack() {
        Told offline = new Told("farm", Level.OFFLINE, FAILOVER, 0, 0, 0);
        WorkerReports reports =
                new WorkerReports(Duration.ofMinutes(10), Map.of("farm.back", offline, "farm.evicted", offline), true);

        List<String> reported = new ArrayList<>();
        for (long minute = 1; minute < 60; minute++) {
            reports.check(new Fleet.Scan(
                            FAILOVER + minute * 60_000, FAILOVER, 1, List.of(), Set.of(), "farm.back"::equals))
                    .forEach(change -> reported.add(change.worker()));
        }

        assertThat(reported).containsExactly("farm.back");
        assertThat(reports.told()).doesNotContainKey("farm.evicted");
    }

    private static Fleet.Finding slow(String worker, Duration age) {
        WorkerCondition condition =
                new WorkerCondition(WorkerCondition.State.UNDERPERFORMING, FAILOVER - age.toMillis(), 300, 100);
        return new Fleet.Finding(worker, "farm", true, condition, FAILOVER, 0);
    }
}
