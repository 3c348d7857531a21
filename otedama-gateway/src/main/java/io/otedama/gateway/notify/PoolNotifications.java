package io.otedama.gateway.notify;

import io.otedama.Pool;
import io.otedama.PoolHealth;
import io.otedama.event.BuiltInListener;
import io.otedama.event.PoolEvent;
import io.otedama.gateway.alert.CustomerAlerts;
import io.otedama.gateway.notify.Notification.Kind;
import io.otedama.metrics.Fleet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Produces the notifications that do not come from the journal: alarms, blocks for upstream pools, lasting health issues and offline workers. Events
 * arrive on the pool's thread; everything else must be called from one thread.
 */
final class PoolNotifications implements BuiltInListener, AutoCloseable {
    /** The name of the fact that holds how long a worker has been offline. */
    static final String SECONDS = "seconds";

    private final Pool pool;
    private final Outbox outbox;

    private final WorkerNotifications workers;
    private final RejectedLoginNotifications rejectedLogins = new RejectedLoginNotifications();
    private final HealthNotifications healthNotifications;

    PoolNotifications(
            Pool pool, Outbox outbox, List<NotifyTarget> targets, @Nullable CustomerAlerts customers, long nowMillis) {
        this.pool = pool;
        this.healthNotifications = new HealthNotifications(outbox, nowMillis);
        this.outbox = outbox;
        this.workers = new WorkerNotifications(outbox, targets, customers);
        pool.addListener(this);
    }

    @Override
    public void onEvent(PoolEvent event) {
        if (event instanceof PoolEvent.Alarm alarm) {
            Map<String, Object> facts = Map.of("alarm", alarm.kind(), "subject", alarm.subject());
            String text = Notification.withTypedNames(alarm.kind() + " " + alarm.subject() + ": " + alarm.detail());
            outbox.add(List.of(new Notification(Kind.ALARM, alarm.epochMillis(), text, facts)));
        } else if (event instanceof PoolEvent.WorkerSilent silent) {
            outbox.add(List.of(AccountNotifications.of(silent)));
        } else if (event instanceof PoolEvent.WorkerResumed resumed) {
            outbox.add(List.of(AccountNotifications.of(resumed)));
        } else if (event instanceof PoolEvent.UpstreamBlock block) {
            Map<String, Object> facts = Map.of(
                    "upstream",
                    block.source(),
                    "height",
                    block.height(),
                    "hash",
                    block.hash().toString());
            String text = "found block " + block.height() + " for upstream pool " + block.source();
            outbox.add(List.of(new Notification(Kind.BLOCK_FOUND, block.epochMillis(), text, facts)));
        }
    }

    List<Notification> check(long nowMillis) {
        List<Notification> notifications = new ArrayList<>();

        PoolHealth health = pool.health();
        if (health.live() || health.started()) { // A failed start has closed every component.
            notifications.addAll(healthNotifications.check(health, nowMillis));
        }
        pool.fleet()
                .map(Fleet::latest)
                .ifPresent(scan -> workers.check(scan, pool.accounts().policy().workerSilence()));
        pool.fleet()
                .flatMap(fleet -> rejectedLogins.check(fleet::rejectedLogins, nowMillis))
                .ifPresent(notifications::add);
        return notifications;
    }

    @Override
    public void close() {
        pool.removeListener(this);
    }
}
