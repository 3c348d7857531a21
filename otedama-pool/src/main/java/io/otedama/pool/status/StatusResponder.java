package io.otedama.pool.status;

import io.otedama.error.PoolException;
import io.otedama.internal.HeldFile;
import io.otedama.internal.Log;
import io.otedama.internal.SafeClose;
import io.otedama.internal.Threads;
import io.otedama.internal.WholeFile;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.Json;
import io.otedama.pool.files.FileWatch;
import io.otedama.security.RepeatLog;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The pool's side of the {@code status} command. It has a scheduler of its own, so it also responds while the pool is starting, is a
 * cluster's follower, or is busy with an operator's action. Failures are only logged, because mining does not depend on it.
 */
public final class StatusResponder implements AutoCloseable {
    private static final Log LOG = Log.of(StatusResponder.class);
    private static final long CLOSE_MS = 2_000;

    private final Path data;
    private final StatusFiles files;
    private final Supplier<PoolStatus> status;
    private final RepeatLog repeats = new RepeatLog(LOG);
    private final ScheduledExecutorService scheduler = Threads.sharedScheduler("otedama-status");
    private final FileWatch watch = new FileWatch(scheduler, this::poll);
    private @Nullable HeldFile lock;

    private StatusResponder(Path data, Supplier<PoolStatus> status) {
        this.data = data;
        this.files = StatusFiles.in(data);
        this.status = status;
    }

    public static StatusResponder start(Path data, Supplier<PoolStatus> status) {
        StatusResponder responder = new StatusResponder(data, status);
        responder.tryLock();
        responder.watch.onNewFile(responder.files.requested()).start();
        return responder;
    }

    /** Returns whether the lock or a response is still outstanding. */
    private boolean poll() {
        if (tryLock() && isRequested()) {
            respond();
        }
        return lock == null || isRequested();
    }

    private boolean isRequested() {
        return files.requested().toFile().exists();
    }

    /** During a reload, the old pool keeps the lock for a moment longer than the journal. */
    private boolean tryLock() {
        if (lock == null && Files.isDirectory(data)) {
            try {
                lock = HeldFile.acquire(files.lock(), PoolException::new);
            } catch (IOException | PoolException e) {
                LOG.trace("Cannot lock {} yet: {}", files.lock(), e.toString());
            }
        }
        return lock != null;
    }

    private void respond() {
        try {
            PoolStatus current = status.get();
            StatusResponse response = new StatusResponse(
                    current.healthy() ? ExitCode.OK : ExitCode.FAILURE,
                    Json.line(current),
                    StatusScreen.of(current, System.currentTimeMillis()));
            WholeFile.writeSecret(files.result(), response.encode().getBytes(StandardCharsets.UTF_8));
            Files.deleteIfExists(files.requested());
        } catch (IOException | RuntimeException e) {
            repeats.warn("status", "Cannot respond to the status command in " + data + ": " + e);
        }
    }

    private void release() {
        if (lock != null) {
            try {
                Files.deleteIfExists(files.result());
                Files.deleteIfExists(files.lock());
            } catch (IOException e) {
                LOG.debug("Cannot delete the status files in {}: {}", data, e.toString());
            }
            SafeClose.close(lock);
        }
    }

    @Override
    public void close() {
        watch.close();
        Threads.offer(scheduler, () -> {
            scheduler.shutdown(); // Otherwise a poll could take the lock again.
            release();
        });
        Threads.shutdownAndWait(scheduler, CLOSE_MS);
    }
}
