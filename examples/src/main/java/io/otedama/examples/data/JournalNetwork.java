package io.otedama.examples.data;

import io.otedama.chain.Network;
import io.otedama.security.WorkerNames;
import io.otedama.snapshot.BooksStart;
import io.otedama.spi.JournalSource;
import java.util.Optional;

/** On which chain the pool of a journal mines. */
public final class JournalNetwork {
    private JournalNetwork() {}

    /** Empty when no start is near the beginning of the journal. */
    public static Optional<Network> of(JournalSource journal) {
        return BooksStart.chainOf(journal);
    }

    /** A worker, or a worker behind its address, in the spelling that the pool uses. */
    static String spelled(String subject, JournalSource journal) {
        return of(journal)
                .map(network -> WorkerNames.ofSubject(subject, network))
                .orElse(subject);
    }
}
