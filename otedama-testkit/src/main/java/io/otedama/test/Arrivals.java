package io.otedama.test;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Lets the test's thread wait for what other threads bring. */
final class Arrivals {
    /** Far more than anything takes on a busy machine: only a test that fails waits so long. */
    static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** Wakes those that wait, so that they look again. */
    synchronized void signal() {
        notifyAll();
    }

    /**
     * @param expected for the message of a failure
     * @throws AssertionError when it has not come within {@link #TIMEOUT}
     */
    synchronized <T> T await(String expected, Supplier<Optional<T>> look) {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        Optional<T> found = look.get();
        while (found.isEmpty()) {
            long leftNs = end - System.nanoTime();
            if (leftNs <= 0) {
                throw new AssertionError("waited " + TIMEOUT.toSeconds() + " s in vain for " + expected);
            }
            try {
                TimeUnit.NANOSECONDS.timedWait(this, leftNs);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new AssertionError("interrupted while waiting for " + expected, e);
            }
            found = look.get();
        }
        return found.get();
    }
}
