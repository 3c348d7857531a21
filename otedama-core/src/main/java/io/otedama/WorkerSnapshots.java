package io.otedama;

import io.otedama.chain.Difficulty;
import io.otedama.metrics.BestShares;
import io.otedama.metrics.HashrateSnapshot;
import io.otedama.spi.MergedName;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/**
 * Combines the logins of a worker into one snapshot.
 *
 * <p>The journal has a separate worker id for each set of merged-mining addresses that a worker has logged in with,
 * so that nobody can redirect another connection's coins. To its owner they are one device with one name.
 */
final class WorkerSnapshots {
    private static final Comparator<WorkerSnapshot> MOST_RECENT =
            Comparator.comparing(WorkerSnapshot::connected).thenComparingLong(WorkerSnapshot::lastShareMillis);

    private record Key(String name, String account) {}

    private WorkerSnapshots() {}

    /** Returns one snapshot per worker name and account on the primary chain. */
    static List<WorkerSnapshot> combine(List<WorkerSnapshot> logins) {
        return combine(logins, WorkerSnapshot::account);
    }

    /** Returns one snapshot per worker name and account. */
    static List<WorkerSnapshot> combine(List<WorkerSnapshot> logins, Function<WorkerSnapshot, String> accountOf) {
        return logins.stream()
                .collect(Collectors.groupingBy(
                        login -> new Key(MergedName.worker(login.name()), accountOf.apply(login)),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .entrySet()
                .stream()
                .map(group -> combine(group.getKey(), group.getValue()))
                .toList();
    }

    private static WorkerSnapshot combine(Key key, List<WorkerSnapshot> logins) {
        WorkerSnapshot latest = Collections.max(logins, MOST_RECENT);
        if (logins.size() == 1 && key.equals(new Key(latest.name(), latest.account()))) {
            return latest;
        }
        Difficulty difficulty = logins.stream()
                .sorted(MOST_RECENT.reversed())
                .map(WorkerSnapshot::difficulty)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
        return new WorkerSnapshot(
                latest.id(),
                key.name(),
                key.account(),
                latest.connected(),
                difficulty,
                latest.fixedDifficulty(),
                logins.stream().mapToLong(WorkerSnapshot::acceptedShares).sum(),
                logins.stream().mapToLong(WorkerSnapshot::rejectedShares).sum(),
                logins.stream().mapToLong(WorkerSnapshot::lastShareMillis).max().orElseThrow(),
                new HashrateSnapshot(
                        sum(logins, HashrateSnapshot::oneMinute),
                        sum(logins, HashrateSnapshot::fiveMinutes),
                        sum(logins, HashrateSnapshot::oneHour),
                        sum(logins, HashrateSnapshot::oneDay)),
                logins.stream().map(WorkerSnapshot::bestShares).reduce(BestShares.NONE, BestShares::and),
                latest.activity(),
                logins,
                latest.registered(),
                latest.region());
    }

    private static double sum(List<WorkerSnapshot> logins, ToDoubleFunction<HashrateSnapshot> window) {
        return logins.stream().map(WorkerSnapshot::hashrate).mapToDouble(window).sum();
    }
}
