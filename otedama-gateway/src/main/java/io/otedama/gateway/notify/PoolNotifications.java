package io.otedama.gateway.notify;

import io.otedama.Pool;
import io.otedama.PoolHealth;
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
    private static final long WORKERS_MS = 30_000;

    private final Pool pool;
    private final Outbox outbox;

    /** The distinct offline thresholds that the targets have configured. */
    private final TreeSet<Duration> silences = new TreeSet<>();

    private final HealthNotifications troubles;
    private long startMillis;
    private long lookedMillis;

    PoolNotifications(Pool pool, Outbox outbox, List<NotifyTarget> targets, long nowMillis) {
        this.pool = pool;
        this.troubles = new HealthNotifications(outbox, nowMillis);
        this.outbox = outbox;
        targets.forEach(target -> silences.add(target.workerSilence()));
        silences.remove(Duration.ZERO);
        this.startMillis = nowMillis;
        this.lookedMillis = nowMillis;
        pool.addListener(this);
    }

    @Override
    public void onEvent(PoolEvent event) {
        if (event instanceof PoolEvent.Alarm alarm) {
            Map<String, Object> facts = Map.of("alarm", alarm.kind(), "subject", alarm.subject());
            String text = alarm.kind() + " " + alarm.subject() + ": " + alarm.detail();
            outbox.add(List.of(new Notification(Kind.ALARM, alarm.epochMillis(), text, facts)));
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

    List<Notification> look(long nowMillis) {
        List<Notification> news = new ArrayList<>();

        PoolHealth health = pool.health();
        if (health.live() || health.started()) { // A failed start has closed every component.
            news.addAll(troubles.look(health, nowMillis));
        }
        if (!health.started()) {
            startMillis = nowMillis;
        } else if (!silences.isEmpty() && nowMillis - lookedMillis >= WORKERS_MS) {
            pool.snapshot().workers().forEach(worker -> look(worker, nowMillis, news));
            lookedMillis = nowMillis;
        }
        return news;
    }

    /**
     * Reports a worker whose time without a share has crossed a threshold since the last check. After a restart, it
     * gets the full time to reconnect.
     */
    private void look(WorkerSnapshot worker, long nowMillis, List<Notification> news) {
        long last = worker.lastShareMillis();
        for (Duration silence : silences) {
            long due = Math.max(last, startMillis) + silence.toMillis();
            if (last > startMillis - Duration.ofDays(1).toMillis() && due > lookedMillis && due <= nowMillis) {
                long minutes = silence.toMinutes();
                String time = minutes < 2 ? silence.toSeconds() + " seconds" : minutes + " minutes";
                String text = worker.name() + " has sent no share for " + time;
                Map<String, Object> facts = Map.of("worker", worker.name(), SECONDS, silence.toSeconds());
                news.add(new Notification(Kind.WORKER_SILENT, nowMillis, text, facts));
            }
        }
    }

    @Override
    public void close() {
        pool.removeListener(this);
    }
}
