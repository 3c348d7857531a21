package io.otedama.pipeline;

import com.lmax.disruptor.AlertException;
import com.lmax.disruptor.RingBuffer;
import com.lmax.disruptor.Sequence;
import com.lmax.disruptor.SequenceBarrier;
import io.otedama.error.ErrorHandler;
import java.util.function.BiConsumer;

/**
 * The loop of one pipeline thread, which passes the ring's events to a handler in bounded batches. Disruptor's own
 * processor has no constructor that versions 3 and 4 share, and version 3 cannot bound a batch.
 *
 * @param onFailure stops the pipeline; it receives where the handler failed, and what it threw
 * @param sequence the last event that the handler has finished with
 */
record RingConsumer(
        RingBuffer<ShareEvent> ring,
        SequenceBarrier barrier,
        Handler handler,
        int maxBatch,
        BiConsumer<String, Throwable> onFailure,
        ErrorHandler errors,
        Sequence sequence)
        implements Runnable {

    /** The work of one thread. */
    interface Handler {
        void onEvent(ShareEvent event, long sequence, boolean endOfBatch);

        default void onShutdown() {}
    }

    @Override
    public void run() {
        long next = sequence.get() + 1;
        try {
            while (true) {
                long last = Math.min(barrier.waitFor(next), next + maxBatch - 1);
                for (; next <= last; next++) {
                    handler.onEvent(ring.get(next), next, next == last);
                }
                sequence.set(next - 1);
            }
        } catch (AlertException ignored) {
            // This is how halt() ends the wait.
        } catch (Throwable e) {
            onFailure.accept("pipeline, sequence " + next, e);
            sequence.set(next);
        } finally {
            errors.guard("pipeline shutdown", handler::onShutdown);
        }
    }

    /** Ends the loop after its current batch, or before the first. Thread-safe. */
    void halt() {
        barrier.alert();
    }
}
