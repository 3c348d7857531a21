package io.otedama.pool;

import io.otedama.error.PoolException;
import io.otedama.internal.Directories;
import io.otedama.internal.HeldFile;
import io.otedama.internal.Log;
import io.otedama.internal.Threads;
import io.otedama.internal.WholeFile;
import io.otedama.pool.console.StopSignal;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.text.ParseException;
import java.time.Duration;
import jdk.jfr.Configuration;
import jdk.jfr.Recording;

/**
 * Records a pool through its data directory, because a service's sandbox hides Java's attach socket from the
 * {@code profile} command, and the output file from the pool.
 *
 * <pre>
 *   profile.lock              locked by the command, so that the recording ends if that is killed
 *   profile-requested.lock    created by the command; the pool renames it to
 *   profile-recording.lock    which the command deletes to end the recording; the pool then writes
 *   profile-result.lock
 * </pre>
 *
 * <p>The suffix keeps them out of backups. Immutable.
 */
final class ProfileFiles {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /** How long the pool may take to begin a recording, and to write it. */
    private static final Duration MAX_WAIT = Duration.ofMinutes(1);

    /** Limits the recording of a command that is suspended. */
    private static final Duration MAX_RECORDING = Duration.ofMinutes(61);

    private static final Log LOG = Log.of(ProfileFiles.class);

    private final Path data;
    private final Path lock;
    private final Path requested;
    private final Path recording;
    private final Path result;

    ProfileFiles(Path data) {
        this.data = data;
        this.lock = data.resolve("profile.lock");
        this.requested = data.resolve("profile-requested.lock");
        this.recording = data.resolve("profile-recording.lock");
        this.result = data.resolve("profile-result.lock");
    }

    /**
     * Records for the given time, or until a stop is requested, and writes the recording to an existing file.
     *
     * @return false if the pool does not respond, like those of earlier releases
     */
    boolean record(Duration length, Path target, StopSignal stop) throws InterruptedException {
        try {
            HeldFile held = HeldFile.acquire(
                    lock, holder -> new PoolException("This pool is being recorded already. Wait for that recording"));
            try (held) {
                try {
                    deleteAllButLock();
                    return exchange(length, target, stop);
                } finally {
                    deleteAllButLock();
                }
            }
        } catch (IOException e) {
            throw new PoolException("The pool in " + data + " cannot be recorded. Run this as its user: " + e, e);
        }
    }

    private boolean exchange(Duration length, Path target, StopSignal stop) throws IOException, InterruptedException {
        Files.createFile(requested);
        if (!appears(recording)) {
            return false;
        }
        var unused = stop.isRequestedWithin(length);
        Files.deleteIfExists(recording);
        if (!appears(result)) {
            throw new PoolException("The pool has stopped, or could not write the recording. Its log has the reason");
        }
        try (OutputStream out = Files.newOutputStream(target)) {
            Files.copy(result, out);
        }
        return true;
    }

    private static boolean appears(Path file) throws InterruptedException {
        boolean exists = Threads.poll(() -> Files.exists(file), MAX_WAIT, POLL_INTERVAL.toNanos());
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        return exists;
    }

    private void deleteAllButLock() throws IOException {
        for (Path file : Directories.list(data, "profile-*.lock")) {
            Files.deleteIfExists(file);
        }
    }

    Path requestFile() {
        return requested;
    }

    /** The pool's side. If there is a request, blocks until its recording or the pool ends. */
    void serve(StopSignal end) {
        if (!Files.exists(requested)) {
            return;
        }
        try (Recording events = new Recording(ProfileEvents.adjust(
                Configuration.getConfiguration(ProfileEvents.CONFIGURATION).getSettings()))) {
            events.setDuration(MAX_RECORDING);
            events.start();
            Files.move(requested, recording, StandardCopyOption.ATOMIC_MOVE);
            while (Files.exists(recording)) {
                if (!HeldFile.isHeld(lock) || end.isRequestedWithin(POLL_INTERVAL)) {
                    return;
                }
            }
            if (!Files.exists(requested)) { // Otherwise the command was killed, and another one has begun.
                Path partial = data.resolve("profile-partial.lock");
                events.dump(Files.createFile(partial, WholeFile.ownerOnly(partial)));
                Files.move(partial, result, StandardCopyOption.ATOMIC_MOVE);
            }
        } catch (IOException | ParseException | RuntimeException | LinkageError e) { // A runtime may lack jdk.jfr.
            LOG.warn("Cannot take the requested flight recording: {}", e.toString());
            var unused = requested.toFile().delete();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
