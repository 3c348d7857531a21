package io.otedama.storage.session;

import static io.otedama.internal.ConfigChecks.require;

import io.otedama.error.SessionStoreException;
import io.otedama.internal.ByteArrays;
import io.otedama.internal.CheckedFile;
import io.otedama.internal.WholeFile;
import io.otedama.spi.SessionStore;
import io.otedama.spi.WorkerState;
import io.otedama.storage.internal.SessionFile;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.WritableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * A {@link SessionStore} that keeps worker state in memory and rewrites one file atomically on each sync, at about 90
 * bytes per worker. Synced state survives a kill and a power loss. A damaged file is renamed and reported. Thread-safe.
 */
public final class FileSessionStore implements SessionStore {
    /** The maximum file size that is read, enough for over 6 million workers with names of maximum length. */
    private static final long MAX_BYTES = 1L << 30;

    private final Path path;
    private final int maxWorkers;
    private final SessionFile file;
    private final Map<String, WorkerState> workers;
    private @Nullable Path damaged;
    private boolean changed;

    private FileSessionStore(Path path, int maxWorkers, SessionFile file) throws IOException {
        this.path = path;
        this.maxWorkers = maxWorkers;
        this.file = file;
        this.workers = Files.exists(path) ? read() : new LinkedHashMap<>();
    }

    /** Loads the workers from the file. If it is damaged, it is renamed and the result is empty. */
    private Map<String, WorkerState> read() throws IOException {
        try {
            long bytes = Files.size(path);
            require(bytes <= MAX_BYTES, "it has " + bytes + " bytes, more than " + MAX_BYTES);
            return WorkerFileFormat.read(Files.readAllBytes(path));
        } catch (CheckedFile.UnknownFormatException e) {
            String remedy = "; run the newer Otedama again, or give this one its own file";
            throw new SessionStoreException(file + " cannot be read: " + e.getMessage() + remedy, e);
        } catch (IllegalArgumentException e) {
            damaged = file.setAside(String.valueOf(e.getMessage()), null);
            return new LinkedHashMap<>();
        }
    }

    /** Opens the store with a capacity of {@link SessionStore#DEFAULT_MAX_WORKERS}. */
    public static FileSessionStore open(Path file) {
        return open(file, DEFAULT_MAX_WORKERS);
    }

    /**
     * Loads the file, or starts a new one, creating its directory if necessary.
     *
     * @param maxWorkers the capacity; a file with more workers is loaded completely, but no new ones are added
     * @throws SessionStoreException if the file cannot be read or written, is in use, or was written by a newer Otedama
     * @throws IllegalArgumentException if {@code maxWorkers} is not positive
     */
    public static FileSessionStore open(Path file, int maxWorkers) {
        return SessionFile.open(
                file, ".lock", maxWorkers, lockedFile -> new FileSessionStore(file, maxWorkers, lockedFile));
    }

    /** Returns the new path of the damaged file that was found on opening, if any. */
    public Optional<Path> damagedFile() {
        return Optional.ofNullable(damaged);
    }

    @Override
    public synchronized @Nullable WorkerState load(String worker) {
        file.requireOpen();
        return workers.get(worker);
    }

    @Override
    public synchronized boolean save(String worker, WorkerState state) {
        file.requireOpen();
        SessionStore.checkName(worker);
        if (workers.size() >= maxWorkers && !workers.containsKey(worker)) {
            return false;
        }
        changed |= !state.equals(workers.put(worker, state));
        return true;
    }

    @Override
    public synchronized int forget(long seenBeforeMillis) {
        file.requireOpen();
        int before = workers.size();
        workers.values().removeIf(state -> state.lastSeenMillis() < seenBeforeMillis);
        int forgotten = before - workers.size();
        changed |= forgotten > 0;
        return forgotten;
    }

    @Override
    public synchronized void sync() {
        file.requireOpen();
        writeIfChanged();
    }

    private void writeIfChanged() {
        if (!changed) {
            return;
        }
        try {
            WholeFile.write(path, out -> WorkerFileFormat.write(workers, out));
            WholeFile.fsyncDirectory(path.toAbsolutePath().resolveSibling(""));
            changed = false;
        } catch (IOException e) {
            throw new SessionStoreException(
                    file + " cannot be written: " + e + "; check free space and permissions", e);
        }
    }

    @Override
    public synchronized void forEach(BiConsumer<String, WorkerState> action) {
        file.requireOpen();
        workers.forEach(action);
    }

    @Override
    public synchronized int size() {
        file.requireOpen();
        return workers.size();
    }

    @Override
    public synchronized void close() {
        file.close(this::writeIfChanged);
    }

    @Override
    public String toString() {
        return file.toString();
    }

    /** Encodes and decodes the session file; the package documentation describes the format. */
    static final class WorkerFileFormat {
        static final CheckedFile FILE = new CheckedFile("OTEDSESS", 1, Integer.BYTES);

        /** The maximum size of an entry: name length, name and state. */
        static final int MAX_ENTRY_BYTES = 1 + SessionStore.MAX_NAME_CHARS + WorkerState.BYTES;

        private static final int CHUNK_BYTES = 1 << 16;

        private WorkerFileFormat() {}

        /** Writes the whole file in chunks of about {@value #CHUNK_BYTES} bytes. */
        static void write(Map<String, WorkerState> workers, WritableByteChannel channel) throws IOException {
            CheckedOutputStream stream = new CheckedOutputStream(
                    new BufferedOutputStream(Channels.newOutputStream(channel), CHUNK_BYTES), new CRC32C());
            WritableByteChannel out = Channels.newChannel(stream);
            ByteBuffer bytes = FILE.begin(FILE.newestFormat(), MAX_ENTRY_BYTES).putInt(workers.size());
            out.write(bytes.flip());
            for (Map.Entry<String, WorkerState> entry : workers.entrySet()) {
                byte[] name = entry.getKey().getBytes(StandardCharsets.US_ASCII);
                bytes.clear().put((byte) name.length).put(name);
                entry.getValue().encode(bytes, bytes.position());
                out.write(bytes.limit(bytes.position() + WorkerState.BYTES).rewind());
            }
            out.write(
                    bytes.clear().putInt((int) stream.getChecksum().getValue()).flip());
            stream.flush();
        }

        /**
         * Decodes a whole file.
         *
         * @throws IllegalArgumentException if the file is invalid; see {@link CheckedFile#open}
         */
        static Map<String, WorkerState> read(byte[] file) {
            ByteBuffer bytes = FILE.open(file);
            int count = bytes.getInt();
            Map<String, WorkerState> workers = new LinkedHashMap<>();
            while (bytes.hasRemaining()) {
                int length = bytes.get();
                require(length > 0 && bytes.remaining() >= length + WorkerState.BYTES, "an entry is truncated");
                String name = new String(ByteArrays.take(bytes, length), StandardCharsets.US_ASCII);
                workers.put(name, WorkerState.decode(bytes, bytes.position()));
                bytes.position(bytes.position() + WorkerState.BYTES);
            }
            require(
                    workers.size() == count,
                    "it announces " + count + " workers and has " + workers.size() + " entries");
            return workers;
        }
    }
}
