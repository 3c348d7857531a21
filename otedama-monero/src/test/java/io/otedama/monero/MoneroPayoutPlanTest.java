package io.otedama.monero;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.monero.testkit.MoneroSamples;
import io.otedama.payment.PaymentPlanner;
import io.otedama.payment.PaymentPlanner.Owed;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payment.PayoutPlan;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MoneroPayoutPlanTest {
    private static final long CENT = 10_000_000_000L;
    private static final PaymentPolicy POLICY = PaymentPolicy.defaults(MoneroFamily.MAINNET);

    @Test
    void defaultPolicyUsesMoneroValues() {
        assertThat(POLICY.threshold()).isEqualTo(CENT);
        assertThat(POLICY.maxFee()).isEqualTo(CENT);
        assertThat(POLICY.confirmations()).isEqualTo(20);
    }

    @Test
    void aTransactionPaysFifteenMinersOrOneIntegratedAddress() {
        List<Owed> owed = new ArrayList<>();
        for (String address : MoneroSamples.ADDRESSES) {
            owed.add(0, new Owed(owed.size(), address, CENT));
        }

        PayoutPlan plan = new PaymentPlanner(POLICY, MoneroFamily.MAINNET).plan(owed);

        assertThat(plan.batches()).map(batch -> batch.payees().size()).containsExactly(15, 8, 1, 1);
        assertThat(plan.batches().get(2).payees().get(0).address()).isEqualTo(MoneroSamples.INTEGRATED);
    }
}
