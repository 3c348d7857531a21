package io.otedama.ledger;

import io.otedama.annotation.Internal;

/** Receives every posting once its ledger entry is committed. Called on the ledger's thread. */
@FunctionalInterface
@Internal
public interface PostingListener {
    PostingListener NONE = (sequence, account, bucket, delta) -> {};

    /**
     * @param sequence of the journal record that caused it
     * @param account account number
     * @param delta base units
     */
    void onPosting(long sequence, int account, Bucket bucket, long delta);

    /** The form that the ledger calls. Override it to learn the cause as well. */
    default void onPosting(long sequence, int account, Bucket bucket, long delta, PostingCause cause) {
        onPosting(sequence, account, bucket, delta);
    }
}
