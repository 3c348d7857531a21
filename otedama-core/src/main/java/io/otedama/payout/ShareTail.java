package io.otedama.payout;

/**
 * A cursor that re-reads credited shares in journal order. It moves only forwards, except through {@link #seek}. Use
 * it only on the ledger's thread; in a running pool the shares are usually prefetched.
 */
public interface ShareTail {
    /** Positions the cursor so that {@link #next} returns the first share with this sequence or a later one. */
    void seek(long sequence);

    /**
     * Reads the next share.
     *
     * @return the same object every time, valid until the next call
     * @throws io.otedama.error.JournalException if the journal no longer holds the share, or does not hold it yet
     */
    CreditedShare next();
}
