package io.otedama.storage.journal;

import io.otedama.error.JournalException;
import io.otedama.spi.PoolClock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory disk with fault injection. A power loss discards changes that no completed fsync has covered: of every
 * sector written since then, and of every changed file name, a random version survives. After a failed fsync the
 * sectors count as clean, as on Linux, so a later fsync does not write them. Mutating operations are counted from 1.
 * Thread-safe.
 */
public final class FaultyDisk implements JournalDisk {
    /** The fault to inject at the chosen operation. */
    public enum Fault {
        /** The operation fails without any effect. */
        FAIL,
        /** A write completes only partially and fails; any other operation just fails. */
        TEAR,
        /** The disk is full from this operation on, until {@link #freeUpSpace()}. */
        FULL,
        /**
         * The operation takes effect but is not durable, and all further operations fail until {@link #powerLoss()}.
         */
        POWER
    }

    private final Random random;
    private Map<String, FaultyFile> names = new TreeMap<>();
    private Map<String, FaultyFile> durableNames = new TreeMap<>();
    private final List<NameChange> changes = new ArrayList<>();
    private long operations;
    private long faultAt;
    private @Nullable Fault fault;
    private boolean fired;
    private volatile boolean full;

    /** The free space reported while the disk is not full. */
    volatile long freeBytes = 1L << 40;

    private boolean poweredOff;
    private boolean locked;
    private int generation;

    /** Called before each counted operation, with its number; may delay it. */
    public volatile LongConsumer beforeOperation = n -> {};

    /** When true, an fsync succeeds without doing anything. */
    public volatile boolean ignoresForce;

    public FaultyDisk(Random random) {
        this.random = random;
    }

    private record NameChange(
            @Nullable String removedName,
            @Nullable String addedName,
            @Nullable FaultyFile file) {
        void applyTo(Map<String, FaultyFile> map) {
            if (removedName != null) {
                map.remove(removedName);
            }
            if (addedName != null && file != null) {
                map.put(addedName, file);
            }
        }
    }

    /** Opens a journal on this disk, as {@link FileJournal#open} does on a real one. */
    public FileJournal openJournal(JournalConfig config, PoolClock clock) {
        return FileJournal.open(this, config, clock);
    }

    public JournalReader openReader() {
        return JournalReader.open(this);
    }

    public synchronized long operations() {
        return operations;
    }

    /** Injects a fault at the n-th operation from now. */
    public synchronized void failAt(long n, Fault fault) {
        faultAt = operations + n;
        this.fault = fault;
        fired = false;
    }

    public synchronized boolean fired() {
        return fired;
    }

    public synchronized boolean isPoweredOff() {
        return poweredOff;
    }

    public synchronized void freeUpSpace() {
        full = false;
    }

    /** Simulates a power cycle, which invalidates open files, releases the lock and discards unsynced changes. */
    public synchronized void powerLoss() {
        for (NameChange change : changes) {
            if (random.nextBoolean()) {
                change.applyTo(durableNames);
            }
        }
        changes.clear();
        names = new TreeMap<>(durableNames);
        names.values().forEach(file -> file.powerLoss(random));
        restart();
    }

    /** Simulates a process kill, which only invalidates open files and releases the lock. */
    public synchronized void kill() {
        restart();
    }

    private void restart() {
        fault = null;
        full = false;
        poweredOff = false;
        locked = false;
        generation++;
    }

    /** Corrupts one byte of a file, bypassing the operation count and fault injection. */
    public synchronized void flip(String name, int offset, int mask) {
        file(name).flip(offset, mask);
    }

    public synchronized byte[] content(String name) {
        return file(name).content();
    }

    private FaultyFile file(String name) {
        FaultyFile file = names.get(name);
        if (file == null) {
            throw new IllegalArgumentException("no file " + name + ", there are " + names.keySet());
        }
        return file;
    }

    /**
     * Counts an operation and throws if it must fail outright. Returns true if it must take partial effect and then
     * fail.
     */
    private boolean beginOperation(boolean grows) throws IOException {
        operations++;
        beforeOperation.accept(operations);
        checkPowerOn();
        if (fault != null && operations == faultAt) {
            fired = true;
            switch (fault) {
                case FAIL -> throw new IOException("operation " + operations + " fails as told");
                case TEAR -> {
                    return true;
                }
                case FULL -> full = true;
                case POWER -> {
                    poweredOff = true;
                    return true;
                }
            }
        }
        if (full && grows) {
            throw new IOException("No space left on device");
        }
        return false;
    }

