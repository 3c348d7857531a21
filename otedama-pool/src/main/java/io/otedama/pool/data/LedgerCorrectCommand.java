package io.otedama.pool.data;

import io.otedama.Correction;
import io.otedama.CorrectionReport;
import io.otedama.chain.CoinUnit;
import io.otedama.chain.Network;
import io.otedama.gateway.route.LedgerRoutes;
import io.otedama.operator.CorrectionAction;
import io.otedama.operator.OperatorAction;
import io.otedama.pool.console.TextTable;
import io.otedama.pool.data.text.AlreadyPaidText;
import io.otedama.pool.input.AmountOption;
import io.otedama.pool.input.WrittenAmount;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code ledger correct} command: moves a balance between two accounts. */
@Command(
        name = "correct",
        description = "Moves a balance from one of the pool's own accounts, or from an account that cannot be "
                + "paid, to another account.",
        footer = {
            "",
            "Preview it with --dry-run. Exit code 1 when balances or payments do not allow it.",
            "",
            "Example:",
            "  ledger correct --from pool:fee --to alice --amount 0.01BTC --reason outage",
            "",
            "Manual: docs/guides/treasury.md#correct-a-balance"
        })
public final class LedgerCorrectCommand extends BookingCommand<CorrectionReport> {
    @Option(
            names = "--from",
            paramLabel = "ACCOUNT",
            required = true,
            description =
                    "The account to debit: pool:reserve, another of the pool's own accounts, a named account that is on hold, an account that cannot be paid, an account that was credited twice, or an address whose unpaid transfer is returned.")
    private String from = "";

    @Option(
            names = "--to",
            paramLabel = "ACCOUNT",
            required = true,
            description =
                    "The account to credit: a miner's address, a named account, or one of the pool's own accounts.")
    private String to = "";

    @Option(
            names = "--amount",
            converter = AmountOption.class,
            paramLabel = "AMOUNT",
            description = "The amount; by default, the whole transferable balance." + WrittenAmount.HELP)
    private @Nullable WrittenAmount amount;

    @Option(
            names = "--reference",
            paramLabel = "TEXT",
            description = "A key of your own. Repeating a correction with the same key moves nothing.")
    private @Nullable String reference;

    @Mixin
    private final AdditionalOption additional = new AdditionalOption();

    public LedgerCorrectCommand() {
        super(CorrectionReport.class);
    }

    @Override
    protected OperatorAction<CorrectionReport> action(Network chain) {
        Long units = amount == null ? null : amount.on(chain, "--amount");
        return new CorrectionAction(new Correction(from, to, units, reason(), additional.isSet(), reference));
    }

    @Override
    protected void print(CorrectionReport report, Network chain) {
        if (isJson()) {
            output().json(LedgerRoutes.CorrectionResponse.of(report));
            return;
        }
        CoinUnit unit = CoinUnit.of(chain);
        TextTable table = new TextTable("account", ">before", ">after", ">immature");
        row(table, unit, report.from());
        row(table, unit, report.to());
        output().table(table);
        output().printResult("correction: amount=" + report.amount() + " record="
                + (report.record() == 0 ? "none" : report.record()) + " alreadyPaid=" + report.alreadyPaid());
        if (report.repeated()) {
            output().printMessage("nothing was moved: record " + report.record() + " has the same reference");
        }
        AlreadyPaidText.print(output(), report.alreadyPaid(), unit);
    }

    private static void row(TextTable table, CoinUnit unit, CorrectionReport.Side side) {
        table.row(side.account(), unit.format(side.before()), unit.format(side.after()), unit.format(side.immature()));
    }
}
