package io.otedama.pool.data.account;

import io.otedama.OfflineLedger;
import io.otedama.account.Account;
import io.otedama.account.RegisteredAccount;
import io.otedama.chain.CoinUnit;
import io.otedama.gateway.csv.AccountNotation;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.TextTable;
import io.otedama.pool.data.LedgerDataCommand;
import io.otedama.spi.PoolClock;
import io.otedama.storage.journal.JournalReader;
import picocli.CommandLine.Command;

/** The {@code account list} command. */
@Command(
        name = "list",
        description = "Lists the registered accounts in name order, with their balances in one coin.",
        footer = {"", "The table is in coins. --json prints one account per line, in base units."})
final class AccountListCommand extends LedgerDataCommand {
    @Override
    protected int execute(JournalReader journal) {
        OfflineLedger ledger = loadLedger(journal);
        long now = PoolClock.system().epochMillis();
        if (isJson()) {
            ledger.customers().all().forEach(account -> output().json(AccountBalance.of(account, ledger, now)));
        } else {
            output().table(table(ledger, now));
        }
        return ExitCode.OK;
    }

    private TextTable table(OfflineLedger ledger, long nowMillis) {
        String ticker =
                coin().network(ledger).map(chain -> chain.rules().ticker()).orElse("");
        CoinUnit unit = coinUnit(ledger);
        TextTable table = new TextTable("account", "status", ">fee", "schedule", ">immature", ">payable", "pay to");
        for (RegisteredAccount account : ledger.customers().all()) {
            Account settings = account.settings();
            AccountBalance balance = AccountBalance.of(account, ledger, nowMillis);
            table.row(
                    settings.name(),
                    AccountText.status(settings)
                            + (account.pendingChange(ticker, nowMillis).isPresent() ? ", delayed" : ""),
                    AccountNotation.fee(settings),
                    AccountNotation.word(settings.schedule()),
                    unit.format(balance.immature()),
                    unit.format(balance.payable()),
                    account.isAddress()
                            ? "itself"
                            : AccountNotation.addresses(settings.payout(ticker).payTo()));
        }
        return table;
    }
}
