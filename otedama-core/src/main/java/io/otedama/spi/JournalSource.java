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
     * Whether work that is nobody's counts for the pool where blocks are shared. In the books of a chain that is mined along, it is the
     * work of miners that have named no address there: it counts for nobody, unless nobody has named one.
     */
    default boolean isPoolPaid() {
        return true;
    }

    /**
     * Whether jobs and shares are work on this chain, and say how high it is and how hard its blocks are. Of a chain that is mined along,
     * its own blocks and {@link TargetRecord}s do.
     *
     * @deprecated for the pool's own modules alone; a journal of an application leaves it as it is
     */
    @Deprecated(forRemoval = true)
    default boolean hasTargetsInShares() {
        return true;
    }
}
