package io.otedama.accounting;

import io.otedama.chain.Hash256;
import io.otedama.spi.JournalSource;
import java.util.Optional;

/**
 * The newest job in a part of the journal, which shows how far the chain was at that point.
 *
 * @param tip the block on which the job was built
 * @param tipHeight the height of that block
 */
public record LastJob(long epochMillis, long number, Hash256 tip, int tipHeight) {
    /**
     * Finds the newest job up to a record.
     *
     * @param lastSequence the sequence of a record that the journal contains
     */
    public static Optional<LastJob> upTo(JournalSource journal, long lastSequence) {
        return new LastJobSearch().upTo(journal, lastSequence);
    }
}
