package io.otedama.pool.data.account;

import static io.otedama.gateway.csv.AccountNotation.addresses;
import static io.otedama.gateway.csv.AccountNotation.fee;
import static io.otedama.gateway.csv.AccountNotation.word;

import io.otedama.account.Account;
import io.otedama.account.RegisteredAccount;
import io.otedama.chain.CoinUnit;
import io.otedama.pool.console.TextTable;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.TreeMap;

/** Formats an account's settings for people, in the notation of the options that set them. */
final class AccountText {
    private AccountText() {}

    /** Returns a table with one row for each setting. */
    static TextTable table(RegisteredAccount account, long nowMillis) {
        Account settings = account.settings();
        TextTable table = new TextTable("account", settings.name());
        table.row("version", settings.version());
        table.row("status", status(settings));
        table.row("fee", fee(settings));
        table.row("schedule", word(settings.schedule()));
        table.row("watcher link", account.watcherHash().isEmpty() ? "no" : "yes");
        table.row("owner's link", account.owner().linkHash().isEmpty() ? "no" : "yes");
        new TreeMap<>(settings.payouts()).forEach((ticker, payout) -> {
            if (!payout.payTo().isEmpty()) {
                table.row(ticker + " pay to", addresses(payout.payTo()));
            }
            if (payout.threshold() != null) {
                table.row(ticker + " threshold", CoinUnit.ofTicker(ticker).format(payout.threshold()));
            }
        });
        new TreeMap<>(account.pendingChanges(nowMillis)).forEach((ticker, change) -> {
            Instant end = Instant.ofEpochMilli(change.effectiveMillis()).truncatedTo(ChronoUnit.SECONDS);
            table.row(ticker + " delayed until", end);
            if (account.awaitsWarning(ticker)) {
                table.row(
                        ticker + " also waits for",
                        "the warning to the customer's contacts, or an approval. A late warning restarts the delay");
            }
            table.row(ticker + (change.reversible() ? " previously" : " in the backup"), addresses(change.previous()));
        });
        return table;
    }

    static String status(Account account) {
        return (account.closed() ? "closed" : "open") + (account.held() ? ", held" : "");
    }
}
