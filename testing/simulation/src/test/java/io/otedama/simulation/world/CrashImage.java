package io.otedama.simulation.world;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * The data directory of a running pool as {@code kill -9} would leave it. The pool runs in the simulation's JVM and has
 * to be closed, so the image is taken first and replaces whatever the shutdown writes.
 */
public final class CrashImage {
    /** Less than any complete share record. */
    private static final int TORN_BYTES = 20;

    private static final String JOURNAL = "journal";
    private static final AtomicInteger IMAGES = new AtomicInteger();

    private final Path data;
    private final Path image;

    private CrashImage(Path data, Path image) {
        this.data = data;
        this.image = image;
    }

    /** Logs are copied last, so that no other file is ahead of them. */
    public static CrashImage take(Path data) {
        Path image = data.resolveSibling(data.getFileName() + "-image-" + IMAGES.incrementAndGet());
        for (Path file : files(data).stream()
                .sorted(Comparator.comparing(CrashImage::isLog))
                .toList()) {
            if (!isQueryStore(file)) {
                copy(data.resolve(file), image.resolve(file));
            }
        }
        return new CrashImage(data, image);
    }

    private static boolean isLog(Path file) {
        String name = file.getFileName().toString();
        return name.startsWith("log_") || (file.startsWith(JOURNAL) && Character.isDigit(name.charAt(0)));
    }

    /** A live SQLite database cannot be copied file by file. */
    private static boolean isQueryStore(Path file) {
        return file.toString().startsWith("store");
    }

    /**
     * Takes back what a cluster node has appended to its journal since an earlier image, unless it has synced the journal
     * meanwhile. Only its Raft log has those records then.
     */
    public void loseJournalSince(CrashImage earlier) {
        try {
            List<Path> evidence = syncEvidence();
            if (!Files.exists(image.resolve(JOURNAL)) || !evidence.equals(earlier.syncEvidence())) {
                return;
            }
            for (Path file : evidence) {
                if (Files.mismatch(image.resolve(file), earlier.image.resolve(file)) >= 0) {
                    return;
                }
            }
            delete(image.resolve(JOURNAL));
            Files.move(earlier.image.resolve(JOURNAL), image.resolve(JOURNAL));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the files that a cluster node changes only after it has synced its journal. */
    private List<Path> syncEvidence() {
        return files(image).stream()
                .filter(file -> file.startsWith("snapshots") || file.endsWith("applied"))
                .sorted()
                .toList();
    }

    /** Adds the first bytes of what the pool has appended to its logs since the image was taken. */
    public void tear() {
        try {
            for (Path log : files(image).stream().filter(CrashImage::isLog).toList()) {
                if (Files.exists(data.resolve(log))) {
                    byte[] before = Files.readAllBytes(image.resolve(log));
                    byte[] after = Files.readAllBytes(data.resolve(log));
                    int start = Arrays.mismatch(before, after);
                    if (start >= 0 && start + TORN_BYTES <= Math.min(before.length, after.length)) {
                        System.arraycopy(after, start, before, start, TORN_BYTES);
                        Files.write(image.resolve(log), before);
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Replaces the files of the closed pool. The directory itself stays, because the pool recognises a copy by it. So does
     * the query store, which may therefore be ahead of the journal.
     */
    public void restore() {
        files(data).stream().filter(file -> !isQueryStore(file)).forEach(file -> delete(data.resolve(file)));
        files(image).forEach(file -> copy(image.resolve(file), data.resolve(file)));
        delete(image);
    }

    /** Like {@link #restore}, for a disk that returns to a snapshot. The pool has to rebuild its query store. */
    public void revert() {
        files(data).forEach(file -> delete(data.resolve(file)));
        restore();
    }

    public void discard() {
        delete(image);
    }

    private static void copy(Path from, Path to) {
        try {
            Files.createDirectories(to.getParent());
            Files.copy(from, to, StandardCopyOption.COPY_ATTRIBUTES);
        } catch (NoSuchFileException e) {
            // a temporary file that the pool has renamed or deleted meanwhile
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns relative paths. Starts again if a file disappears during the walk. */
    private static List<Path> files(Path directory) {
        while (true) {
            try (Stream<Path> paths = Files.walk(directory)) {
                return paths.filter(Files::isRegularFile)
                        .map(directory::relativize)
                        .toList();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (UncheckedIOException e) {
                if (!(e.getCause() instanceof NoSuchFileException)) {
                    throw e;
                }
            }
        }
    }

    public static void delete(Path directory) {
        try (Stream<Path> paths = Files.walk(directory)) {
            for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
