package io.otedama.watch.fleet;

import io.otedama.chain.Difficulty;
import io.otedama.metrics.ShareTally;
import io.otedama.metrics.WorkerCondition;
import io.otedama.metrics.WorkerStatistics;
import io.otedama.session.Worker;
import io.otedama.session.WorkerTable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * One reading of a worker. It has a login for each set of merged-mining addresses, and has not gone offline when it changes them.
 *
 * @param latest the login with the latest share
 */
record WorkerLogins(
        List<Worker> all,
        Worker latest,
        boolean isConnected,
        long acceptedShares,
        long lastShareMillis,
        ShareTally tally) {
    /** Visits each worker of the table once, except a proxy's own login, which would look like an idle miner. */
    static void forEach(WorkerTable workers, Consumer<WorkerLogins> visitor) {
        Map<String, WorkerLogins> withAddresses = new HashMap<>();
        workers.forEach(login -> {
            if (hasAddresses(login) && !login.isOnlyProxy()) {
                withAddresses.merge(login.displayName(), of(login), WorkerLogins::plus);
            }
        });
        workers.forEach(login -> {
            if (!hasAddresses(login) && !login.isOnlyProxy()) {
                WorkerLogins others = withAddresses.remove(login.name());
                visitor.accept(others == null ? of(login) : others.plus(of(login)));
            }
        });
        withAddresses.values().forEach(visitor);
    }

    private static boolean hasAddresses(Worker login) {
        return login.displayName().length() < login.name().length();
    }

    private static WorkerLogins of(Worker login) {
        WorkerStatistics statistics = login.statistics();
        // The tally is written first and read last, so it lacks no share that the other two include.
        long accepted = statistics.acceptedShares();
        long lastShare = statistics.lastShareMillis();
        ShareTally tally = statistics.tally();
        return new WorkerLogins(
                new ArrayList<>(List.of(login)),
                login,
                login.isInUse(),
                accepted,
                Math.max(lastShare, tally.lastMillis()),
                tally);
    }

    /** Takes over this reading's list, so that a name with many logins costs no quadratic time. */
    private WorkerLogins plus(WorkerLogins other) {
        all.addAll(other.all);
        return new WorkerLogins(
                all,
                lastShareMillis > other.lastShareMillis ? latest : other.latest,
                isConnected || other.isConnected,
                acceptedShares + other.acceptedShares,
                Math.max(lastShareMillis, other.lastShareMillis),
                tally.plus(other.tally));
    }

    String name() {
        return latest.displayName();
    }

    String account() {
        return latest.account();
    }

    String region() {
        return latest.region();
    }

    boolean isRejectedByPool() {
        return latest.statistics().activity().rejectedByPool();
    }

    /** Returns whether it has come back after an eviction and has not sent a share since. */
    boolean isReturning() {
        return tally.shares() == 0 && all.stream().anyMatch(Worker::hasReturned);
    }

    long firstLoginMillis() {
        return latest.statistics().firstLoginMillis();
    }

    /** Returns its last share or, if that is unknown, its first login; 0 if both are. */
    long activeMillis() {
        return lastShareMillis > 0 ? lastShareMillis : firstLoginMillis();
    }

    /** Returns by which factor the operator has raised its difficulty since its last share; at least 1. */
    double pinnedRise() {
        Difficulty pinned = latest.fixedDifficulty();
        Difficulty last = latest.lastDifficulty();
        return pinned == null || last == null
                ? 1
                : Math.max(
                        1,
                        pinned.toBigDecimal().doubleValue()
                                / last.toBigDecimal().doubleValue());
    }

    void recallLastShare(long epochMillis) {
        latest.statistics().recall(epochMillis, 0, 0);
    }

    void setCondition(WorkerCondition condition) {
        all.forEach(login -> login.statistics().setCondition(condition));
    }
}
