package io.otedama.pool.data;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.otedama.OfflineLedger;
import io.otedama.OfflineLedger.Balance;
import io.otedama.chain.CoinUnit;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.TextTable;
import io.otedama.storage.journal.JournalReader;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The {@code ledger show} command: prints account balances. */
@Command(
        name = "show",
        description = "Shows the balance of one address, or of every account.",
        footer = {
            "",
            "'immature' is credited for blocks that are not mature yet, 'payable' is owed, including"
                    + " unconfirmed payments, and 'paid' has been received. Tables are in coins; --json is in base"
                    + " units. The ledger uses double-entry bookkeeping: all money comes from the account 'chain',"
                    + " whose balance is therefore the negative of the sum of all other accounts."
        })
public final class LedgerShowCommand extends LedgerDataCommand {
    @Parameters(arity = "0..1", paramLabel = "ADDRESS", description = "Default: every account.")
    private @Nullable String address;

    @Override
    protected int ask(JournalReader journal) {
        OfflineLedger ledger = books(journal);
        if (address == null) {
            show(ledger, ledger.balances());
        } else {
            show(ledger, account(ledger, address));
        }
        return ExitCode.OK;
    }

    private void show(OfflineLedger ledger, String account) {
        Balance balance = ledger.balance(account).orElse(null);
        if (balance == null) {
            output().note("there is no account " + account + " up to record " + ledger.sequence());
            balance = new Balance(account, true, 0, 0, 0, 0);
        }
        if (isJson()) {
            output().json(new One(account, unit(ledger), Amounts.of(balance, ledger), ledger.sequence()));
        } else {
            show(ledger, List.of(balance));
        }
    }

    private void show(OfflineLedger ledger, List<Balance> balances) {
        List<Row> rows = balances.stream()
                .map(one -> new Row(one.account(), one.miner(), Amounts.of(one, ledger)))
                .toList();
        if (isJson()) {
            output().json(new All(unit(ledger), ledger.sequence(), rows));
            return;
        }
        CoinUnit coins = coinUnit(ledger);
        TextTable table = new TextTable("account", ">immature", ">payable", ">paid");
        for (Row row : rows) {
            table.row(
                    row.account,
                    coins.format(row.amounts.immature),
                    coins.format(row.amounts.payable),
                    coins.format(row.amounts.paid));
        }
        output().table(table);
        rows.stream()
                .filter(row -> row.amounts.advance > 0)
                .forEach(row -> output().note(row.account + " has an advance of " + coins.format(row.amounts.advance)
                        + ", which coinbases paid beyond its balance and its next earnings repay"));
    }

    private record One(
            String address, String unit, @JsonUnwrapped Amounts amounts, long sequence) {}

    private record All(String unit, long sequence, List<Row> accounts) {}

    private record Row(
            String account, boolean miner, @JsonUnwrapped Amounts amounts) {}

    /**
     * One account's balances.
     *
     * @param payable includes pending payments
     * @param advance the part of {@code paid} that the account has yet to earn
     */
    private record Amounts(
            long immature,
            long payable,
            long paid,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) long advance) {
        static Amounts of(Balance balance, OfflineLedger ledger) {
            return new Amounts(
                    balance.immature(),
                    Math.addExact(balance.payable(), balance.paying()),
                    balance.paid(),
                    ledger.advance(balance.account()));
        }
    }
}
