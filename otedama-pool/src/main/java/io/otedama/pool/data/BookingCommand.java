package io.otedama.pool.data;

import io.otedama.error.ConfigurationException;
import io.otedama.pool.input.Problems;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.spi.LedgerStore;
import io.otedama.storage.journal.JournalReader;
import java.util.Set;
import java.util.function.LongConsumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * The base class of the {@code ledger} commands that make a manual accounting entry, such as a correction or a
 * withdrawal. They append the entry to the journal with the operator's reason, or only show its effect with {@code
 * --dry-run}.
 */
abstract class BookingCommand extends StoppedPoolCommand {
    @Option(
            names = "--reason",
            paramLabel = "TEXT",
            required = true,
            description = "The reason for this ledger entry, which is recorded in the journal.")
    private String reason = "";

    @Option(names = "--dry-run", description = "Shows the effect and changes nothing. Works while the pool is running.")
    private boolean dryRun;

    @Override
    protected final int run() {
        try {
            return dryRun ? preview() : super.run();
        } catch (ConfigurationException e) {
            throw Problems.renamed(
                    e, key -> Set.of("from", "to", "amount", "reason").contains(key) ? "--" + key : key);
        }
    }

    private int preview() {
        try (LedgerStore snapshots = snapshots();
                JournalReader journal = JournalReader.open(DataDirectory.existingJournal(data()))) {
            return preview(journal, snapshots, progress(journal));
        }
    }

    /** Prints what {@link #write} would do, and returns the exit code. */
    protected abstract int preview(JournalReader journal, LedgerStore snapshots, LongConsumer progress);

    protected final String reason() {
        return reason;
    }

    @Override
    protected final String instead() {
        return "ask the running pool, POST /api/v1/admin/ledger/"
                + getClass().getAnnotation(Command.class).name() + ", or stop it first";
    }
}
