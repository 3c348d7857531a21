package io.otedama.payment;

import io.otedama.error.ErrorHandler;
import io.otedama.payment.ObstacleException.PaymentsWaitException;
import io.otedama.spi.PoolClock;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes failures on to the error handler: the same one at most once in {@link #QUIET}. One thread at a time. */
final class PaymentFailures {
    private static final Logger LOG = LoggerFactory.getLogger(PaymentFailures.class);

    /** How long the same failure is not told again. */
    static final Duration QUIET = Duration.ofMinutes(10);

    private final String where;
    private final PoolClock clock;
    private final ErrorHandler errors;
    private @Nullable String last;
    private long lastNs;

    PaymentFailures(String where, PoolClock clock, ErrorHandler errors) {
        this.where = where;
        this.clock = clock;
        this.errors = errors;
    }

    synchronized void report(Throwable error) {
        String message = String.valueOf(error.getMessage());
        long now = clock.nanoTime();
        if (!message.equals(last) || now - lastNs >= QUIET.toNanos()) {
            last = message;
            lastNs = now;
            errors.onError(where, error, false);
        }
    }

    /** Something that ends by itself: no failure. */
    synchronized void waits(PaymentsWaitException wait) {
        String message = String.valueOf(wait.getMessage());
        if (!message.equals(last)) {
            last = message;
            LOG.info("{}: {}", where, message);
        }
    }

    /** The next failure is a new one. */
    synchronized void over() {
        last = null;
    }
}
