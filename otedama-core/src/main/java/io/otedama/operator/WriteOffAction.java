package io.otedama.operator;

import static io.otedama.operation.Operation.LEDGER_EARNINGS;

import io.otedama.EarningsReport;
import io.otedama.WriteOff;
import io.otedama.accounting.Accounting;
import io.otedama.activity.Details;
import io.otedama.chain.Network;
import io.otedama.error.PoolException;
import io.otedama.operation.Operation;
import io.otedama.spi.WriteOffRecord;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Collectors;

/** Writes off days of work that an upstream pool will never pay for. */
public record WriteOffAction(WriteOff writeOff) implements OperatorAction<WriteOff.Report> {
    @Override
    public Operation operation() {
        return Operation.LEDGER_WRITE_OFF;
    }

    @Override
    public String describeArguments(Network chain) {
        return new Details()
                .add("address", writeOff.address())
                .add("from", writeOff.from())
                .add("to", writeOff.to())
                .add("reason", writeOff.reason())
                .toString();
    }

    @Override
    public WriteOff.Report preview(CoinLedger ledger) {
        return ledger.gate().ask(this::check);
    }

    @Override
    public WriteOff.Report apply(CoinLedger ledger) {
        WriteOff.Report plan = preview(ledger);
        long record = ledger.write(WriteOffRecord.of(
                ledger.clock().epochMillis(),
                plan.address(),
                writeOff.from().toEpochDay(),
                writeOff.to().toEpochDay(),
                writeOff.reason()));
        return new WriteOff.Report(plan.address(), plan.expected(), plan.days(), record);
    }

    private WriteOff.Report check(Accounting accounting) {
        JournalFormat.require(accounting.tracksRestores(), "write-offs");
        String address = writeOff.address();
        List<WriteOff.Report> found = LedgerReports.earnings(accounting).accounts().stream()
                .filter(account -> address == null || address.equalsIgnoreCase(account.address()))
                .map(this::report)
                .filter(report -> !report.days().isEmpty())
                .toList();
        String range = " from " + writeOff.from() + " to " + writeOff.to();
        if (found.isEmpty()) {
            throw new PoolException(
                    "no unsettled work" + (address == null ? "" : " for " + address) + " is recorded" + range + ". "
                            + LEDGER_EARNINGS.command() + " lists the earnings accounts and their unsettled days");
        }
        if (found.size() > 1) {
            throw new PoolException("several earnings accounts have unsettled work" + range + ". Name one of these: "
                    + found.stream().map(WriteOff.Report::address).collect(Collectors.joining(", ")));
        }
        return found.get(0);
    }

    private WriteOff.Report report(EarningsReport.Account account) {
        List<EarningsReport.Day> days = account.unsettledDays().stream()
                .filter(day -> !LocalDate.parse(day.date()).isBefore(writeOff.from()))
                .filter(day -> !LocalDate.parse(day.date()).isAfter(writeOff.to()))
                .toList();
        long expected = days.stream().mapToLong(EarningsReport.Day::expected).sum();
        return new WriteOff.Report(account.address(), expected, days, null);
    }
}
