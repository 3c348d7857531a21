package io.otedama;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.coin.CoinAccounting;
import io.otedama.coin.DirectSplits;
import io.otedama.event.PoolEvent;
import io.otedama.internal.ByteArrays;
import io.otedama.internal.LittleEndian;
import io.otedama.job.CustomJobs;
import io.otedama.job.Job;
import io.otedama.job.JobPublisher;
import io.otedama.job.Solution;
import io.otedama.job.UpstreamWork;
import io.otedama.pipeline.PipelineIngress;
import io.otedama.spi.ClientClass;
import io.otedama.spi.CoinbaseSplitSource;
import io.otedama.spi.JobRecord;
import io.otedama.spi.JobVariant;
import io.otedama.spi.MetricsSink;
import io.otedama.spi.PoolClock;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes each new job to the journal, then to the job table, then to miners. That order guarantees that no share is
 * journaled before its job. Runs on the job thread.
 */
final class JobPublishing implements JobPublisher {
    private static final Logger LOG = LoggerFactory.getLogger(JobPublishing.class);

    private final RunningPool pool;
    private final PoolParts parts;
    private final PoolClock clock;
    private final MetricsSink.Counter issued;
    private final MetricsSink.LatencyRecorder announced;
    private volatile @Nullable PipelineIngress ingress;
    private volatile @Nullable BlockTemplate ownTemplate;

    /** Whether coinbase outputs come from the ledger, which must then learn of a new tip or difficulty first. */
    private final boolean asksBooks;

    private Hash256 previousBlock = Hash256.ZERO;
    private int bits;
    private boolean warned;

    /** @param splits the source of coinbase outputs */
    JobPublishing(RunningPool pool, CoinbaseSplitSource splits) {
        this.pool = pool;
        this.parts = pool.parts();
        this.asksBooks = splits instanceof DirectSplits && !splits.perOwner();
        this.clock = parts.settings.clock;
        MetricsSink metrics = parts.meters.sink();
        this.issued = metrics.counter("jobs.issued", "Jobs issued to miners");
        this.announced = metrics.latency(
                "job.announce.latency", "Time from building a job until all front ends have been notified");
    }

    /** @param selected accepts miner-selected jobs; null if the pool does not support them */
    void attach(PipelineIngress frontDoor, @Nullable CustomJobs selected) {
        frontDoor.offer(selected == null ? null : selected.withSubsidy(this::subsidy));
        ingress = frontDoor;
    }

    @Override
    public void prepare(long number, BlockTemplate template) {
        if (asksBooks && (template.bits() != bits || !template.previousBlock().equals(previousBlock))) {
            bits = template.bits();
            previousBlock = template.previousBlock();
            long created = subsidy(template.height(), template.coinbaseValue() - template.fees());
            ByteBuffer bytes = LittleEndian.bytes(JobRecord.BYTES);
            JobRecord record = new JobRecord().encode(bytes, clock.epochMillis(), number, template, created);
            var unused = pool.books().pipeline().publish(record, null);
        }
    }

    @Override
    public void publish(Job job) {
        long madeNs = clock.nanoTime();
        JobRecord record = record(job);
        var unused = pool.books().pipeline().publish(record, job); // enters the ring before the first share on it can
        Job before = parts.jobs.newest();
        boolean newBlock = before == null || !before.previousBlock().equals(job.previousBlock());
        pool.books().own().onWork(nextBlock(job));
        parts.jobs.add(job);
        PipelineIngress miners = ingress;
        if (miners != null) {
            miners.announce(job);
            announced.record(clock.nanoTime() - madeNs);
        }
        job.solutions().onJob(unsolved(job));
        warnWhenClamped(job);
        issued.increment();
        LOG.debug("{}", job);
        parts.events.publish(new PoolEvent.JobIssued(clock.epochMillis(), job.id(), job.height(), newBlock));
    }

    /** Receives every template of the pool's own nodes, by which upstream work is valued. Thread-safe. */
    void onTemplate(BlockTemplate template) {
        ownTemplate = template;
    }

    /** An upstream's coinbase says nothing about what a block of this pool would pay. */
    private CoinAccounting.NextBlock nextBlock(Job job) {
        BlockTemplate own = job.upstream() == null ? null : ownTemplate;
        return own == null
                ? new CoinAccounting.NextBlock(job.networkTarget(), job.coinbaseValue(), job.subsidy())
                : new CoinAccounting.NextBlock(
                        job.networkTarget(), own.coinbaseValue(), own.coinbaseValue() - own.fees());
    }

    private JobRecord record(Job job) {
        UpstreamWork upstream = job.upstream();
        if (upstream != null) {
            BlockTemplate own = ownTemplate;
            long created = own == null ? 0 : subsidy(own.height(), own.coinbaseValue() - own.fees());
            return JobRecord.ofUpstream(clock.epochMillis(), job, upstream.earningsAccount(), own, created);
        }
        long splitId = job.variant(ClientClass.STANDARD).splitId();
        ByteBuffer bytes = LittleEndian.bytes(JobRecord.BYTES);
        return new JobRecord().encode(bytes, clock.epochMillis(), job, job.coinbaseValue(), subsidy(job), splitId);
    }

    private Solution unsolved(Job job) {
        JobVariant variant = job.variant(ClientClass.STANDARD);
        byte[] extranonce = new byte[parts.settings.extranonce.totalSize()];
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

    private long subsidy(int height, long told) {
        Network chain = pool.books().own().coin().chain();
        return chain.hasSubsidyRule() && Network.known().contains(chain) ? Math.min(told, chain.subsidy(height)) : told;
    }

    private void warnWhenClamped(Job job) {
        long multiplier = pool.algorithm().shareMultiplier();
        Difficulty start = parts.settings.vardiff.startDifficulty();
        Difficulty network = Difficulty.ofTarget(job.easiestTarget(), multiplier);
        if (!warned && start.compareTo(network) > 0) {
            warned = true;
            LOG.warn(
                    "Initial share difficulty {} is above the network difficulty {}; using {} instead",
                    start,
                    network,
                    Difficulty.powerOfTwoFor(job.easiestTarget(), multiplier));
        }
    }
}
