package io.otedama.payout;

/** What a book may ask of the engine. Valid as long as the book. */
public interface SchemeContext {
    /**
     * Reads credited shares a second time, for windows that forget the oldest. Each call opens another one, which holds a file
     * until the engine closes it with the book: open few, and keep them.
     */
    ShareTail openTail();

    /**
     * What the pool takes of every block, in basis points: the fee, and where {@link PayoutBook#bearsRisk()} the donation too, since there
     * the scheme has to leave both in the reserve. Everywhere else the engine takes them.
     */
    int feeBasisPoints();
}
