package io.otedama.bench.jmh;

import com.lmax.disruptor.BatchEventProcessorBuilder;
import com.lmax.disruptor.RingBuffer;
import com.lmax.disruptor.WaitStrategy;
import com.lmax.disruptor.dsl.Disruptor;
import com.lmax.disruptor.dsl.EventHandlerGroup;
import com.lmax.disruptor.dsl.EventProcessorFactory;
import com.lmax.disruptor.dsl.ProducerType;
import io.otedama.internal.NamedThreadFactory;
import io.otedama.pipeline.PipelineConfig;
import io.otedama.pipeline.SharePipeline;
import io.otedama.share.ShareCandidate;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A ring of the pipeline's shape whose stages only read what producers filled in: as fast as any pipeline on it can be. The same size,
 * batches, threads and way to wait; producers copy a share into each slot, with references to its miner, as a lane does.
 */
final class EmptyDisruptor implements AutoCloseable {
    private final Disruptor<Slot> disruptor;
    private final RingBuffer<Slot> ring;

    /** A collector that watches references between old objects has to look at each one that is written. */
    private static final class Slot {
        private final ShareCandidate share = new ShareCandidate();
        private @Nullable Object session;
        private @Nullable Object worker;
    }

    EmptyDisruptor(PipelineConfig config) {
        WaitStrategy waiting = SharePipeline.waitStrategy(config);
        disruptor = new Disruptor<>(
                Slot::new, config.ringSize(), new NamedThreadFactory("empty-stage"), ProducerType.MULTI, waiting);
        ring = disruptor.getRingBuffer();
        BatchEventProcessorBuilder stages = new BatchEventProcessorBuilder().setMaxBatchSize(config.maxBatch());
        EventProcessorFactory<Slot> stage =
                (slots, before) -> stages.build(slots, slots.newBarrier(before), EmptyDisruptor::read);
        EventHandlerGroup<Slot> last = disruptor.handleEventsWith(stage);
        for (int i = 1; i < config.stageThreads(); i++) {
            last = last.then(stage);
        }
        disruptor.start();
    }

    private static void read(Slot slot, long sequence, boolean endOfBatch) {
        if (slot.session == null || slot.worker == null) {
            throw new IllegalStateException("slot " + sequence + " is not filled");
        }
    }

    /** What one producer does: so many shares in, then it waits until they have passed the last stage. */
    void fill(int shares) {
        ShareCandidate share = new ShareCandidate();
        for (int i = 0; i < shares; i++) {
            SampleWork.stamp(share.headerHash, i);
            long sequence = ring.next();
            Slot slot = ring.get(sequence);
            slot.share.copyFrom(share);
            slot.session = ring;
            slot.worker = disruptor;
            ring.publish(sequence);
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
