package io.otedama.gateway.notify;

import io.otedama.Pool;
import io.otedama.PoolState;
import io.otedama.error.PoolException;
import io.otedama.internal.SafeClose;
import io.otedama.internal.Threads;
import io.otedama.security.RepeatLog;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.ComponentHealth.Status;
import io.otedama.spi.PoolClock;
import io.otedama.spi.ShareJournal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends a pool's notifications to {@link NotifyTarget}s. It reads the journal on its own threads and never delays the pool.
 * Close it before the pool. Thread-safe.
 */
public final class Notifier implements AutoCloseable {
    static final long LOOK_MS = 1_000;
    static final long CLOSE_MS = 5_000;

    private static final Logger LOG = LoggerFactory.getLogger(Notifier.class);
    private static final String NAME = "news";

    private final Pool pool;
    private final ShareJournal journal;
    private final List<NotifyTarget> targets;
    private final Path file;
    private final RepeatLog repeats = new RepeatLog(LOG);
    private final ScheduledExecutorService thread = Threads.scheduler("otedama-news");

    /** Runs the health checks. It never blocks on the disk, because it may have to report that the disk hangs. */
    private final ScheduledExecutorService watcher = Threads.scheduler("otedama-news-health");

    private final Map<ScheduledExecutorService, String> failures = new ConcurrentHashMap<>();
    private @Nullable Outbox outbox;
    private @Nullable JournalNotifications blocksAndPayments; // Confined to the journal thread.
    private @Nullable PoolNotifications conduct; // Confined to the health thread.

    /**
     * @param file where undelivered notifications are kept across restarts
     */
    public Notifier(Pool pool, ShareJournal journal, List<NotifyTarget> targets, Path file) {
        this.pool = pool;
        this.journal = journal;
        this.targets = List.copyOf(targets);
        this.file = file;
    }

    /**
     * Starts the notifier, unless it is already started or closed. Until the pool is running, it reports only health issues,
     * such as an unreachable node.
     */
    public synchronized void start() {
        if (outbox != null || watcher.isShutdown()) {
            return;
        }
        Outbox box = new Outbox(file, targets, journal.durableSequence());
        outbox = box;

        PoolNotifications said = new PoolNotifications(pool, box, targets, System.currentTimeMillis());
        conduct = said;
        box.start();
        repeat(watcher, () -> box.add(said.look(System.currentTimeMillis())));
        repeat(thread, () -> {
            box.saveChanges(); // Save even while the journal cannot be read.
            try {
                if (pool.state() == PoolState.RUNNING) {
                    readJournal(box);
                }
            } catch (PoolException e) {
                if (!pool.health().isJournalDown()) { // A journal outage is already reported as a health issue.
                    throw e;
                }
            }
        });
        pool.addHealth(() -> watcher.isShutdown() ? null : health(box));
    }

    private void repeat(ScheduledExecutorService on, Runnable part) {
        Runnable attempt = () -> {
            try {
                part.run();
                failures.remove(on);
            } catch (RuntimeException | Error e) { // Either would cancel the periodic task.
                String words = "Failed to collect notifications: " + e.getMessage();
                failures.put(on, words);
                repeats.error("news", words, null);
            }
        };
        var unused = on.scheduleWithFixedDelay(attempt, 0, LOOK_MS, TimeUnit.MILLISECONDS);
    }

    /**
     * Returns the notifier's health, with one part per target. Parts are named by their position in the settings,
     * because a target's address may be secret.
     */
    private ComponentHealth health(Outbox box) {
        List<ComponentHealth> parts = new ArrayList<>();
        for (TargetQueue queue : box.queues()) {
            ComponentHealth its = queue.health();
            parts.add(its.named(its.component() + " " + (parts.size() + 1)));
        }
        long reached = parts.stream().filter(part -> part.status() == Status.UP).count();
        String failure = failures.values().stream().findFirst().orElseGet(box::failure);
        if (failure != null) {
            parts.add(ComponentHealth.degraded("outbox", failure)
                    .because(
                            "notifications cannot be collected or saved",
                            "Check that the data directory has free space and is readable and writable."));
        }
        return ComponentHealth.of(
                        NAME,
                        reached == parts.size() ? Status.UP : Status.DEGRADED,
                        reached + " of " + box.queues().size() + " notification recipients reachable")
                .withParts(parts);
    }

    private void readJournal(Outbox box) {
        JournalNotifications records = blocksAndPayments;
        if (records == null) {
            records = new JournalNotifications(pool, journal, box.sequence(), box.sentPayments());
        }
        blocksAndPayments = records;
        try {
            box.add(records.read(), records.sequence(), records.sentPayments());
        } catch (RuntimeException | Error e) {
            blocksAndPayments = null; // The next poll restarts from the outbox's position.
            records.close();
            throw e;
        }
    }

    /** Stops the notifier. A message that was being sent is sent again after the next start. */
    @Override
    public synchronized void close() {
        Threads.shutdownOrInterrupt(watcher, CLOSE_MS);
        if (!Threads.shutdownOrInterrupt(thread, CLOSE_MS)) {
            LOG.warn("The notification thread did not stop in time");
        }
        Stream.of(conduct, blocksAndPayments, outbox).forEach(SafeClose::close);
    }

    /**
     * Sends a test message immediately.
     *
     * @return the error; null if the target accepted the message
     */
    public static @Nullable String test(NotifyTarget target) {
        Notification news = new Notification(
                Notification.Kind.TEST,
                System.currentTimeMillis(),
                "This is a test notification from 'notify test'",
                Map.of());
        try {
            TargetQueue.delivery(target, PoolClock.system()).send(Digest.of(news));
            return null;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "was interrupted";
        } catch (IOException | RuntimeException e) {
            return String.valueOf(e.getMessage());
        }
    }
}
