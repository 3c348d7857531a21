package io.otedama.gateway.notify;

import io.otedama.gateway.notify.Notification.Kind;
import io.otedama.metrics.Fleet;
import io.otedama.metrics.Fleet.Finding;
import io.otedama.metrics.WorkerCondition;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Reports the workers that have been missing for one value of {@code notify[].workerSilence}. The workers of one outage reach it at
 * slightly different times, so they are gathered until no more follow. Not thread-safe.
 */
final class OfflineNotifications {
    private static final long GATHER_MS = 60_000;

    /** Workers that keep failing one by one delay a message by at most this many times the gathering. */
    private static final int MAX_GATHERINGS = 3;

    /** A start repeats what became due this close to the end of the previous run or leader, which may not have sent it. */
    private static final long REPEAT_MS = TimeUnit.MINUTES.toMillis(15);

    private final Duration threshold;
    private Set<Outage> reported = new HashSet<>();
    private Set<Outage> gathered = Set.of();
    private long firstGatheredMillis;
    private long lastGatheredMillis;
    private long scannedMillis;

    private record Outage(String worker, String account, long lastShareMillis) {
        static Outage of(Finding finding) {
            return new Outage(finding.worker(), finding.account(), finding.lastShareMillis());
        }
    }

    OfflineNotifications(Duration threshold) {
        this.threshold = threshold;
    }

    List<Notification> check(Fleet.Scan scan) {
        long now = scan.epochMillis();
        if (now == scannedMillis) {
            return List.of();
        }
        if (scannedMillis == 0) {
            long sentBefore = scan.previousRunMillis() - REPEAT_MS;
            scan.findings().stream()
                    .filter(finding -> finding.condition().state() == WorkerCondition.State.OFFLINE)
                    .filter(finding -> finding.lastShareMillis() + threshold.toMillis() < sentBefore)
                    .forEach(finding -> reported.add(Outage.of(finding)));
        }
        scannedMillis = now;
        gather(scan.findings(), now);
        long gatherMs = Math.min(GATHER_MS, threshold.toMillis());
        if (now - lastGatheredMillis < gatherMs && now - firstGatheredMillis < MAX_GATHERINGS * gatherMs) {
            return List.of();
        }
        List<Notification> notifications = gathered.stream()
                .sorted(Comparator.comparing(Outage::worker))
                .map(outage -> notification(outage, now))
                .toList();
        reported.addAll(gathered);
        gathered = Set.of();
        return notifications;
    }

    private void gather(List<Finding> findings, long now) {
        Set<Outage> lasting = new HashSet<>();
        Set<Outage> due = new HashSet<>();
        for (Finding finding : findings) {
            Outage outage = Outage.of(finding);
            if (reported.contains(outage)) {
                lasting.add(outage);
            } else if (finding.silenceMs() >= threshold.toMillis() && finding.lastShareMillis() > 0) {
                due.add(outage);
            }
        }
        if (gathered.isEmpty()) {
            firstGatheredMillis = now;
        }
        if (!gathered.containsAll(due)) {
            lastGatheredMillis = now;
        }
        reported = lasting;
        gathered = due;
    }

    private Notification notification(Outage outage, long now) {
        Duration silence = Duration.ofMillis(now - outage.lastShareMillis());
        String time = silence.toMinutes() < 2 ? silence.toSeconds() + " seconds" : silence.toMinutes() + " minutes";
        Map<String, Object> facts = Map.of(
                "worker",
                outage.worker(),
                "account",
                outage.account(),
                PoolNotifications.SECONDS,
                threshold.toSeconds());
        return new Notification(Kind.WORKER_SILENT, now, outage.worker() + " has sent no share for " + time, facts);
    }
}
