package io.otedama.payout;

/**
 * A cursor that re-reads credited shares in journal order. It moves only forwards, except through {@link #seek}. Use
 * it only on the ledger's thread; in a running pool the shares are usually prefetched.
 */
public interface ShareTail {
    /** The next share will be the first one with this sequence or a later one. */
    void seek(long sequence);

    /**
     * The next share.
     *
     * @return the same object every time, valid until the next call
     * @throws io.otedama.error.JournalException when the journal does not hold it any more, or not yet
     */
    CreditedShare next();
}
