package io.otedama.gateway.view;

import io.otedama.metrics.Fleet;
import io.otedama.metrics.Fleet.Finding;
import io.otedama.metrics.RejectedLogin;
import io.otedama.metrics.WorkerCondition;
import io.otedama.metrics.WorkerCondition.State;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The workers that need attention, by account. The counts are complete even where the lists are cut.
 *
 * @param excused the workers that are missing after an outage of the pool, and so count against no account
 * @param lostHashrate in hashes per second, as far as the workers' usual hashrates are known
 * @param accounts those with the most missing workers
 * @param rejected the names that keep being rejected, counted for each IP address
 */
public record FleetView(
        int mining,
        int offline,
        int stopped,
        int underperforming,
        int excused,
        double lostHashrate,
        int affectedAccounts,
        List<Group> accounts,
        int rejected,
        List<Rejection> rejectedLogins) {
    static final int MAX_REJECTED = 100;
    static final int MAX_ACCOUNTS = 100;
    static final int MAX_WORKERS = 20;

    private static final Comparator<Tally> WORST_FIRST = Comparator.comparingInt(
                    (Tally tally) -> -tally.offline - tally.stopped)
            .thenComparingInt(tally -> -tally.underperforming)
            .thenComparing(tally -> tally.account);

    /** Anybody can log in under an account, so names without a share come last. */
    private static final Comparator<Finding> NEWEST_FIRST = Comparator.comparing(
                    (Finding finding) -> finding.lastShareMillis() == 0)
            .thenComparingLong(finding -> -finding.condition().sinceMillis())
            .thenComparing(Finding::worker);

    /** One account, with the workers whose problems began last. */
    public record Group(String account, int offline, int stopped, int underperforming, List<Row> workers) {}

    /** One worker; see {@link WorkerCondition}. */
    public record Row(
            String name,
            State state,
            boolean connected,
            long sinceAt,
            @Nullable Long lastShareAt,
            double usualHashrate,
            double hashrate) {
        private static Row of(Finding finding) {
            WorkerCondition condition = finding.condition();
            return new Row(
                    finding.worker(),
                    condition.state(),
                    finding.connected(),
                    condition.sinceMillis(),
                    EpochMillis.orNull(finding.lastShareMillis()),
                    condition.usualHashrate(),
                    condition.hashrate());
        }
    }

    /** One name at one IP address; see {@link RejectedLogin}. */
    public record Rejection(
            String name,
            String reason,
            String address,
            @Nullable String region,
            long attempts,
            long sinceAt,
            long lastAt,
            boolean knownNetwork) {
        private static Rejection of(RejectedLogin login) {
            return new Rejection(
                    login.name(),
                    login.reason(),
                    login.address(),
                    login.region().isEmpty() ? null : login.region(),
                    login.attempts(),
                    login.firstMillis(),
                    login.lastMillis(),
                    login.knownNetwork());
        }
    }

    public static FleetView of(Fleet.Scan scan, List<RejectedLogin> rejected) {
        Tally all = new Tally(Fleet.ALL_ACCOUNTS);
        Map<String, Tally> byAccount = new HashMap<>(2 * scan.findings().size());
        int excused = 0;
        double lost = 0;
        for (Finding finding : scan.findings()) {
            WorkerCondition condition = finding.condition();
            if (condition.state() == State.EXCUSED) {
                excused++;
            } else if (condition.state() != State.MINING) {
                all.add(finding);
                byAccount.computeIfAbsent(finding.account(), Tally::new).add(finding);
                lost += condition.usualHashrate() - condition.hashrate();
            }
        }
        List<Group> worst = first(byAccount.values(), WORST_FIRST, MAX_ACCOUNTS)
                .map(Tally::toGroup)
                .toList();
        return new FleetView(
                scan.mining(),
                all.offline,
                all.stopped,
                all.underperforming,
                excused,
                lost,
                byAccount.size(),
                worst,
                rejected.size(),
                rejected.stream().limit(MAX_REJECTED).map(Rejection::of).toList());
    }

    /** Avoids sorting everything, which is the whole fleet after a power failure. */
    private static <T> Stream<T> first(Collection<T> items, Comparator<T> order, int limit) {
        PriorityQueue<T> kept = new PriorityQueue<>(order.reversed());
        for (T item : items) {
            if (kept.size() < limit) {
                kept.add(item);
            } else if (order.compare(item, kept.element()) < 0) {
                kept.remove();
                kept.add(item);
            }
        }
        return kept.stream().sorted(order);
    }

    private static final class Tally {
        private final String account;
        private final List<Finding> findings = new ArrayList<>(1);
        private int offline;
        private int stopped;
        private int underperforming;

        Tally(String account) {
            this.account = account;
        }

        void add(Finding finding) {
            State state = finding.condition().state();
            offline += state == State.OFFLINE ? 1 : 0;
            stopped += state == State.STOPPED ? 1 : 0;
            underperforming += state == State.UNDERPERFORMING ? 1 : 0;
            findings.add(finding);
        }

        Group toGroup() {
            return new Group(
                    account,
                    offline,
                    stopped,
                    underperforming,
                    first(findings, NEWEST_FIRST, MAX_WORKERS).map(Row::of).toList());
        }
    }
}
