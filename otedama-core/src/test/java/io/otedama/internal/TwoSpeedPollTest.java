package io.otedama.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TwoSpeedPollTest {
    private static final Duration FAST = Duration.ofMillis(50);
    private static final Duration SLOW = Duration.ofSeconds(1);

    /** Runs single tasks on the caller's thread, and leaves the periodic ones to the test. */
    private static final class ManualScheduler extends ScheduledThreadPoolExecutor {
        final List<Runnable> periodicTasks = new ArrayList<>();
        final List<Duration> intervals = new ArrayList<>();
        boolean isHeapFull;

        ManualScheduler() {
            super(0);
        }

        @Override
        public void execute(Runnable task) {
            allocate();
            task.run();
        }

        @Override
        public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, long first, long delay, TimeUnit unit) {
            allocate();
            periodicTasks.add(task);
            intervals.add(Duration.ofMillis(unit.toMillis(delay)));
            return schedule(() -> {}, 1, TimeUnit.DAYS);
        }

        private void allocate() {
            if (isHeapFull) {
                throw new OutOfMemoryError("simulated");
            }
        }
    }

    private final ManualScheduler scheduler = new ManualScheduler();
    private final AtomicInteger checks = new AtomicInteger();
    private final TwoSpeedPoll busyPoll = new TwoSpeedPoll(scheduler, FAST, () -> checks.incrementAndGet() > 0);

    @AfterEach
    void stopScheduler() {
        scheduler.shutdownNow();
    }

    @Test
    void staysSlowWhileTheHeapIsFull() {
        busyPoll.start(SLOW);
        Runnable slowPoll = scheduler.periodicTasks.get(0);

        assertThat(failsWithAFullHeap(slowPoll)).isFalse();
        assertThat(scheduler.intervals).containsExactly(SLOW);

        slowPoll.run();
        assertThat(scheduler.intervals).containsExactly(SLOW, FAST);
    }

    @Test
    void acceptsARequestAfterAFullHeapHasLostOne() {
        boolean hasFailed = failsWithAFullHeap(busyPoll::pollNow);

        busyPoll.pollNow();

        assertThat(checks).hasValue(1);
        assertThat(hasFailed).isFalse();
    }

    /** Catches the error, because JUnit would end the whole run on it. */
    private boolean failsWithAFullHeap(Runnable action) {
        scheduler.isHeapFull = true;
        try {
            action.run();
            return false;
        } catch (OutOfMemoryError e) {
            return true;
        } finally {
            scheduler.isHeapFull = false;
        }
    }
}
