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

class TroubleNewsTest {
    private static final ComponentHealth SLOW =
            ComponentHealth.degraded("node", "a").because("slow", "Wait.");
    private static final ComponentHealth DEAD =
            ComponentHealth.down("node", "b").because("dead", "Start it.");

    private Outbox outbox;
    private HealthNotifications news;

    @TempDir
    Path directory;

    @BeforeEach
    void start() {
        startAt(0);
    }

    private void startAt(long seconds) {
        outbox = new Outbox(directory.resolve("notify.json"), List.of(), 0);
        news = new HealthNotifications(outbox, seconds * 1_000);
    }

    private void restartAt(long seconds) {
        outbox.save();
        startAt(seconds);
    }

    private List<String> at(int seconds, ComponentHealth... components) {
        PoolHealth health = new PoolHealth(PoolState.RUNNING, true, true, true, List.of(), List.of(components));
        return news.check(health, seconds * 1_000L).stream()
                .map(Notification::text)
                .toList();
    }

    @Test
    void aWorseCauseOfTheSameComponentIsToldToo() {
        assertThat(at(0, SLOW)).isEmpty();
        assertThat(at(30, SLOW)).containsExactly("slow. Wait. (node: a)");
        assertThat(at(31, DEAD)).containsExactly("dead. Start it. (node: b)");
        assertThat(at(32, SLOW)).isEmpty();
        assertThat(at(33, ComponentHealth.up("node", "back"))).containsExactly("node: back");
        assertThat(at(34)).isEmpty();
    }

    @Test
    void aPoolThatIsStartedAgainAndAgainTellsItsTroubleOnceAndThenItsEnd() {
        assertThat(at(0, DEAD)).isEmpty();
        assertThat(at(30, DEAD)).hasSize(1);

        restartAt(60);
        assertThat(at(60)).as("before the trouble shows again").isEmpty();
        assertThat(at(61, DEAD)).isEmpty();
        assertThat(at(119, DEAD)).isEmpty();

        restartAt(120);
        assertThat(at(150, ComponentHealth.up("node", "back"))).containsExactly("node: back");
    }

    @Test
    void aFailedOutcomeCheckIsReportedWithItsAmountAndIsNotResolvedByARestart() {
        ComponentHealth late = ComponentHealth.degraded("outcomes", "failed checks: payment")
                .with(ComponentHealth.degraded("payment", "5 BTC is overdue").because("late", "Pay."));
        PoolHealth health = new PoolHealth(PoolState.RUNNING, true, true, true, List.of(), List.of(late));
        assertThat(news.check(health, 0)).isEmpty();
        assertThat(news.check(health, 30_000)).singleElement().satisfies(notification -> {
            assertThat(notification.text()).isEqualTo("late. Pay. (payment: 5 BTC is overdue)");
            assertThat(notification.kind()).isEqualTo(Notification.Kind.PAYMENTS_HELD);
        });

        restartAt(60);
        ComponentHealth passing = ComponentHealth.up("outcomes", "no outcome check fails");
        assertThat(at(120, passing)).isEmpty();
        assertThat(at(1_260, passing)).containsExactly("outcomes: no outcome check fails");
    }

    @Test
    void aTroubleOfLongAgoIsToldAgain() {
        assertThat(at(0, DEAD)).isEmpty();
        assertThat(at(30, DEAD)).hasSize(1);

        restartAt(4_000);
        assertThat(at(4_000, DEAD)).isEmpty();
        assertThat(at(4_030, DEAD)).hasSize(1);
    }

    @Test
    void aPartOfAComponentThatIsUpIsTold() {
        ComponentHealth payments = ComponentHealth.up("payments", "").with(DEAD.named("wallet"));

        assertThat(at(0, payments)).isEmpty();
        assertThat(at(30, payments)).containsExactly("dead. Start it. (wallet: b)");
    }
}
