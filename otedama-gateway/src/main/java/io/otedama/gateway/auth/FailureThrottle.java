package io.otedama.gateway.auth;

import io.otedama.security.StrikeCounter;
import io.otedama.security.StrikeVerdict;
import io.otedama.spi.PoolClock;
import java.net.InetAddress;
import java.time.Duration;

/**
 * Slows down credential guessing: an IP address with too many rejected credentials must wait until some of those failures
 * expire. Thread-safe.
 */
public final class FailureThrottle {
    /** The default number of rejected credentials after which an address is throttled. */
    public static final int MAX_FAILURES = 10;

    /** One failure expires after each such interval. */
    public static final Duration FAILURE_EXPIRY = Duration.ofSeconds(30);

    /** The maximum number of addresses to track. */
    public static final int MAX_ADDRESSES = 10_000;

    private final PoolClock clock;
    private final AddressTable<StrikeCounter> table;

    /**
     * @param maxFailures invalid credentials after which an address is throttled
     */
    public FailureThrottle(PoolClock clock, int maxFailures) {
        this.clock = clock;
        this.table = new AddressTable<>(
                MAX_ADDRESSES,
                () -> new StrikeCounter(maxFailures, maxFailures, FAILURE_EXPIRY.toNanos(), clock.nanoTime()));
    }

    /**
     * Returns the seconds that this address must wait before its next credential is checked; 0 if it is not throttled.
     */
    public long waitSeconds(InetAddress address) {
        return table.with(
                address,
                counter -> counter.verdict(clock.nanoTime()) == StrikeVerdict.CLOSE ? FAILURE_EXPIRY.toSeconds() : 0L);
    }

    /** Records an invalid credential from this address. */
    public void onRejected(InetAddress address) {
        table.with(address, counter -> counter.strike(clock.nanoTime()));
    }
}
