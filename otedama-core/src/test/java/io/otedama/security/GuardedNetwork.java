package io.otedama.security;

import io.otedama.event.PoolEvent;
import io.otedama.metrics.InMemoryMetrics;
import io.otedama.testkit.VirtualClock;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** Test fixture: a guard with no exempt networks, its virtual clock, and the metrics and events that it published. */
final class GuardedNetwork {
    final VirtualClock clock = new VirtualClock(1_700_000_000);
    final InMemoryMetrics metrics = new InMemoryMetrics();
    final List<PoolEvent> events = new CopyOnWriteArrayList<>();
    final Guard guard;

    GuardedNetwork() {
        this(config -> {});
    }

    GuardedNetwork(Consumer<GuardConfigBuilder> settings) {
        GuardConfigBuilder config = GuardConfig.builder().exempt(List.of());
        settings.accept(config);
        guard = new Guard(config.build(), clock, metrics, events::add);
    }

    static InetAddress ip(String text) {
        try {
            return InetAddress.getByName(text);
        } catch (UnknownHostException e) {
            throw new AssertionError(e);
        }
    }

    /** Returns the address 10.x.y.z whose last three bytes are this number. */
    static InetAddress numberedAddress(int number) {
        try {
            byte[] bytes = {10, (byte) (number >> 16), (byte) (number >> 8), (byte) number};
            return InetAddress.getByAddress(bytes);
        } catch (UnknownHostException e) {
            throw new AssertionError(e);
        }
    }

    void advance(Duration time) {
        clock.advance(time);
    }

    long count(String counter) {
        return metrics.snapshot().counters().getOrDefault(counter, 0L);
    }

    /** Misbehaves without a worker login until the guard returns the given step. */
    int misbehaveAnonymouslyUntil(GuardStep targetStep, InetAddress from, Misbehaviour kind) {
        for (int times = 1; times <= 10_000; times++) {
            if (guard.onMisbehaviour(from, null, kind) == targetStep) {
                return times;
            }
        }
        throw new AssertionError(targetStep + " never came");
    }

    /** Misbehaves as a worker until the guard returns the given step. */
    int misbehaveAsWorkerUntil(GuardStep targetStep, GuardedWorker worker, Misbehaviour kind) {
        for (int times = 1; times <= 10_000; times++) {
            if (worker.onMisbehaviour(kind) == targetStep) {
                return times;
            }
        }
        throw new AssertionError(targetStep + " never came");
    }
}