    private void checkPowerOn() throws IOException {
        if (poweredOff) {
            throw new IOException("the power is off");
        }
    }

    private void endOperation(boolean fails) throws IOException {
        if (fails) {
            throw new IOException("operation " + operations + (poweredOff ? ": the power went" : " fails as told"));
        }
    }

    private void change(NameChange change) {
        changes.add(change);
        change.applyTo(names);
    }

    @Override
    public void makeDirectory() {
        // The directory always exists.
    }

    @Override
    public synchronized List<String> list() throws IOException {
        checkPowerOn();
        return new ArrayList<>(names.keySet());
    }

    @Override
    public synchronized JournalFile create(String name) throws IOException {
        boolean fails = beginOperation(true);
        FaultyFile file = new FaultyFile();
        change(new NameChange(null, name, file));
        endOperation(fails);
        return new Handle(file);
    }

    @Override
    public synchronized JournalFile open(String name, boolean writable) throws IOException {
        checkPowerOn();
        FaultyFile file = names.get(name);
        if (file == null) {
            throw new NoSuchFileException(name);
        }
        return new Handle(file);
    }

    @Override
    public synchronized void rename(String from, String to) throws IOException {
        boolean fails = beginOperation(false);
        if (!fails || poweredOff) {
            change(new NameChange(from, to, file(from)));
        }
        endOperation(fails);
    }

    @Override
    public synchronized void delete(String name) throws IOException {
        boolean fails = beginOperation(false);
        if (!fails || poweredOff) {
            change(new NameChange(name, null, null));
        }
        endOperation(fails);
    }

    @Override
    public synchronized void forceDirectory() throws IOException {
        endOperation(beginOperation(false));
        if (!ignoresForce) {
            durableNames = new TreeMap<>(names);
            changes.clear();
        }
    }

    @Override
    public long freeBytes() { // Not synchronized: a real operating system also reports free space during an fsync.
        return full ? 0 : freeBytes;
    }

    @Override
    public synchronized AutoCloseable lock() {
        if (locked) {
            throw new JournalException("in use");
        }
        locked = true;
        int lockGeneration = generation;
        return () -> {
            synchronized (this) {
                if (generation == lockGeneration) {
                    locked = false;
                }
            }
        };
    }

    @Override
    public synchronized boolean isLocked() {
        return locked;
    }

    @Override
    public String describe(String name) {
        return "faulty/" + name;
    }

    /** An open file, which becomes invalid after a power loss or kill. */
    private final class Handle implements JournalFile {
        private final FaultyFile file;
        private final int openedGeneration = generation;

        private Handle(FaultyFile file) {
            this.file = file;
        }

        private void checkOpen() throws IOException {
            checkPowerOn();
            if (openedGeneration != generation) {
                throw new IOException("the file was opened before the power loss");
            }
        }

        @Override
        public void write(ByteBuffer bytes, long position) throws IOException {
            synchronized (FaultyDisk.this) {
                checkOpen();
                boolean fails = beginOperation(position + bytes.remaining() > file.size());
                int length = bytes.remaining();
                byte[] part = new byte[fails && !poweredOff ? random.nextInt(length) : length];
                bytes.get(part);
                file.write(part, (int) position);
                endOperation(fails);
            }
        }

        @Override
        public int read(ByteBuffer target, long position) throws IOException {
            synchronized (FaultyDisk.this) {
                checkOpen();
                return file.read(target, (int) position);
            }
        }

        @Override
        public void force() throws IOException {
            synchronized (FaultyDisk.this) {
                checkOpen();
                try {
                    endOperation(beginOperation(false));
                } catch (IOException e) {
                    if (!poweredOff) {
                        file.forceFailed(random);
                    }
                    throw e;
                }
                if (!ignoresForce) {
                    file.forced();
                }
            }
        }

        @Override
        public void truncate(long size) throws IOException {
            synchronized (FaultyDisk.this) {
                checkOpen();
                boolean fails = beginOperation(false);
                if (!fails || poweredOff) {
                    file.truncate((int) size);
                }
                endOperation(fails);
            }
        }

        @Override
        public long size() throws IOException {
            synchronized (FaultyDisk.this) {
                checkOpen();
                return file.size();
            }
        }

        @Override
        public void close() {
            // There is nothing to release.
        }
    }
}
