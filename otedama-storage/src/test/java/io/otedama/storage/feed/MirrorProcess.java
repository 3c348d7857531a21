package io.otedama.storage.feed;

import io.otedama.LedgerFeed;
import io.otedama.error.FeedPositionException;
import io.otedama.ledger.LedgerEntry;
import io.otedama.ledger.LedgerPosition;
import io.otedama.storage.journal.JournalReader;
import io.otedama.storage.snapshot.FileLedgerStore;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;

/**
 * An application that mirrors the ledger into its own SQL database, in a process that can be killed. Each SQL statement
 * waits for one byte on standard input until that is closed, and is then reported on standard output. It exits at the
 * end of the journal.
 */
final class MirrorProcess {
    /** Reports a statement. Log lines cannot contain this byte. */
    static final int STEP = 1;

    private final Connection database;

    private MirrorProcess(Connection database) {
        this.database = database;
    }

    /** Takes the pool's data directory and the JDBC URL of the mirror. */
    public static void main(String[] arguments) throws Exception {
        try (Connection database = DriverManager.getConnection(arguments[1])) {
            database.setAutoCommit(false);
            MirrorProcess mirror = new MirrorProcess(database);
            try {
                mirror.follow(Path.of(arguments[0]));
            } catch (FeedPositionException e) {
                mirror.update("DELETE FROM balance");
                mirror.commitAt(LedgerPosition.LATEST);
                mirror.follow(Path.of(arguments[0]));
            }
        }
    }

    private void follow(Path data) throws SQLException, IOException {
        try (JournalReader journal = JournalReader.open(data.resolve("journal"));
                FileLedgerStore snapshots = FileLedgerStore.open(data.resolve("snapshots"));
                LedgerFeed feed = LedgerFeed.open(journal, snapshots, savedPosition())) {
            for (Optional<LedgerEntry> next = feed.poll(); next.isPresent(); next = feed.poll()) {
                save(next.get());
                commitAt(feed.position());
            }
            commitAt(feed.position());
        }
    }

    private LedgerPosition savedPosition() throws SQLException {
        try (Statement query = database.createStatement();
                ResultSet row = query.executeQuery("SELECT position FROM feed")) {
            row.next();
            return LedgerPosition.parse(row.getString(1));
        }
    }

    private void save(LedgerEntry entry) throws SQLException, IOException {
        update("INSERT INTO entry VALUES (?)", entry.position().toString());
        update(
                "INSERT INTO balance VALUES (?, ?, ?, ?, ?) ON CONFLICT (account) DO UPDATE SET"
                        + " immature = immature + excluded.immature, payable = payable + excluded.payable,"
                        + " paying = paying + excluded.paying, paid = paid + excluded.paid",
                entry.account(),
                entry.immature(),
                entry.payable(),
                entry.paying(),
                entry.paid());
    }

    private void commitAt(LedgerPosition position) throws SQLException, IOException {
        update("UPDATE feed SET position = ?", position.toString());
        database.commit();
    }

    private void update(String sql, Object... values) throws SQLException, IOException {
        boolean isSupervised = System.in.read() >= 0;
        try (PreparedStatement statement = database.prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) {
                statement.setObject(i + 1, values[i]);
            }
            statement.executeUpdate();
        }
        if (isSupervised) {
            System.out.write(STEP);
            System.out.flush();
        }
    }
}
