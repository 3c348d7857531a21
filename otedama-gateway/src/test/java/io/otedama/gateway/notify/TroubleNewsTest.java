package io.otedama.gateway.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.PoolHealth;
import io.otedama.PoolState;
import io.otedama.spi.ComponentHealth;
import java.util.List;
import org.junit.jupiter.api.Test;

class TroubleNewsTest {
    private static final ComponentHealth SLOW =
            ComponentHealth.degraded("node", "a").because("slow", "Wait.");
    private static final ComponentHealth DEAD =
            ComponentHealth.down("node", "b").because("dead", "Start it.");

    private final TroubleNews news = new TroubleNews();

    private List<String> at(int seconds, ComponentHealth... components) {
        PoolHealth health = new PoolHealth(PoolState.RUNNING, true, true, true, List.of(), List.of(components));
        return news.look(health, seconds * 1_000L).stream().map(News::text).toList();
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
    void aPartOfAComponentThatIsUpIsTold() {
        ComponentHealth payments = ComponentHealth.up("payments", "").with(DEAD.named("wallet"));

        assertThat(at(0, payments)).isEmpty();
        assertThat(at(30, payments)).containsExactly("dead. Start it. (wallet: b)");
    }
}
