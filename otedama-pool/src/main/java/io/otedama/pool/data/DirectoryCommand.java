package io.otedama.pool.data;

import io.otedama.error.JournalException;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.Json;
import io.otedama.pool.console.PoolCommand;
import io.otedama.pool.console.ReplayProgress;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.settings.PoolLocation;
import io.otedama.spi.LedgerStore;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalReader;
import io.otedama.storage.snapshot.FileLedgerStore;
import java.nio.file.Path;
import java.util.function.LongConsumer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The base of commands that work on a data directory. It provides {@code --config}, {@code --data} and {@code --json},
 * and exits with code 2 if the journal is unreadable or in use.
 */
public abstract class DirectoryCommand extends PoolCommand {
    @Mixin
    private final PoolLocation location = new PoolLocation();

    @Option(names = "--json", description = "Prints JSON.")
    private boolean json;

    @Override
    public final Integer call() {
        try {
            return run();
        } catch (JournalException e) {
            return fail(ExitCode.UNREADABLE, e.getMessage());
        }
    }

    /** The data directory. */
    protected final Path data() {
        return location.data();
    }

    /** The settings of the pool. */
    protected final PoolLocation location() {
        return location;
    }

    /** True when the result is for machines. */
    protected final boolean isJson() {
        return json;
    }

    /** True while a pool runs in this data directory. */
    protected final boolean isInUse() {
        return FileJournal.isInUse(DataDirectory.JOURNAL.in(data()));
    }

    /**
     * What a running pool writes, no command writes beside it.
     *
     * @param instead what to do about the running pool
     * @throws JournalException when a pool runs there
     */
    protected final void requireStopped(String instead) {
        if (isInUse()) {
            throw new JournalException("journal " + DataDirectory.JOURNAL.in(data()) + " is in use: " + instead);
        }
    }

    /** The snapshots beside the journal; there may be none. */
    protected final LedgerStore snapshots() {
        return FileLedgerStore.open(DataDirectory.SNAPSHOTS.in(data()));
    }

    /** Shows how far a reading of this journal is. */
    protected final LongConsumer progress(JournalReader journal) {
        return new ReplayProgress(output(), journal.lastSequence());
    }

    /** One line {@code head: a=1 b=2} of a record or a map; for machines the object itself. */
    protected final void report(String head, Object fields) {
        output().contract(json ? Json.line(fields) : head + ": " + Json.pairs(fields));
    }

    /**
     * Does the work and returns the exit code.
     *
     * @throws JournalException when something cannot be read, or a pool runs there that must not
     */
    protected abstract int run();
}
