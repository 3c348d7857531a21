package io.otedama.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.EventLoop;
import io.otedama.bench.miner.Miner;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LoadLoopTest {
    private static final LoadPlan PLAN = LoadPlan.parse("--server=127.0.0.1:1");

    private final List<Runnable> timers = new ArrayList<>();
    private final LoadLoop loop = new LoadLoop(PLAN, recordingEventLoop(timers), () -> new Arrivals(0));

    private static EventLoop recordingEventLoop(List<Runnable> timers) {
        return (EventLoop) Proxy.newProxyInstance(
                EventLoop.class.getClassLoader(), new Class<?>[] {EventLoop.class}, (proxy, method, args) -> {
                    if (method.getName().equals("isShuttingDown")) {
                        return false;
                    }
                    assertThat(method.getName()).isEqualTo("schedule");
                    timers.add((Runnable) args[0]);
                    return null;
                });
    }

    @Test
    void timerOfPreviousPaceIsNotRescheduled() {
        loop.start(new Pace(10), 1);
        loop.start(Pace.NONE, 1);
        loop.start(new Pace(20), 1);
        loop.start(new Pace(30), 1);
        assertThat(timers).hasSize(3);
        List.copyOf(timers).forEach(Runnable::run);
        assertThat(timers).as("only the last goes on").hasSize(4);
    }

    @Test
    void unsentSharesCountInTheirPhase() {
        loop.miners.add(new Miner(PLAN.miners(), 0, loop)); // The miner is not connected, so it can never submit.
        Pace pace = new Pace(LoadPlan.MAX_RATE);
        loop.start(pace, 1);
        long deadlineNs = System.nanoTime() + 1_000_000;
        while (System.nanoTime() < deadlineNs) {
            Thread.onSpinWait();
        }
        Tally tally = loop.start(pace, 1);
        assertThat(tally.submitted).isZero();
        assertThat(tally.latency.getTotalCount()).isGreaterThan(1_000);
    }

    @Test
    void unchangedPaceKeepsItsTimer() {
        loop.start(new Pace(10), 1);
        loop.start(new Pace(10), 1);
        assertThat(timers).hasSize(1);
        timers.get(0).run();
        assertThat(timers).hasSize(2);
    }
}
