package io.otedama.storage.journal;

import io.otedama.annotation.Internal;
import io.otedama.error.JournalException;
import io.otedama.internal.Directories;
import io.otedama.internal.HeldFile;
import io.otedama.internal.WholeFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A {@link JournalDisk} on a file system directory. Files are stored as they are, unless a subclass transforms them.
 * Once locked, it modifies entries only in that same directory, because a disk mounted over the path later may hold a
 * different journal.
 */
public class NioDisk implements JournalDisk {
    private static final String LOCK = "LOCK";
    private static final int COPY_BUFFER_BYTES = 1 << 20;

    private final Path directory;

    /** The file key of the locked directory. Null before locking, and on file systems without file keys. */
    private volatile @Nullable Object lockedFileKey;

    /** Uses this directory, which need not exist yet. */
    public NioDisk(Path directory) {
        this.directory = directory.toAbsolutePath().normalize();
    }

    /** Returns the directory's path. */
    public final Path path() {
        return directory;
    }

    /** Returns a subdirectory that stores its files in the same way. */
    public NioDisk below(String name) {
        return new NioDisk(directory.resolve(name));
    }

    /**
     * Copies a file from another disk, replacing any existing one, without an fsync. A copy from a local directory
     * preserves owner and modification time. Only its owner can access it, because the source may be a secret on a disk
     * that does not keep permissions.
     *
     * @param copyName the name of the copy
     * @return its size
     * @throws java.nio.file.NoSuchFileException if the source does not exist; nothing is changed then
     */
    public final long copyFrom(JournalDisk other, String name, String copyName) throws IOException {
        Path copy = directory.resolve(copyName);
        try (JournalFile from = other.open(name, false)) {
            Files.deleteIfExists(copy);
            Files.createFile(copy, WholeFile.ownerOnly(copy));
            long offset = 0;
            try (JournalFile to = open(copyName, true)) {
                ByteBuffer bytes = ByteBuffer.allocateDirect(COPY_BUFFER_BYTES);
                while (from.read(bytes, offset) > 0) {
                    int count = bytes.flip().remaining();
                    to.write(bytes, offset);
                    offset += count;
                    bytes.clear();
                }
            }
            if (other instanceof NioDisk disk) {
                Path original = disk.directory.resolve(name);
                copyOwner(original, copy);
                Files.setLastModifiedTime(copy, Files.getLastModifiedTime(original));
            }
            return offset;
        }
    }

    /** Creates this directory, if it is missing, with the owner of another. Only that owner can access it. */
    @Internal
    public final void makeDirectoryLike(Path original) throws IOException {
        if (!Files.isDirectory(directory)) {
            Files.createDirectory(directory, WholeFile.ownerOnlyDirectory(directory));
            copyOwner(original, directory);
        }
    }

    private static void copyOwner(Path from, Path to) throws IOException {
        PosixFileAttributeView view = Files.getFileAttributeView(to, PosixFileAttributeView.class);
        if (view != null) {
            PosixFileAttributes attributes = Files.readAttributes(from, PosixFileAttributes.class);
            try {
                view.setOwner(attributes.owner());
                view.setGroup(attributes.group());
            } catch (FileSystemException e) {
                // Only root may change a file's owner.
            }
        }
    }

    /**
     * Hard-links a file of another directory into this one, replacing any existing one.
     *
     * @return false if the file system has no hard links, the directories are on different file systems, or they store
     *     files differently
     */
    public final boolean linkFrom(NioDisk other, String name) throws IOException {
        if (!getClass().equals(other.getClass())) {
            return false;
        }
        try {
            Files.deleteIfExists(directory.resolve(name));
            Files.createLink(directory.resolve(name), other.directory.resolve(name));
            return true;
        } catch (UnsupportedOperationException | FileSystemException e) {
            return false;
        }
    }

    @Override
    public void makeDirectory() throws IOException {
        if (Files.isDirectory(directory)) {
            return; // Early Java 17 releases fail in createDirectories if the path is a symlink to a directory.
        }
        List<Path> changed = parentsToSync(directory);
        Files.createDirectories(directory);
        for (Path parent : changed) {
            WholeFile.fsyncDirectory(parent);
        }
    }

    /** Returns the parent directories that gain an entry when the missing directory is created. */
    static List<Path> parentsToSync(Path missing) {
        List<Path> changed = new ArrayList<>();
        Path child = missing;
        for (Path parent = child.getParent(); parent != null && !Files.exists(child); parent = child.getParent()) {
            changed.add(parent);
            child = parent;
        }
        return changed;
    }

    @Override
    public List<String> list() throws IOException {
        return Directories.list(directory, "*").stream()
                .map(file -> file.getFileName().toString())
                .toList();
    }

