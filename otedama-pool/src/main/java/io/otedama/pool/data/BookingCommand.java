package io.otedama.pool.data;

import io.otedama.error.ConfigurationException;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.input.Problems;
import io.otedama.pool.request.RequestSender;
import java.util.Set;
import picocli.CommandLine.Option;

/**
 * The base class of the {@code ledger} commands that make a manual accounting entry, such as a correction or a
 * withdrawal. They append the entry to the journal with the operator's reason, or only show its effect with {@code
 * --dry-run}.
 */
abstract class BookingCommand<R> extends ActionCommand<R> {
    @Option(
            names = "--reason",
            paramLabel = "TEXT",
            required = true,
            description = "The reason for this ledger entry, which is recorded in the journal. One line of at most"
                    + " 500 characters.")
    private String reason = "";

    @Option(names = "--dry-run", description = "Shows the effect and changes nothing.")
    private boolean dryRun;

    BookingCommand(Class<R> reportType) {
        super(reportType);
    }

    @Override
    protected final int run() {
        try {
            return dryRun ? dryRun() : super.run();
        } catch (ConfigurationException e) {
            throw Problems.renamed(
                    e, key -> Set.of("from", "to", "amount", "reason").contains(key) ? "--" + key : key);
        }
    }

    /** A running pool would carry out the command, and it knows more of its wallet and nodes than this process can. */
    private int dryRun() {
        return isInUse() && new RequestSender(data()).maySend() && askPool(true) ? ExitCode.OK : preview();
    }

    protected final String reason() {
        return reason;
    }
}
