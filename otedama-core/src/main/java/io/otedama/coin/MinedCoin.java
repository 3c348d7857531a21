package io.otedama.coin;

import io.otedama.chain.Network;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payout.PayoutTerms;
import io.otedama.spi.ChainView;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.Wallet;
import org.jspecify.annotations.Nullable;

/**
 * A coin that a pool earns: its own, or one that is mined along.
 *
 * @param ticker marks what is said about it; empty for the pool's own
 * @param view what its daemon says of blocks
 * @param maturity confirmations after which a block can be spent
 * @param terms by which its blocks are shared; null: the pool keeps everything
 * @param hasAddresses whether accounts are addresses of the chain; a host that admits miners itself may name them as it likes
 * @param wallet pays miners; null: they are owed it, or coinbases pay them
 */
public record MinedCoin(
        Network chain,
        String ticker,
        ChainView view,
        int maturity,
        @Nullable PayoutTerms terms,
        boolean hasAddresses,
        @Nullable Wallet wallet,
        PaymentPolicy payments) {
    /** The name of a part that each coin has one of. */
    String part(String name) {
        return ticker.isEmpty() ? name : name + " " + ticker;
    }

    /** What is said about this coin, beside what is said about others. */
    String sentence(Object text) {
        return ticker.isEmpty() ? text.toString() : ticker + ": " + text;
    }

    @Nullable
    public ComponentHealth part(@Nullable ComponentHealth its) {
        return its == null || ticker.isEmpty() ? its : its.named(part(its.component()));
    }
}
