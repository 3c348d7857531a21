package io.otedama.payment;

import io.otedama.error.ErrorHandler;
import io.otedama.spi.PoolClock;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Passes the failures of the payout loop to the error handler, and suppresses the repeats that each round would
 * otherwise cause. Confined to the payment thread.
 */
final class FailureReports {
    /** How long repeats of the same failure are suppressed. */
    private static final Duration REPEAT_INTERVAL = Duration.ofMinutes(10);

    private final PoolClock clock;
    private final ErrorHandler errors;
    private @Nullable String lastMessage;
    private boolean wasWait;
    private long reportedNs;

    FailureReports(PoolClock clock, ErrorHandler errors) {
        this.clock = clock;
        this.errors = errors;
    }

    void report(Throwable failure) {
        String message = String.valueOf(failure.getMessage());
        long now = clock.nanoTime();
        if (wasWait || !message.equals(lastMessage) || now - reportedNs >= REPEAT_INTERVAL.toNanos()) {
            lastMessage = message;
            wasWait = false;
            reportedNs = now;
            errors.onError(PayoutRun.NAME, failure, false);
        }
    }

    /** Notes a wait, which resolves itself and so is not an error. Returns false if it is a repeat. */
    boolean noteWait(@Nullable String message) {
        boolean isNew = !Objects.equals(message, lastMessage);
        lastMessage = message;
        wasWait = true;
        return isNew;
    }

    /** Notes a round without problems, after which any failure is new. */
    void onRecovered() {
        lastMessage = null;
    }
}
