package io.otedama.engine;

import io.otedama.MergedCoin;
import io.otedama.PoolConfig;
import io.otedama.chain.Network;
import io.otedama.coin.MinedCoin;
import io.otedama.internal.ExplicitValues;
import io.otedama.internal.SafeClose;
import io.otedama.merged.MergedChain;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payout.PayoutTerms;
import io.otedama.payout.PplnsScheme;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts the configuration of a merge-mined coin into the forms that the engine's components take. */
final class MergedCoins {
    private MergedCoins() {}

    /** @param hasAddresses whether account names are addresses, as they are without a custom authenticator */
    static MinedCoin minedCoin(MergedCoin coin, PoolConfig pool, boolean hasAddresses) {
        return new MinedCoin(
                coin.chain(),
                MinedCoin.Label.of(coin.ticker()),
                coin.node().chain(),
                coin.chain().rules().coinbaseMaturity() + 1,
                terms(pool.payout()),
                hasAddresses,
                coin.wallet(),
                ExplicitValues.withDefaults(
                        coin.payments(), PaymentPolicy.defaults(), MergedCoin.defaultPayments(coin.chain())),
                pool.keepsRewards(),
                pool.manualPayments(),
                coin.address());
    }

    /**
     * Derives a merge-mined coin's payout scheme from the primary coin's. The donation is dropped, because its address is on
     * another chain. Pay-per-share schemes price only the primary coin, so they become PPLNS here.
     */
    private static @Nullable PayoutTerms terms(@Nullable PayoutTerms primary) {
        if (primary == null) {
            return null;
        }
        PayoutTerms inherited =
                new PayoutTerms(primary.scheme(), primary.parameters(), primary.feeBasisPoints(), 0, "");
        return PplnsScheme.amongNamed(
                inherited.bearsRisk() ? PayoutTerms.of("pplns").withFee(primary.feeBasisPoints()) : inherited);
    }

    /** Returns the version bits that miners may roll on the parent chain without invalidating merge-mined blocks. */
    static int rollableVersionBits(Network parent, List<MergedCoin> coins) {
        return parent.rules().versionMask()
                & ~coins.stream()
                        .mapToInt(coin -> coin.chain().rules().forbiddenParentBits())
                        .reduce(0, (all, bits) -> all | bits);
    }

    static PoolConfig.Merged config(MergedCoin coin) {
        return new PoolConfig.Merged(
                "merged." + coin.chain().name(), coin.chain(), coin.address(), coin.wallet() != null);
    }

    static MergedChain chain(MergedCoin coin) {
        return new MergedChain(
                coin.chain().name(),
                coin.node(),
                coin.address(),
                coin.chain().rules().chainId().orElseThrow());
    }

    static void close(MergedCoin coin) {
        SafeClose.close(coin.node());
        SafeClose.close(coin.wallet() instanceof AutoCloseable closeable ? closeable : null);
    }
}
