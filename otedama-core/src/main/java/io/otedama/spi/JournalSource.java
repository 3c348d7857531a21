package io.otedama.spi;

import io.otedama.annotation.Internal;

/** Read access to a journal. Thread-safe. */
public interface JournalSource {
    /**
     * Returns a new cursor that starts at the given sequence and continues to the last durable record.
     *
     * @throws io.otedama.error.JournalException when the journal no longer holds that sequence
     */
    JournalCursor readFrom(long sequence);

    /**
     * Like {@link #readFrom}, but skips share records. This is much faster if the journal stores shares separately.
     *
     * @throws io.otedama.error.JournalException if the journal no longer holds that sequence
     */
    default JournalCursor readWithoutShares(long sequence) {
        return new SharelessCursor(readFrom(sequence));
    }

    /** Returns the first sequence still held, which is 1 if no record has been deleted. */
    long firstSequence();

    /**
     * Returns the last sequence of the backup that this journal was restored from, or 0 if it never was. After a
     * restore the pool holds payouts for every wallet transaction that the journal lacks, regardless of its recipients.
     */
    default long restoredSequence() {
        return 0;
    }

    /** Returns the journal's continuous backup. */
    @Internal
    default JournalBackup backup() {
        return JournalBackup.UNSET;
    }

    /**
     * Returns whether this is the journal of the primary chain rather than the view of a merge-mined one. On the
     * primary chain, unattributed work is credited to the pool, and job and share records carry the chain's height and
     * difficulty. On a merge-mined chain, the work of miners without an address there is not credited, unless no miner
     * has one.
     */
    default boolean isPoolPaid() {
        return true;
    }

    /**
     * Returns whether job and share records carry this chain's height and difficulty. For a merge-mined chain, its
     * block records and {@link TargetRecord}s do.
     *
     * @deprecated use {@link #isPoolPaid}, which is equivalent
     */
    @Deprecated(forRemoval = true)
    default boolean hasTargetsInShares() {
        return isPoolPaid();
    }
}
