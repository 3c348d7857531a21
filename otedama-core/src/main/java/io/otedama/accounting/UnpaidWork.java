package io.otedama.accounting;

/** What happens to unpaid shares when the payout scheme or its parameters change. */
public enum UnpaidWork {
    /** There are none, or every one was paid for when it came. */
    NONE,
    /** The window or round goes on. */
    GOES_ON,
    /** The old scheme pays for them out of the next blocks, and the new one shares the rest. */
    PAID_BESIDE
}
