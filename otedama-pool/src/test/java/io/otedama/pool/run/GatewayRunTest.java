package io.otedama.pool.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.payout.PayoutTerms;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class GatewayRunTest {
    @Test
    void closedPortIsNotAdvertised() {
        AtomicBoolean open = new AtomicBoolean(true);
        List<String> shown = GatewayRun.viewWhile(open::get, List.of("127.0.0.1:3333"));
        assertThat(shown).containsExactly("127.0.0.1:3333");
        open.set(false);
        assertThat(shown).isEmpty();
        assertThat(List.copyOf(shown)).isEmpty();
    }

    @Test
    void payoutDescriptionListsEveryDeduction() {
        assertThat(GatewayRun.describePayout(
                        PayoutTerms.parse("pplns:window=2,fee=100,donation=250,donation-to=charity")))
                .isEqualTo("PPLNS, window 2, fee 1 %, donation 2.5 %");
        assertThat(GatewayRun.describePayout(PayoutTerms.of("prop"))).isEqualTo("PROP, fee 0 %");
    }
}
