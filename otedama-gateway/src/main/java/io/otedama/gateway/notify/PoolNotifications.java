package io.otedama.gateway.notify;

import io.otedama.Pool;
import io.otedama.PoolHealth;
import io.otedama.RegionStatus;
import io.otedama.WorkerSnapshot;
import io.otedama.event.PoolEvent;
import io.otedama.event.PoolListener;
import io.otedama.gateway.notify.Notification.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * Produces the notifications that do not come from the journal: alarms, blocks for upstream pools, lasting health issues and offline workers. Events
 * arrive on the pool's thread; everything else must be called from one thread.
 */
final class PoolNotifications implements PoolListener, AutoCloseable {
    /** The name of the fact that holds how long a worker has been offline. */
    static final String SECONDS = "seconds";

    /** The interval between scans of all workers, of which there may be a million. */
    private static final long WORKER_SCAN_MS = 30_000;

    private final Pool pool;
    private final Outbox outbox;

    /** The distinct offline thresholds that the targets have configured. */
    private final TreeSet<Duration> offlineThresholds = new TreeSet<>();

    private final HealthNotifications healthNotifications;
    private long startMillis;
    private ShareHorizon scanned;

    PoolNotifications(Pool pool, Outbox outbox, List<NotifyTarget> targets, long nowMillis) {
        this.pool = pool;
        this.healthNotifications = new HealthNotifications(outbox, nowMillis);
        this.outbox = outbox;
        targets.forEach(target -> offlineThresholds.add(target.workerSilence()));
        offlineThresholds.remove(Duration.ZERO);
        this.startMillis = nowMillis;
        this.scanned = new ShareHorizon(nowMillis, Map.of());
        pool.addListener(this);
    }

    @Override
    public void onEvent(PoolEvent event) {
        if (event instanceof PoolEvent.Alarm alarm) {
            Map<String, Object> facts = Map.of("alarm", alarm.kind(), "subject", alarm.subject());
            String text = alarm.kind() + " " + alarm.subject() + ": " + alarm.detail();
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
        if (!health.started()) {
            startMillis = nowMillis;
        } else if (!offlineThresholds.isEmpty() && nowMillis - scanned.localMillis() >= WORKER_SCAN_MS) {
            notifications.addAll(scanWorkers(pool.regions(), pool.snapshot().workers(), nowMillis));
        }
        return notifications;
    }

    /** The regions must be read before the workers, so that these include every share that counts as booked. */
    List<Notification> scanWorkers(List<RegionStatus> regions, List<WorkerSnapshot> workers, long nowMillis) {
        List<Notification> notifications = new ArrayList<>();
        ShareHorizon horizon = scanned.advancedTo(nowMillis, regions);
        workers.forEach(worker -> check(worker, horizon, notifications));
        scanned = horizon;
        return notifications;
    }

    /**
     * Reports a worker whose time without a share has crossed a threshold since the last check. After a restart, it
     * gets the full time to reconnect.
     */
    private void check(WorkerSnapshot worker, ShareHorizon horizon, List<Notification> notifications) {
        long lastShareMillis = worker.lastShareMillis();
        for (Duration threshold : offlineThresholds) {
            long due = Math.max(lastShareMillis, startMillis) + threshold.toMillis();
            if (lastShareMillis > startMillis - Duration.ofDays(1).toMillis()
                    && due > scanned.millis(worker.region())
                    && due <= horizon.millis(worker.region())) {
                long minutes = threshold.toMinutes();
                String time = minutes < 2 ? threshold.toSeconds() + " seconds" : minutes + " minutes";
                String text = worker.name() + " has sent no share for " + time;
                Map<String, Object> facts =
                        Map.of("worker", worker.name(), "account", worker.account(), SECONDS, threshold.toSeconds());
                notifications.add(new Notification(Kind.WORKER_SILENT, horizon.localMillis(), text, facts));
            }
        }
    }

    @Override
    public void close() {
        pool.removeListener(this);
    }
}
