package io.otedama.stratum.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.EventLoop;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class EventLoopsTest {
    @Test
    void closeWaitsForThreadsEvenWhenInterrupted() throws Exception {
        for (int round = 0; round < 50; round++) { // Repeated, because a thread outlives its loop only briefly.
            EventLoops loops = new EventLoops("interrupted", 1, 2, false);
            List<Thread> threads = new ArrayList<>();
            for (EventLoop loop : loops.loops()) {
                threads.add(loop.submit(Thread::currentThread).get());
            }

            Thread.currentThread().interrupt();
            loops.close();

            List<Thread> stillAlive = threads.stream().filter(Thread::isAlive).toList();
            assertThat(Thread.interrupted()).isTrue();
            assertThat(stillAlive).isEmpty();
        }
    }
}
