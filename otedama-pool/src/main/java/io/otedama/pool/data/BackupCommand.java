package io.otedama.pool.data;

import io.otedama.error.ConfigurationException;
import io.otedama.error.JournalException;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.ReadingCommand;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.storage.journal.JournalCopy;
import io.otedama.storage.journal.JournalReader;
import io.otedama.storage.journal.JournalSegment;
import io.otedama.storage.journal.NioDisk;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The {@code backup} command: makes an incremental, verified copy of a data directory. */
@Command(
        name = "backup",
        description = "Backs up the data directory of a running or stopped pool to another disk, and verifies the"
                + " copy. Later runs copy only what is new. The previous backup is kept until the new one is"
                + " complete.",
        footer = {
            "",
            "Prints 'backup: records=N files=F bytes=B': the last journal record, and what this run"
                    + " copied. Exit code 0 on success, 1 if the backup was interrupted, 2 if the journal cannot be"
                    + " read."
        })
public final class BackupCommand extends DataCommand implements ReadingCommand {
    private static final String TARGET = "TARGET";

    /**
     * File names that are never backed up, in any directory: files that a start recreates, files that belong to a
     * running process, and the admin key that is handed over only once.
     */
    private static final Pattern EXCLUDED_FILES = Pattern.compile(
            "store(-.*)?\\.db.*|reserve|LOCK|.*\\.(locks?|new|part)|" + Pattern.quote(DataDirectory.FIRST_ADMIN_KEY));

    @Parameters(index = "0", paramLabel = TARGET, description = "A directory used only for this pool's backups.")
    private Path target = Path.of("");

    @Mixin
    private final BackupKey key = new BackupKey();

    @Override
    protected int read(JournalReader journal) {
        Path data = data().toAbsolutePath();
        try {
            if (target.toAbsolutePath().normalize().startsWith(data.normalize())) {
                throw new ConfigurationException(
                        TARGET, target + " is in the data directory", "Choose a location on another disk");
            }
            BackupFolder folder = folder(data);
            NioDisk previous = folder.newest().orElse(null);
            requireSameHistory(journal, previous);
            folder.disk().makeDirectory();
            try (FileChannel file = FileChannel.open(
                            target.resolve("LOCK"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                    FileLock lock = file.tryLock()) {
                if (lock == null) {
                    throw new JournalException("another backup to " + target + " is running; wait for it to finish");
                }
                backUp(data, journal, folder);
                return ExitCode.OK;
            }
        } catch (IOException e) {
            return fail(
                    ExitCode.FAILURE,
                    "the backup failed: " + e + "; the previous backup is intact. Run the command again to resume");
        }
    }

    private BackupFolder folder(Path data) throws IOException {
        if (key.needsKeyFile()) {
            // Fails if the existing backup is encrypted, so that no new key is created for it.
            var unused = new BackupFolder(new NioDisk(target)).newest();
            key.createKeyFile(data, target, output());
        }
        return new BackupFolder(key.disk(target));
    }

    private void backUp(Path data, JournalReader journal, BackupFolder folder) throws IOException {
        NioDisk previous = folder.newest().orElse(null);
        NioDisk copy = folder.startBackup();
        NioDisk source = new NioDisk(data);
        JournalCopy records = new JournalCopy(
                BackupFolder.journal(source),
                BackupFolder.journal(copy),
                previous == null ? null : BackupFolder.journal(previous));
        FileTree files = new FileTree(source, copy, previous);
        LongConsumer progress = progress(journal);
        records.copyClosed(progress); // This takes a long time on the first run.
        files.copy(name -> isAuxiliaryFile(name) && !isDemoChain(name));
        if (journal.firstSequence() > 1) {
            files.copyStores(); // The stores hold the only copy of the data from deleted journal records.
        }
        // Copy the journal after the block files: a block whose file was already deleted is in the journal by now.
        records.copyAll(progress);
        files.copy(BackupCommand::isDemoChain);
        try (JournalReader copied = JournalReader.open(BackupFolder.journal(copy))) {
            if (copied.lastSequence() != records.lastSequence()) {
                throw new IOException("the copied journal ends with record " + copied.lastSequence() + ", not "
                        + records.lastSequence());
            }
        }
        folder.finish(copy);
        report("backup", Copied.of(records, files));
    }

    /**
     * Requires the journal to continue the previous backup. Otherwise this would overwrite another pool's backup, or
     * one that is ahead of a restored pool.
     */
    private void requireSameHistory(JournalReader journal, @Nullable NioDisk previous) {
        if (previous == null) {
            return;
        }
        long last = journal.lastSequence();
        List<JournalSegment> ownSegments = journal.segments();
        String remedy = "Name an empty directory, or delete " + previous.path();
        try (JournalReader copied = JournalReader.open(BackupFolder.journal(previous))) {
            List<JournalSegment> segments = copied.segments();
            JournalSegment newest = segments.get(segments.size() - 1);
            boolean continuesBackup = last >= copied.lastSequence()
                    && ownSegments.stream()
                            .anyMatch(segment -> segment.firstSequence() == newest.firstSequence()
                                    && segment.created().equals(newest.created()));
            if (!continuesBackup) {
                throw new ConfigurationException(
                        TARGET,
                        target + " has a backup up to record " + copied.lastSequence()
                                + " that is from another pool or newer than this data directory",
                        remedy);
            }
        } catch (JournalException e) {
            throw new ConfigurationException(TARGET, "the backup there is damaged: " + e.getMessage(), remedy);
        }
    }

    private static boolean isAuxiliaryFile(Path name) {
        Path root = Path.of("");
        return !name.startsWith(DataDirectory.JOURNAL.in(root))
                && !name.startsWith(DataDirectory.REPLICA.in(root)) // Restoring an old Raft vote could lose shares.
                && !name.startsWith(DataDirectory.REQUESTS.in(root))
                && !EXCLUDED_FILES.matcher(name.getFileName().toString()).matches();
    }

    /**
     * Returns whether a file belongs to the demo's chain. Like any chain, its copy may be ahead of the ledger but never
     * behind it.
     */
    private static boolean isDemoChain(Path name) {
        Path root = Path.of("");
        return name.startsWith(DataDirectory.CHAIN.in(root)) || name.startsWith(DataDirectory.MERGED_CHAIN.in(root));
    }

    /**
     * The result of a backup or a restore.
     *
     * @param records the sequence of the last journal record
     */
    record Copied(long records, int files, long bytes) {
        static Copied of(JournalCopy journal, FileTree others) {
            return new Copied(
                    journal.lastSequence(), journal.files() + others.files(), journal.bytes() + others.bytes());
        }
    }
}
