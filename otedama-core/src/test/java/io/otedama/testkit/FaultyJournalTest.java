package io.otedama.testkit;

import io.otedama.spi.ShareJournal;
import io.otedama.spi.ShareJournalContract;

/** Checks that the fake fulfils the journal contract. */
class FaultyJournalTest extends ShareJournalContract {
    @Override
    protected ShareJournal open() {
        return new FaultyJournal();
    }
}
