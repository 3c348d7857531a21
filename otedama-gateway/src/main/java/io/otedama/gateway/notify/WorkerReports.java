package io.otedama.gateway.notify;

import io.otedama.gateway.alert.WorkerChange;
import io.otedama.gateway.alert.WorkerChange.Transition;
import io.otedama.metrics.Fleet;
import io.otedama.metrics.Fleet.Finding;
import io.otedama.metrics.WorkerCondition;
import io.otedama.metrics.WorkerCondition.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Compares each scan of the fleet with what one audience has been told, and returns the differences. The workers of one outage change
 * at slightly different times, so changes are gathered until no more follow. A worker that keeps failing must stay well for longer and
 * longer before it is reported as back, and is not reported again meanwhile. Not thread-safe.
 */
final class WorkerReports {
    /** A failure this soon after a reported recovery is a relapse. Daily curtailment is none. */
    static final Duration RELAPSE = Duration.ofHours(3);

    static final Duration MAX_PROBATION = Duration.ofHours(6);

    private static final long GATHER_MS = 60_000;

    /** Workers that keep failing one by one delay a message by at most this many times the gathering. */
    private static final int MAX_GATHERINGS = 3;

    /** Slow workers and recoveries show one by one and are not urgent, so their messages are this many gatherings apart. */
    private static final int INTERVAL_GATHERINGS = 15;

    /** A new leader repeats what became due this close to the end of the previous one, which may not have sent it. */
    private static final long REPEAT_MS = TimeUnit.MINUTES.toMillis(15);

    /** A slowdown is dated from its start, and usually becomes due within this time. */
    private static final long SLOW_DUE_MS = TimeUnit.HOURS.toMillis(2);

    private final long thresholdMs;
    private final long gatherMs;
    private final boolean mayRepeat;
    private final Map<String, Told> told = new HashMap<>();
    private final Map<Transition, Gathering> gatherings = new EnumMap<>(Transition.class);
    private Map<String, Long> betterSince = new HashMap<>();
    private @Nullable Map<String, Told> snapshot;
    private long scannedMillis;

    /** Best first. The names are stored. */
    enum Level {
        MINING,
        SLOW,
        OFFLINE
    }

    /**
     * The latest report about a worker. The outbox stores it, so its field names must not change.
     *
     * @param slowSinceMillis identifies the last slowdown that was reported
     * @param improvedMillis when its last reported improvement began; 0 if there was none
     * @param probationMs for how long it must be better before that is reported
     */
    record Told(
            String account,
            Level level,
            long lastShareMillis,
            long slowSinceMillis,
            long improvedMillis,
            long probationMs) {
        static Told nothing(String account) {
            return new Told(account, Level.MINING, 0, 0, 0, 0);
        }
    }

    private record Difference(WorkerChange change, Told afterwards) {}

    private final class Gathering {
        private Set<String> workers = Set.of();
        private long firstMillis;
        private long lastMillis;
        private long nextMillis;

        boolean isComplete(Set<String> due, long intervalMs, long now) {
            firstMillis = workers.isEmpty() ? now : Math.min(firstMillis, now);
            lastMillis = workers.containsAll(due) ? Math.min(lastMillis, now) : now;
            boolean isComplete = !due.isEmpty()
                    && now >= nextMillis
                    && (now - lastMillis >= gatherMs || now - firstMillis >= MAX_GATHERINGS * gatherMs);
            workers = isComplete ? Set.of() : due;
            nextMillis = isComplete ? now + intervalMs : Math.min(nextMillis, now + intervalMs);
            return isComplete;
        }
    }

    /**
     * @param threshold for how long a worker must be missing
     * @param saved the previous run's {@link #told}; null if it ran on another node, or stored none
     * @param mayRepeat whether, without that, a recent outage is better reported twice than never
     */
    WorkerReports(Duration threshold, @Nullable Map<String, Told> saved, boolean mayRepeat) {
        this.thresholdMs = threshold.toMillis();
        this.gatherMs = Math.min(GATHER_MS, thresholdMs);
        this.mayRepeat = mayRepeat;
        this.snapshot = saved;
        told.putAll(Objects.requireNonNullElse(saved, Map.of()));
    }

    /** Returns an immutable copy of the reports by worker. Call after {@link #check}. */
    Map<String, Told> told() {
        return Objects.requireNonNull(snapshot);
    }

    List<WorkerChange> check(Fleet.Scan scan) {
        long now = scan.epochMillis();
        if (snapshot == null) {
            assumeTold(scan);
        } else if (now == scannedMillis) {
            return List.of();
        }
        scannedMillis = now;
        told.values().removeIf(last -> last.level == Level.MINING && now - last.improvedMillis >= RELAPSE.toMillis());
        List<Difference> differences = differences(scan);
        List<WorkerChange> changes = new ArrayList<>();
        for (Transition type : Transition.values()) {
            Map<String, Difference> due = new TreeMap<>();
            differences.stream()
                    .filter(each -> each.change.type() == type)
                    .forEach(each -> due.put(each.change.worker(), each));
            long intervalMs = type == Transition.OFFLINE ? 0 : INTERVAL_GATHERINGS * gatherMs;
            if (gatherings.computeIfAbsent(type, first -> new Gathering()).isComplete(due.keySet(), intervalMs, now)) {
                due.forEach((worker, difference) -> {
                    told.put(worker, difference.afterwards);
                    betterSince.remove(worker);
                    changes.add(difference.change);
                });
            }
        }
        if (!told.equals(snapshot)) {
            snapshot = Collections.unmodifiableMap(new HashMap<>(told));
        }
        return changes;
    }

