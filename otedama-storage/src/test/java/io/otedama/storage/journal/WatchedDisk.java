package io.otedama.storage.journal;

import io.otedama.spi.PoolClock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.function.Consumer;

/** A real directory that notifies a listener before and after each write and fsync. */
public final class WatchedDisk extends NioDisk {
    private final Consumer<String> watcher;

    private WatchedDisk(Path directory, Consumer<String> watcher) {
        super(directory);
        this.watcher = watcher;
    }

    /**
     * Opens a journal as {@link FileJournal#open} does.
     *
     * @param watcher receives {@code before-write}, {@code after-write}, {@code before-force} and {@code after-force},
     *     on the thread that performs the operation
     */
    public static FileJournal openJournal(Path directory, JournalConfig config, Consumer<String> watcher) {
        return FileJournal.open(new WatchedDisk(directory, watcher), config, PoolClock.system());
    }

    @Override
    public JournalFile create(String name) throws IOException {
        return new WatchedFile(super.create(name));
    }

    @Override
    public JournalFile open(String name, boolean writable) throws IOException {
        return new WatchedFile(super.open(name, writable));
    }

    private final class WatchedFile extends ForwardingJournalFile {
        WatchedFile(JournalFile file) {
            super(file);
        }

        @Override
        public void write(ByteBuffer bytes, long position) throws IOException {
            watcher.accept("before-write");
            super.write(bytes, position);
            watcher.accept("after-write");
        }

        @Override
        public void force() throws IOException {
            watcher.accept("before-force");
            super.force();
            watcher.accept("after-force");
        }
    }
}
