package io.otedama.pool.backup;

import io.otedama.error.ConfigurationException;
import io.otedama.error.JournalException;
import io.otedama.internal.Directories;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalReader;
import io.otedama.storage.journal.NioDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The directory into which a backup is restored. It must have nothing that the restore would destroy. */
public final class RestoreDestination {
    private RestoreDestination() {}

    /**
     * Creates the directory, or removes what a rejected start has left in it. A supervisor usually tries to start the pool on
     * a new disk before anybody restores it.
     *
     * @throws ConfigurationException if it has anything else, apart from an unfinished restore
     */
    public static void prepare(Path data) throws IOException {
        new NioDisk(data).makeDirectory();
        if (Files.exists(data.resolve(BackupRestore.UNFINISHED_JOURNAL))) {
            return;
        }

        Path custom = DataDirectory.CUSTOM_JOURNAL.in(data);
        boolean isCustom = Files.isDirectory(custom);
        Path journal = isCustom ? custom : DataDirectory.JOURNAL.in(data);
        boolean isUnused = isCustom ? !DataDirectory.hasCustomJournal(data) : hasNoRecords(journal);
        List<Path> leftovers = new ArrayList<>();
        for (Path entry : Directories.list(data, "*").stream().sorted().toList()) {
            if (isKept(entry)) {
                continue;
            }
            if (!isUnused || !(entry.equals(journal) || isCreatedAtStartup(entry))) {
                throw new ConfigurationException(
                        "--data",
                        data + " is not empty: it contains " + entry.getFileName(),
                        "Name a new directory. To replace this one, stop its pool and rename it first, or move its contents away if it is a mount point");
            }
            leftovers.add(entry);
        }

        leftovers.sort(Comparator.comparing(journal::equals)); // Only the journal shows that the others are leftovers.
        for (Path leftover : leftovers) {
            Directories.delete(leftover);
        }
    }

    /** Returns whether a restore leaves this entry of the directory as it is. */
    static boolean isKept(Path entry) {
        return FileTree.belongsToVolume(entry) || entry.endsWith(DataDirectory.PLUGINS.in(Path.of("")));
    }

    private static boolean hasNoRecords(Path journal) {
        if (!Files.isDirectory(journal) || FileJournal.isInUse(journal)) {
            return false;
        }
        try (JournalReader records = JournalReader.open(journal)) {
            return records.lastSequence() == 0;
        } catch (JournalException damaged) {
            return false;
        }
    }

    private static boolean isCreatedAtStartup(Path entry) throws IOException {
        String name = entry.getFileName().toString();
        return Files.isDirectory(entry)
                ? Directories.list(entry, "*").isEmpty() || entry.endsWith(DataDirectory.KEY_COPIES.in(Path.of("")))
                : name.endsWith(".lock")
                        || KeyFiles.NAMES.contains(name)
                        || entry.endsWith(DataDirectory.CUSTOM_GUARD.in(Path.of("")));
    }
}
