package io.otedama;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.coin.CoinBooks;
import io.otedama.coin.DirectSplits;
import io.otedama.event.PoolEvent;
import io.otedama.internal.ByteArrays;
import io.otedama.internal.LittleEndian;
import io.otedama.job.CustomJobs;
import io.otedama.job.Job;
import io.otedama.job.JobPublisher;
import io.otedama.job.Solution;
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

/** Makes a job known, in the order that keeps every share explainable: journal first, then table, then miners. */
final class JobPublishing implements JobPublisher {
    private static final Logger LOG = LoggerFactory.getLogger(JobPublishing.class);

    private final RunningPool pool;
    private final PoolParts parts;
    private final PoolClock clock;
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
        this.pool = pool;
        this.parts = pool.parts();
        this.asksBooks = splits instanceof DirectSplits && !splits.perOwner();
        this.clock = parts.settings.clock;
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
            ByteBuffer bytes = LittleEndian.bytes(JobRecord.BYTES);
            JobRecord record = new JobRecord().encode(bytes, clock.epochMillis(), number, template, created);
            var unused = pool.books().pipeline().publish(record, null);
        }
    }

    @Override
    public void publish(Job job) {
        long madeNs = clock.nanoTime();
        long splitId = job.variant(ClientClass.STANDARD).splitId();
        ByteBuffer bytes = LittleEndian.bytes(JobRecord.BYTES);
        JobRecord record =
                new JobRecord().encode(bytes, clock.epochMillis(), job, job.coinbaseValue(), subsidy(job), splitId);
        var unused = pool.books().pipeline().publish(record, job); // enters the ring before the first share on it can
        Job before = parts.jobs.newest();
        boolean newBlock = before == null || !before.previousBlock().equals(job.previousBlock());
        pool.books().own().onWork(new CoinBooks.NextBlock(job.networkTarget(), job.coinbaseValue(), job.subsidy()));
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

    private Solution unsolved(Job job) {
        JobVariant variant = job.variant(ClientClass.STANDARD);
        byte[] extranonce = new byte[parts.settings.extranonce.totalSize()];
        byte[] coinbase = ByteArrays.concat(variant.coinbasePrefix(), extranonce, variant.coinbaseSuffix());
        return new Solution(job, variant, Hash256.ZERO, new byte[BlockHeader.BYTES], coinbase, 0);
    }

    /** A template provider does not tell fees: what a job calls subsidy has them then. No fee is ever paid as subsidy. */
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
                    "share difficulty {} is above the network's {}: shares are worth at most a block, so {} is used",
                    start,
                    network,
                    Difficulty.powerOfTwoFor(job.easiestTarget(), multiplier));
        }
    }
}
