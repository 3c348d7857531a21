package io.otedama.gateway.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.PoolHealth;
import io.otedama.PoolState;
import io.otedama.health.HealthCode;
import io.otedama.spi.ComponentHealth;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnpaidNoticeTest {
    @Test
    void anOutageOfAllUpstreamsIsNamedWithoutItsDetails() {
        List<ComponentHealth> components = Stream.of("upstreams", "work")
                .map(name ->
                        ComponentHealth.down(name, "secret.example").dueTo(HealthCode.UPSTREAMS_ALL_DOWN, "Check it."))
                .toList();

        assertThat(MinerNotice.of(new PoolHealth(PoolState.RUNNING, true, true, false, List.of(), components)))
                .singleElement()
                .satisfies(
                        one -> assertThat(one.text()).contains("its upstream").doesNotContain("secret"));
    }

    @ParameterizedTest
    @CsvSource({
        "payout scheme, new shares earn nothing",
        "payout scheme DOGE, new shares earn nothing",
        "unpaid balances, no wallet to pay balances",
        "unpaid balances DOGE, no wallet to pay DOGE balances"
    })
    void minersAreNotifiedWhenNoPayoutMechanismIsConfigured(String component, String notice) {
        PoolHealth health = new PoolHealth(
                PoolState.RUNNING, true, true, true, List.of(), List.of(ComponentHealth.degraded(component, "unpaid")));

        assertThat(MinerNotice.of(health))
                .singleElement()
                .satisfies(one -> assertThat(one.text()).contains(notice));
    }
}
