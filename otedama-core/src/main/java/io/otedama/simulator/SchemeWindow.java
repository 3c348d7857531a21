package io.otedama.simulator;

import io.otedama.payout.PayoutBook;
import io.otedama.payout.WindowLength;

/**
 * How far back a scheme says that it looks.
 *
 * @param blocks a multiple of the expected work per block
 */
record SchemeWindow(double blocks, long millis) {
    /** The longest window of a built-in scheme. With it, the times of the slowest pool still fit a long. */
    private static final double MAX_BLOCKS = 1_000;

    private static final long MAX_MILLIS = 36_500 * NetworkSchedule.DAY_MILLIS;

    /** A round counts as a window of one block. */
    static SchemeWindow of(PayoutBook book) {
        WindowLength length = book.windowLength();
        return length == null
                ? new SchemeWindow(book.isRoundBased() ? 1 : 0, 0)
                : new SchemeWindow(
                        Math.min(MAX_BLOCKS, length.blocks().doubleValue()), Math.min(MAX_MILLIS, length.millis()));
    }

    /** Returns the window's length in time, for a pool with this mean time between blocks. */
    double millisAt(double blockMillis) {
        return blocks * blockMillis + millis;
    }
}
