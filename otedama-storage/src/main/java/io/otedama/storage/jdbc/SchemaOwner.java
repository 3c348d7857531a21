package io.otedama.storage.jdbc;

import io.otedama.internal.StoreFailure;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import java.sql.SQLException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Tells the schema of one journal from that of another. The first round begins at the time of a journal's first record, which all its
 * backups and replicas share; so the tables of every version say whose they are. Any thread.
 */
final class SchemaOwner {
    private final JournalSource journal;
    private final PostgresAddress address;
    private volatile @Nullable Oldest oldest;

    private record Oldest(long sequence, long epochMillis) {
        /** A journal that has dropped its first records began at some time before those that it has. */
        boolean fits(long beganMillis) {
            return sequence == 1 ? beganMillis == epochMillis : beganMillis <= epochMillis;
        }
    }

    SchemaOwner(JournalSource journal, PostgresAddress address) {
        this.journal = journal;
        this.address = address;
    }

    /**
     * @throws StoreFailure when another journal has filled the tables
     */
    void require(Sql sql) throws SQLException {
        Optional<Long> began = sql.first(
                "SELECT start_millis FROM round WHERE first_sequence < 2 ORDER BY first_sequence DESC",
                row -> row.getLong(1));
        if (began.isEmpty()) {
            return;
        }
        Oldest record = oldest();
        if (record == null || !record.fits(began.get())) {
            throw new StoreFailure(
                    address,
                    "has the history of another pool",
                    "give this one a schema of its own with currentSchema=NAME in the address, or drop the schema if the"
                            + " other pool is gone");
        }
    }

    /** Null while the journal is empty. */
    private @Nullable Oldest oldest() {
        if (oldest == null) {
            try (JournalCursor records = journal.readFrom(journal.firstSequence())) {
                if (records.next()) {
                    oldest = new Oldest(
                            records.record().sequence(), records.record().epochMillis());
                }
            }
        }
        return oldest;
    }
}
