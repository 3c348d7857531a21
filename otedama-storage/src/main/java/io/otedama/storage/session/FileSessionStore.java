package io.otedama.storage.session;

import static io.otedama.internal.ConfigChecks.require;

import io.otedama.error.SessionStoreException;
import io.otedama.internal.CheckedFile;
import io.otedama.internal.LittleEndian;
import io.otedama.internal.PackedNames;
import io.otedama.internal.WholeFile;
import io.otedama.spi.SessionStore;
import io.otedama.spi.WorkerState;
import io.otedama.storage.internal.SessionFile;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.Channels;
import java.nio.channels.WritableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * A {@link SessionStore} that keeps worker state in memory and rewrites one file atomically on each sync, at about 90
 * bytes per worker in the file, and 100 on the heap. Synced state survives a kill and a power loss. A damaged file is renamed and reported. Thread-safe.
 */
public final class FileSessionStore implements SessionStore {
    /** The maximum file size that is read, enough for over 6 million workers with names of maximum length. */
    private static final long MAX_BYTES = 1L << 30;

    /** In an encoded {@link WorkerState}. */
    private static final int LAST_SEEN_OFFSET = 16;

    private final Path path;
    private final int maxWorkers;
    private final SessionFile file;
    private final PackedNames workers;
    private @Nullable Path damaged;
    private boolean changed;

    private FileSessionStore(Path path, int maxWorkers, SessionFile file) throws IOException {
        this.path = path;
        this.maxWorkers = maxWorkers;
        this.file = file;
        this.workers = Files.exists(path) ? read() : new PackedNames();
    }

    /** Loads the workers from the file. If it is damaged, it is renamed and the result is empty. */
    private PackedNames read() throws IOException {
        try {
            long bytes = Files.size(path);
            require(bytes <= MAX_BYTES, "it has " + bytes + " bytes, more than " + MAX_BYTES);
            return WorkerFileFormat.read(path, bytes);
        } catch (CheckedFile.UnknownFormatException e) {
            String remedy = "; run the newer Otedama again, or give this one its own file";
            throw new SessionStoreException(file + " cannot be read: " + e.getMessage() + remedy, e);
        } catch (IllegalArgumentException e) {
            damaged = file.setAside(String.valueOf(e.getMessage()), null);
            return new PackedNames();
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
        int entry = workers.find(worker);
        return entry == PackedNames.NONE ? null : stateOf(entry);
    }

    private WorkerState stateOf(int entry) {
        return WorkerState.decode(workers.value(entry), 0);
    }

    @Override
    public synchronized boolean save(String worker, WorkerState state) {
        file.requireOpen();
        SessionStore.checkName(worker);
        int entry = workers.find(worker);
        if (entry == PackedNames.NONE) {
            if (workers.size() >= maxWorkers) {
                return false;
            }
            entry = workers.add(worker, WorkerState.BYTES);
        }
        ByteBuffer encoded = LittleEndian.bytes(WorkerState.BYTES);
        state.encode(encoded, 0);
        ByteBuffer stored = workers.value(entry);
        changed |= !encoded.equals(stored);
        stored.put(encoded);
        return true;
    }

    @Override
    public synchronized int forget(long seenBeforeMillis) {
        file.requireOpen();
        int forgotten = workers.removeIf(entry -> workers.value(entry).getLong(LAST_SEEN_OFFSET) < seenBeforeMillis);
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
        workers.forEach(entry -> action.accept(workers.name(entry), stateOf(entry)));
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
        static void write(PackedNames workers, WritableByteChannel channel) throws IOException {
            CheckedOutputStream stream = new CheckedOutputStream(
                    new BufferedOutputStream(Channels.newOutputStream(channel), CHUNK_BYTES), new CRC32C());
            WritableByteChannel out = Channels.newChannel(stream);
            ByteBuffer bytes = FILE.begin(FILE.newestFormat(), MAX_ENTRY_BYTES).putInt(workers.size());
            out.write(bytes.flip());
            try {
                workers.forEach(entry -> {
                    byte[] name = workers.name(entry).getBytes(StandardCharsets.US_ASCII);
                    bytes.clear().put((byte) name.length).put(name).put(workers.value(entry));
                    try {
                        out.write(bytes.flip());
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                });
            } catch (UncheckedIOException e) {
                throw e.getCause();
            }
            out.write(
                    bytes.clear().putInt((int) stream.getChecksum().getValue()).flip());
            stream.flush();
        }

        /**
         * Decodes a whole file, without holding its bytes.
         *
         * @throws IllegalArgumentException if the file is invalid; see {@link CheckedFile#open(Path)}
         */
        static PackedNames read(Path file, long fileBytes) throws IOException {
            PackedNames workers = new PackedNames();
            try (DataInputStream in = new DataInputStream(FILE.open(file))) {
                int count = Integer.reverseBytes(in.readInt());
                for (long rest = CheckedFile.contentBytes(fileBytes) - Integer.BYTES; rest > 0; ) {
                    int length = in.readByte();
                    rest -= 1 + length + WorkerState.BYTES;
                    require(length > 0 && rest >= 0, "an entry is truncated");
                    String name = new String(in.readNBytes(length), StandardCharsets.US_ASCII);
                    ByteBuffer encoded =
                            ByteBuffer.wrap(in.readNBytes(WorkerState.BYTES)).order(ByteOrder.LITTLE_ENDIAN);
                    require(workers.find(name) == PackedNames.NONE, "it has a worker twice");
                    WorkerState.decode(encoded, 0).encode(workers.value(workers.add(name, WorkerState.BYTES)), 0);
                }
                require(
                        workers.size() == count,
                        "it announces " + count + " workers and has " + workers.size() + " entries");
            }
            return workers;
        }
    }
}
