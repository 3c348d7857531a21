package io.otedama.pool;

import io.otedama.error.PoolException;
import io.otedama.internal.Directories;
import io.otedama.internal.HeldFile;
import io.otedama.internal.Log;
import io.otedama.internal.SafeClose;
import io.otedama.internal.WholeFile;
import io.otedama.pool.settings.PoolOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The files in the data directory through which the processes of a reload, and the {@code serve} script, communicate.
 *
 * <pre>
 *   reload-serving-PID.lock    that pool has started, and can resume after a handover; it locks the file
 *   reload-settings-PID.lock   the path of the settings file from which that pool has taken this directory
 *   reload-handover-PID.lock   asks that pool to stop, and to stand by for as long as the file exists
 *   reload-failed.lock         "PID reason" of the last process that could not take over
 * </pre>
 *
 * <p>A pool that has started deletes them all, which commits the reload. The suffix keeps them out of backups. A pool
 * can run without them, so I/O errors are only logged. Thread-safe.
 */
final class ReloadFiles implements AutoCloseable {
    private static final Log LOG = Log.of(RunCommand.class);
    private static final long SELF = ProcessHandle.current().pid();
    private static final Pattern SERVING = Pattern.compile("reload-serving-(\\d{1,18})\\.lock");

    private final Path data;
    private final Path ownHandover;
    private final Path failed;
    private @Nullable HeldFile serving;

    ReloadFiles(Path data) {
        this.data = data;
        this.ownHandover = file("handover-" + SELF);
        this.failed = file("failed");
    }

    Path handoverFile() {
        return ownHandover;
    }

    Path failureFile() {
        return failed;
    }

    private Path file(String name) {
        return data.resolve("reload-" + name + ".lock");
    }

    /** Returns the settings file, unless an option or a variable names the data directory. */
    static Optional<Path> sourceOfData(PoolOptions options) {
        return Optional.ofNullable(options.file())
                .filter(file -> options.written("data").equals("data"))
                .map(Path::toAbsolutePath);
    }

    /**
     * Announces that this process has started. A pool that resumes has done so before, which keeps the failure.
     *
     * @param settings see {@link #sourceOfData}
     */
    synchronized void commit(Optional<Path> settings) {
        if (serving != null) {
            return;
        }
        try {
            Directories.list(data, "reload-*.lock").forEach(ReloadFiles::delete);
            settings.ifPresent(source -> write(file("settings-" + SELF), source.toString()));
            serving = HeldFile.acquire(file("serving-" + SELF), PoolException::new);
        } catch (IOException | PoolException e) {
            LOG.warn("Cannot write to {}, so this pool will not resume after a failed reload: {}", data, e.toString());
        }
    }

    /** Returns false if that pool cannot be asked, because it is still starting or is of an earlier release. */
    boolean requestHandover(long pid) {
        delete(failed);
        return isHeld(file("serving-" + pid)) && write(file("handover-" + pid), "");
    }

    /** Returns whether a pool is serving or standing by. */
    boolean hasPool() {
        return !pools().isEmpty();
    }

    /** Returns whether that process has taken this directory from the given settings file. */
    boolean hasPoolOf(Path settings, long pid) {
        try {
            return Files.isSameFile(Path.of(Files.readString(file("settings-" + pid))), settings);
        } catch (IOException e) {
            return false; // It has no such file, or is of an earlier release.
        }
    }

    /** Returns the process IDs of the pools that are serving or standing by. */
    List<Long> pools() {
        try {
            return Directories.list(data, "reload-serving-*.lock").stream()
                    .filter(ReloadFiles::isHeld)
                    .flatMap(file ->
                            SERVING.matcher(file.getFileName().toString()).results())
                    .map(name -> Long.valueOf(name.group(1)))
                    .toList();
        } catch (IOException e) {
            return List.of(); // The start reports a directory that cannot be read.
        }
    }

    /** Returns the live processes that are named here as serving, but do not lock the file, as in a copy of their directory. */
    List<ProcessHandle> copiedPools() {
        List<ProcessHandle> pools = new ArrayList<>();
        try {
            for (Path file : Directories.list(data, "reload-serving-*.lock")) {
                Matcher name = SERVING.matcher(file.getFileName().toString());
                if (name.matches() && !isHeld(file)) {
                    Instant written = Files.getLastModifiedTime(file).toInstant();
                    ProcessHandle.of(Long.parseLong(name.group(1)))
                            // After a crash, a later process may have the same ID.
                            .filter(pool -> pool.info()
                                    .startInstant()
                                    .filter(written::isAfter)
                                    .isPresent())
                            .ifPresent(pools::add);
                }
            }
        } catch (IOException e) {
            LOG.debug("Cannot list the pools of {}: {}", data, e.toString()); // A new pool has no directory yet.
        }
        return pools;
    }

    private static boolean isHeld(Path file) {
        try {
            return HeldFile.isHeld(file);
        } catch (IOException e) {
            return false; // Its pool has just exited, or is another user's.
        }
    }

    /** Before the commit, such a file is left from an earlier process with the same ID. */
    synchronized boolean isHandoverRequested() {
        return serving != null && Files.exists(ownHandover);
    }

    void cancelHandover() {
        delete(ownHandover);
    }

    void reportFailure(String reason) {
        var unused = write(failed, SELF + " " + reason.replaceAll("\\s+", " ") + "\n");
    }

    /** Returns the process ID and the reason of the last failed reload. */
    Optional<String> failure() {
        try {
            return Files.exists(failed) ? Optional.of(Files.readString(failed).strip()) : Optional.empty();
        } catch (IOException e) {
            return Optional.of("0 " + failed + " cannot be read").filter(unreadable -> Files.exists(failed));
        }
    }

    private static boolean write(Path file, String text) {
        try {
            WholeFile.writeUnforced(file, text);
            return true;
        } catch (IOException e) {
            LOG.warn("Cannot write {}: {}", file, e.toString());
            return false;
        }
    }

    private static void delete(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            LOG.warn("Cannot delete {}: {}", file, e.toString());
        }
    }

    @Override
    public synchronized void close() {
        if (serving != null) {
            SafeClose.close(serving);
            delete(file("serving-" + SELF));
            delete(file("settings-" + SELF));
        }
    }
}
