package io.otedama.engine;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.coin.CoinAccounting;
import io.otedama.coin.DirectSplits;
import io.otedama.coin.PayoutSchemeChange;
import io.otedama.event.EventBus;
import io.otedama.event.PoolEvent;
import io.otedama.internal.ByteArrays;
import io.otedama.internal.LittleEndian;
import io.otedama.internal.Log;
import io.otedama.job.CustomJobs;
import io.otedama.job.Job;
import io.otedama.job.JobPublisher;
import io.otedama.job.JobRetention;
import io.otedama.job.JobTable;
import io.otedama.job.Solution;
import io.otedama.job.UpstreamWork;
import io.otedama.pipeline.PipelineIngress;
import io.otedama.pipeline.SharePipeline;
import io.otedama.pow.ProofOfWork;
import io.otedama.spi.ClientClass;
import io.otedama.spi.CoinbaseSplitSource;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.JobRecord;
import io.otedama.spi.JobVariant;
import io.otedama.spi.MetricsSink;
import io.otedama.spi.PoolClock;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Publishes each new job to the journal, then to the job table, then to miners. That order guarantees that no share is
 * journaled before its job. Runs on the job thread.
 */
final class JobPublishing implements JobPublisher {
    private static final Log LOG = Log.of(JobPublishing.class);

    private final PoolSetup settings;
    private final long shareMultiplier;
    private final SharePipeline pipeline;
    private final CoinAccounting primary;
    private final JobTable jobs;
    private final JobRetention retention;
    private final EventBus events;
    private final PoolClock clock;
    private final MetricsSink.Counter jobsIssued;
    private final MetricsSink.LatencyRecorder announceLatency;
    private volatile @Nullable PipelineIngress ingress;
    private volatile @Nullable BlockTemplate nodeTemplate;

    /** The newest job if it is an upstream's. Guarded by this. */
    private @Nullable Job upstreamJob;

    /** Whether coinbase outputs come from the ledger, which must then learn of a new tip or difficulty first. */
    private final boolean splitsFromLedger;

    private Hash256 previousBlock = Hash256.ZERO;
    private int bits;
    private boolean warned;

    /** @param splits the source of coinbase outputs */
    JobPublishing(
            PoolSetup settings,
            ProofOfWork pow,
            PoolAccounting accounting,
            JobTable jobs,
            CoinbaseSplitSource splits,
            MetricsSink metrics,
            EventBus events) {
        this.settings = settings;
        this.shareMultiplier = pow.shareMultiplier();
        this.pipeline = accounting.pipeline();
        this.primary = accounting.primary();
        accounting.coins().get(0).trackFees();
        this.jobs = jobs;
        this.retention = new JobRetention(jobs, Runtime.getRuntime().maxMemory() / 4, settings.clock);
        this.events = events;
        this.splitsFromLedger = splits instanceof DirectSplits && !splits.perOwner();
        this.clock = settings.clock;
        this.jobsIssued = metrics.counter("jobs.issued", "Jobs issued to miners");
        this.announceLatency = metrics.latency(
                "job.announce.latency", "Time from building a job until all front ends have been notified");
    }

    /** @param customJobs accepts miner-selected jobs; null if the pool does not support them. They are also
     *     rejected if the payout scheme cannot price them */
    void attach(PipelineIngress ingress, @Nullable CustomJobs customJobs) {
        Optional<String> refusal =
                PayoutSchemeChange.declaredJobsNotice(primary.coin().terms());
        refusal.ifPresent(LOG::info);
        boolean mainPaysFees =
                settings.shared().filter(main -> main.payout().paysFees()).isPresent();
        ingress.offer(
                customJobs == null || refusal.isPresent() || mainPaysFees
                        ? null
                        : customJobs.withSubsidy(this::subsidy));
        this.ingress = ingress;
    }

    @Override
    public void prepare(long number, BlockTemplate template) {
        if (splitsFromLedger
                && (template.bits() != bits || !template.previousBlock().equals(previousBlock))) {
            bits = template.bits();
            previousBlock = template.previousBlock();
            long subsidy = subsidy(template);
            ByteBuffer bytes = LittleEndian.bytes(JobRecord.BYTES);
            JobRecord record = new JobRecord().encode(bytes, clock.epochMillis(), number, template, subsidy);
            var unused = pipeline.publish(record, null);
        }
    }

