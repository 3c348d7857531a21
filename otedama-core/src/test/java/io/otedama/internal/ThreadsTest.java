package io.otedama.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, unit = TimeUnit.SECONDS)
class ThreadsTest {
    private static final long LONG_MS = 50_000;

    private final ThreadPoolExecutor pool = Threads.pool("test-threads", 1, 1);
    private final CountDownLatch started = new CountDownLatch(1);
    private final CountDownLatch gate = new CountDownLatch(1);
    private final CountDownLatch interrupted = new CountDownLatch(1);

    @AfterEach
    void releaseAndShutDown() {
        gate.countDown();
        pool.shutdownNow();
    }

    private void blockOnGate() {
        started.countDown();
        try {
            gate.await();
        } catch (InterruptedException e) {
            interrupted.countDown();
        }
    }

    @Test
    void rejectsTaskWhenQueueIsFull() throws InterruptedException {
        pool.execute(this::blockOnGate);
        started.await();
        pool.execute(() -> {});
        assertThatThrownBy(() -> pool.execute(() -> {})).isInstanceOf(RejectedExecutionException.class);
    }

    @Test
    void finishLetsQueuedTasksComplete() throws InterruptedException {
        CountDownLatch last = new CountDownLatch(1);
        pool.execute(this::blockOnGate);
        pool.execute(last::countDown);
        started.await();
        assertThat(Threads.shutdownAndWait(pool, 1)).isFalse();
        gate.countDown();
        assertThat(Threads.shutdownAndWait(pool, LONG_MS)).isTrue();
        assertThat(last.getCount()).isZero();
        assertThat(interrupted.getCount()).isEqualTo(1);
    }

    @Test
    void endInterruptsTasksAfterTimeout() throws InterruptedException {
        pool.execute(this::blockOnGate);
        started.await();
        assertThat(Threads.shutdownOrInterrupt(pool, 1)).isFalse();
        interrupted.await();
    }

    @Test
    void joinPreservesInterruptFlag() {
        Thread thread = Threads.of("test-thread", this::blockOnGate);
        thread.start();
        Thread.currentThread().interrupt();
        assertThat(Threads.join(thread, LONG_MS)).isFalse();
        assertThat(Thread.interrupted()).isTrue();
        gate.countDown();
        assertThat(Threads.join(thread, LONG_MS)).isTrue();
    }

    @Test
    void allThreadsAreDaemons() throws InterruptedException {
        ThreadPoolExecutor ready = Threads.prestarted("test-ready", 1);
        CountDownLatch daemon = new CountDownLatch(1);
        ready.execute(() -> {
            if (Thread.currentThread().isDaemon()) {
                daemon.countDown();
            }
        });
        daemon.await();
        assertThat(Threads.shutdownOrInterrupt(ready, LONG_MS)).isTrue();
        assertThat(Threads.of("test-thread", () -> {}).isDaemon()).isTrue();
    }
}
