package io.otedama.gateway.notify;

import io.otedama.PoolHealth;
import io.otedama.internal.Threads;
import io.otedama.security.RepeatLog;
import io.otedama.spi.ShareJournal;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/**
 * Replaces the {@link Notifier} on a cluster node that is not the leader. While another node is the leader, that node
 * sends all notifications and this class sends none. While the cluster has no leader, this class notifies the operator
 * of the reason.
 *
 * @deprecated public only for the pool's own modules
 */
@Deprecated(forRemoval = true)
public final class FollowerNotifier implements AutoCloseable {
    private static final RepeatLog REPEATS = new RepeatLog(LoggerFactory.getLogger(Notifier.class));

    private final Supplier<PoolHealth> health;
    private final BooleanSupplier follows;
    private final ShareJournal journal;

    private final Outbox outbox;
    private final HealthNotifications troubles;

    private final ScheduledExecutorService thread = Threads.scheduler("otedama-news");

    /**
     * @param health this cluster node's health
     * @param follows whether another node is the leader
     * @param file the outbox file of this node's {@link Notifier}; only one of the two may be open at a time
     */
    public FollowerNotifier(
            Supplier<PoolHealth> health,
            BooleanSupplier follows,
            ShareJournal journal,
            List<NotifyTarget> targets,
            Path file) {
        this.health = health;
        this.follows = follows;
        this.journal = journal;

        this.outbox = new Outbox(file, targets, journal.durableSequence());
        this.troubles = new HealthNotifications(outbox, System.currentTimeMillis());
    }

    /** Starts the notifier, which also delivers any notifications left over from when this node was the leader. */
    public void start() {
        outbox.start();
        var unused = thread.scheduleWithFixedDelay(this::look, 0, Notifier.LOOK_MS, TimeUnit.MILLISECONDS);
    }

    private void look() {
        try {
            look(System.currentTimeMillis());
        } catch (RuntimeException e) { // An uncaught exception would cancel the periodic task.
            REPEATS.warn("news", "Failed to collect notifications: " + e.getMessage());
        }
    }

    void look(long nowMillis) {
        long last = journal.durableSequence();
        PoolHealth own = health.get();
        if (follows.getAsBoolean()) {
            outbox.add(troubles.look(own, List.of(), nowMillis), last, Set.of());
        } else {
            outbox.add(troubles.look(own, nowMillis));
            outbox.saveChanges();
        }
    }

    @Override
    public void close() {
        Threads.shutdownOrInterrupt(thread, Notifier.CLOSE_MS);
        outbox.close();
    }
}
