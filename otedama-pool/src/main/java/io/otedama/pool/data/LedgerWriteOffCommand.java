package io.otedama.pool.data;

import io.otedama.OfflineTreasury;
import io.otedama.WriteOff;
import io.otedama.chain.CoinUnit;
import io.otedama.chain.Network;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.TextTable;
import io.otedama.spi.LedgerStore;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalReader;
import java.util.Objects;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The {@code ledger write-off} command: settles days that an upstream pool will never pay for. */
@Command(
        name = "write-off",
        description = "Settles days that an upstream pool will never pay for, so that its later payments are matched"
                + " to later days. No balance changes. The pool must be stopped.",
        footer = {
            "",
            "'ledger earnings' lists the unsettled days. For a running pool use"
                    + " POST /api/v1/admin/ledger/write-off."
        })
public final class LedgerWriteOffCommand extends BookingCommand {
    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "ADDRESS",
            description = "The earnings account. Needed only if several have unsettled work on those days.")
    private @Nullable String address;

    @Mixin
    private final DayRangeOptions days = new DayRangeOptions();

    @Override
    protected int preview(JournalReader journal, LedgerStore snapshots, LongConsumer progress) {
        Network chain = coin.chain(journal, snapshots);
        return print(new OfflineTreasury(chain, snapshots, progress).preview(journal, writeOff()), chain);
    }

    @Override
    protected int write(FileJournal journal, LedgerStore snapshots, LongConsumer progress) {
        Network chain = coin.chain(journal, snapshots);
        return print(new OfflineTreasury(chain, snapshots, progress).writeOff(journal, writeOff()), chain);
    }

    private WriteOff writeOff() {
        return WriteOff.parse(address, days.from(), days.to(), reason());
    }

    private int print(WriteOff.Report report, Network chain) {
        if (isJson()) {
            output().json(report);
            return ExitCode.OK;
        }
        output().contract("write-off: address=" + report.address() + " days="
                + report.days().size() + " expected=" + report.expected() + " record="
                + Objects.toString(report.record(), "none"));
        CoinUnit unit = CoinUnit.of(chain);
        TextTable table = new TextTable("day", ">expected value");
        report.days().forEach(day -> table.row(day.date(), unit.format(day.expected())));
        output().table(table);
        return ExitCode.OK;
    }
}
