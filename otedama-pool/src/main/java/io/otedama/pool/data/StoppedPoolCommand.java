package io.otedama.pool.data;

import io.otedama.pool.backup.BackedUpJournal;
import io.otedama.pool.backup.ContinuousBackup.Writer;
import io.otedama.pool.console.ReplayProgress;
import io.otedama.pool.settings.BackupSettings;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.spi.LedgerStore;
import io.otedama.spi.ShareJournal;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import java.nio.file.Path;
import java.util.function.LongConsumer;
import picocli.CommandLine.Mixin;

/** The base of commands that append to the journal of a stopped pool, for one of its coins. */
public abstract class StoppedPoolCommand extends DirectoryCommand {
    /** Selects the coin whose ledger the command writes to. */
    @Mixin
    protected final CoinOption coin = new CoinOption();

    @Override
    protected boolean needsBalances() {
        return true;
    }

    @Override
    protected int run() {
        Path journalDirectory = DataDirectory.existingJournal(data());
        requireStopped(runningPoolRemedy());
        DataDirectory.requireStandalone(data());
        BackupSettings backup = location().backup();
        try (FileJournal file = FileJournal.open(journalDirectory, JournalConfig.defaults());
                ShareJournal journal = BackedUpJournal.of(file, backup, data(), Writer.COMMAND);
                LedgerStore snapshots = snapshots()) {
            LongConsumer progress = new ReplayProgress(output(), journal.durableSequence());
            return recordingActivity(() -> write(journal, snapshots, progress));
        }
    }

    /** Returns what the user should do if a pool is running in the data directory. */
    protected String runningPoolRemedy() {
        return "stop that pool first";
    }

    /** Runs the command on the writable journal and returns the exit code. */
    protected abstract int write(ShareJournal journal, LedgerStore snapshots, LongConsumer progress);
}