    @Override
    public JournalFile create(String name) throws IOException {
        requireSameDirectory();
        return new NioFile(FileChannel.open(
                directory.resolve(name),
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.READ,
                StandardOpenOption.WRITE));
    }

    @Override
    public JournalFile open(String name, boolean writable) throws IOException {
        Path file = directory.resolve(name);
        return new NioFile(
                writable
                        ? FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)
                        : FileChannel.open(file, StandardOpenOption.READ));
    }

    @Override
    public void rename(String from, String to) throws IOException {
        requireSameDirectory();
        Files.move(
                directory.resolve(from),
                directory.resolve(to),
                StandardCopyOption.ATOMIC_MOVE,
                StandardCopyOption.REPLACE_EXISTING);
    }

    @Override
    public void delete(String name) throws IOException {
        requireSameDirectory();
        Files.deleteIfExists(directory.resolve(name));
    }

    @Override
    public void forceDirectory() throws IOException {
        boolean interrupted = Thread.interrupted();
        try {
            WholeFile.fsyncDirectory(directory);
        } finally {
            restoreInterrupt(interrupted);
        }
    }

    /**
     * Restores the interrupt flag. An interrupt during an operation closes the channel, so a pending one is cleared
     * first and restored afterwards.
     */
    private static void restoreInterrupt(boolean interrupted) {
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public long freeBytes() throws IOException {
        return Files.getFileStore(directory).getUsableSpace();
    }

    @Override
    public AutoCloseable lock() throws IOException {
        Object fileKey = identity();
        AutoCloseable lock = HeldFile.acquire(
                directory.resolve(LOCK),
                owner -> new JournalException("journal " + directory + " is in use: " + owner
                        + "; one pool per journal, stop the other one or give this one its own directory"));
        lockedFileKey = fileKey;
        return lock;
    }

    private @Nullable Object identity() throws IOException {
        return Files.readAttributes(directory, BasicFileAttributes.class).fileKey();
    }

    private void requireSameDirectory() throws IOException {
        Object expected = lockedFileKey;
        if (expected != null && !expected.equals(identity())) {
            throw new OtherDirectoryException(directory);
        }
    }

    /** Thrown when the path no longer refers to the directory that was locked. */
    static final class OtherDirectoryException extends IOException {
        private static final long serialVersionUID = 1L;

        OtherDirectoryException(Path directory) {
            super("another directory is now at " + directory
                    + ", probably because a disk was mounted late; nothing is written to it. Restart the pool to"
                    + " use that directory; the data written so far is underneath the mount point");
        }
    }

    @Override
    public boolean isLocked() throws IOException {
        return HeldFile.isHeld(directory.resolve(LOCK));
    }

    /**
     * Returns the other process that holds the write lock; empty if there is none or the operating system does not
     * reveal it to this user.
     */
    Optional<ProcessHandle> lockHolder() throws IOException {
        return HeldFile.holder(directory.resolve(LOCK));
    }

    @Override
    public String describe(String name) {
        return (name.isEmpty() ? directory : directory.resolve(name)).toString();
    }

    private record NioFile(FileChannel channel) implements JournalFile {
        /**
         * Lowers the limit of a large heap buffer, such as a snapshot. The JDK copies what it transfers through a direct buffer
         * of the same size, which the thread then keeps.
         */
        private static ByteBuffer nextPart(ByteBuffer bytes) {
            return bytes.isDirect() || bytes.remaining() <= COPY_BUFFER_BYTES
                    ? bytes
                    : bytes.limit(bytes.position() + COPY_BUFFER_BYTES);
        }

        @Override
        public void write(ByteBuffer bytes, long position) throws IOException {
            boolean interrupted = Thread.interrupted();
            try {
                long offset = position;
                int limit = bytes.limit();
                while (bytes.hasRemaining()) {
                    offset += channel.write(nextPart(bytes), offset);
                    bytes.limit(limit);
                }
            } finally {
                restoreInterrupt(interrupted);
            }
        }

        @Override
        public int read(ByteBuffer target, long position) throws IOException {
            boolean interrupted = Thread.interrupted();
            try {
                int count = 0;
                int limit = target.limit();
                while (target.hasRemaining()) {
                    int read = channel.read(nextPart(target), position + count);
                    target.limit(limit);
                    if (read < 0) {
                        break;
                    }
                    count += read;
                }
                return count;
            } finally {
                restoreInterrupt(interrupted);
            }
        }

        @Override
        public void force() throws IOException {
            boolean interrupted = Thread.interrupted();
            try {
                channel.force(false);
            } finally {
                restoreInterrupt(interrupted);
            }
        }

        @Override
        public void truncate(long size) throws IOException {
            channel.truncate(size);
        }

        @Override
        public long size() throws IOException {
            boolean interrupted = Thread.interrupted();
            try {
                return channel.size();
            } finally {
                restoreInterrupt(interrupted);
            }
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }
}
