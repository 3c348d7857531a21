package io.otedama.pool.data;

import io.otedama.error.ConfigurationException;
import io.otedama.error.JournalException;
import io.otedama.internal.Directories;
import io.otedama.internal.Plurals;
import io.otedama.pool.backup.BackupStore;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.PoolCommand;
import io.otedama.pool.console.ReadingCommand;
import io.otedama.pool.settings.BackupSettings;
import io.otedama.pool.settings.PoolLocation;
import io.otedama.storage.backup.DirectoryTarget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code restore} command: creates a data directory from a backup. */
@Command(
        name = "restore",
        description = "Restores a continuous backup, or the newest copy that the backup command has made, into a new or"
                + " empty data directory, and verifies it. The backup is not changed.",
        footer = {
            "",
            "The key and the S3 credentials of a continuous backup come from the settings.",
            "",
            "Prints 'restore: records=N files=F bytes=B', and for a continuous backup also 'time=T complete=true',"
                    + " followed by 'stale=true' if that time is over an hour ago. Exit code 0 on success, 1 if the restore"
                    + " was interrupted or --verify finds a stale backup, 2 if the backup cannot be read or"
                    + " the directory is in use.",
            "",
            "Examples:",
            "  restore",
            "  restore --verify",
            "",
            "Manual: docs/runbooks/restore.md"
        })
public final class RestoreCommand extends PoolCommand implements ReadingCommand, PoolLocation.DataOnDemand {

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "BACKUP",
            description = "A backup's directory, or s3://BUCKET/PREFIX. Default: backup.to in the settings.")
    private @Nullable String backup;

    @Option(
            names = "--partial",
            description = "If a continuous backup is damaged, restore what precedes the damage, as an old copy."
                    + " Cannot be combined with --verify.")
    private boolean allowsPartial;

    @Option(
            names = "--verify",
            description = "Test the backup: restore into a temporary directory, and remove it again. Needs no"
                    + " --data. Any damage gives exit code 2, even in files that a restore skips.")
    private boolean onlyVerifies;

    @Mixin
    private final PoolLocation location = new PoolLocation();

    @Mixin
    private final BackupKey key = new BackupKey();

    /** @param isStale whether it is a continuous backup that has stopped */
    record Outcome(boolean isOldCopy, boolean isStale, int skippedFiles) {}

    @Override
    public Integer call() {
        try {
            if (onlyVerifies) {
                return verify();
            }
            restore(location.dataToChange());
            return ExitCode.OK;
        } catch (JournalException e) {
            return fail(ExitCode.UNREADABLE, e.getMessage());
        } catch (IOException e) {
            return fail(
                    ExitCode.FAILURE,
                    "the restore failed: " + BackupStore.explain(e) + ". Fix that and run the command again to resume");
        }
    }

    private int verify() throws IOException {
        if (allowsPartial) {
            throw new ConfigurationException("--partial", "cannot be combined with --verify", "Remove one of them");
        }
        location.loadChains();
        Path temporary = Files.createTempDirectory("otedama-restore");
        try {
            Outcome outcome = restoreAnyKind(temporary);
            if (outcome.skippedFiles() > 0) {
                return fail(
                        ExitCode.UNREADABLE,
                        "the backup is damaged: a restore returns the ledger, but skips "
                                + Plurals.count(outcome.skippedFiles(), "file"));
            }
            if (outcome.isStale()) {
                return fail(ExitCode.FAILURE, "the backup is stale, and would be restored as an old copy");
            }
            output().printMessage("the backup can be restored");
            return ExitCode.OK;
        } finally {
            Directories.delete(temporary);
        }
    }

    private void restore(Path data) throws IOException {
        if (!restoreAnyKind(data).isOldCopy()) {
            output().printMessage("start the pool on " + data
                    + " within an hour of that record, or it counts as an old copy"
                    + ". It takes the backup over, so make sure that the original pool has stopped");
        } else {
            OldCopySteps.print(data, output());
        }
    }

    private Outcome restoreAnyKind(Path data) throws IOException {
        Path directory = backup == null || BackupSettings.isS3(backup) ? null : Path.of(backup);
        if (directory != null && !hasContinuousBackup(directory)) {
            return new OldCopyRestore(BackupFolder.resolve(key.disk(directory)), output()).into(data);
        }

        BackupSettings settings = location.backupToRestore(backup, key.fromOption());
        if (!settings.hasTarget()) {
            throw new ConfigurationException(
                    "BACKUP", "is missing", "Name the backup, or settings that have backup.to with --config");
        }
        try (BackupStore store = new BackupStore(settings.openTarget(), settings.keyBytes())) {
            if (!store.hasBackup()) {
                throw new ConfigurationException(
                        "BACKUP",
                        "there is no backup in " + store.location(),
                        "Check the name, and that its disk is mounted");
            }
            return new ContinuousRestore(store, allowsPartial, output()).into(data);
        }
    }

    private static boolean hasContinuousBackup(Path directory) throws IOException {
        try (BackupStore store = new BackupStore(new DirectoryTarget(directory), null)) {
            return BackupStore.isDirectory(directory) && store.hasBackup();
        }
    }
}
