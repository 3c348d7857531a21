package io.otedama.simulation.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class PeriodicTasksTest {
    @Test
    void taskThatShutsItsSchedulerDownDoesNotRunAgain() throws InterruptedException {
        PeriodicTasks tasks = new PeriodicTasks(() -> 0);
        ScheduledExecutorService scheduler = tasks.newScheduler(Executors.defaultThreadFactory());
        AtomicInteger runs = new AtomicInteger();
        Runnable endsOnceTheNextRunIsQueued = () -> {
            if (runs.incrementAndGet() == 1) {
                SimulatedTime.waitFor(
                        () -> !((ThreadPoolExecutor) scheduler).getQueue().isEmpty(), SimulatedTime.PATIENCE);
                scheduler.shutdown();
            }
        };
        var unused = scheduler.scheduleWithFixedDelay(endsOnceTheNextRunIsQueued, 0, 1, TimeUnit.SECONDS);

        tasks.runDue();

        assertThat(scheduler.awaitTermination(SimulatedTime.PATIENCE.toSeconds(), TimeUnit.SECONDS))
                .isTrue();
        assertThat(runs).hasValue(1);
    }
}
