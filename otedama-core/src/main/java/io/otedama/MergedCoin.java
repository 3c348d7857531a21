package io.otedama;

import io.otedama.chain.Amount;
import io.otedama.chain.Network;
import io.otedama.coin.MinedCoin;
import io.otedama.internal.ExplicitValues;
import io.otedama.internal.SafeClose;
import io.otedama.merged.MergedChain;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payout.PayoutTerms;
import io.otedama.payout.PplnsScheme;
import io.otedama.spi.MergedNode;
import io.otedama.spi.Wallet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a merge-mined coin, for {@link PoolBuilder#merge}. Immutable.
 *
 * @param chain the chain that its daemon must be on
 * @param node its daemon, which the pool closes
 * @param address the address on that chain that receives its block rewards
 * @param wallet pays miners who gave an address on that chain; if null, their balances accumulate unpaid
 */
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
        return withRoomForFees(PaymentPolicy.defaults());
    }

    /** Returns {@link PaymentPolicy#defaults(Network)} with a maximum fee of at least ten coins. */
    public static PaymentPolicy defaultPayments(Network chain) {
        return withRoomForFees(PaymentPolicy.defaults(chain));
    }

    private static PaymentPolicy withRoomForFees(PaymentPolicy usual) {
        return ExplicitValues.none(usual.withMaxFee(Math.max(usual.maxFee(), MAX_FEE)));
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

    MinedCoin mined(PoolSetup pool) {
        return new MinedCoin(
                chain,
                MinedCoin.Label.of(ticker()),
                node.chain(),
                chain.rules().coinbaseMaturity() + 1,
                terms(pool.config.payout()),
                pool.authenticator == null,
                wallet,
                ExplicitValues.withDefaults(payments, PaymentPolicy.defaults(), defaultPayments(chain)),
                pool.config.keepsRewards(),
                pool.config.manualPayments());
    }

    /**
     * Derives this coin's payout scheme from the primary coin's. The donation is dropped, because its address is on
     * another chain. Pay-per-share schemes price only the primary coin, so they become PPLNS here.
     */
    private static @Nullable PayoutTerms terms(@Nullable PayoutTerms own) {
        if (own == null) {
            return null;
        }
        PayoutTerms kept = new PayoutTerms(own.scheme(), own.parameters(), own.feeBasisPoints(), 0, "");
        return PplnsScheme.amongNamed(kept.bearsRisk() ? PayoutTerms.of("pplns").withFee(own.feeBasisPoints()) : kept);
    }

    /** Returns the version bits that miners may roll on the parent chain without invalidating merge-mined blocks. */
    static int rollable(Network own, List<MergedCoin> coins) {
        return own.rules().versionMask()
                & ~coins.stream()
                        .mapToInt(coin -> coin.chain.rules().forbiddenParentBits())
                        .reduce(0, (all, bits) -> all | bits);
    }

    PoolConfig.Merged config() {
        return new PoolConfig.Merged("merged." + chain.name(), chain, address, wallet != null);
    }

    MergedChain chainToMine() {
        return new MergedChain(
                chain.name(), node, address, chain.rules().chainId().orElseThrow());
    }

    void close() {
        SafeClose.close(node);
        SafeClose.close(wallet instanceof AutoCloseable closeable ? closeable : null);
    }
}
