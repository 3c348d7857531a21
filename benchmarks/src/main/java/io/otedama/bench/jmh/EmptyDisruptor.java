package io.otedama.bench.jmh;

import com.lmax.disruptor.BatchEventProcessorBuilder;
import com.lmax.disruptor.BusySpinWaitStrategy;
import com.lmax.disruptor.LiteBlockingWaitStrategy;
import com.lmax.disruptor.RingBuffer;
import com.lmax.disruptor.SleepingWaitStrategy;
import com.lmax.disruptor.WaitStrategy;
import com.lmax.disruptor.YieldingWaitStrategy;
import com.lmax.disruptor.dsl.Disruptor;
import com.lmax.disruptor.dsl.EventHandlerGroup;
import com.lmax.disruptor.dsl.EventProcessorFactory;
import com.lmax.disruptor.dsl.ProducerType;
import io.otedama.internal.NamedThreadFactory;
import io.otedama.pipeline.PipelineConfig;
import io.otedama.share.ShareCandidate;
import java.util.concurrent.locks.LockSupport;

/**
 * A ring of the pipeline's shape whose stages only read what producers filled in: as fast as any pipeline on it can be. The same size,
 * batches, threads and way to wait; producers copy a share into each slot.
 */
final class EmptyDisruptor implements AutoCloseable {
    private final Disruptor<ShareCandidate> disruptor;
    private final RingBuffer<ShareCandidate> ring;

    EmptyDisruptor(PipelineConfig config) {
        WaitStrategy waiting = switch (config.waitMode()) {
            case BLOCKING -> new LiteBlockingWaitStrategy();
            case SLEEPING -> new SleepingWaitStrategy();
            case YIELDING -> new YieldingWaitStrategy();
            case BUSY_SPIN -> new BusySpinWaitStrategy();
        };
        disruptor = new Disruptor<>(
                ShareCandidate::new,
                config.ringSize(),
                new NamedThreadFactory("empty-stage"),
                ProducerType.MULTI,
                waiting);
        ring = disruptor.getRingBuffer();
        BatchEventProcessorBuilder stages = new BatchEventProcessorBuilder().setMaxBatchSize(config.maxBatch());
        EventProcessorFactory<ShareCandidate> stage =
                (slots, before) -> stages.build(slots, slots.newBarrier(before), EmptyDisruptor::read);
        EventHandlerGroup<ShareCandidate> last = disruptor.handleEventsWith(stage);
        for (int i = 1; i < config.stageThreads(); i++) {
            last = last.then(stage);
        }
        disruptor.start();
    }

    private static void read(ShareCandidate share, long sequence, boolean endOfBatch) {
        if (share.refusal != null) {
            throw new IllegalStateException("slot " + sequence + ": " + share.refusal);
        }
    }

    /** What one producer does: so many shares in, then it waits until they have passed the last stage. */
    void fill(int shares) {
        ShareCandidate share = new ShareCandidate();
        for (int i = 0; i < shares; i++) {
            SampleWork.stamp(share.headerHash, i);
            ring.publishEvent((slot, sequence, from) -> slot.copyFrom(from), share);
        }
        long end = ring.getCursor();
        while (ring.getMinimumGatingSequence() < end) {
            LockSupport.parkNanos(PipelineBenchmark.WAIT_NS);
        }
    }

    @Override
    public void close() {
        disruptor.halt();
    }
}
