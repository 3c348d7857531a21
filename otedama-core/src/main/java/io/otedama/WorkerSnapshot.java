package io.otedama;

import io.otedama.chain.Difficulty;
import io.otedama.metrics.BestShares;
import io.otedama.metrics.HashrateSnapshot;
import io.otedama.metrics.WorkerActivity;
import io.otedama.session.Worker;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An immutable snapshot of one worker.
 *
 * @param id the number by which the journal and blocks refer to it
 * @param account the account that its work is credited to
 * @param connected true while a connection uses it, or one of its shares is still being processed
 * @param difficulty the difficulty of its last credited share; null before the first
 * @param fixedDifficulty the difficulty that the operator pinned; null under vardiff
 * @param lastShareMillis the time of its last credited share in epoch milliseconds; 0 if there was none
 * @param activity its device and recent rejections
 */
public record WorkerSnapshot(
        int id,
        String name,
        String account,
        boolean connected,
        @Nullable Difficulty difficulty,
        @Nullable Difficulty fixedDifficulty,
        long acceptedShares,
        long rejectedShares,
        long lastShareMillis,
        HashrateSnapshot hashrate,
        BestShares bestShares,
        WorkerActivity activity) {

    /** Fills in what a report from an older pool lacks. */
    public WorkerSnapshot {
        bestShares = Objects.requireNonNullElse(bestShares, BestShares.NONE);
        activity = Objects.requireNonNullElse(activity, WorkerActivity.NONE);
    }

    /** Creates a snapshot without activity. */
    public WorkerSnapshot(
            int id,
            String name,
            String account,
            boolean connected,
            @Nullable Difficulty difficulty,
            @Nullable Difficulty fixedDifficulty,
            long acceptedShares,
            long rejectedShares,
            long lastShareMillis,
            HashrateSnapshot hashrate,
            BestShares bestShares) {
        this(
                id,
                name,
                account,
                connected,
                difficulty,
                fixedDifficulty,
                acceptedShares,
                rejectedShares,
                lastShareMillis,
                hashrate,
                bestShares,
                WorkerActivity.NONE);
    }

    /** Creates a snapshot without best shares and activity. */
    public WorkerSnapshot(
            int id,
            String name,
            String account,
            boolean connected,
            @Nullable Difficulty difficulty,
            @Nullable Difficulty fixedDifficulty,
            long acceptedShares,
            long rejectedShares,
            long lastShareMillis,
            HashrateSnapshot hashrate) {
        this(
                id,
                name,
                account,
                connected,
                difficulty,
                fixedDifficulty,
                acceptedShares,
                rejectedShares,
                lastShareMillis,
                hashrate,
                BestShares.NONE);
    }

    static WorkerSnapshot of(Worker worker, long nowMillis) {
        return new WorkerSnapshot(
                worker.id(),
                worker.name(),
                worker.account(),
                worker.isInUse(),
                worker.lastDifficulty(),
                worker.fixedDifficulty(),
                worker.statistics().acceptedShares(),
                worker.statistics().rejectedShares(),
                worker.statistics().lastShareMillis(),
                worker.statistics().hashrate().snapshot(nowMillis),
                worker.statistics().bestShares(),
                worker.statistics().activity());
    }
}
