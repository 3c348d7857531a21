package io.otedama.upstream;

import io.otedama.chain.BlockTemplate;
import io.otedama.job.Job;
import io.otedama.spi.ClientClass;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The pool's own nodes as a work source, as opposed to an upstream pool. While it is the active source, {@link OwnJobs}
 * issues the jobs. Used only on the job thread.
 */
final class OwnSource extends Source {

    private final SourceContext context;
    private @Nullable BlockTemplate template;
    private @Nullable Job lastJob;
    private boolean expiring;
    private long turnEndNs;

    OwnSource(WorkSource config, SourceContext context, Farm farm) {
        super(config, farm);
        this.context = context;
    }

    @Override
    @Nullable
    Fault poll(long nowNs) {
        if (expiring && nowNs - turnEndNs >= UpstreamSource.JOB_OVERLAP_NS) {
            // Otherwise a miner could earn credit on this work for as long as the nodes are down.
            expiring = false;
            context.jobs().expireOwnJobs();
        }
        Job newest = context.jobs().newest();
        lastJob = newest != null && newest.upstream() == null ? newest : lastJob;
        template = context.own().template();
        if (template == null) {
            return Fault.NO_TEMPLATE;
        }
        return context.own().isReserveExhausted() ? Fault.RESERVE_EXHAUSTED : null;
    }

    /** Only a job shows the size. A chain that always exceeds the smallest classes would otherwise fail with every block. */
    @Override
    int coinbaseBytes() {
        if (lastJob == null || template == null || !lastJob.previousBlock().equals(template.previousBlock())) {
            return 0;
        }
        ClientClass smallest = lastJob.variants().get(0).clientClass();
        return smallest.compareTo(ClientClass.UNKNOWN) > 0 ? smallest.maxCoinbaseBytes() : 0;
    }

    @Override
    public boolean isUsable() {
        return template != null;
    }

    @Override
    @Nullable
    Tip tip() {
        return template == null ? null : Tip.of(template);
    }

    @Override
    void beginTurn(long nowNs) {
        expiring = false;
        context.own()
                .resume(context.purposeOfJobOn(Objects.requireNonNull(template).previousBlock()));
    }

    @Override
    void continueTurn(long nowNs) {
        // OwnJobs issues a job for each new template automatically.
    }

    @Override
    void endTurn(long nowNs) {
        context.own().pause();
        expiring = true;
        turnEndNs = nowNs;
    }
}
