package io.otedama.pool.backup;

import io.otedama.error.ConfigurationException;
import io.otedama.internal.Log;
import io.otedama.internal.Threads;
import io.otedama.operation.Operation;
import io.otedama.spi.PoolClock;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps a restored copy from taking a target over while its original is running. Every writer extends the log at the interval
 * that its claim names, so a log that stands still for longer has no writer. Thread-safe.
 */
final class WriterWatch {
    private static final Log LOG = Log.of(WriterWatch.class);
    private static final Pattern INTERVAL = Pattern.compile(", uploading every (\\d{1,2}) s$");
    private static final Duration MARGIN = Duration.ofSeconds(2);

    private final BackupStore store;
    private final Duration interval;
    private final boolean isNeeded;
    private volatile Duration duration = Duration.ZERO;

    /** @param isNeeded false for a directory that has written to this target itself, and so starts without delay */
    WriterWatch(BackupStore store, Duration interval, boolean isNeeded) {
        this.store = store;
        this.interval = interval;
        this.isNeeded = isNeeded;
    }

    /** Returns the content of this writer's claim. */
    String describeThisWriter() {
        return hostName() + " at " + Instant.ofEpochMilli(PoolClock.system().epochMillis()) + ", uploading every "
                + interval.toSeconds() + " s";
    }

    private static String hostName() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return "a host without a name";
        }
    }

    /** Returns how long the watch takes; zero until it has begun. */
    Duration duration() {
        return duration;
    }

    /**
     * @param uploadTime an estimate of how long the other writer needs for an upload
     * @throws ConfigurationException if the log moves beyond that end
     */
    void awaitSilence(LogName end, Duration uploadTime) throws IOException {
        if (!isNeeded) {
            return;
        }
        String writer = writerOf(end.claim());
        Matcher named = INTERVAL.matcher(writer);
        Duration writersInterval = named.find() ? Duration.ofSeconds(Long.parseLong(named.group(1))) : interval;
        duration = writersInterval.plus(uploadTime).plus(MARGIN);
        LOG.info(
                "Waiting {} s to make sure that no other pool still backs up to {}",
                duration.toSeconds(),
                store.location());
        if (!Threads.sleep(duration.toMillis())) {
            throw new InterruptedIOException("the pool has stopped");
        }
        if (store.logEnd().filter(now -> now.compareTo(end) > 0).isPresent()) {
            throw new ConfigurationException(
                    "data",
                    "is out of date, because another copy of this pool is still backing up to " + store.location()
                            + " (started on " + writer + ")",
                    "To move the pool here, stop that one first. Move any files out of the data directory, and run "
                            + Operation.RESTORE.command());
        }
    }

    private String writerOf(Claim claim) throws IOException {
        try {
            return store.writerOf(claim);
        } catch (DamagedObjectException e) {
            return "an unknown host";
        }
    }
}
