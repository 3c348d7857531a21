package io.otedama.ledger;

import io.otedama.annotation.Internal;
import org.jspecify.annotations.Nullable;

/** Receives every posting once its ledger entry is committed. Called on the ledger's thread. */
@FunctionalInterface
@Internal
public interface PostingListener {
    PostingListener NONE = (sequence, account, bucket, delta) -> {};

    /**
     * Receives one posting.
     *
     * @param sequence the sequence of the journal record that caused it
     * @param account the account number
     * @param delta the change in base units
     */
    void onPosting(long sequence, int account, Bucket bucket, long delta);

    /** Receives one posting with its cause. The ledger calls this overload; override it if you need the cause. */
    default void onPosting(long sequence, int account, Bucket bucket, long delta, PostingCause cause) {
        onPosting(sequence, account, bucket, delta);
    }

    /** Returns the listener for the fees behind these postings; null if nobody needs them. */
    default @Nullable FeeListener feeListener() {
        return null;
    }
}
