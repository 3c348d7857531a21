package io.otedama.gateway.view;

import io.otedama.WorkerSnapshot;
import io.otedama.metrics.BestShares;
import io.otedama.metrics.HashrateSnapshot;
import java.util.List;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** The workers of one account and their combined hashrate. */
public record MinerTotals(String account, List<WorkerSnapshot> workers, HashrateSnapshot hashrate) {
    public static MinerTotals of(String account, List<WorkerSnapshot> workers) {
        return new MinerTotals(
                account,
                List.copyOf(workers),
                new HashrateSnapshot(
                        sum(workers, HashrateSnapshot::oneMinute),
                        sum(workers, HashrateSnapshot::fiveMinutes),
                        sum(workers, HashrateSnapshot::oneHour),
                        sum(workers, HashrateSnapshot::oneDay)));
    }

    private static double sum(List<WorkerSnapshot> workers, ToDoubleFunction<HashrateSnapshot> window) {
        return workers.stream()
                .map(WorkerSnapshot::hashrate)
                .mapToDouble(window)
                .sum();
    }

    public BestShares bestShares() {
        return workers.stream().map(WorkerSnapshot::bestShares).reduce(BestShares.NONE, BestShares::and);
    }

    public int connected() {
        return (int) workers.stream().filter(WorkerSnapshot::connected).count();
    }

    public long accepted() {
        return workers.stream().mapToLong(WorkerSnapshot::acceptedShares).sum();
    }

    private long rejected() {
        return workers.stream().mapToLong(WorkerSnapshot::rejectedShares).sum();
    }

    private @Nullable Long lastShareAt() {
        return EpochMillis.orNull(workers.stream()
                .mapToLong(WorkerSnapshot::lastShareMillis)
                .max()
                .orElse(0));
    }

    public MinerView.Row row() {
        return new MinerView.Row(
                account, workers.size(), connected(), hashrate.fiveMinutes(), accepted(), rejected(), lastShareAt());
    }

    public MinerView view(MinerView.@Nullable Balance balance) {
        return new MinerView(
                account, workers.size(), connected(), hashrate, accepted(), rejected(), lastShareAt(), balance);
    }
}
