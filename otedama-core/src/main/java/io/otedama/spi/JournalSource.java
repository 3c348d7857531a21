package io.otedama.spi;

/** A journal as readers see it. Any thread. */
public interface JournalSource {
    /**
     * A cursor that gives the record {@code sequence} first, then the following ones up to the last durable one. Each caller
     * its own cursor.
     *
     * @throws io.otedama.error.JournalException when the journal no longer holds that sequence
     */
    JournalCursor readFrom(long sequence);

    /**
     * As {@link #readFrom}, but passes over shares. Where a journal keeps them apart, that takes a fraction of the time.
     *
     * @throws io.otedama.error.JournalException as there
     */
    default JournalCursor readWithoutShares(long sequence) {
        return new SharelessCursor(readFrom(sequence));
    }

    /** The first sequence still held, 1 when nothing was dropped. */
    long firstSequence();

    /**
     * Whether this is the journal of the pool's own chain: work that is nobody's counts for the pool where blocks are shared, and jobs and
     * shares say how high the chain is and how hard its blocks are. On a chain that is mined along, such work is of miners that have named
     * no address there: it counts for nobody, unless nobody has named one.
     */
    default boolean isPoolPaid() {
        return true;
    }

    /**
     * Whether jobs and shares are work on this chain, and say how high it is and how hard its blocks are. Of a chain that is mined along,
     * its own blocks and {@link TargetRecord}s do.
     *
     * @deprecated {@link #isPoolPaid} says the same
     */
    @Deprecated(forRemoval = true)
    default boolean hasTargetsInShares() {
        return isPoolPaid();
    }
}
