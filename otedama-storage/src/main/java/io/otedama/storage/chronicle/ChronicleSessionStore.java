package io.otedama.storage.chronicle;

import io.otedama.error.SessionStoreException;
import io.otedama.internal.CheckedFile;
import io.otedama.internal.HeldFile;
import io.otedama.internal.WholeFile;
import io.otedama.spi.SessionStore;
import io.otedama.spi.WorkerState;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import net.openhft.chronicle.map.ChronicleMap;
import net.openhft.chronicle.map.ChronicleMapBuilder;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Workers outside the heap, in a Chronicle Map: every save is in the mapped file at once and survives a killed process
 * without a sync. Nothing forces it to the disk: a power loss may cost any of it. Thread-safe.
 *
 * <p>Optional: add {@code net.openhft:chronicle-map}, run on a JDK, and give it {@code --add-opens} for {@code
 * java.base/java.lang}, {@code java.base/java.lang.reflect} and {@code java.base/sun.nio.ch} and {@code --add-exports
 * jdk.compiler/com.sun.tools.javac.file}, each {@code =ALL-UNNAMED}. Opening takes seconds: the map compiles classes for itself.
 */
public final class ChronicleSessionStore implements SessionStore {
    private static final int AVERAGE_NAME_BYTES = 48;

    /** How far the map may grow when names are longer than expected. */
    private static final double BLOAT = 8;

    private static final Logger LOG = LoggerFactory.getLogger(ChronicleSessionStore.class);

    private final Path path;
    private final int maxWorkers;

    /**
     * {@code (file).open}, locked by the operating system for one store at a time: recovery wants the map for itself, and a second
     * process is refused at once. Not empty while the map is open: one that is found so and unlocked was left by a killed process.
     */
    private final HeldFile mark;

    private final ChronicleMap<byte[], byte[]> map;
    private int size;
    private boolean closed;

    private ChronicleSessionStore(Path path, int maxWorkers) throws IOException {
        this.path = path;
        this.maxWorkers = maxWorkers;
        this.mark = HeldFile.take(
                path.resolveSibling(path.getFileName() + ".open"),
                who -> new SessionStoreException("session store " + path + " is in use: " + who
                        + "; one pool per file, stop the other one or give this one its own file"));
        try {
            this.map = build(path, maxWorkers, mark.channel());
        } catch (IOException | RuntimeException | LinkageError e) {
            mark.close();
            throw e;
        }
        this.size = (int) map.longSize();
    }

    /** Opens with room for {@link SessionStore#DEFAULT_MAX_WORKERS}. */
    public static ChronicleSessionStore open(Path file) {
        return open(file, DEFAULT_MAX_WORKERS);
    }

    /**
     * Opens the file, through recovery when the last process was killed, or begins a new one; makes its directory.
     * A file that cannot be recovered is renamed to {@code (name).damaged-(time)} and reported.
     *
     * @param maxWorkers at most; a file keeps the room that it was made with
     * @throws SessionStoreException when a flag or the library is missing, or the file is in use or cannot be opened
     * @throws IllegalArgumentException when {@code maxWorkers} is not positive
     */
    public static ChronicleSessionStore open(Path file, int maxWorkers) {
        if (maxWorkers <= 0) {
            throw new IllegalArgumentException("a session store keeps at least 1 worker, asked for " + maxWorkers);
        }
        ChronicleFlags.require();
        ChronicleFlags.silence();
        try {
            WholeFile.makeDirectory(file.toAbsolutePath().resolveSibling(""));
            return new ChronicleSessionStore(file, maxWorkers);
        } catch (IOException e) {
            throw new SessionStoreException(
                    "session store " + file + " does not open: " + e + "; check the directory and its permissions", e);
        } catch (NoClassDefFoundError e) {
            throw new SessionStoreException(
                    "ChronicleSessionStore needs net.openhft:chronicle-map on the class path, or use FileSessionStore",
                    e);
        }
    }

    private static ChronicleMap<byte[], byte[]> build(Path file, int maxWorkers, FileChannel mark) throws IOException {
        ChronicleMapBuilder<byte[], byte[]> builder = ChronicleMapBuilder.of(byte[].class, byte[].class)
                .name("otedama-sessions")
                .entries(maxWorkers)
                .averageKeySize(AVERAGE_NAME_BYTES)
                .constantValueSizeBySample(new byte[WorkerEntry.BYTES])
                .maxBloatFactor(BLOAT)
                .checksumEntries(false); // a torn value would cost the copy that is whole
        boolean unclean = Files.exists(file) && mark.size() > 0;
        mark.write(ByteBuffer.wrap(new byte[] {1}), 0);
        try {
            return unclean
                    ? builder.recoverPersistedTo(
                            file.toFile(),
                            true,
                            repair -> LOG.warn("session store {} was repaired: {}", file, repair.message()))
                    : builder.createPersistedTo(file.toFile());
        } catch (IOException | RuntimeException e) {
            if (!Files.exists(file)) {
                throw e; // nothing was there to be damaged: the directory is at fault
            }
            setAside(file, e);
            return builder.createPersistedTo(file.toFile());
        }
    }

    private static void setAside(Path file, Exception why) throws IOException {
        Path aside = CheckedFile.setAside(file);
        LOG.warn(
                "session store {} is damaged; it is {} now and the pool begins without it: workers start at the"
                        + " policy's difficulty",
                file,
                aside.getFileName(),
                why);
    }

    private static byte[] key(String worker) {
        return worker.getBytes(StandardCharsets.US_ASCII);
    }

