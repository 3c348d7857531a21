package io.otedama.accounting;

/** What happens to unpaid shares when the payout scheme or its parameters change. */
public enum UnpaidWork {
    /** There are no unpaid shares, or each share was paid for on arrival. */
    NONE,
    /** The current window, round or other state continues. */
    GOES_ON,
    /** The old scheme pays for them out of the next blocks, and the new scheme divides the rest. */
    PAID_BESIDE,
    /** The standard handover discards the window of a hybrid scheme, so a start records one that keeps it. */
    DISCARDED,
    /** The state of a plug-in is discarded, and the engine cannot rule out that it holds unpaid work. */
    UNKNOWN
}
