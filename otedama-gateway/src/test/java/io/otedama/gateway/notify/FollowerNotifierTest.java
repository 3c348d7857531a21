package io.otedama.gateway.notify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.PoolHealth;
import io.otedama.PoolState;
import io.otedama.gateway.notify.NotifyTarget.Form;
import io.otedama.gateway.view.PoolSite;
import io.otedama.health.HealthCode;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.InMemoryJournal;
import io.otedama.testkit.ClosedPort;
import io.otedama.testkit.HttpReceiver;
import io.otedama.testkit.Tags;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FollowerNotifierTest {
    private static final PoolHealth DEGRADED_HEALTH = new PoolHealth(
            PoolState.NEW,
            true,
            true,
            false,
            List.of(),
            List.of(ComponentHealth.degraded("replica", "alone").because("nobody leads", "Start them.")));

    private final InMemoryJournal journal = new InMemoryJournal();

    @TempDir
    Path directory;

    private static NotifyTarget webhook(String url) {
        return new NotifyTarget(Form.WEBHOOK, url, "", "", "", List.of(), Duration.ZERO);
    }

    private FollowerNotifier open(boolean hasLeader, NotifyTarget target) {
        return new FollowerNotifier(
                () -> DEGRADED_HEALTH,
                () -> hasLeader,
                journal,
                List.of(target),
                directory.resolve("n"),
                PoolSite.DEFAULT);
    }

    private Outbox outbox(NotifyTarget target) {
        return new Outbox(directory.resolve("n"), List.of(target), journal.durableSequence());
    }

    private void advanceOneMinuteWithABlock(FollowerNotifier notifier) {
        long now = System.currentTimeMillis();
        notifier.poll(now);
        journal.append(JournalNotificationsTest.block(Status.FOUND, 1));
        notifier.poll(now + 60_000);
    }

    @Test
    @Tag(Tags.SLOW)
    void reportsMissingLeaderAndLeavesJournalEventsToTheNextLeader() throws Exception {
        try (HttpReceiver receiver = new HttpReceiver()) {
            NotifyTarget target = webhook(receiver.url());
            try (FollowerNotifier notifier = open(false, target)) {
                advanceOneMinuteWithABlock(notifier);
                notifier.start();
                await().until(() -> !receiver.posts().isEmpty());
            }
            assertThat(receiver.posts().get(0).body()).contains("component-down", "nobody leads. Start them.");
            assertThat(outbox(target).sequence()).isZero();
        }
    }

    @Test
    void eventsReportedByTheLeaderAreNeverRepeatedByAFollower() {
        NotifyTarget target = webhook("http://" + ClosedPort.address() + "/never-called");
        try (FollowerNotifier notifier = open(true, target)) {
            advanceOneMinuteWithABlock(notifier);
        }
        assertThat(outbox(target).next(target, kind -> true)).isEmpty();
        assertThat(outbox(target).sequence()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({
        "CLUSTER_NODE_DOWN,true,false",
        "CLUSTER_NODE_DOWN,false,false",
        "CLUSTER_NODE_CANNOT_LEAD,true,false",
        "CLUSTER_NO_LEADER,true,true"
    })
    void aFollowerResolvesOnlyWhatItCanSee(HealthCode code, boolean hasLeader, boolean isResolved) throws Exception {
        try (HttpReceiver receiver = new HttpReceiver()) {
            NotifyTarget target = webhook(receiver.url());
            reportAMinuteAgo(target, code);
            PoolHealth following = health(PoolState.NEW, ComponentHealth.up("replica", "b leads"));
            try (FollowerNotifier notifier = new FollowerNotifier(
                    () -> following,
                    () -> hasLeader,
                    journal,
                    List.of(target),
                    directory.resolve("n"),
                    PoolSite.DEFAULT)) {
                advanceOneMinuteWithABlock(notifier);
            }
            assertThat(outbox(target).next(target, kind -> true).isEmpty()).isNotEqualTo(isResolved);
        }
    }

    @Test
    void aPoolThatHasLostItsLeadershipResolvesNothing() throws Exception {
        try (HttpReceiver receiver = new HttpReceiver()) {
            NotifyTarget target = webhook(receiver.url());
            reportAMinuteAgo(target, HealthCode.CLUSTER_NODE_DOWN);
            PoolHealth deposed = health(
                    PoolState.RUNNING,
                    ComponentHealth.up("replica", "b leads"),
                    ComponentHealth.down("journal", "ended").dueTo(HealthCode.CLUSTER_LEADERSHIP_LOST, "Wait."));
            long now = System.currentTimeMillis();
            assertThat(new HealthNotifications(outbox(target), now).check(deposed, now + 60_000))
                    .isEmpty();
        }
    }

    private void reportAMinuteAgo(NotifyTarget target, HealthCode code) {
        PoolHealth health = health(
                PoolState.RUNNING, ComponentHealth.degraded("replica", "w").dueTo(code, "Start it."));
        try (Outbox earlier = outbox(target)) {
            earlier.reportedIssues(
                    List.of(ReportedIssue.of(CurrentIssue.allOf(health).get(0), System.currentTimeMillis() - 60_000)));
        }
    }

    private static PoolHealth health(PoolState state, ComponentHealth... components) {
        return new PoolHealth(state, true, true, false, List.of(), List.of(components));
    }

    @Test
    void aFormerLeaderDoesNotResolveALastingIssueThatTheNewOneReports() throws Exception {
        try (HttpReceiver receiver = new HttpReceiver()) {
            NotifyTarget target = webhook(receiver.url());
            long yesterday = System.currentTimeMillis() - Duration.ofDays(1).toMillis();
            try (Outbox ofLeader = outbox(target)) {
                ofLeader.reportedIssues(List.of(
                        ReportedIssue.of(CurrentIssue.allOf(DEGRADED_HEALTH).get(0), yesterday)));
            }
            try (FollowerNotifier notifier = open(true, target)) {
                advanceOneMinuteWithABlock(notifier);
            }
            assertThat(outbox(target).next(target, kind -> true)).isEmpty();
            assertThat(outbox(target).reportedIssues()).isEmpty();
        }
    }
}
