package io.otedama.pool.check;

import io.otedama.StoreProjector;
import io.otedama.error.JournalException;
import io.otedama.error.StoreException;
import io.otedama.pool.input.Problems;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.StorePosition;
import io.otedama.storage.jdbc.PostgresStore;
import io.otedama.storage.journal.JournalReader;
import java.nio.file.Path;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Looks whether this pool could fill its schema of a PostgreSQL server. Leaves nothing behind. */
record StoreCheck(PoolSettings settings, Problems problems) {
    private static final Logger LOG = LoggerFactory.getLogger(StoreCheck.class);

    void check() {
        if (settings.store() == null || settings.data() == null) {
            return;
        }
        try (PostgresStore store = settings.store().open()) {
            tryToWrite(store, DataDirectory.journal(settings.data()));
        } catch (StoreException e) {
            problems.add(
                    "store",
                    String.valueOf(e.getMessage()),
                    "Until then the pool mines, but its pages have no history");
        } catch (JournalException | IllegalArgumentException e) {
            LOG.debug("{}", e.getMessage()); // the journal is a problem of its own
        }
    }

    private void tryToWrite(PostgresStore store, Path journal) {
        if (JournalCheck.hasSegments(journal)) {
            StorePosition stored = position(); // first: a running pool goes on
            try (JournalReader records = JournalReader.open(journal)) {
                store.belongTo(records);
                store.tryToWrite();
                boolean lags = settings.replica() != null && stored.sequence() > records.lastSequence();
                if (!lags && StoreProjector.isForeign(records, stored)) {
                    problems.add(
                            "store",
                            store + " is no copy of this journal, whose first records are deleted",
                            "If it is another pool's, name this one's with currentSchema=NAME in the address");
                }
            }
            return;
        }
        if (settings.replica() == null) { // a machine that joins gets the journal of the others
            store.belongTo(new InMemoryJournal(2));
        }
        store.tryToWrite();
    }

    /** Asked as a reader, which leaves the tables of an older version as they are. */
    private StorePosition position() {
        try (PostgresStore store = Objects.requireNonNull(settings.store()).openToRead()) {
            return store.position();
        } catch (StoreException e) {
            return StorePosition.NONE; // it has no tables of this version, or the try to write says what is wrong
        }
    }
}
