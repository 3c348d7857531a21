package io.otedama.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.function.IntSupplier;

/**
 * The most requests that a failing service may receive: a burst, and then one per interval. It is for code that pauses in real
 * time. The allowance grows with the time taken, so a busy host cannot fail the test.
 */
public record RequestRate(int burst, Duration interval) {
    private static final int REQUESTS_AFTER_BURST = 2;

    /** Waits until the requests have outlasted the burst, which also shows that the client keeps trying. */
    public void assertLimits(IntSupplier requests) {
        assertLimits(requests, () -> {});
    }

    /** @param event runs about every millisecond, and might tempt the client to retry */
    public void assertLimits(IntSupplier requests, Runnable event) {
        long startNs = System.nanoTime();
        int before = requests.getAsInt();
        await().pollInSameThread().pollInterval(Duration.ofMillis(1)).until(() -> {
            event.run();
            int made = requests.getAsInt() - before;
            Duration taken = Duration.ofNanos(System.nanoTime() - startNs);
            assertThat((long) made).as("requests in %s", taken).isLessThanOrEqualTo(burst + taken.dividedBy(interval));
            return made >= burst + REQUESTS_AFTER_BURST;
        });
    }
}
