package io.otedama.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.MergedCoin;
import io.otedama.Pool;
import io.otedama.chain.Network;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payout.PayoutTerms;
import io.otedama.spi.TransactionPlan.FeePayer;
import io.otedama.testkit.FakeFrontEnd;
import io.otedama.testkit.FakeMergedNode;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.FakeWallet;
import org.junit.jupiter.api.Test;

/** With {@link Pool#builder()} too, the values that a payment policy does not set are those of its chain. */
class ChainDefaultsTest {
    private static final Network DOGECOIN = Network.named("dogecoin").orElseThrow();
    private static final String ADDRESS = "DDogepartyxxxxxxxxxxxxxxxxxxw1dfzr";
    private static final PaymentPolicy POLICY =
            PaymentPolicy.defaults().withFeePayer(FeePayer.OUTPUTS).withDust(1_234);

    private final PoolSetup setup = new PoolSetup();

    ChainDefaultsTest() {
        setup.node = new FakeNode(FakeNode.EASY_BITS);
        setup.frontEnds.add(new FakeFrontEnd());
        setup.config = setup.config.withPayoutAddress(ADDRESS).withPayout(PayoutTerms.of("pplns"));
        setup.wallet = new FakeWallet();
        setup.payments = POLICY;
    }

    @Test
    void primaryCoinDefaultsToItsChainFeeCap() {
        setup.resolveFor(DOGECOIN);

        assertThat(setup.primaryCoin(DOGECOIN).payments())
                .isEqualTo(POLICY.withFeeLimitsOf(DOGECOIN.rules().fees().maxFee()))
                .isNotEqualTo(POLICY);
    }

    @Test
    void mergedCoinDefaultsToItsChainFeeCap() {
        MergedCoin coin = MergedCoin.of(DOGECOIN, new FakeMergedNode(98, FakeNode.EASY_BITS), ADDRESS)
                .paidFrom(new FakeWallet(), POLICY);

        assertThat(setup.mergedCoin(coin).payments())
                .isEqualTo(POLICY.withFeeLimitsOf(
                        MergedCoin.defaultPayments(DOGECOIN).maxFee()));
    }
}
