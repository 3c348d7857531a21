package io.otedama.stratum.v2;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.security.Source;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class FairQueueTest {
    private static final int SIZE = 64;

    private final Queue<Runnable> thread = new ArrayDeque<>();
    private final FairQueue queue = new FairQueue(thread::add, SIZE);
    private final List<Integer> served = new ArrayList<>();

    /** Offers tasks until one is rejected, and returns how many were queued. */
    private int fill(int address) {
        int count = 0;
        while (queue.offer(new Source(false, address), () -> served.add(address))) {
            count++;
        }
        return count;
    }

    @Test
    void aPeerThatFillsTheQueueNeitherLocksOutNorDelaysAnother() {
        assertThat(fill(1)).isEqualTo(SIZE);
        assertThat(fill(2)).isEqualTo(FairQueue.MIN_SHARE);

        thread.forEach(Runnable::run);

        assertThat(served).hasSize(SIZE + FairQueue.MIN_SHARE).startsWith(1, 2, 1, 2, 1, 2, 1, 2, 1, 1);
    }

    @Test
    void theQueueIsBoundedForAnyNumberOfAddresses() {
        for (int address = 0; address < 10_000; address++) {
            fill(address);
        }

        assertThat(thread).hasSize(FairQueue.OVERFLOW_FACTOR * SIZE);
    }
}
