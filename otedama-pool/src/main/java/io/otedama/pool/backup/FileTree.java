package io.otedama.pool.backup;

import io.otedama.error.StoreException;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.storage.backup.EncryptedDisk;
import io.otedama.storage.jdbc.SqliteStore;
import io.otedama.storage.journal.JournalFile;
import io.otedama.storage.journal.NioDisk;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.EnumSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Copies a directory tree as {@link NioDisk#copyFrom} copies a file, hard-linking files that an earlier copy on the same
 * disk already has. A file that disappears during the copy is skipped. Not thread-safe.
 */
public final class FileTree extends SimpleFileVisitor<Path> {
    private final NioDisk from;
    private final NioDisk to;
    private final @Nullable NioDisk previous;
    private Predicate<Path> filter = path -> true;
    private int files;
    private long bytes;

    /**
     * @param to the target directory, which must exist
     * @param previous a previous copy to hard-link from; null if there is none
     */
    public FileTree(NioDisk from, NioDisk to, @Nullable NioDisk previous) {
        this.from = from;
        this.to = to;
        this.previous = previous;
    }

    /**
     * Copies the selected files.
     *
     * @param filter selects files and directories by their path relative to the source directory
     */
    public void copy(Predicate<Path> filter) throws IOException {
        this.filter = filter.and(name -> !belongsToVolume(name));
        Files.walkFileTree(from.path(), EnumSet.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, this);
    }

    /** Returns whether this is the directory that mkfs creates at the root of a volume, and that only root can read. */
    public static boolean belongsToVolume(Path entry) {
        return entry.endsWith("lost+found");
    }

    @Override
    public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) throws IOException {
        if (directory.equals(from.path())) {
            return FileVisitResult.CONTINUE;
        }
        Path name = from.path().relativize(directory);
        if (!filter.test(name)) {
            return FileVisitResult.SKIP_SUBTREE;
        }
        to.below(name.toString()).makeDirectoryLike(directory);
        return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
        Path name = from.path().relativize(file);
        if (filter.test(name) && !tryLink(name, attributes)) {
            copy(name);
        }
        return FileVisitResult.CONTINUE;
    }

    private boolean tryLink(Path name, BasicFileAttributes attributes) throws IOException {
        if (previous == null || !Files.isRegularFile(previous.path().resolve(name))) {
            return false;
        }
        NioDisk previousDirectory = directoryOf(name, previous);
        String file = name.getFileName().toString();
        long size;
        try (JournalFile content = previousDirectory.open(file, false)) {
            size = content.size();
        } catch (IOException e) {
            return false; // The earlier copy is damaged, so copy the file again.
        }
        return size == attributes.size()
                && micros(Files.getLastModifiedTime(previousDirectory.path().resolve(file)))
                        == micros(attributes.lastModifiedTime())
                && directoryOf(name, to).linkFrom(previousDirectory, file);
    }

    /** Returns the directory of a file whose path is relative to a root. */
    public static NioDisk directoryOf(Path name, NioDisk root) {
        Path parent = name.getParent();
        return parent == null ? root : root.below(parent.toString());
    }

    /** Truncates a file time to microseconds, the precision that Java preserves when it copies a file. */
    private static long micros(FileTime time) {
        return time.to(TimeUnit.MICROSECONDS);
    }

    private void copy(Path name) throws IOException {
        String file = name.getFileName().toString();
        try {
            bytes += directoryOf(name, to).copyFrom(directoryOf(name, from), file, file);
        } catch (NoSuchFileException e) {
            return;
        }
        force(to.path().resolve(name));
    }

    private void force(Path copy) throws IOException {
        try (FileChannel channel = FileChannel.open(copy, StandardOpenOption.READ)) {
            channel.force(true);
            files++;
        }
    }

    /**
     * Copies the query stores, which a pool may be writing to. For an encrypted target the temporary copy is made in
     * the source directory, so that plaintext never reaches the target disk.
     */
    void copyStores() throws IOException {
        try (DirectoryStream<Path> stores = Files.newDirectoryStream(from.path(), DataDirectory.STORE_FILES)) {
            for (Path store : stores) {
                String name = store.getFileName().toString();
                NioDisk staging = to instanceof EncryptedDisk ? from : to;
                Path partialFile = staging.path().resolve(name + ".part");
                Files.deleteIfExists(partialFile);
                try {
                    SqliteStore.copy(store, partialFile);
                    bytes += to.copyFrom(staging, partialFile.getFileName().toString(), name);
                    force(to.path().resolve(name));
                } finally {
                    Files.deleteIfExists(partialFile);
                }
            }
        } catch (StoreException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
        // The walk opens a directory before the filter can skip it.
        boolean isSkipped =
                !file.equals(from.path()) && !filter.test(from.path().relativize(file));
        if (isSkipped || e instanceof NoSuchFileException) {
            return FileVisitResult.CONTINUE;
        }
        throw e;
    }

    /** Returns the number of files that were copied rather than linked. */
    int files() {
        return files;
    }

    /** Returns the total size of the copied files. */
    long bytes() {
        return bytes;
    }
}
