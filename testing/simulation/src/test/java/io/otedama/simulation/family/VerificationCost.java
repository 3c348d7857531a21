package io.otedama.simulation.family;

import io.otedama.simulation.time.SimulatedTime;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/** The simulated time that the pool's validator threads spend on a share, which is normally none. Thread-safe. */
final class VerificationCost {
    private final AtomicLong arrivals = new AtomicLong();
    private volatile Duration perShare = Duration.ZERO;
    private volatile boolean isHeld;

    void set(Duration time) {
        perShare = time;
    }

    /** Holds the validators back, because simulated time passes at once and no queue would form otherwise. */
    void setHeld(boolean held) {
        isHeld = held;
    }

    void onArrival() {
        arrivals.incrementAndGet();
    }

    /** Returns how many shares the pool has decoded. */
    long arrivals() {
        return arrivals.get();
    }

    void spend() {
        SimulatedTime.waitFor(() -> !isHeld, SimulatedTime.PATIENCE);
        SimulatedTime.instance().skip(perShare);
    }
}