    @Override
    public void publish(Job job) {
        long builtNs = clock.nanoTime();
        JobRecord record = record(job);
        var unused = pipeline.publish(record, job); // before any share on this job can enter the pipeline
        Job before = jobs.newest();
        boolean newBlock = before == null || !before.previousBlock().equals(job.previousBlock());
        updateNextBlock(job);
        jobs.add(job);
        PipelineIngress ingress = this.ingress;
        if (ingress != null) {
            ingress.announce(job);
            announceLatency.record(clock.nanoTime() - builtNs);
        }
        job.solutions().onJob(unsolved(job));
        retention.onJob(job);
        warnWhenClamped(job);
        jobsIssued.increment();
        LOG.debug("{}", job);
        events.publish(new PoolEvent.JobIssued(clock.epochMillis(), job.id(), job.height(), newBlock));
    }

    /** See {@link JobRetention#health}. Thread-safe. */
    @Nullable
    ComponentHealth health() {
        return retention.health();
    }

    /** Receives every template of the pool's own nodes, by which upstream work is valued. Thread-safe. */
    synchronized void onTemplate(BlockTemplate template) {
        nodeTemplate = template;
        if (upstreamJob != null) {
            updateNextBlock(upstreamJob);
        }
    }

    private synchronized void updateNextBlock(Job job) {
        upstreamJob = job.upstream() == null ? null : job;
        primary.onWork(nextBlock(job));
    }

    /** An upstream's coinbase says nothing about what a block of this pool would pay. */
    private CoinAccounting.NextBlock nextBlock(Job job) {
        BlockTemplate template = job.upstream() == null ? null : nodeTemplate;
        return template == null
                ? new CoinAccounting.NextBlock(job.networkTarget(), job.coinbaseValue(), subsidy(job))
                : new CoinAccounting.NextBlock(job.networkTarget(), template.coinbaseValue(), subsidy(template));
    }

    private JobRecord record(Job job) {
        UpstreamWork upstream = job.upstream();
        if (upstream != null) {
            BlockTemplate template = nodeTemplate;
            long subsidy = template == null ? 0 : subsidy(template);
            return JobRecord.ofUpstream(clock.epochMillis(), job, upstream.earningsAccount(), template, subsidy);
        }
        long splitId = job.variant(ClientClass.STANDARD).splitId();
        ByteBuffer bytes = LittleEndian.bytes(JobRecord.BYTES);
        return new JobRecord().encode(bytes, clock.epochMillis(), job, job.coinbaseValue(), subsidy(job), splitId);
    }

    private Solution unsolved(Job job) {
        JobVariant variant = job.variant(ClientClass.STANDARD);
        byte[] extranonce = new byte[settings.extranonce.totalSize()];
        byte[] coinbase = ByteArrays.concat(variant.coinbasePrefix(), extranonce, variant.coinbaseSuffix());
        return new Solution(job, variant, Hash256.ZERO, new byte[BlockHeader.BYTES], coinbase, 0);
    }

    /**
     * Returns the job's subsidy, capped by the chain's schedule. A Template Provider does not report fees, so its jobs
     * count them as subsidy; the cap keeps them from being paid out as such.
     */
    private long subsidy(Job job) {
        return subsidy(job.height(), job.subsidy());
    }

    private long subsidy(BlockTemplate template) {
        return subsidy(template.height(), template.coinbaseValue() - template.fees());
    }

    private long subsidy(int height, long reported) {
        Network chain = primary.coin().chain();
        return chain.hasSubsidyRule() && Network.known().contains(chain)
                ? Math.min(reported, chain.subsidy(height))
                : reported;
    }

    private void warnWhenClamped(Job job) {
        Difficulty start = settings.vardiff.startDifficulty();
        Difficulty network = Difficulty.ofTarget(job.easiestTarget(), shareMultiplier);
        if (!warned && start.compareTo(network) > 0) {
            warned = true;
            LOG.warn(
                    "Initial share difficulty {} is above the network difficulty {}; using {} instead",
                    start,
                    network,
                    Difficulty.powerOfTwoFor(job.easiestTarget(), shareMultiplier));
        }
    }
}
