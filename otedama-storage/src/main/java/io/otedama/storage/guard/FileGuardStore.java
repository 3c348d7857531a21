package io.otedama.storage.guard;

import io.otedama.error.GuardStoreException;
import io.otedama.internal.CheckedFile;
import io.otedama.spi.GuardRecord;
import io.otedama.spi.GuardStore;
import io.otedama.storage.journal.JournalDisk;
import io.otedama.storage.journal.NioDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a guard's memory in a directory, in one file that is replaced as a whole; drawn in this package's description. The
 * directory is made when something is kept. One pool may write: the lock of its journal sees to that. Any thread.
 */
public final class FileGuardStore implements GuardStore {
    /** Longest file that is read. */
    static final long MAX_BYTES = 1L << 28;

    static final String FILE = "guard.bin";
    static final String UNFINISHED = "guard.bin.new";

    private static final Logger LOG = LoggerFactory.getLogger(FileGuardStore.class);

    private final JournalDisk disk;
    private volatile boolean closed;

    FileGuardStore(JournalDisk disk) {
        this.disk = disk;
    }

    /** Reads nothing yet. */
    public static FileGuardStore open(Path directory) {
        return new FileGuardStore(new NioDisk(directory));
    }

    /**
     * What a store in that directory keeps, also beside a running pool. A damaged file stays where it is.
     *
     * @throws GuardStoreException when it cannot be read or is damaged
     */
    public static List<GuardRecord> read(Path directory) {
        NioDisk disk = new NioDisk(directory);
        try {
            return records(disk);
        } catch (IOException e) {
            throw new GuardStoreException("guard store " + disk.describe(FILE) + " cannot be read: " + e, e);
        } catch (IllegalArgumentException e) {
            throw new GuardStoreException("guard store " + disk.describe(FILE) + " is damaged: " + e.getMessage(), e);
        }
    }

    @Override
    public synchronized List<GuardRecord> load() {
        requireOpen();
        try {
            return recordsOrNone();
        } catch (IOException e) {
            throw new GuardStoreException("guard store " + disk.describe(FILE) + " cannot be read: " + e, e);
        }
    }

    private static List<GuardRecord> records(JournalDisk disk) throws IOException {
        return disk.list().contains(FILE) ? GuardFileFormat.decode(disk.readAll(FILE, MAX_BYTES)) : List.of();
    }

    /** None when they are damaged. */
    private List<GuardRecord> recordsOrNone() throws IOException {
        try {
            return records(disk);
        } catch (IllegalArgumentException e) {
            String aside = CheckedFile.damagedName(FILE);
            disk.rename(FILE, aside);
            LOG.warn(
                    "guard store {} is damaged: {}; it is {} now and the pool begins without it: earlier bans and"
                            + " scores are forgotten",
                    disk.describe(FILE),
                    e.getMessage(),
                    aside);
            return List.of();
        }
    }

    @Override
    public synchronized void replace(List<GuardRecord> records) {
        requireOpen();
        GuardStore.check(records);
        ByteBuffer bytes = GuardFileFormat.encode(records);
        try {
            disk.replace(FILE, UNFINISHED, bytes);
        } catch (IOException e) {
            throw new GuardStoreException(
                    "guard store " + disk.describe(FILE) + " cannot be written: " + e
                            + "; check free space and permissions",
                    e);
        }
    }

    private void requireOpen() {
        if (closed) {
            throw new GuardStoreException("guard store " + disk.describe("") + " is closed");
        }
    }

    /** At once, also while a disk that hangs keeps another call. */
    @Override
    public void close() {
        closed = true;
    }

    @Override
    public String toString() {
        return "guard store " + disk.describe("");
    }
}
