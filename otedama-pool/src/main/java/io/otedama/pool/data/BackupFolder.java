package io.otedama.pool.data;

import io.otedama.error.ConfigurationException;
import io.otedama.internal.Directories;
import io.otedama.pool.backup.DataCopy;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.storage.backup.EncryptedDisk;
import io.otedama.storage.journal.NioDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The directory that holds a pool's backups. Each backup is a complete data directory, and unchanged files are
 * hard-linked to the previous one.
 *
 * <pre>
 *   TARGET/backup-7/       the newest one; deleted once the next is complete
 *   TARGET/backup-8.new/   in progress, or interrupted: the next backup resumes it
 * </pre>
 */
final class BackupFolder {
    private static final Pattern NAME = Pattern.compile("backup-([0-9]{1,9})");
    private static final String UNFINISHED_SUFFIX = ".new";

    private final NioDisk disk;

    BackupFolder(NioDisk disk) {
        this.disk = disk;
    }

    NioDisk disk() {
        return disk;
    }

    /**
     * Returns the newest complete backup.
     *
     * @throws ConfigurationException if it is encrypted and this folder does not have its key
     */
    Optional<NioDisk> newest() throws IOException {
        List<String> complete = completeBackups();
        return complete.isEmpty() ? Optional.empty() : Optional.of(open(disk.below(complete.get(complete.size() - 1))));
    }

    /** Returns the names of the complete backups, oldest first. */
    private List<String> completeBackups() throws IOException {
        return disk.list().stream()
                .filter(name -> number(name) > 0)
                .sorted(Comparator.comparingInt(BackupFolder::number))
                .toList();
    }

    /** Returns the number of a backup, or 0 if the name is not that of a complete backup. */
    private static int number(String file) {
        Matcher name = NAME.matcher(file);
        return name.matches() ? Integer.parseInt(name.group(1)) : 0;
    }

    /** Opens a backup as it is stored: one that was made before there was a key is not encrypted. */
    private static NioDisk open(NioDisk backup) throws IOException {
        NioDisk journal = DataCopy.journalOf(backup);
        Optional<String> anyFile = journal.list().stream().findAny();
        if (anyFile.isEmpty() || isReadable(journal, anyFile.get())) {
            return backup;
        }
        if (!EncryptedDisk.isEncrypted(journal, anyFile.get())) {
            return new NioDisk(backup.path());
        }
        throw backup instanceof EncryptedDisk
                ? new ConfigurationException(
                        BackupKey.OPTION,
                        "this is not the key of " + backup.path(),
                        "Use the key that the backup was made with")
                : new ConfigurationException(
                        BackupKey.OPTION,
                        backup.path() + " is encrypted",
                        "Use the key that the backup was encrypted with");
    }

    private static boolean isReadable(NioDisk disk, String file) throws IOException {
        return disk instanceof EncryptedDisk encrypted
                ? encrypted.hasKeyOf(file)
                : !EncryptedDisk.isEncrypted(disk, file);
    }

    /** Returns the directory for the next backup. If an interrupted backup is there, only its journal is kept. */
    NioDisk startBackup() throws IOException {
        List<String> complete = completeBackups();
        int next = complete.isEmpty() ? 1 : number(complete.get(complete.size() - 1)) + 1;
        NioDisk unfinished = disk.below("backup-" + next + UNFINISHED_SUFFIX);
        unfinished.makeDirectory();
        NioDisk journal = DataCopy.journalOf(unfinished);
        for (String name : unfinished.list()) {
            if (!unfinished.path().resolve(name).equals(journal.path())) {
                Directories.delete(unfinished.path().resolve(name));
            }
        }
        for (String name : journal.list()) {
            if (!isReadable(journal, name)) {
                journal.delete(name);
            }
        }
        return unfinished;
    }

    /** Makes this backup the newest one, and deletes the older ones. */
    void finish(NioDisk unfinished) throws IOException {
        List<String> old = completeBackups();
        String name = unfinished.path().getFileName().toString();
        disk.rename(name, name.substring(0, name.length() - UNFINISHED_SUFFIX.length()));
        disk.forceDirectory();
        for (String backup : old) {
            Directories.delete(disk.path().resolve(backup));
        }
    }

    /**
     * Resolves the path that a user gave for a backup, which may be the backup folder or one data directory.
     *
     * @throws ConfigurationException if there is no backup, or the key does not match
     */
    static NioDisk resolve(NioDisk location) throws IOException {
        NioDisk found = Files.isDirectory(DataDirectory.JOURNAL.in(location.path()))
                ? open(location)
                : new BackupFolder(location)
                        .newest()
                        .orElseThrow(() -> new ConfigurationException(
                                "BACKUP",
                                "there is no backup in " + location.path(),
                                "Name the target directory of the backup command"));
        if (location instanceof EncryptedDisk && !(found instanceof EncryptedDisk)) {
            throw new ConfigurationException(
                    BackupKey.OPTION, found.path() + " is not encrypted", "If that is expected, leave the key out");
        }
        return found;
    }
}
