package io.otedama.gateway.view;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.otedama.WorkerSnapshot;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An account with its expected earnings and the workers that need attention.
 *
 * @param silent at most 100 workers that are rejected, offline or idle: rejected ones first, then the most recent
 * @param silentCount how many there are in all
 * @param notices how failed outcome checks affect this account
 * @param droppedCount how many of its workers have a {@link HashrateDrop}
 * @param settings null unless the account is registered and the caller has a credential for it
 * @param terms null unless it is an address with a raised fee or a hold
 * @param trialBlock null unless it is a solo miner, one of whose shares was recently tried as a block
 * @param lastBlock null unless one of its workers has found a block
 */
public record MinerDetailView(
        @JsonUnwrapped MinerView miner,
        @JsonUnwrapped Prospects prospects,
        List<InactiveWorker> silent,
        int silentCount,
        List<AccountNotice> notices,
        int droppedCount,
        AccountView.@Nullable Settings settings,
        AccountView.@Nullable Terms terms,
        TrialView.@Nullable OfMiner trialBlock,
        @Nullable LastBlock lastBlock) {

    private static final int MAX_INACTIVE_WORKERS = 100;

    static MinerDetailView of(
            MinerView miner,
            Prospects prospects,
            List<WorkerSnapshot> workers,
            List<AccountNotice> notices,
            int droppedCount,
            AccountView.@Nullable Settings settings,
            AccountView.@Nullable Terms terms,
            TrialView.@Nullable OfMiner trialBlock,
            @Nullable LastBlock lastBlock,
            long nowMillis) {
        List<InactiveWorker> silent = workers.stream()
                .map(worker -> InactiveWorker.of(worker, nowMillis))
                .filter(worker -> worker.status().needsAttention())
                .sorted(Comparator.comparing((InactiveWorker worker) -> worker.status() != WorkerStatus.REJECTED)
                        .thenComparing(InactiveWorker::sinceAt, Comparator.reverseOrder()))
                .toList();
        return new MinerDetailView(
                miner,
                prospects,
                silent.stream().limit(MAX_INACTIVE_WORKERS).toList(),
                silent.size(),
                notices,
                droppedCount,
                settings,
                terms,
                trialBlock,
                lastBlock);
    }

    /** Leaves out what reveals the pool's income or hashrate. */
    public MinerDetailView withoutPoolFigures() {
        return new MinerDetailView(
                miner,
                prospects.withoutNextBlock(),
                silent,
                silentCount,
                notices,
                droppedCount,
                settings,
                terms,
                trialBlock,
                null);
    }

    public MinerDetailView withoutSettings() {
        return new MinerDetailView(
                miner, prospects, silent, silentCount, notices, droppedCount, null, terms, trialBlock, lastBlock);
    }

    /** The newest block that an account has found, and the worker that found it. */
    public record LastBlock(String worker, BlockView block) {}

    /**
     * A worker that is not earning.
     *
     * @param sinceAt its last accepted share or, if there was none, its first login
     * @param reason as in {@link WorkerView}
     */
    public record InactiveWorker(
            String name,
            boolean connected,
            long sinceAt,
            WorkerStatus status,
            @Nullable String reason) {
        private static InactiveWorker of(WorkerSnapshot worker, long nowMillis) {
            WorkerStatus status = WorkerStatus.of(worker, nowMillis);
            return new InactiveWorker(
                    worker.name(),
                    worker.connected(),
                    WorkerStatus.lastActiveMillis(worker),
                    status,
                    status.reason(worker.activity()));
        }
    }
}
