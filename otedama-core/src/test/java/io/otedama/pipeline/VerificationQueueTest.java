package io.otedama.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class VerificationQueueTest {
    private final VerificationQueue<String> queue = new VerificationQueue<>(1);

    private int fill(String share, boolean proven, boolean claimsBlock) {
        int queued = 0;
        while (queue.offer(share, proven, claimsBlock)) {
            queued++;
        }
        return queued;
    }

    private List<String> take(int count) throws InterruptedException {
        List<String> taken = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            taken.add(queue.take());
        }
        return taken;
    }

    private void setHashCost(long millis) {
        for (int i = 0; i < 200; i++) {
            queue.onHashed(TimeUnit.MILLISECONDS.toNanos(millis));
        }
    }

    @Test
    void forgedBlockFloodLeavesProvenSessionsThreeQuartersOfTurns() throws InterruptedException {
        fill("forged", false, true);
        assertThat(fill("honest", true, false)).isGreaterThan(30);

        assertThat(take(40)).filteredOn("honest"::equals).hasSize(30);
    }

    @Test
    void blockIsAdmittedToFullQueueAndTakenFirst() throws InterruptedException {
        fill("share", true, false);

        assertThat(queue.offer("block", true, true)).isTrue();
        assertThat(queue.take()).isEqualTo("block");
    }

    @Test
    void capacityAdaptsToHashCost() {
        setHashCost(40);
        assertThat(fill("newcomer", false, false)).isEqualTo(25);
        assertThat(fill("proven", true, false)).isEqualTo(125);

        setHashCost(0);
        assertThat(25 + fill("newcomer", false, false)).isEqualTo(VerificationQueue.MAX_CAPACITY);
    }

    @Test
    void closedQueueAcceptsAndReturnsNothing() throws InterruptedException {
        queue.offer("share", true, false);
        queue.close();

        assertThat(queue.offer("share", true, false)).isFalse();
        assertThat(queue.take()).isNull();
    }
}
