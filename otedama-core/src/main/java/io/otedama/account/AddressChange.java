package io.otedama.account;

import java.util.List;

/**
 * A recent change of an account's payout addresses for one coin. Nothing is paid or settled in that coin until the
 * change takes effect, so that a change by a thief can be noticed and undone.
 *
 * @param previous the addresses that were last in effect, as far as the journal shows
 * @param effectiveMillis when the delay ends, in epoch milliseconds
 * @param reversible whether storing the previous addresses again ends the delay. It is false if they come from a restored
 *     backup, which may list a thief's address
 */
public record AddressChange(List<Payout.Part> previous, long effectiveMillis, boolean reversible) {
    /** Copies the list. */
    public AddressChange {
        previous = List.copyOf(previous);
    }

    /** Creates a reversible change. */
    public AddressChange(List<Payout.Part> previous, long effectiveMillis) {
        this(previous, effectiveMillis, true);
    }

    /** Returns whether the delay is still running at the given time. */
    public boolean isPending(long nowMillis) {
        return nowMillis < effectiveMillis;
    }
}
