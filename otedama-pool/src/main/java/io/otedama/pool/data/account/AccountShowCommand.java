package io.otedama.pool.data.account;

import static io.otedama.operation.Operation.ACCOUNT_LIST;

import io.otedama.OfflineLedger;
import io.otedama.account.RegisteredAccount;
import io.otedama.chain.CoinUnit;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.TextTable;
import io.otedama.pool.data.LedgerDataCommand;
import io.otedama.spi.PoolClock;
import io.otedama.storage.journal.JournalReader;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The {@code account show} command. */
@Command(
        name = "show",
        description = "Shows an account's settings for all coins, and its balances in one.",
        footer = {"", "The table is in coins; --json is in base units. Exit code 1 if there is no such account."})
final class AccountShowCommand extends LedgerDataCommand {
    @Parameters(paramLabel = "NAME", description = "The account's name or address.")
    private String name = "";

    @Override
    protected int execute(JournalReader journal) {
        OfflineLedger ledger = loadLedger(journal);
        RegisteredAccount account = ledger.customers().find(canonicalAccount(ledger, name));
        if (account == null) {
            return fail(
                    ExitCode.FAILURE,
                    "there is no account '" + name + "'. " + suggest(ACCOUNT_LIST.command())
                            + " shows the registered ones");
        }
        long now = PoolClock.system().epochMillis();
        AccountBalance balance = AccountBalance.of(account, ledger, now);
        if (isJson()) {
            output().json(balance);
            return ExitCode.OK;
        }
        CoinUnit unit = coinUnit(ledger);
        String prefix = coin().network(ledger)
                .map(chain -> chain.rules().ticker() + " ")
                .orElse("");
        TextTable table = AccountText.table(account, now);
        table.row(prefix + "immature", unit.format(balance.immature()));
        table.row(prefix + "payable", unit.format(balance.payable()));
        if (account.isAddress()) {
            table.row(prefix + "paid", unit.format(balance.paid()));
        } else {
            table.row(prefix + "transferred", unit.format(balance.transferred()));
            table.row(prefix + "settled", unit.format(balance.settled()));
        }
        output().table(table);
        return ExitCode.OK;
    }
}
