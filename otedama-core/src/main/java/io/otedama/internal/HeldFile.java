package io.otedama.internal;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An exclusive lock on a file, which the operating system releases when the process ends. Closing any channel on that
 * file would drop the lock for the whole process, so an in-process registry is checked before the file is opened.
 */
public final class HeldFile implements AutoCloseable {
    /** A process that only probes the lock holds it for an instant, so acquiring it is retried this many times. */
    private static final int ATTEMPTS = 20;

    private static final long PAUSE_NANOS = 10_000_000;

    private static final Path LOCKS = Path.of("/proc/locks");

    private static final Set<Path> HELD_BY_THIS_PROCESS = new HashSet<>();

    private final Path file;
    private final FileChannel channel;

    private HeldFile(Path file, FileChannel channel) {
        this.file = file;
        this.channel = channel;
    }

    /**
     * Acquires the lock.
     *
     * @param file a file in an existing directory; created if it is missing
     * @param inUse creates the exception to throw if the lock is held, from a description of the holder
     */
    public static HeldFile acquire(Path file, Function<String, ? extends RuntimeException> inUse) throws IOException {
        Path realFile = realPath(file);
        synchronized (HELD_BY_THIS_PROCESS) {
            if (HELD_BY_THIS_PROCESS.contains(realFile)) {
                throw inUse.apply("this process has it open already");
            }
            FileChannel channel = FileChannel.open(
                    realFile, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
            for (int i = 0; i < ATTEMPTS; i++) {
                if (tryLock(channel, false) != null) {
                    HELD_BY_THIS_PROCESS.add(realFile);
                    return new HeldFile(realFile, channel);
                }
                LockSupport.parkNanos(PAUSE_NANOS);
            }
            channel.close();
            throw inUse.apply("another process holds " + realFile.getFileName());
        }
    }

    /**
     * Returns the channel for reading and writing the file; closing any other channel on it would release the lock. It
     * is closed with this object.
     */
    public FileChannel channel() {
        return channel;
    }

    /** Returns whether this or another process holds the lock. */
    public static boolean isHeld(Path file) throws IOException {
        if (!Files.exists(file)) {
            return false;
        }
        Path realFile = realPath(file);
        synchronized (HELD_BY_THIS_PROCESS) {
            if (HELD_BY_THIS_PROCESS.contains(realFile)) {
                return true;
            }
            try (FileChannel channel = FileChannel.open(realFile, StandardOpenOption.READ)) {
                return tryLock(channel, true) == null;
            }
        }
    }

    /** Returns the other process that holds the lock, if the operating system reveals it to this user. */
    public static Optional<ProcessHandle> holder(Path file) throws IOException {
        Path realFile = realPath(file);
        if (!Files.exists(LOCKS) || !Files.exists(realFile)) {
            return Optional.empty();
        }
        Pattern held = Pattern.compile("WRITE +(\\d+) +\\S+:" + Files.getAttribute(realFile, "unix:ino") + " ");
        return held.matcher(Files.readString(LOCKS))
                .results()
                .map(match -> match.group(1))
                // Another file system may have a file with the same inode number.
                .filter(process -> hasOpen(process, realFile))
                .findFirst()
                .flatMap(process -> ProcessHandle.of(Long.parseLong(process)));
    }

    private static boolean hasOpen(String process, Path file) {
        try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(Path.of("/proc", process, "fd"))) {
            for (Path descriptor : descriptors) {
                if (Files.exists(descriptor) && Files.isSameFile(descriptor, file)) {
                    return true;
                }
            }
        } catch (IOException | DirectoryIteratorException e) {
            return false; // The process has exited, or belongs to another user.
        }
        return false;
    }

    private static Path realPath(Path file) throws IOException {
        Path absolute = file.toAbsolutePath();
        return absolute.resolveSibling("").toRealPath().resolve(absolute.getFileName());
    }

    private static @Nullable FileLock tryLock(FileChannel channel, boolean shared) throws IOException {
        try {
            return channel.tryLock(0, Long.MAX_VALUE, shared);
        } catch (OverlappingFileLockException e) {
            return null; // This process holds it through another class loader.
        }
    }

    @Override
    public void close() throws IOException {
        synchronized (HELD_BY_THIS_PROCESS) {
            try {
                channel.close();
            } finally {
                HELD_BY_THIS_PROCESS.remove(file);
            }
        }
    }
}