    private void assumeTold(Fleet.Scan scan) {
        long sentBefore = mayRepeat ? scan.previousRunMillis() - REPEAT_MS : Long.MAX_VALUE;
        for (Finding finding : scan.findings()) {
            WorkerCondition condition = finding.condition();
            long lastShare = finding.lastShareMillis();
            if (condition.state() == State.UNDERPERFORMING && condition.sinceMillis() + SLOW_DUE_MS < sentBefore) {
                told.put(
                        finding.worker(),
                        new Told(finding.account(), Level.SLOW, lastShare, condition.sinceMillis(), 0, 0));
            } else if (condition.state() == State.OFFLINE && lastShare > 0 && lastShare + thresholdMs < sentBefore) {
                told.put(finding.worker(), new Told(finding.account(), Level.OFFLINE, lastShare, 0, 0, 0));
            }
        }
    }

    private List<Difference> differences(Fleet.Scan scan) {
        long now = scan.epochMillis();
        Map<String, Finding> findings = new HashMap<>();
        scan.findings().forEach(finding -> findings.put(finding.worker(), finding));
        // A worker whose hashrate was accepted is among the dismissed ones, even once it stops.
        told.entrySet()
                .removeIf(entry -> scan.dismissed().contains(entry.getKey())
                        && (entry.getValue().level != Level.OFFLINE || !findings.containsKey(entry.getKey())));
        told.keySet()
                .removeIf(worker ->
                        !findings.containsKey(worker) && !scan.isWatched().test(worker));
        // A scan omits the workers that show no problem.
        told.forEach((worker, last) -> findings.computeIfAbsent(
                worker, name -> new Finding(name, last.account, true, WorkerCondition.MINING, now, 0)));
        Map<String, Long> better = new HashMap<>();
        List<Difference> differences = new ArrayList<>();
        findings.forEach((worker, finding) -> {
            Told last = told.getOrDefault(worker, Told.nothing(finding.account()));
            Level level = levelOf(finding, last);
            if (level.compareTo(last.level) > 0) {
                differences.add(worsening(finding, last, level, now));
            } else if (level != last.level) {
                long since = Math.min(now, betterSince.getOrDefault(worker, now));
                better.put(worker, since);
                if (now - since >= last.probationMs || isNewSlowdown(finding, last)) {
                    differences.add(improvement(finding, last, level, since));
                }
            }
        });
        betterSince = better;
        return differences;
    }

    private Level levelOf(Finding finding, Told last) {
        boolean isSameOutage = last.level == Level.OFFLINE && finding.lastShareMillis() == last.lastShareMillis;
        if (isSameOutage || (finding.silenceMs() >= thresholdMs && finding.lastShareMillis() > 0)) {
            return Level.OFFLINE;
        }
        return switch (finding.condition().state()) {
            case MINING -> Level.MINING;
            case UNDERPERFORMING -> Level.SLOW;
            default -> last.level;
        };
    }

    private static boolean isNewSlowdown(Finding finding, Told last) {
        return finding.condition().state() == State.UNDERPERFORMING
                && finding.condition().sinceMillis() != last.slowSinceMillis;
    }

    private static Difference worsening(Finding finding, Told last, Level level, long now) {
        long wellMs = now - last.improvedMillis;
        long probationMs = last.improvedMillis > 0 && wellMs < RELAPSE.toMillis()
                ? Math.min(MAX_PROBATION.toMillis(), 2 * Math.max(wellMs, last.probationMs))
                : 0;
        long slowSince = level == Level.SLOW ? finding.condition().sinceMillis() : last.slowSinceMillis;
        return new Difference(
                level == Level.SLOW
                        ? change(Transition.SLOW, finding, slowSince)
                        : change(Transition.OFFLINE, finding, finding.lastShareMillis()),
                new Told(
                        finding.account(),
                        level,
                        finding.lastShareMillis(),
                        slowSince,
                        last.improvedMillis,
                        probationMs));
    }

    private static Difference improvement(Finding finding, Told last, Level level, long sinceMillis) {
        long slowSince = level == Level.SLOW ? finding.condition().sinceMillis() : last.slowSinceMillis;
        Transition type = last.level == Level.OFFLINE ? Transition.RESUMED : Transition.RECOVERED;
        return new Difference(
                isNewSlowdown(finding, last)
                        ? change(Transition.SLOW, finding, slowSince)
                        : change(type, finding, sinceMillis),
                new Told(finding.account(), level, 0, slowSince, sinceMillis, last.probationMs));
    }

    private static WorkerChange change(Transition type, Finding finding, long sinceMillis) {
        WorkerCondition condition = finding.condition();
        int percent = condition.state() == State.UNDERPERFORMING && condition.usualHashrate() > 0
                ? (int) Math.round(100 * condition.hashrate() / condition.usualHashrate())
                : 100;
        return new WorkerChange(type, finding.worker(), finding.account(), sinceMillis, percent);
    }
}
