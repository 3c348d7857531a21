package io.otedama.pool;

import io.otedama.internal.Log;
import io.otedama.internal.SafeClose;
import io.otedama.internal.Timeouts;
import io.otedama.pool.console.StopSignal;
import io.otedama.pool.settings.DataDirectory;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Makes the processes that replace the pool of one data directory take turns. After two quick reloads, both would
 * otherwise listen on its ports, although only one can get the journal. Closing is thread-safe and idempotent.
 */
final class ReplacementLock implements AutoCloseable {
    private static final Log LOG = Log.of(RunCommand.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final Path data;
    private volatile @Nullable FileChannel channel;
    private volatile boolean isHeld;

    ReplacementLock(Path data) {
        this.data = data;
    }

    /**
     * Waits for this process's turn. A directory that no pool has used needs no lock.
     *
     * @return false if a stop signal arrived first
     */
    boolean acquire(StopSignal stop) throws InterruptedException {
        if (!Files.isDirectory(DataDirectory.JOURNAL.in(data))) {
            return true;
        }
        Path file = DataDirectory.REPLACEMENT_LOCK.in(data);
        try {
            FileChannel opened = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            channel = opened;
            for (boolean isFirst = true; opened.tryLock() == null; isFirst = false) {
                if (isFirst) {
                    LOG.info("Another process is replacing the pool in {}; waiting to replace that one", data);
                }
                if (stop.isRequestedWithin(POLL_INTERVAL)) {
                    return false;
                }
            }
            isHeld = true;
        } catch (IOException e) { // The service always starts with --replace, and a pool can run without this lock.
            LOG.warn(
                    "Cannot lock {}, so start only one replacement at a time. Delete that file if another user owns it: {}",
                    file,
                    e.toString());
        }
        return true;
    }

    /** Takes the turn if no other process has it. */
    boolean tryAcquire() {
        try {
            // A shared lock excludes replacements too, and works on a file that another user has created.
            FileChannel opened = FileChannel.open(DataDirectory.REPLACEMENT_LOCK.in(data), StandardOpenOption.READ);
            channel = opened;
            isHeld = opened.tryLock(0, Long.MAX_VALUE, true) != null;
        } catch (IOException e) {
            LOG.debug("Cannot test for another replacement: {}", e.toString());
        }
        if (!isHeld) {
            close();
        }
        return isHeld;
    }

    boolean isHeld() {
        return isHeld;
    }

    /** Limits the turn, because a pool that cannot start must not keep a better one from replacing it. */
    void closeAfter(Duration timeout) {
        Timeouts.after(timeout.toMillis()).execute(this::close);
    }

    @Override
    public void close() {
        isHeld = false;
        SafeClose.close(channel);
    }
}
