package io.otedama.coin;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.MergedBooks;
import io.otedama.chain.Address;
import io.otedama.chain.Amount;
import io.otedama.chain.CoinUnit;
import io.otedama.chain.Network;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.PoolClock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds the start-up warnings about balances and payments that nothing will settle without the operator. Each method
 * returns null if there is nothing to report.
 */
public final class LedgerWarnings {
    /** So many accounts are named one by one. */
    static final int MAX_SHOWN = 20;

    /** After so long nodes forget a transaction that is in no block. What a command paid for a stopped pool is final before. */
    private static final long USUAL_MILLIS = TimeUnit.DAYS.toMillis(14);

    private static final Logger LOG = LoggerFactory.getLogger(LedgerWarnings.class);

    private LedgerWarnings() {}

    /**
     * Accounts that no coinbase and no wallet can pay, because their names are no addresses of the chain: of miners from a time without
     * payouts, or of a kind that was taken once. What they are owed is carried. No alarm: the pool does what it should, and only the
     * operator can do more.
     */
    static @Nullable ComponentHealth unpayableAccounts(Accounting books, Network network) {
        List<String> shown = new ArrayList<>();
        int count = 0;
        for (int account = AccountTable.FIRST_MINER; account < books.accounts().size(); account++) {
            long owed = books.ledger().balance(account, Bucket.PAYABLE)
                    + books.ledger().balance(account, Bucket.IMMATURE);
            String name = books.accounts().name(account);
            if (owed > 0 && books.accounts().isMiner(account) && !Address.isValid(name, network)) {
                count++;
                if (count <= MAX_SHOWN) {
                    shown.add(name + " (" + CoinUnit.of(network).format(owed) + ")");
                }
            }
        }
        String detail = count + " accounts have a balance but are not valid addresses, so they cannot be paid. Move the"
                + " balances with 'ledger correct': " + String.join(", ", shown) + (count > shown.size() ? ", …" : "");
        return count == 0 ? null : ComponentHealth.up("accounts", detail).with("unpayable", count);
    }

    /**
     * Payments under way in a pool without a wallet. Nobody sends them again or learns that they are final, and what they pay is owed by no
     * coinbase meanwhile. Degraded once the oldest has waited for longer than a payment should take.
     */
    static Supplier<@Nullable ComponentHealth> unfollowedPayments(Accounting books, PoolClock clock) {
        List<Payment> open = books.payments().open().stream()
                .filter(payment -> !payment.isByHand())
                .toList();
        if (open.isEmpty()) {
            return () -> null;
        }
        long sinceMillis = open.stream().mapToLong(Payment::sinceMillis).min().orElseThrow();
        String detail = "pending payments that no wallet is tracking: " + open.size()
                + ". They are not rebroadcast if a node drops them. Configure the wallet that made them until"
                + " they are confirmed, or stop the pool and use payout run";
        return () -> clock.epochMillis() - sinceMillis > USUAL_MILLIS
                ? ComponentHealth.degraded("payments", detail)
                        .because(
                                "pending payments are not being tracked",
                                "Configure the wallet that made them until they are confirmed, or stop the pool and use"
                                        + " payout run.")
                : ComponentHealth.up("payments", detail);
    }

    /**
     * A coin that was taken out of the settings: nobody pays what miners are owed there, and only commands show it. Tells the log, too.
     *
     * @param coin books that no ring has yet
     */
    public static @Nullable ComponentHealth absentCoin(MergedBooks coin) {
        CoinSummary books = CoinSummary.of(coin.books());
        long owed = books.miners(Bucket.IMMATURE) + books.miners(Bucket.PAYABLE) + books.miners(Bucket.PAYING);
        if (owed <= 0) {
            return null;
        }
        String detail = "miners are owed " + Amount.toCoins(owed) + " " + coin.ticker() + ", and " + coin.chain()
                + " is no longer merge-mined; ledger show --coin " + coin.ticker() + " has their balances";
        String remedy = "Add the coin to 'merged' again until they are paid, or stop the pool and use payout run or"
                + " payout paid with --coin.";
        LOG.warn("{}. {}", detail, remedy);
        return ComponentHealth.degraded("payments " + coin.ticker(), detail)
                .because("miners are owed a coin that is no longer merge-mined", remedy);
    }
}
