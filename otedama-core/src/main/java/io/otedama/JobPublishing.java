package io.otedama;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.coin.CoinBooks;
import io.otedama.coin.DirectSplits;
import io.otedama.event.EventBus;
import io.otedama.event.PoolEvent;
import io.otedama.internal.ByteArrays;
import io.otedama.internal.LittleEndian;
import io.otedama.job.CustomJobs;
import io.otedama.job.Job;
import io.otedama.job.JobPublisher;
import io.otedama.job.JobTable;
import io.otedama.job.Solution;
import io.otedama.pipeline.PipelineIngress;
import io.otedama.pipeline.SharePipeline;
import io.otedama.session.VardiffPolicy;
import io.otedama.spi.ClientClass;
import io.otedama.spi.CoinbaseSplitSource;
import io.otedama.spi.JobRecord;
import io.otedama.spi.JobVariant;
import io.otedama.spi.MetricsSink;
import io.otedama.spi.PoolClock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes a job known, in the order that keeps every share explainable: journal first, then table, then miners. */
final class JobPublishing implements JobPublisher {
    private static final Logger LOG = LoggerFactory.getLogger(JobPublishing.class);

    private final JobTable table;
    private final SharePipeline pipeline;
    private final EventBus events;
    private final PoolClock clock;
    private final VardiffPolicy vardiff;
    private final long multiplier;
    private final int extranonceBytes;
    private final CoinBooks own;
    private final MetricsSink.Counter issued;
    private final MetricsSink.LatencyRecorder announced;
    private volatile @Nullable PipelineIngress ingress;

    /** Whether coinbases pay what the books say: these then know the terms of a block before they are asked. */
    private final boolean asksBooks;

    private Hash256 previousBlock = Hash256.ZERO;
    private int bits;
    private boolean warned;

    /**
     * @param splits whom coinbases pay
     */
    JobPublishing(RunningPool pool, CoinbaseSplitSource splits) {
        PoolParts parts = pool.parts();
        this.asksBooks = splits instanceof DirectSplits && !splits.perOwner();
        this.table = parts.jobs;
        this.pipeline = pool.books().pipeline();
        this.events = parts.events;
        this.clock = parts.settings.clock;
        this.vardiff = parts.settings.vardiff;
        this.multiplier = pool.algorithm().shareMultiplier();
        this.extranonceBytes = parts.settings.extranonce.totalSize();
        this.own = pool.books().own();
        MetricsSink metrics = parts.meters.sink();
        this.issued = metrics.counter("jobs.issued", "jobs given to miners");
        this.announced = metrics.latency("job.announce.latency", "from a finished job to all front ends being told");
    }

    /**
     * @param selected takes work that miners select themselves; null when the pool does not
     */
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
            var unused = pipeline.publish(
                    new JobRecord()
                            .encode(
                                    LittleEndian.bytes(JobRecord.BYTES),
                                    clock.epochMillis(),
                                    number,
                                    template,
                                    created),
                    null);
        }
    }

    @Override
    public void publish(Job job) {
        long madeNs = clock.nanoTime();
        long splitId = job.variant(ClientClass.STANDARD).splitId();
        // enters the ring before the first share on it can
        var unused = pipeline.publish(
                new JobRecord()
                        .encode(
                                LittleEndian.bytes(JobRecord.BYTES),
                                clock.epochMillis(),
                                job,
                                job.coinbaseValue(),
                                subsidy(job),
                                splitId),
                job);
        Job before = table.newest();
        boolean newBlock = before == null || !before.previousBlock().equals(job.previousBlock());
        own.onWork(new CoinBooks.NextBlock(job.networkTarget(), job.coinbaseValue(), job.subsidy()));
        table.add(job);
        PipelineIngress miners = ingress;
        if (miners != null) {
            miners.announce(job);
            announced.record(clock.nanoTime() - madeNs);
        }
        job.solutions().onJob(unsolved(job));
        warnWhenClamped(job);
        issued.increment();
        LOG.debug("{}", job);
        events.publish(new PoolEvent.JobIssued(clock.epochMillis(), job.id(), job.height(), newBlock));
    }

    private Solution unsolved(Job job) {
        JobVariant variant = job.variant(ClientClass.STANDARD);
        byte[] coinbase =
                ByteArrays.concat(variant.coinbasePrefix(), new byte[extranonceBytes], variant.coinbaseSuffix());
        return new Solution(job, variant, Hash256.ZERO, new byte[BlockHeader.BYTES], coinbase, 0);
    }

    /** A template provider does not tell fees: what a job calls subsidy has them then. No fee is ever paid as subsidy. */
    private long subsidy(Job job) {
        return subsidy(job.height(), job.subsidy());
    }

    private long subsidy(int height, long told) {
        Network chain = own.coin().chain();
        return chain.hasSubsidyRule() && Network.known().contains(chain) ? Math.min(told, chain.subsidy(height)) : told;
    }

    private void warnWhenClamped(Job job) {
        Difficulty network = Difficulty.ofTarget(job.easiestTarget(), multiplier);
        if (!warned && vardiff.startDifficulty().compareTo(network) > 0) {
            warned = true;
            LOG.warn(
                    "share difficulty {} is above the network's {}: shares are worth at most a block, so {} is used",
                    vardiff.startDifficulty(),
                    network,
                    Difficulty.powerOfTwoFor(job.easiestTarget(), multiplier));
        }
    }
}
