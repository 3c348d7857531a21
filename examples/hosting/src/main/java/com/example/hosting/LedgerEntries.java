package com.example.hosting;

import io.otedama.ledger.LedgerEntry;
import io.otedama.ledger.LedgerPosition;
import java.time.Instant;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import org.springframework.transaction.annotation.Transactional;

/** The ledger's entries in the company's database, and the feed position that belongs to them. */
@Repository
class LedgerEntries {
    /** A line of a customer's statement. The amounts are signed changes in satoshis. */
    record Line(String time, String kind, String reference, long immature, long payable) {}

    private final JdbcClient database;

    LedgerEntries(JdbcClient database) {
        this.database = database;
    }

    LedgerPosition position() {
        return LedgerPosition.parse(database.sql("SELECT position FROM ledger_position")
                .query(String.class)
                .single());
    }

    /** Saves entries and the position after them in one transaction, so that a crash neither loses nor repeats one. */
    @Transactional
    void append(List<LedgerEntry> entries, LedgerPosition after) {
        for (LedgerEntry entry : entries) {
            database.sql("""
                    INSERT INTO ledger_entries (time, kind, account, reference, immature, payable, paying, paid)
                    VALUES (?, ?, ?, ?, ?, ?, ?, ?)""")
                    .params(entry.time().toString(), entry.kind().name(), entry.account(), entry.reference())
                    .params(entry.immature(), entry.payable(), entry.paying(), entry.paid())
                    .update();
        }
        save(after);
    }

    /**
     * Cancels every balance with a RESET entry, which keeps the history for an audit. From {@link LedgerPosition#LATEST},
     * the feed then delivers the ledger's balances again.
     */
    @Transactional
    void reset() {
        database.sql("""
                INSERT INTO ledger_entries (time, kind, account, reference, immature, payable, paying, paid)
                SELECT ?, 'RESET', account, '', -immature, -payable, -paying, -paid FROM balances""").param(Instant.now().toString()).update();
        save(LedgerPosition.LATEST);
    }

    /** Returns an account's last 100 entries, newest first. */
    List<Line> latest(String account) {
        return database.sql("SELECT * FROM ledger_entries WHERE account = ? ORDER BY id DESC LIMIT 100")
                .param(account)
                .query(Line.class)
                .list();
    }

    private void save(LedgerPosition position) {
        database.sql("UPDATE ledger_position SET position = ?")
                .param(position.toString())
                .update();
    }
}
