package io.otedama;

import io.otedama.annotation.Internal;
import io.otedama.chain.Amount;
import io.otedama.chain.Network;
import io.otedama.internal.ExplicitValues;
import io.otedama.payment.PaymentPolicy;
import io.otedama.spi.MergedNode;
import io.otedama.spi.Wallet;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a merge-mined coin, for {@code EngineOptions.merge} or {@link PoolBuilder#merge}. Immutable.
 *
 * @param chain the chain that its daemon must be on
 * @param node its daemon, which the pool closes
 * @param address the address on that chain that receives its block rewards
 * @param wallet pays miners who gave an address on that chain; if null, their balances accumulate unpaid
 */
@Internal
public record MergedCoin(
        Network chain,
        MergedNode node,
        String address,
        @Nullable Wallet wallet,
        PaymentPolicy payments) {
    private static final long MAX_FEE = 10 * Amount.UNITS_PER_COIN;

    /** Returns a merge-mined coin without a wallet; add one with {@link #paidFrom}. */
    public static MergedCoin of(Network chain, MergedNode node, String address) {
        return new MergedCoin(chain, node, address, null, defaultPayments(chain));
    }

    /** Returns {@link PaymentPolicy#defaults()} with a maximum fee of ten coins, as networks like Dogecoin need. */
    public static PaymentPolicy defaultPayments() {
        return withHigherFeeCap(PaymentPolicy.defaults());
    }

    /** Returns {@link PaymentPolicy#defaults(Network)} with a maximum fee of at least ten coins. */
    public static PaymentPolicy defaultPayments(Network chain) {
        return withHigherFeeCap(PaymentPolicy.defaults(chain));
    }

    private static PaymentPolicy withHigherFeeCap(PaymentPolicy policy) {
        return ExplicitValues.none(policy.withFeeLimitsOf(Math.max(policy.maxFee(), MAX_FEE)));
    }

    /**
     * Returns a copy that pays miners from the given wallet, which the pool closes. Values that the policy does not set
     * are those of {@link #defaultPayments(Network)}.
     */
    public MergedCoin paidFrom(Wallet payer, PaymentPolicy policy) {
        return new MergedCoin(chain, node, address, payer, policy);
    }

    /** Returns the ticker that miners use to give their address, as in {@code DOGE=ADDRESS}. */
    public String ticker() {
        return chain.rules().ticker();
    }
}
