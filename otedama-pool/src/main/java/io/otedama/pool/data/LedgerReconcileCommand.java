package io.otedama.pool.data;

import static io.otedama.operation.Operation.LEDGER_RECONCILE;

import io.otedama.Reconciliation;
import io.otedama.Reconciliation.Edits;
import io.otedama.chain.Network;
import io.otedama.error.ConfigurationException;
import io.otedama.operation.PrintedCommand;
import io.otedama.operator.OperatorAction;
import io.otedama.operator.ReconcileAction;
import io.otedama.operator.ReconcileAction.Report;
import io.otedama.pool.data.text.SheetText;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code ledger reconcile} command: shows, exports and approves the sheet that reconciles a restored ledger. */
@Command(
        name = "reconcile",
        description =
                "Shows the sheet that reconciles a restored ledger with the wallet: what each account had, was paid,"
                        + " and is proposed. With --approve, books it. The pool must be running.",
        footer = {
            "",
            "To change the sheet, write it with --csv, fill these cells in coins, and give the file to --edits:",
            "  account line      correction, or part in place of the proposed one",
            "  transaction line  kind (payment, withdrawal, transfer, ignore, later), account",
            "  address line      account, and its amount or the word rest",
            "  payment line      add one with txid, account and amount",
            "",
            "An empty cell or a deleted line keeps the proposal. Each merge-mined coin has its own sheet; select it with"
                    + " --coin.",
            "",
            "Examples:",
            "  ledger reconcile --csv sheet.csv",
            "  ledger reconcile --edits sheet.csv",
            "  ledger reconcile --edits sheet.csv --approve ID",
            "",
            "Manual: docs/appendix/old-copies.md#restore-an-old-copy"
        })
public final class LedgerReconcileCommand extends ActionCommand<Report> {

    @Option(
            names = "--csv",
            paramLabel = "FILE",
            description = "Also writes the whole sheet to this file, for a spreadsheet. The terminal shows only the"
                    + " 40 largest entries of each list. An existing file is replaced only if it is a sheet and"
                    + " none of its edits would be lost.")
    private @Nullable Path csv;

    @Option(
            names = "--edits",
            paramLabel = "FILE",
            description = "Applies the edits in a file that --csv wrote. Give it again with --approve. The file may"
                    + " have up to 64 MiB. A change in a read-only cell is rejected.")
    private @Nullable Path editsFile;

    @Option(
            names = "--approve",
            paramLabel = "ID",
            description = "Books exactly the sheet that was shown with this id, which closes the restore and ends"
                    + " its hold on payouts. Repeating it books nothing.")
    private @Nullable String approve;

    public LedgerReconcileCommand() {
        super(Report.class);
    }

    @Override
    protected int run() {
        if (approve == null) {
            return previewOnPool();
        }
        if (csv != null) {
            throw new ConfigurationException(
                    "--csv", "cannot be combined with --approve", "To approve an edited file, name it with --edits");
        }
        return super.run();
    }

    @Override
    protected OperatorAction<Report> action(Network chain) {
        Edits edits = editsFile == null ? Edits.NONE : SheetFile.read(editsFile, chain, output()::printWarning);
        if (csv != null) {
            SheetFile.requireReplaceable(csv, edits, chain);
        }
        return new ReconcileAction(
                edits, Objects.requireNonNullElse(approve, "").strip());
    }

    @Override
    protected void print(Report report, Network chain) {
        Reconciliation sheet = report.sheet();
        if (sheet != null && csv != null) {
            SheetFile.write(csv, sheet, chain);
        }
        if (isJson()) {
            output().json(report);
        } else if (approve != null) {
            output().printResult("reconcile: sheet=" + approve.strip() + " record=" + report.record());
            output().printMessage(
                            sheet == null
                                    ? "this sheet was already approved"
                                    : "the sheet is booked, and the restore is closed");
        } else if (sheet == null) {
            output().printResult("reconcile: sheet=none");
            output().printMessage(
                            "there is nothing to reconcile" + (csv == null ? "" : ", so " + csv + " was not written"));
        } else {
            SheetText.lines(sheet, chain).forEach(output()::printResult);
            output().printResult("");
            printNextStep(sheet);
        }
    }

    private void printNextStep(Reconciliation sheet) {
        if (csv != null) {
            output().printResult("The sheet was written to " + csv + ". Edits in it count only with --edits "
                    + PrintedCommand.quote(csv.toString()) + ".");
        }
        if (!sheet.id().isEmpty()) {
            output().printResult("Nothing is booked yet. To book exactly this sheet:");
            output().printResult("  " + repeated().with("--approve", sheet.id()).line());
        } else if (!sheet.waitsFor().isEmpty()) {
            output().printResult("The sheet cannot be approved yet. Repeat this command later.");
        } else if (csv != null) {
            output().printResult("The sheet cannot be approved until you have edited those cells.");
        } else {
            output().printResult(
                            "The sheet cannot be approved yet. Write it with --csv FILE, edit those cells, and repeat"
                                    + " this command with --edits FILE.");
        }
    }

    private PrintedCommand repeated() {
        return withGiven(suggest(LEDGER_RECONCILE.command()), "--edits");
    }
}
