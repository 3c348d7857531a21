package io.otedama.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.Difficulty;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.MinerAuthenticator;
import io.otedama.spi.PoolClock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rule 16 for responses: verdicts are delivered in order, exactly once, with one flush per batch. */
class ReplyQueueTest {
    private static final SessionTerms TERMS = new SessionTerms(
            new StaticVardiff(Difficulty.ONE),
            1,
            Difficulty.MIN,
            Difficulty.MAX,
            0,
            4,
            8,
            MinerAuthenticator.everybody(),
            new WorkerTable(10),
            PoolClock.system(),
            () -> {});

    private final AtomicInteger wakeUps = new AtomicInteger();
    private final ReplyQueue queue = new ReplyQueue(8, wakeUps::incrementAndGet);

    private static final class RecordingConnection implements MinerConnection {
        private final List<Long> tokens = new ArrayList<>();
        private final MinerSession session = new MinerSession(this, 1, TERMS);
        private int flushes;
        private Runnable fault = () -> {};

        @Override
        public void onVerdict(long token, ShareVerdict verdict) {
            fault.run();
            tokens.add(token);
        }

        @Override
        public void onVerdictsDelivered() {
            flushes++;
        }
    }

    @Test
    void rule16_verdictsArriveInOrderWithOneWakeUpAndOneFlush() {
        RecordingConnection a = new RecordingConnection();
        RecordingConnection b = new RecordingConnection();
        for (long t = 0; t < 3; t++) {
            queue.offer(a.session, t, ShareVerdict.ACCEPTED, null);
            queue.offer(b.session, t, ShareVerdict.DUPLICATE, null);
        }
        queue.endOfBatch();
        queue.endOfBatch();
        assertThat(wakeUps).hasValue(1);
        queue.drain();
        queue.drain();
        assertThat(a.tokens).containsExactly(0L, 1L, 2L);
        assertThat(b.tokens).containsExactly(0L, 1L, 2L);
        assertThat(a.flushes).isEqualTo(1);
        assertThat(b.flushes).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void rule16_throwingConnectionDoesNotLoseOtherVerdicts(boolean error) {
        RecordingConnection broken = new RecordingConnection();
        broken.fault = () -> {
            if (error) {
                throw new AssertionError("broken");
            }
            throw new IllegalStateException("broken");
        };
        RecordingConnection good = new RecordingConnection();
        queue.offer(broken.session, 1, ShareVerdict.ACCEPTED, null);
        queue.offer(good.session, 2, ShareVerdict.ACCEPTED, null);
        assertThatThrownBy(queue::drain).hasMessage("broken");
        assertThat(good.tokens).containsExactly(2L);
        queue.offer(good.session, 3, ShareVerdict.ACCEPTED, null);
        queue.drain();
        assertThat(good.tokens).containsExactly(2L, 3L);
        assertThat(good.flushes).isEqualTo(2);
    }

    @Test
    void fullQueueBlocksUntilDrainedAndClosedQueueNeverBlocks() throws Exception {
        RecordingConnection miner = new RecordingConnection();
        CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
            for (long t = 0; t < 100; t++) {
                queue.offer(miner.session, t, ShareVerdict.ACCEPTED, null);
            }
            queue.endOfBatch();
        });
        while (miner.tokens.size() < 100) {
            queue.drain();
            Thread.onSpinWait();
        }
        writer.get(60, TimeUnit.SECONDS);
        assertThat(miner.tokens).hasSize(100).isSorted();
        queue.close();
        CompletableFuture.runAsync(() -> {
                    for (long t = 0; t < 100; t++) {
                        queue.offer(miner.session, 100 + t, ShareVerdict.ACCEPTED, null);
                    }
                })
                .get(60, TimeUnit.SECONDS);
    }

    @Test
    void stoppedEventLoopDoesNotBlockProducer() {
        ReplyQueue orphan = new ReplyQueue(8, () -> {
            throw new RejectedExecutionException("the loop has ended");
        });
        RecordingConnection miner = new RecordingConnection();
        for (long t = 0; t < 20; t++) {
            orphan.offer(miner.session, t, ShareVerdict.ACCEPTED, null);
            orphan.endOfBatch();
        }
        assertThat(miner.tokens).isEmpty();
    }

    @Test
    void verdictsOfAClosedSessionAreDropped() {
        RecordingConnection miner = new RecordingConnection();
        queue.offer(miner.session, 1, ShareVerdict.ACCEPTED, null);
        miner.session.close();
        queue.drain();
        assertThat(miner.tokens).isEmpty();
        assertThat(miner.flushes).isZero();
    }
}
