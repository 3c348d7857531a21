package io.otedama;

import io.otedama.payment.PayoutStatus;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * What miners may expect of one of a pool's coins; a copy. Amounts are base units.
 *
 * @param scheme that shares out its blocks; empty when the pool keeps everything
 * @param hasAddresses whether every account is an address of its chain
 * @param maturity confirmations after which a block can be spent
 * @param blockHashes what a block takes on average now; 0 while there is no work
 * @param reward what miners get of such a block together
 * @param coinbasePays whether blocks pay miners themselves; the wallet pays what did not fit
 * @param nextPayout null without a wallet
 */
public record CoinOutlook(
        String ticker,
        String scheme,
        boolean hasAddresses,
        int maturity,
        double blockHashes,
        long reward,
        boolean coinbasePays,
        PayoutStatus.@Nullable Next nextPayout) {
    /** How long a block takes on average with so many hashes a second; null without work or hashes. */
    public @Nullable Double blockSeconds(double hashrate) {
        return blockHashes > 0 && hashrate >= Float.MIN_NORMAL ? blockHashes / hashrate : null;
    }

    /** What so many hashes a second earn on an average day; null without work. */
    public @Nullable Long dayEarnings(double hashrate) {
        return blockHashes > 0 ? Math.round(hashrate * TimeUnit.DAYS.toSeconds(1) / blockHashes * reward) : null;
    }
}
