package io.otedama.gateway.notify;

import io.otedama.PoolHealth;
import io.otedama.annotation.Internal;
import io.otedama.gateway.view.PoolSite;
import io.otedama.internal.Log;
import io.otedama.internal.Threads;
import io.otedama.security.RepeatLog;
import io.otedama.spi.PoolClock;
import io.otedama.spi.ShareJournal;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Replaces the {@link Notifier} on a cluster node that is not the leader. While another node is the leader, that node
 * sends all notifications and this class sends none. While the cluster has no leader, this class notifies the operator
 * of the reason.
 */
@Internal
public final class FollowerNotifier implements AutoCloseable {
    private static final RepeatLog REPEAT_LOG = new RepeatLog(Log.of(Notifier.class));

    private final Supplier<PoolHealth> health;
    private final BooleanSupplier isFollower;
    private final ShareJournal journal;

    private final Letterhead letterhead;
    private final Outbox outbox;
    private final HealthNotifications healthNotifications;

    private final ScheduledExecutorService scheduler = Threads.scheduler("otedama-news");

    /**
     * @param health this cluster node's health
     * @param isFollower whether another node is the leader
     * @param file the outbox file of this node's {@link Notifier}; only one of the two may be open at a time
     */
    public FollowerNotifier(
            Supplier<PoolHealth> health,
            BooleanSupplier isFollower,
            ShareJournal journal,
            List<NotifyTarget> targets,
            Path file,
            PoolSite site) {
        this.letterhead = Letterhead.of(site);
        this.health = health;
        this.isFollower = isFollower;
        this.journal = journal;

        this.outbox = new Outbox(file, targets, journal.durableSequence());
        this.healthNotifications = new HealthNotifications(outbox, System.currentTimeMillis());
    }

    /** Starts the notifier, which also delivers any notifications left over from when this node was the leader. */
    public void start() {
        outbox.start(new Deliveries(letterhead, PoolClock.system()));
        var unused = scheduler.scheduleWithFixedDelay(this::poll, 0, Notifier.POLL_MS, TimeUnit.MILLISECONDS);
    }

    private void poll() {
        try {
            poll(System.currentTimeMillis());
        } catch (RuntimeException e) { // An uncaught exception would cancel the periodic task.
            REPEAT_LOG.warn("news", "Failed to collect notifications: " + e.getMessage());
        }
    }

    void poll(long nowMillis) {
        long lastSequence = journal.durableSequence();
        PoolHealth localHealth = health.get();
        if (isFollower.getAsBoolean()) {
            outbox.add(List.of(), Map.of()); // The leader's reports about workers supersede this node's.
            outbox.add(healthNotifications.checkAsFollower(localHealth, true, nowMillis), lastSequence, Set.of());
        } else {
            outbox.add(healthNotifications.checkAsFollower(localHealth, false, nowMillis));
            outbox.saveChanges();
        }
    }

    @Override
    public void close() {
        Threads.shutdownOrInterrupt(scheduler, Notifier.CLOSE_TIMEOUT_MS);
        outbox.close();
    }
}
