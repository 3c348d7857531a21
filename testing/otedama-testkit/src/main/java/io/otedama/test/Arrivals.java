package io.otedama.test;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Lets the test's thread wait for a condition that other threads make true. */
final class Arrivals {
    /** Generous even for a busy host: only a failing test waits this long. */
    static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** Wakes waiting threads so that they check their condition again. */
    synchronized void signal() {
        notifyAll();
    }

    /**
     * @param expected what is awaited, for the failure message
     * @throws AssertionError if there is no result within {@link #TIMEOUT}
     */
    <T> T await(String expected, Supplier<Optional<T>> poll) {
        return awaitAtMost(TIMEOUT, expected, poll)
                .orElseThrow(() ->
                        new AssertionError("Timed out after " + TIMEOUT.toSeconds() + " s waiting for " + expected));
    }

    /** Like {@link #await}, but returns nothing if the time has passed. */
    synchronized <T> Optional<T> awaitAtMost(Duration time, String expected, Supplier<Optional<T>> poll) {
        long deadlineNs = System.nanoTime() + time.toNanos();
        Optional<T> result = poll.get();
        while (result.isEmpty()) {
            long remainingNs = deadlineNs - System.nanoTime();
            if (remainingNs <= 0) {
                return Optional.empty();
            }
            try {
                TimeUnit.NANOSECONDS.timedWait(this, remainingNs);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new AssertionError("Interrupted while waiting for " + expected, e);
            }
            result = poll.get();
        }
        return result;
    }
}
