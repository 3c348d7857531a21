package io.otedama.pool.data;

import io.otedama.error.ConfigurationException;
import io.otedama.error.JournalException;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.Json;
import io.otedama.pool.console.PoolCommand;
import io.otedama.pool.console.ReadingCommand;
import io.otedama.pool.console.ReplayProgress;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.settings.PoolLocation;
import io.otedama.storage.journal.JournalCopy;
import io.otedama.storage.journal.JournalReader;
import io.otedama.storage.journal.NioDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The {@code restore} command: creates a data directory from a backup. */
@Command(
        name = "restore",
        description = "Restores the newest backup into a new or empty data directory, and verifies it. The backup"
                + " is not changed.",
        footer = {
            "",
            "Prints 'restore: records=N files=F bytes=B'. Exit code 0 on success, 1 if the restore was"
                    + " interrupted, 2 if the backup cannot be read or the directory is in use."
        })
public final class RestoreCommand extends PoolCommand implements ReadingCommand {
    /**
     * The name of the journal directory until the restore is complete. A pool started without a journal would create a
     * new, empty ledger.
     */
    private static final String UNFINISHED_JOURNAL = "journal.new";

    @Parameters(index = "0", paramLabel = "BACKUP", description = "The target directory of the backup command.")
    private Path backup = Path.of("");

    @Mixin
    private final PoolLocation location = new PoolLocation();

    @Mixin
    private final BackupKey key = new BackupKey();

    @Override
    public Integer call() {
        try {
            Path data = location.data();
            NioDisk from = BackupFolder.resolve(key.disk(backup));
            requireEmpty(data);
            restore(from, data);
            return ExitCode.OK;
        } catch (JournalException e) {
            return fail(ExitCode.UNREADABLE, e.getMessage());
        } catch (IOException e) {
            return fail(
                    ExitCode.FAILURE, "the restore failed: " + e + ". Fix that and run the command again to resume");
        }
    }

    private static void requireEmpty(Path data) throws IOException {
        new NioDisk(data).makeDirectory();
        if (Files.exists(data.resolve(UNFINISHED_JOURNAL))) {
            return;
        }
        try (Stream<Path> files = Files.list(data)) {
            Optional<Path> first =
                    files.filter(file -> !FileTree.belongsToVolume(file)).min(Comparator.naturalOrder());
            if (first.isPresent()) {
                throw new ConfigurationException(
                        "--data",
                        data + " is not empty: it contains " + first.get().getFileName(),
                        "Name a new directory. To replace this one, stop its pool and rename it first, or move its contents away if it is a mount point");
            }
        }
    }

    private void restore(NioDisk from, Path data) throws IOException {
        NioDisk target = new NioDisk(data);
        JournalCopy records = new JournalCopy(BackupFolder.journal(from), target.below(UNFINISHED_JOURNAL), null);
        FileTree files = new FileTree(from, target, null);
        try (JournalReader journal = JournalReader.open(BackupFolder.journal(from))) {
            records.copyAll(new ReplayProgress(output(), journal.lastSequence()));
        }
        files.copy(name -> !name.startsWith(DataDirectory.JOURNAL.in(Path.of(""))));
        Files.move(data.resolve(UNFINISHED_JOURNAL), DataDirectory.JOURNAL.in(data), StandardCopyOption.ATOMIC_MOVE);
        output().printResult("restore: " + Json.pairs(BackupCommand.Copied.of(records, files)));
        if (DataDirectory.mayBeRegional(data)) {
            output().printMessage(
                            "if this is a regional server, stop the original and start it on " + data
                                    + ". The main pool keeps the shares that it has booked, and reports any that may be lost. The following notes apply to other pools");
        }
        output().printMessage("make sure that the original pool is no longer running, then start the pool on " + data
                + ". It holds payouts until every wallet transaction that its ledger lacks is booked or"
                + " ignored");
        output().printMessage("transfers to the payout addresses of named accounts, if there are any, are suspended:"
                + " the backup may list an address that was since replaced. Repeat the account changes that it lacks,"
                + " then run 'account resume'");
    }
}
