package io.otedama;

import io.otedama.payment.PayoutStatus;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * What miners can expect from one of the pool's coins: the odds of a block, its reward, and how they are paid. An immutable snapshot;
 * amounts are in base units.
 *
 * @param scheme the name of the payout scheme; empty if every reward goes to the pool's address
 * @param hasAddresses whether every account is an address of the coin's chain
 * @param maturity the confirmations after which a block reward can be spent
 * @param blockHashes the expected number of hashes per block at the current difficulty; 0 while there is no work
 * @param reward what all miners together receive from such a block
 * @param coinbasePays whether miners are paid directly in the coinbase; the wallet then pays only what did not fit
 * @param nextPayout the wallet's next payout run; null without a wallet
 * @param needsApproval whether a payout run waits for the operator's approval
 * @param feeBasisPoints the pool fee
 * @param upstreamFraction the part of the hashrate that goes to upstream pools, 0 to 1. It finds no blocks for this pool
 */
public record CoinOutlook(
        String ticker,
        String scheme,
        boolean hasAddresses,
        int maturity,
        double blockHashes,
        long reward,
        boolean coinbasePays,
        PayoutStatus.@Nullable Next nextPayout,
        boolean needsApproval,
        int feeBasisPoints,
        double upstreamFraction) {

    /** Creates the outlook of a pool without upstreams. */
    public CoinOutlook(
            String ticker,
            String scheme,
            boolean hasAddresses,
            int maturity,
            double blockHashes,
            long reward,
            boolean coinbasePays,
            PayoutStatus.@Nullable Next nextPayout,
            boolean needsApproval,
            int feeBasisPoints) {
        this(
                ticker,
                scheme,
                hasAddresses,
                maturity,
                blockHashes,
                reward,
                coinbasePays,
                nextPayout,
                needsApproval,
                feeBasisPoints,
                0);
    }

    /** Creates the outlook of a pool without a fee whose payouts need no approval. */
    public CoinOutlook(
            String ticker,
            String scheme,
            boolean hasAddresses,
            int maturity,
            double blockHashes,
            long reward,
            boolean coinbasePays,
            PayoutStatus.@Nullable Next nextPayout) {
        this(ticker, scheme, hasAddresses, maturity, blockHashes, reward, coinbasePays, nextPayout, false, 0);
    }

    /** Returns whether any of the hashrate works on the pool's own blocks. */
    public boolean findsBlocks() {
        return upstreamFraction < 1;
    }

    /**
     * Returns the expected time to one of the pool's own blocks at this hashrate (hashes per second), or null if none
     * of it works on such a block.
     */
    public @Nullable Double blockSeconds(double hashrate) {
        double own = ownPart(hashrate);
        return blockHashes > 0 && own >= Float.MIN_NORMAL ? blockHashes / own : null;
    }

    /**
     * Returns the expected earnings per day from the pool's own work at this hashrate (hashes per second), or null
     * without such work.
     */
    public @Nullable Long dayEarnings(double hashrate) {
        return blockHashes > 0 && findsBlocks()
                ? Math.round(ownPart(hashrate) * TimeUnit.DAYS.toSeconds(1) / blockHashes * reward)
                : null;
    }

    private double ownPart(double hashrate) {
        return hashrate * (1 - upstreamFraction);
    }
}
