package io.otedama.gateway.route;

import io.otedama.gateway.auth.Caller;
import io.otedama.gateway.http.ProblemException;
import io.otedama.gateway.http.ProblemType;
import io.otedama.security.TokenBucket;
import io.otedama.spi.PoolClock;
import java.util.function.Predicate;

/**
 * Limits the rows that all anonymous visitors together may skip in lists, because a search reads every name. A request that
 * skips fewer than {@value #STEP_ROWS} is never rejected. Thread-safe.
 */
final class ScanLimit {
    static final int STEP_ROWS = 1_000;
    static final int BURST_ROWS = 2_000_000;
    private static final int ROWS_PER_SECOND = 500_000;

    private final PoolClock clock;
    private final TokenBucket rows;

    ScanLimit(PoolClock clock) {
        this.clock = clock;
        this.rows = new TokenBucket(BURST_ROWS, ROWS_PER_SECOND, clock.nanoTime());
    }

    /** Returns a filter for one request, which throws a {@link ProblemException} once the limit is reached. */
    <T> Predicate<T> metered(Caller caller, Predicate<T> filter) {
        if (!caller.isAnonymous()) {
            return filter;
        }
        return new Predicate<>() {
            private int skipped;

            @Override
            public boolean test(T row) {
                boolean matches = filter.test(row);
                if (!matches && ++skipped % STEP_ROWS == 0) {
                    takeStep();
                }
                return matches;
            }
        };
    }

    private synchronized void takeStep() {
        if (!rows.tryTake(STEP_ROWS, clock.nanoTime())) {
            throw new ProblemException(ProblemType.UNAVAILABLE, "Too many searches are running; try again shortly", 1);
        }
    }
}
