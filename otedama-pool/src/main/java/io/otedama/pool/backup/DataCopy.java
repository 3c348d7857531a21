package io.otedama.pool.backup;

import io.otedama.pool.settings.DataDirectory;
import io.otedama.storage.journal.JournalCopy;
import io.otedama.storage.journal.JournalReader;
import io.otedama.storage.journal.NioDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A consistent copy of the data directory of a running or stopped pool.
 *
 * @param records the sequence of the last journal record
 * @param files how many were copied rather than linked
 * @param bytes their total size
 */
public record DataCopy(long records, int files, long bytes) {
    /**
     * File names that are never backed up, in any directory: files that a start recreates, files that belong to a
     * running process, and the admin key that is handed over only once. Closing a copied file would also drop this process's
     * lock on it.
     */
    private static final Pattern EXCLUDED_FILES =
            Pattern.compile("store(-.*)?\\.db.*|sessions\\.map.*|reserve|LOCK|.*\\.(locks?|new|part)|"
                    + Pattern.quote(DataDirectory.FIRST_ADMIN_KEY));

    public static DataCopy of(JournalCopy journal, FileTree others) {
        return new DataCopy(journal.lastSequence(), journal.files() + others.files(), journal.bytes() + others.bytes());
    }

    /**
     * Copies a data directory, and verifies the journal's copy.
     *
     * @param copy must exist
     * @param previous a directory whose unchanged files are hard-linked instead of copied; null if there is none
     * @param isPruned whether the journal has deleted its oldest records
     */
    public static DataCopy make(
            NioDisk source, NioDisk copy, @Nullable NioDisk previous, boolean isPruned, LongConsumer progress)
            throws IOException {
        JournalCopy records =
                new JournalCopy(journalOf(source), journalOf(copy), previous == null ? null : journalOf(previous));
        FileTree files = new FileTree(source, copy, previous);
        // The stores hold the only copy of the data from deleted journal records.
        return make(records, files, copy, isPruned ? files::copyStores : () -> {}, progress);
    }

    /** Work that must follow the copy of the other files, and precede that of the journal's end. */
    interface Step {
        void run() throws IOException;
    }

    static DataCopy make(JournalCopy records, FileTree files, NioDisk copy, Step afterFiles, LongConsumer progress)
            throws IOException {
        records.copyClosed(progress); // This takes a long time on the first run.
        files.copy(name -> isAuxiliaryFile(name) && !isDemoChain(name));
        afterFiles.run();
        // Copy the journal after the block files: a block whose file was already deleted is in the journal by now.
        records.copyAll(progress);
        files.copy(name -> isAuxiliaryFile(name) && isDemoChain(name));

        try (JournalReader copied = JournalReader.open(journalOf(copy))) {
            if (copied.lastSequence() != records.lastSequence()) {
                throw new IOException("the copied journal ends with record " + copied.lastSequence() + ", not "
                        + records.lastSequence());
            }
        }
        return of(records, files);
    }

    public static NioDisk journalOf(NioDisk data) {
        return data.below(DataDirectory.JOURNAL.in(Path.of("")).toString());
    }

    private static boolean isAuxiliaryFile(Path name) {
        Path root = Path.of("");
        return !name.startsWith(DataDirectory.JOURNAL.in(root))
                && !name.startsWith(DataDirectory.CUSTOM_JOURNAL.in(root))
                && !name.startsWith(DataDirectory.REPLICA.in(root)) // Restoring an old Raft vote could lose shares.
                && !name.startsWith(DataDirectory.REQUESTS.in(root))
                && !name.startsWith(DataDirectory.KEY_COPIES.in(root))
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
}
