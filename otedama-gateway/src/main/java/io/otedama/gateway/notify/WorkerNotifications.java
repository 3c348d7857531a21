package io.otedama.gateway.notify;

import io.otedama.gateway.alert.CustomerAlerts;
import io.otedama.gateway.alert.WorkerChange;
import io.otedama.metrics.Fleet;
import io.otedama.security.TypedNames;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Passes the changes of workers to the operator's recipients, each by its own threshold, and to customers. Not thread-safe. */
final class WorkerNotifications {
    private static final String CUSTOMERS = "customers";

    private final Outbox outbox;
    private final List<Duration> thresholds;
    private final @Nullable CustomerAlerts customers;
    private final Map<String, WorkerReports> byAudience = new HashMap<>();

    WorkerNotifications(Outbox outbox, List<NotifyTarget> targets, @Nullable CustomerAlerts customers) {
        this.outbox = outbox;
        this.customers = customers;
        this.thresholds = targets.stream()
                .map(NotifyTarget::workerSilence)
                .filter(threshold -> !threshold.isZero())
                .distinct()
                .toList();
    }

    /** @param customerSilence the value of {@code accounts.workerSilence} */
    void check(Fleet.Scan scan, Duration customerSilence) {
        if (scan.epochMillis() == 0) {
            return;
        }
        List<Notification> notifications = new ArrayList<>();
        for (Duration threshold : thresholds) {
            reports(threshold.toString(), threshold)
                    .check(scan)
                    .forEach(change -> notifications.add(of(change, threshold, scan.epochMillis())));
        }
        if (customers != null && !customerSilence.isZero()) {
            customers.onWorkers(reports(CUSTOMERS, customerSilence).check(scan));
        }
        Map<String, Map<String, WorkerReports.Told>> told = new HashMap<>();
        byAudience.forEach((audience, reports) -> told.put(audience, reports.told()));
        outbox.add(notifications, told);
    }

    private WorkerReports reports(String audience, Duration threshold) {
        return byAudience.computeIfAbsent(
                audience,
                first -> new WorkerReports(threshold, outbox.toldWorkers().get(audience), !audience.equals(CUSTOMERS)));
    }

    static Notification of(WorkerChange change, Duration threshold, long nowMillis) {
        Notification.Kind kind = switch (change.type()) {
            case OFFLINE -> Notification.Kind.WORKER_SILENT;
            case SLOW -> Notification.Kind.WORKER_SLOW;
            case RESUMED -> Notification.Kind.WORKER_RESUMED;
            case RECOVERED -> Notification.Kind.WORKER_RECOVERED;
        };
        Duration silence = Duration.ofMillis(nowMillis - change.sinceMillis());
        String time = silence.toMinutes() < 2 ? silence.toSeconds() + " seconds" : silence.toMinutes() + " minutes";
        String predicate = change.type() == WorkerChange.Transition.OFFLINE
                ? " has sent no share for " + time
                : " is " + change.type().words() + change.hashrateRemark();
        Map<String, Object> facts = Map.of(
                "worker",
                change.worker(),
                "account",
                change.account(),
                PoolNotifications.SECONDS,
                threshold.toSeconds());
        return new Notification(kind, nowMillis, TypedNames.ofLogin(change.worker()) + predicate, facts);
    }
}
