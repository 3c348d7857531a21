package io.otedama.gateway.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.PoolHealth;
import io.otedama.PoolState;
import io.otedama.spi.ComponentHealth;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HealthNotificationsTest {
    private static final ComponentHealth SLOW =
            ComponentHealth.degraded("node", "a").because("slow", "Wait.");
    private static final ComponentHealth DEAD =
            ComponentHealth.down("node", "b").because("dead", "Start it.");

    private Outbox outbox;
    private HealthNotifications notifications;

    @TempDir
    Path directory;

    @BeforeEach
    void start() {
        startAt(0);
    }

    private void startAt(long seconds) {
        outbox = new Outbox(directory.resolve("notify.json"), List.of(), 0);
        notifications = new HealthNotifications(outbox, seconds * 1_000);
    }

    private void restartAt(long seconds) {
        outbox.save();
        startAt(seconds);
    }

    private List<String> pollAt(int seconds, ComponentHealth... components) {
        PoolHealth health = new PoolHealth(PoolState.RUNNING, true, true, true, List.of(), List.of(components));
        return notifications.check(health, seconds * 1_000L).stream()
                .map(Notification::text)
                .toList();
    }

    @Test
    void notifiesAgainWhenAComponentsIssueWorsens() {
        assertThat(pollAt(0, SLOW)).isEmpty();
        assertThat(pollAt(30, SLOW)).containsExactly("slow. Wait. (node: a)");
        assertThat(pollAt(31, DEAD)).containsExactly("dead. Start it. (node: b)");
        assertThat(pollAt(32, SLOW)).isEmpty();
        assertThat(pollAt(33, ComponentHealth.up("node", "back"))).containsExactly("node: back");
        assertThat(pollAt(34)).isEmpty();
    }

    @Test
    void eachRegionalServerIsReportedByItself() {
        ComponentHealth eu = ComponentHealth.degraded("region eu", "61 s").because("late", "Check it.");
        ComponentHealth us = eu.named("region us");

        assertThat(pollAt(0, eu)).isEmpty();
        assertThat(pollAt(30, eu, us)).containsExactly("late. Check it. (region eu: 61 s)");
        assertThat(pollAt(60, eu, us)).containsExactly("late. Check it. (region us: 61 s)");
        assertThat(pollAt(61, ComponentHealth.up("region eu", "booked"), us)).containsExactly("region eu: booked");
    }

    @Test
    void issueAndRecoveryAreReportedOnceAcrossRestarts() {
        assertThat(pollAt(0, DEAD)).isEmpty();
        assertThat(pollAt(30, DEAD)).hasSize(1);

        restartAt(60);
        assertThat(pollAt(60)).as("before the trouble shows again").isEmpty();
        assertThat(pollAt(61, DEAD)).isEmpty();
        assertThat(pollAt(119, DEAD)).isEmpty();

        restartAt(120);
        assertThat(pollAt(150, ComponentHealth.up("node", "back"))).containsExactly("node: back");
    }

    @Test
    void aFailedOutcomeCheckIsReportedWithItsAmountAndIsNotResolvedByARestart() {
        ComponentHealth late = ComponentHealth.degraded("outcomes", "failed checks: payment")
                .with(ComponentHealth.degraded("payment", "5 BTC is overdue").because("late", "Pay."));
        PoolHealth health = new PoolHealth(PoolState.RUNNING, true, true, true, List.of(), List.of(late));
        assertThat(notifications.check(health, 0)).isEmpty();
        assertThat(notifications.check(health, 30_000)).singleElement().satisfies(notification -> {
            assertThat(notification.text()).isEqualTo("late. Pay. (payment: 5 BTC is overdue)");
            assertThat(notification.kind()).isEqualTo(Notification.Kind.PAYMENTS_HELD);
        });

        restartAt(60);
        ComponentHealth passing = ComponentHealth.up("outcomes", "no outcome check fails");
        assertThat(pollAt(120, passing)).isEmpty();
        assertThat(pollAt(1_260, passing)).containsExactly("outcomes: no outcome check fails");
    }

    @Test
    void issueIsReportedAgainAfterALongDowntime() {
        assertThat(pollAt(0, DEAD)).isEmpty();
        assertThat(pollAt(30, DEAD)).hasSize(1);

        restartAt(4_000);
        assertThat(pollAt(4_000, DEAD)).isEmpty();
        assertThat(pollAt(4_030, DEAD)).hasSize(1);
    }

    @Test
    void reportsFailingPartOfAComponentThatIsUp() {
        ComponentHealth payments = ComponentHealth.up("payments", "").with(DEAD.named("wallet"));

        assertThat(pollAt(0, payments)).isEmpty();
        assertThat(pollAt(30, payments)).containsExactly("dead. Start it. (wallet: b)");
    }
}
