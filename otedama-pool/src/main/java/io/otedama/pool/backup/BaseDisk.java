package io.otedama.pool.backup;

import io.otedama.pool.settings.DataDirectory;
import io.otedama.storage.journal.ReadOnlyDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One directory of a base. It downloads only the chunks that are read. Thread-safe. */
final class BaseDisk extends ReadOnlyDisk {
    /** A replay reads at two places: its next record, and the start of a payout window. */
    private static final int CACHED_CHUNKS = 2;

    private final BackupStore store;
    private final String folder;
    private final Map<String, Base.File> files = new HashMap<>();

    /** The least recently used comes first. */
    private final Map<String, byte[]> cache = new LinkedHashMap<>();

    private @Nullable IOException failure;

    BaseDisk(BackupStore store, Base base, DataDirectory directory) {
        this.store = store;
        this.folder = directory.in(Path.of("")) + "/";
        base.files().stream()
                .filter(file -> file.path().startsWith(folder))
                .forEach(file -> files.put(file.path().substring(folder.length()), file));
    }

    /** Throws the failure of any download, which the readers of journals and snapshots wrap or skip. */
    synchronized void rethrowFailure() throws IOException {
        if (failure != null) {
            throw failure;
        }
    }

    @Override
    public List<String> list() {
        return List.copyOf(files.keySet());
    }

    private Base.File file(String name) throws NoSuchFileException {
        Base.File file = files.get(name);
        if (file == null) {
            throw new NoSuchFileException(describe(name));
        }
        return file;
    }

    @Override
    protected long sizeOf(String name) throws IOException {
        return file(name).bytes();
    }

    @Override
    protected ByteBuffer pieceAt(String name, long position) throws IOException {
        Base.File file = file(name);
        if (position >= file.bytes()) {
            return ByteBuffer.allocate(0);
        }
        return ByteBuffer.wrap(chunk(file.chunks().get((int) (position / Base.CHUNK_BYTES))))
                .position((int) (position % Base.CHUNK_BYTES));
    }

    private synchronized byte[] chunk(String fingerprint) throws IOException {
        rethrowFailure();
        byte[] content = cache.remove(fingerprint);
        if (content == null) {
            if (cache.size() == CACHED_CHUNKS) {
                cache.remove(cache.keySet().iterator().next());
            }
            try {
                content = store.get(Base.CHUNK_FOLDER + fingerprint);
            } catch (IOException e) {
                failure = e;
                throw e;
            }
        }
        cache.put(fingerprint, content);
        return content;
    }

    @Override
    public boolean isLocked() {
        return false;
    }

    @Override
    public String describe(String name) {
        return folder + name;
    }
}
