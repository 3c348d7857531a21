package io.otedama;

import io.otedama.chain.Amount;
import io.otedama.chain.Network;
import io.otedama.coin.MinedCoin;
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
 * A coin that is mined along with the pool's own: {@link PoolBuilder#merge}. Immutable.
 *
 * @param chain which its daemon must be on
 * @param node its daemon; the pool closes it
 * @param address of that chain, which its blocks pay
 * @param wallet pays miners who have named an address there; null: they are owed it
 */
public record MergedCoin(
        Network chain,
        MergedNode node,
        String address,
        @Nullable Wallet wallet,
        PaymentPolicy payments) {
    private static final long MAX_FEE = 10 * Amount.UNITS_PER_COIN;

    /** A coin that nobody pays out yet. */
    public static MergedCoin of(Network chain, MergedNode node, String address) {
        return new MergedCoin(chain, node, address, null, defaultPayments(chain));
    }

    /** As {@link PaymentPolicy#defaults()}, but a fee may be ten coins: networks like Dogecoin's ask for more of their coins. */
    public static PaymentPolicy defaultPayments() {
        return withRoomForFees(PaymentPolicy.defaults());
    }

    /** As {@link PaymentPolicy#defaults(Network)}, but a fee may be ten coins at least. */
    public static PaymentPolicy defaultPayments(Network chain) {
        return withRoomForFees(PaymentPolicy.defaults(chain));
    }

    private static PaymentPolicy withRoomForFees(PaymentPolicy usual) {
        return usual.withFee(usual.feeRate(), usual.feePayer(), Math.max(usual.maxFee(), MAX_FEE));
    }

    /** Pays what is payable from this wallet, which the pool closes. */
    public MergedCoin paidFrom(Wallet payer, PaymentPolicy policy) {
        return new MergedCoin(chain, node, address, payer, policy);
    }

    /** By which miners name it: {@code DOGE=ADDRESS}. */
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
                payments);
    }

    /**
     * The same scheme and fee. A donation has an address of another chain. A scheme that pays for shares at once has a price for the
     * pool's own coin only: here miners get their parts of the blocks that are found.
     */
    private static @Nullable PayoutTerms terms(@Nullable PayoutTerms own) {
        if (own == null) {
            return null;
        }
        PayoutTerms kept = new PayoutTerms(own.scheme(), own.parameters(), own.feeBasisPoints(), 0, "");
        return PplnsScheme.amongNamed(kept.bearsRisk() ? PayoutTerms.of("pplns").withFee(own.feeBasisPoints()) : kept);
    }

    /** Bits of the version that may be changed in work on this chain without a loss of merged blocks. */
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
