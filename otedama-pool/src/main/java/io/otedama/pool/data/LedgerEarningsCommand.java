package io.otedama.pool.data;

import io.otedama.EarningsReport;
import io.otedama.OfflineCoin;
import io.otedama.OfflineTreasury;
import io.otedama.chain.CoinUnit;
import io.otedama.chain.Network;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.ReadingCommand;
import io.otedama.pool.console.TextTable;
import io.otedama.storage.journal.JournalReader;
import java.time.Instant;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The {@code ledger earnings} command: what upstream pools have paid, and what they have yet to pay for. */
@Command(
        name = "earnings",
        description = "Lists the earnings accounts of upstream pools, their unsettled days, and their payments.",
        footer = {"", "Tables are in coins; --json is in base units.", "", "Manual: docs/guides/upstream-earnings.md"})
public final class LedgerEarningsCommand extends DataCommand implements ReadingCommand {
    @Mixin
    private final CoinOption coinOption = new CoinOption();

    @Override
    protected boolean needsBalances() {
        return true;
    }

    @Override
    protected int read(JournalReader journal) {
        OfflineCoin coin = coinOption.find(journal, snapshots());
        Network chain = coin.requireNetwork(journal, snapshots());
        OfflineTreasury treasury = new OfflineTreasury(chain, snapshots(), progress(journal));
        if (isJson()) { // Only this has the deadlines, which depend on the settings.
            long minimumPayout = location().payments(coin, chain).threshold();
            output().json(treasury.earnings(journal, minimumPayout));
            return ExitCode.OK;
        }
        EarningsReport report = treasury.earnings(journal);
        output().printResult("earnings: accounts=" + report.accounts().size() + " receipts="
                + report.receipts().size() + " unassigned=" + report.unassigned());
        CoinUnit unit = CoinUnit.of(chain);
        printAccounts(report, unit);
        printReceipts(report, unit);
        return ExitCode.OK;
    }

    private void printAccounts(EarningsReport report, CoinUnit unit) {
        TextTable accounts = new TextTable("earnings account", "pays", ">unsettled", ">shared", ">yield");
        TextTable days = new TextTable("earnings account", "unsettled day", ">expected value");
        for (EarningsReport.Account account : report.accounts()) {
            Double ratio = account.yieldRatio();
            accounts.row(
                    account.address(),
                    account.pays(),
                    unit.format(account.unsettled()),
                    unit.format(account.shared()),
                    ratio == null ? "-" : String.format(Locale.ROOT, "%.1f%%", ratio * 100));
            account.unsettledDays()
                    .forEach(day -> days.row(account.address(), day.date(), unit.format(day.expected())));
        }
        output().table(accounts);
        output().table(days);
    }

    private void printReceipts(EarningsReport report, CoinUnit unit) {
        TextTable receipts = new TextTable("txid", "earnings account", "block time", ">amount", "shared");
        for (EarningsReport.Receipt receipt : report.receipts()) {
            receipts.row(
                    receipt.txid(),
                    receipt.address(),
                    Instant.ofEpochMilli(receipt.blockMillis()).toString(),
                    unit.format(receipt.amount()),
                    receipt.shared() ? "yes" : receipt.movedOut() ? "moved" : "no");
        }
        output().table(receipts);
    }
}
