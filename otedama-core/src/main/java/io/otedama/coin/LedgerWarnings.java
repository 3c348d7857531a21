package io.otedama.coin;

import static io.otedama.operation.Operation.LEDGER_CORRECT;
import static io.otedama.operation.Operation.LEDGER_SHOW;
import static io.otedama.operation.Operation.PAYOUT_PAID;
import static io.otedama.operation.Operation.PAYOUT_RUN;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.MergedBooks;
import io.otedama.chain.Address;
import io.otedama.chain.Amount;
import io.otedama.chain.CoinUnit;
import io.otedama.chain.Network;
import io.otedama.health.HealthCode;
import io.otedama.internal.Log;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.operation.Reload;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.PoolClock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Builds the start-up warnings about balances and payments that nothing will settle without the operator. Each method
 * returns null if there is nothing to report.
 */
public final class LedgerWarnings {
    /** The maximum number of accounts listed by name. */
    static final int MAX_SHOWN = 20;

    /**
     * The time after which nodes drop an unconfirmed transaction. A payment that a command made for a stopped pool is
     * final before then.
     */
    private static final long MEMPOOL_EXPIRY_MILLIS = TimeUnit.DAYS.toMillis(14);

    private static final Log LOG = Log.of(LedgerWarnings.class);

    private LedgerWarnings() {}

    /**
     * Reports accounts that neither a coinbase nor a wallet can pay, because their names are neither registered nor addresses of the
     * chain. They date from a time without payouts, or use an address type that was once accepted. Their balances are
     * carried forward. The status stays up, because the pool works as intended and only the operator can resolve this.
     */
    static @Nullable ComponentHealth unpayableAccounts(Accounting accounting, Network network) {
        List<String> shown = new ArrayList<>();
        int count = 0;
        for (int account = AccountTable.FIRST_MINER;
                account < accounting.accounts().size();
                account++) {
            long owed = owed(accounting, account);
            String name = accounting.accounts().name(account);
            if (owed > 0
                    && accounting.accounts().isMiner(account)
                    && !accounting.customers().isRegisteredName(name)
                    && !Address.isValid(name, network)) {
                count++;
                if (count <= MAX_SHOWN) {
                    shown.add(name + " (" + CoinUnit.of(network).format(owed) + ")");
                }
            }
        }
        String detail = count + " accounts have a balance but are not valid addresses,"
                + " so they cannot be paid. Move the balances with "
                + LEDGER_CORRECT
                        .command()
                        .with("--from", "NAME")
                        .without("--amount")
                        .coin(network) + ": " + String.join(", ", shown) + (count > shown.size() ? ", …" : "");
        return count == 0 ? null : ComponentHealth.up("accounts", detail).with("unpayable", count);
    }

    /**
     * Reports pending payments in a pool without a wallet. Nothing rebroadcasts them or detects their confirmation, and
     * no coinbase pays their amounts in the meantime.
     *
     * @param paysManually whether the operator has declared that such payments are routine. They then degrade the status only
     *     once the oldest has waited longer than a payment should take
     */
    static Supplier<@Nullable ComponentHealth> untrackedPayments(
            Accounting accounting, Network network, boolean paysManually, PoolClock clock) {
        List<Payment> open = accounting.payments().open().stream()
                .filter(payment -> !payment.isByHand())
                .toList();
        if (open.isEmpty()) {
            return () -> null;
        }
        long sinceMillis = open.stream().mapToLong(Payment::sinceMillis).min().orElseThrow();
        String detail = "pending payments that no wallet is tracking: " + open.size()
                + ". They are not rebroadcast if a node drops them. Configure the wallet"
                + " that made them until they are confirmed, or stop the pool and use "
                + PAYOUT_RUN.command().coin(network).with("--wallet", "URL");
        return () -> !paysManually || clock.epochMillis() - sinceMillis > MEMPOOL_EXPIRY_MILLIS
                ? ComponentHealth.degraded("payments", detail)
                        .dueTo(
                                HealthCode.PAYMENTS_UNTRACKED,
                                "Configure the wallet that made them until they are confirmed, and " + Reload.advice()
                                        + ". Or stop the pool and use "
                                        + PAYOUT_RUN.command().coin(network).with("--wallet", "URL") + ".")
                : ComponentHealth.up("payments", detail);
    }

    /**
     * Reports and logs a coin that was removed from the settings while miners still have balances in it. Nothing pays
     * those balances, and only commands show them. Balances below the dust limit are no reason, because no payment could settle
     * them.
     *
     * @param coin a ledger that is not attached to the share pipeline yet
     */
    public static @Nullable ComponentHealth removedCoin(MergedBooks coin) {
        CoinSummary summary = CoinSummary.of(coin.books());
        long owed = summary.miners(Bucket.IMMATURE) + summary.miners(Bucket.PAYABLE) + summary.miners(Bucket.PAYING);
        if (summary.miners(Bucket.PAYING) <= 0 && !owesMoreThanDust(coin)) {
            return null;
        }
        String detail = "miners are owed " + Amount.toCoins(owed) + " " + CoinUnit.symbolOf(coin.ticker()) + ", and "
                + coin.chain() + " is no longer merge-mined; "
                + LEDGER_SHOW.command().coin(coin.ticker()) + " has their balances";
        String remedy = "Add the coin to 'merged' again until they are paid, and " + Reload.advice()
                + ". Or stop the pool and use "
                + PAYOUT_RUN.command().coin(coin.ticker()).with("--wallet", "URL") + " or "
                + PAYOUT_PAID.command().coin(coin.ticker()) + ". Lower the minimum payout to pay small balances.";
        LOG.warn("{}. {}", detail, remedy);
        return ComponentHealth.degraded("payments " + coin.ticker(), detail)
                .dueTo(HealthCode.COIN_REMOVED_WITH_BALANCES, remedy);
    }

    private static boolean owesMoreThanDust(MergedBooks coin) {
        long dust = Network.named(coin.chain())
                .map(chain -> chain.rules().fees().dust())
                .orElse(0L);
        Accounting accounting = coin.books();
        return IntStream.range(AccountTable.FIRST_MINER, accounting.accounts().size())
                .filter(accounting.accounts()::isMiner)
                .mapToLong(account -> owed(accounting, account))
                .anyMatch(owed -> owed > 0 && owed >= dust);
    }

    private static long owed(Accounting accounting, int account) {
        return accounting.ledger().balance(account, Bucket.PAYABLE)
                + accounting.ledger().balance(account, Bucket.IMMATURE);
    }
}
