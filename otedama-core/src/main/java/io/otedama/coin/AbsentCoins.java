package io.otedama.coin;

import io.otedama.accounting.MergedBooks;
import io.otedama.chain.Amount;
import io.otedama.ledger.Bucket;
import io.otedama.spi.ComponentHealth;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Coins that were taken out of the settings: nobody pays what miners are owed there, and only commands show it. */
public final class AbsentCoins {
    private static final Logger LOG = LoggerFactory.getLogger(AbsentCoins.class);

    private AbsentCoins() {}

    /**
     * Names each of which something is owed, in the log, too.
     *
     * @param absent books that no ring has yet
     */
    public static List<ComponentHealth> tell(List<MergedBooks> absent) {
        List<ComponentHealth> all = new ArrayList<>();
        for (MergedBooks coin : absent) {
            CoinSummary books = CoinSummary.of(coin.books());
            long owed = books.miners(Bucket.IMMATURE) + books.miners(Bucket.PAYABLE) + books.miners(Bucket.PAYING);
            if (owed > 0) {
                ComponentHealth health = ComponentHealth.degraded(
                                "payments " + coin.ticker(),
                                "miners are owed " + Amount.toCoins(owed) + " " + coin.ticker() + ", and "
                                        + coin.chain() + " is not mined along any more; ledger show --coin "
                                        + coin.ticker() + " has their balances")
                        .because(
                                "miners are owed a coin that is not mined along any more",
                                "Put it back under merged until they are paid, or stop the pool and use payout run or"
                                        + " payout paid with --coin.");
                LOG.warn("{}. {}", health.detail(), health.remedy());
                all.add(health);
            }
        }
        return all;
    }
}
