package io.otedama.pool;

import io.otedama.internal.SafeClose;
import io.otedama.pool.console.StopSignal;
import io.otedama.pool.settings.DataDirectory;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the processes that replace the pool of one data directory take turns. After two quick reloads, both would
 * otherwise listen on its ports, although only one can get the journal. Closing is thread-safe and idempotent.
 */
final class ReplacementLock implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RunCommand.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final Path data;
    private volatile @Nullable FileChannel channel;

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
        } catch (IOException e) { // The service always starts with --replace, and a pool can run without this lock.
            LOG.warn(
                    "Cannot lock {}, so start only one replacement at a time. Delete that file if another user owns it: {}",
                    file,
                    e.toString());
        }
        return true;
    }

    @Override
    public void close() {
        SafeClose.close(channel);
    }
}
