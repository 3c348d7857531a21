package io.otedama.account;

import java.util.List;

/**
 * A recent change of an account's payout addresses for one coin. Nothing is paid or settled in that coin until the
 * change takes effect, so that a change by a thief can be noticed and undone.
 *
 * @param previous the addresses that were last in effect. Storing them again ends the delay
 * @param effectiveMillis when the delay ends, in epoch milliseconds
 */
public record AddressChange(List<Payout.Part> previous, long effectiveMillis) {
    /** Copies the list. */
    public AddressChange {
        previous = List.copyOf(previous);
    }

    /** Returns whether the delay is still running at the given time. */
    public boolean isPending(long nowMillis) {
        return nowMillis < effectiveMillis;
    }
}
