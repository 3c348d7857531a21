package io.otedama.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ThreadWatchTest {
    private static final Runnable FAILING = () -> {
        throw new OutOfMemoryError("simulated");
    };

    private final CompletableFuture<String> dead = new CompletableFuture<>();
    private final ThreadWatch watch = new ThreadWatch((name, cause) -> dead.complete(name));

    @Test
    void coversTheThreadsOfItsThreadsButNoExpendableOnes() {
        watch.watching(() -> {
                    Thread expendable = Threads.expendable("probe", FAILING);
                    expendable.start();
                    Threads.joinUninterruptibly(expendable);
                    Threads.of(
                                    "parent",
                                    () -> Threads.named("child")
                                            .newThread(FAILING)
                                            .start())
                            .start();
                })
                .run();

        assertThat(dead).succeedsWithin(Duration.ofMinutes(1)).isEqualTo("child-1");
        assertThat(ThreadWatch.current()).isNotSameAs(watch);
    }

    @Test
    void coversPeriodicTasks() {
        watch.watching(() -> {
                    ScheduledExecutorService scheduler = Threads.scheduler("timer");
                    var unused = scheduler.scheduleWithFixedDelay(FAILING, 0, 1, TimeUnit.SECONDS);
                    var unusedShutdown = dead.thenRun(scheduler::shutdown);
                })
                .run();

        assertThat(dead).succeedsWithin(Duration.ofMinutes(1)).isEqualTo("timer-1");
    }
}
