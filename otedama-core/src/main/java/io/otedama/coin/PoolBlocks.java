package io.otedama.coin;

import io.otedama.block.BlockClaim;
import io.otedama.block.BlockListener;
import io.otedama.block.SubmissionReport;
import io.otedama.event.PoolEvent;
import io.otedama.job.Solution;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.PoolClock;
import io.otedama.spi.TemplateSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Reacts to blocks found on the primary chain: records them in the ledger, requests a new template, and publishes
 * events. Thread-safe.
 */
public final class PoolBlocks implements BlockListener {

    private final CoinAccounting accounting;
    private final Consumer<PoolEvent> events;
    private final PoolClock clock;
    private final TemplateSource templates;

    public PoolBlocks(
            CoinAccounting accounting, Consumer<PoolEvent> events, PoolClock clock, TemplateSource templates) {
        this.accounting = accounting;
        this.events = events;
        this.clock = clock;
        this.templates = templates;
    }

    @Override
    public BlockClaim claim(Solution solution) {
        return accounting.claim(TrackedBlock.of(solution));
    }

    @Override
    public CompletableFuture<?> onFound(Solution solution) {
        return accounting.onFound(TrackedBlock.of(solution));
    }

    @Override
    public CompletableFuture<?> onRecovered(BlockClaim claim) {
        return accounting.onRecovered(claim);
    }

    @Override
    public void onTaken(Solution solution) {
        templates.refresh();
    }

    @Override
    public void onSubmitted(Solution solution, SubmissionReport report) {
        if (!report.isAccepted()) {
            templates.refresh(); // The template may be the cause of the failure.
        }
        List<String> responses = report.answers().entrySet().stream()
                .map(e -> e.getKey() + ": " + e.getValue().outcome() + " "
                        + e.getValue().reason())
                .toList();
        events.accept(new PoolEvent.BlockSubmitted(
                clock.epochMillis(), solution.job().height(), solution.blockHash(), report.isAccepted(), responses));
    }

    @Override
    public void onStatus(TrackedBlock block, Status status, int confirmations) {
        accounting.onStatus(block, status, confirmations);
    }
}
