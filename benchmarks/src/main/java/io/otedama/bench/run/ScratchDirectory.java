package io.otedama.bench.run;

import io.otedama.PoolBuilder;
import io.otedama.internal.Directories;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A temporary directory that is deleted with its contents on close. File benchmarks measure the disk that it is on.
 */
public final class ScratchDirectory implements AutoCloseable {
    private final Path path;

    /**
     * Creates the directory.
     *
     * @param parent a directory on the disk to be measured; null for {@code java.io.tmpdir}
     */
    public ScratchDirectory(@Nullable Path parent) throws IOException {
        Path base = parent == null ? Path.of(System.getProperty("java.io.tmpdir")) : parent;
        path = Files.createTempDirectory(base, "otedama-bench");
    }

    public Path path() {
        return path;
    }

    /** Configures a pool to keep its journal and all other data here. */
    public PoolBuilder configure(PoolBuilder pool) {
        return pool.journal(journal()).dataDirectory(path);
    }

    /** Opens a journal in this directory, with a pool's default settings. */
    public FileJournal journal() {
        return FileJournal.open(path.resolve("journal"), JournalConfig.defaults());
    }

    @Override
    public void close() throws IOException {
        Directories.delete(path);
    }
}
