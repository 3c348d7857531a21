package io.otedama.storage.jdbc;

import io.otedama.spi.EntryEvent;
import io.otedama.spi.EntryKind;
import io.otedama.spi.Statement;
import io.otedama.spi.StatementLine;
import io.otedama.spi.StoredEntry;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/** Reads and writes the tables behind account statements, within the caller's transaction. */
final class StatementTables {
    /**
     * Lines are ordered by time, not by account, so one account's lines are looked up event by event. SQLite keeps the
     * table order of a CROSS JOIN.
     */
    private static final String LINES_OF_ACCOUNT = " FROM statement_event e CROSS JOIN statement_line l"
            + " WHERE l.at_millis = e.at_millis AND l.sequence = e.sequence AND l.kind = e.kind"
            + " AND l.account_id = (SELECT id FROM account WHERE name = ?)";

    private static final String SELECT_LINES =
            "SELECT e.at_millis, e.sequence, e.kind, e.reference, e.number, e.reason, l.amount" + LINES_OF_ACCOUNT;

    private final Sql sql;

    StatementTables(Sql sql) {
        this.sql = sql;
    }

    void add(List<StoredEntry> entries, ToLongFunction<String> accountIds) throws SQLException {
        if (entries.isEmpty()) {
            return;
        }
        sql.batch(
                "INSERT INTO statement_event (at_millis, sequence, kind, reference, number, reason)"
                        + " VALUES (?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING",
                entries.stream().map(StoredEntry::event).toList(),
                (e, insert) -> insert.add(
                        e.epochMillis(), e.sequence(), e.kind().code(), e.reference(), e.number(), e.reason()));
        sql.batch(
                "INSERT INTO statement_line (at_millis, sequence, kind, account_id, amount) VALUES (?, ?, ?, ?, ?)"
                        + " ON CONFLICT (at_millis, sequence, kind, account_id)"
                        + " DO UPDATE SET amount = statement_line.amount + excluded.amount",
                entries,
                (entry, insert) -> {
                    EntryEvent e = entry.event();
                    Map<Long, Long> inKeyOrder = new TreeMap<>();
                    entry.amounts().forEach((name, amount) -> inKeyOrder.put(accountIds.applyAsLong(name), amount));
                    for (Map.Entry<Long, Long> line : inKeyOrder.entrySet()) {
                        insert.add(e.epochMillis(), e.sequence(), e.kind().code(), line.getKey(), line.getValue());
                    }
                });
    }

    /**
     * Reads an account's statement. The opening balance is computed backwards from the current one, so it is right even
     * if older lines are missing.
     */
    Optional<Statement> statement(String account, long fromMillis, long toMillis) throws SQLException {
        Optional<Long> balance =
                sql.first("SELECT payable + paying FROM account WHERE name = ?", row -> row.getLong(1), account);
        if (balance.isEmpty()) {
            return Optional.empty();
        }
        long changeSince = sql.list(
                        "SELECT CAST(coalesce(sum(l.amount), 0) AS BIGINT)" + LINES_OF_ACCOUNT
                                + " AND e.at_millis >= ? AND e.kind <> " + EntryKind.ORPHAN.code(),
                        row -> row.getLong(1),
                        account,
                        fromMillis)
                .get(0);
        List<StatementLine> lines = sql.list(
                SELECT_LINES
                        + " AND e.at_millis >= ? AND e.at_millis < ? ORDER BY e.at_millis, e.sequence, e.kind LIMIT ?",
                StatementTables::line,
                account,
                fromMillis,
                toMillis,
                Statement.MAX_LINES + 1);
        return Optional.of(new Statement(
                account, fromMillis, toMillis, isComplete(fromMillis), balance.get() - changeSince, lines));
    }

    /** Returns whether the store applied journal records before it started keeping statements. */
    boolean lacksEarlierLines() throws SQLException {
        return sql.queryInt("SELECT count(*) FROM statement_start") > 0;
    }

    private boolean isComplete(long fromMillis) throws SQLException {
        return !lacksEarlierLines()
                || sql.first("SELECT 1 FROM statement_event WHERE at_millis < ? LIMIT 1", row -> true, fromMillis)
                        .isPresent();
    }

    List<StatementLine> shareCredits(String account, long before, int limit) throws SQLException {
        return sql.list(
                SELECT_LINES + " AND e.kind = " + EntryKind.SHARES.code()
                        + " AND e.number < ? ORDER BY e.number DESC LIMIT ?",
                StatementTables::line,
                account,
                before,
                limit);
    }

    private static StatementLine line(ResultSet row) throws SQLException {
        EntryEvent event = new EntryEvent(
                row.getLong(1),
                row.getLong(2),
                EntryKind.of(row.getInt(3)),
                row.getString(4),
                row.getLong(5),
                row.getString(6));
        return new StatementLine(event, row.getLong(7));
    }
}
