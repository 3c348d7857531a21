package io.otedama.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.p2p.link.PeerMemory;
import io.otedama.p2p.link.TestMemory;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The queue's thread is blocked until a test releases it. */
class WorkQueueTest {
    private static final int BOUND = 10;

    private final CountDownLatch busy = new CountDownLatch(1);
    private final PeerMemory memory = TestMemory.standard();
    private final WorkQueue queue = new WorkQueue(BOUND, memory);
    private final List<String> done = new CopyOnWriteArrayList<>();

    @BeforeEach
    void keepBusy() {
        queue.execute(() -> {
            try {
                busy.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    @AfterEach
    void close() {
        busy.countDown();
        queue.close();
    }

    private int fill(String peer, int bytes) {
        int accepted = 0;
        while (queue.offer(peer, bytes, () -> done.add(peer))) {
            accepted++;
        }
        return accepted;
    }

    private void releaseAndDrain() throws InterruptedException {
        CountDownLatch last = new CountDownLatch(1);
        queue.execute(last::countDown);
        busy.countDown();
        assertThat(last.await(60, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void foundBlockOvertakesQueuedPeerMessages() throws Exception {
        assertThat(fill("a", 1)).isEqualTo(BOUND);
        queue.executeFirst(() -> done.add("found"));
        releaseAndDrain();
        assertThat(done).hasSize(BOUND + 1).startsWith("found");
    }

    @Test
    void failingTaskDoesNotAffectOtherTasks() throws Exception {
        fill("a", 1);
        queue.executeFirst(() -> {
            throw new AssertionError("a bug");
        });
        releaseAndDrain();
        assertThat(done).hasSize(BOUND);
    }

    @Test
    void floodingPeerDoesNotStarveOthers() throws Exception {
        fill("a", 1);
        assertThat(fill("b", 1)).isEqualTo(1);
        releaseAndDrain();
        assertThat(queue.offer("a", 1, () -> {})).isTrue();
    }

    @Test
    void largeMessagesAreBoundedByTotalBytes() {
        int large = (int) (memory.limitBytes() / 4);
        assertThat(fill("a", large)).isEqualTo(4);
        assertThat(fill("b", large)).isEqualTo(1);
    }
}