    @Override
    public synchronized @Nullable WorkerState load(String worker) {
        requireOpen();
        byte[] value = map.get(key(worker));
        return value == null ? null : new WorkerEntry(value).newest();
    }

    @Override
    public synchronized boolean save(String worker, WorkerState state) {
        requireOpen();
        SessionStore.checkName(worker);
        byte[] key = key(worker);
        byte[] value = map.get(key);
        if (value == null && size >= maxWorkers) {
            return false;
        }
        WorkerEntry copies = value == null ? new WorkerEntry() : new WorkerEntry(value);
        try {
            map.put(key, copies.with(state));
        } catch (IllegalStateException e) {
            if (value == null) {
                return false; // made for fewer workers, or for shorter names
            }
            throw new SessionStoreException("session store " + path + " does not take " + worker, e);
        }
        size += value == null ? 1 : 0;
        return true;
    }

    @Override
    public synchronized int forget(long seenBeforeMillis) {
        requireOpen();
        List<byte[]> old = new ArrayList<>();
        map.forEach((name, value) -> {
            WorkerState state = new WorkerEntry(value).newest();
            if (state == null || state.lastSeenMillis() < seenBeforeMillis) {
                old.add(name.clone()); // the map reuses the array
            }
        });
        old.forEach(map::remove);
        size -= old.size();
        return old.size();
    }

    /** Nothing to do: what was saved is in the operating system's hands. */
    @Override
    public synchronized void sync() {
        requireOpen();
    }

    @Override
    public synchronized void forEach(BiConsumer<String, WorkerState> action) {
        requireOpen();
        map.forEach((name, value) -> {
            WorkerState state = new WorkerEntry(value).newest();
            if (state != null) {
                action.accept(new String(name, StandardCharsets.US_ASCII), state);
            }
        });
    }

    @Override
    public synchronized int size() {
        requireOpen();
        return size;
    }

    private void requireOpen() {
        if (closed) {
            throw new SessionStoreException("session store " + path + " is closed");
        }
    }

    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            try (mark) {
                map.close();
                mark.channel().truncate(0);
            } catch (IOException e) {
                throw new SessionStoreException("session store " + path + " did not close: " + e, e);
            }
        }
    }

    @Override
    public String toString() {
        return "session store " + path;
    }

    /** What Chronicle Map wants of the virtual machine, checked before its first class is loaded. */
    private static final class ChronicleFlags {
        private static final List<String> OPENS = List.of("java.lang", "java.lang.reflect", "sun.nio.ch");
        private static final String JAVAC = "com.sun.tools.javac.file";

        private ChronicleFlags() {}

        /**
         * @throws SessionStoreException naming the first flag that is missing
         */
        static void require() {
            Module here = ChronicleFlags.class.getModule();
            for (String name : OPENS) {
                check("java.base", "--add-opens java.base/" + name, module -> module.isOpen(name, here));
            }
            check("jdk.compiler", "--add-exports jdk.compiler/" + JAVAC, module -> module.isExported(JAVAC, here));
        }

        private static void check(String moduleName, String flag, Predicate<Module> holds) {
            Optional<Module> module = ModuleLayer.boot().findModule(moduleName);
            if (module.isEmpty()) {
                throw new SessionStoreException("ChronicleSessionStore needs the module " + moduleName
                        + ": run on a JDK instead of a JRE, or use FileSessionStore");
            }
            if (!holds.test(module.get())) {
                throw new SessionStoreException("ChronicleSessionStore needs the flag " + flag
                        + "=ALL-UNNAMED: add it to the java command line, or use FileSessionStore");
            }
        }

        /** Its announcer prints at start; a setting of the operator stays. */
        static void silence() {
            if (System.getProperty("chronicle.announcer.disable") == null) {
                System.setProperty("chronicle.announcer.disable", "true");
            }
        }
    }

    /** The value of one worker, as the package draws it. */
    static final class WorkerEntry {
        static final int BYTES = 112;

        private static final int COPY_BYTES = 56;
        private static final int STATE = 8;
        private static final int CRC = STATE + WorkerState.BYTES;

        private final ByteBuffer bytes;

        /** Of a new worker. */
        WorkerEntry() {
            this(new byte[BYTES]);
        }

        WorkerEntry(byte[] value) {
            this.bytes = ByteBuffer.wrap(value).order(ByteOrder.LITTLE_ENDIAN);
        }

        /** The generation of the newest whole copy, 0 when there is none. */
        private long generation() {
            return Math.max(wholeGeneration(0), wholeGeneration(1));
        }

        private long wholeGeneration(int copy) {
            long generation = bytes.getLong(copy * COPY_BYTES);
            boolean whole =
                    generation > 0 && generation % 2 == copy && bytes.getInt(copy * COPY_BYTES + CRC) == checksum(copy);
            return whole ? generation : 0;
        }

        private int checksum(int copy) {
            return CheckedFile.crc(bytes.slice(copy * COPY_BYTES, CRC));
        }

        /** The newest state, or null when no copy is whole. */
        @Nullable
        WorkerState newest() {
            long generation = generation();
            if (generation == 0) {
                return null;
            }
            try {
                return WorkerState.decode(bytes, (int) (generation % 2) * COPY_BYTES + STATE);
            } catch (IllegalArgumentException e) {
                return null; // of a version that knew other states
            }
        }

        /** This with a newer state in place of the older one. */
        byte[] with(WorkerState state) {
            long next = generation() + 1;
            int copy = (int) (next % 2);
            bytes.putLong(copy * COPY_BYTES, next);
            state.encode(bytes, copy * COPY_BYTES + STATE);
            bytes.putInt(copy * COPY_BYTES + CRC, checksum(copy));
            return bytes.array();
        }
    }
}
