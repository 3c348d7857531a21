package io.otedama.pool.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.PoolHealth;
import io.otedama.PoolState;
import io.otedama.health.HealthCode;
import io.otedama.spi.ComponentHealth;
import java.util.List;
import org.junit.jupiter.api.Test;

class LeaderHandoverTest {
    private static final ComponentHealth ON_TIP_100 =
            ComponentHealth.up("work", "").with("height", 101);

    private static int betterHeight(ComponentHealth... components) {
        return LeaderHandover.betterHeight(
                new PoolHealth(PoolState.RUNNING, true, true, true, List.of(), List.of(components)));
    }

    @Test
    void oneLateBlockOrAnUnknownHeightIsNoStaleTip() {
        assertThat(betterHeight(ON_TIP_100)).isEqualTo(102);
        assertThat(betterHeight()).isEqualTo(Integer.MAX_VALUE);
    }

    @Test
    void anUpstreamsJobHidesNoStaleTip() {
        ComponentHealth own = ComponentHealth.down("own", "").dueTo(HealthCode.NODE_BEHIND_UPSTREAM, "Wait.");
        assertThat(betterHeight(
                        ON_TIP_100, ComponentHealth.degraded("upstreams", "").with(own)))
                .isZero();
    }
}
