package io.otedama.storage.jdbc;

import io.otedama.spi.EntryEvent;
import io.otedama.spi.EntryKind;
import io.otedama.spi.Statement;
import io.otedama.spi.StatementLine;
import io.otedama.spi.StoredEntry;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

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
            "SELECT e.at_millis, e.sequence, e.kind, e.reference, e.number, e.reason, l.amount, l.fee"
                    + LINES_OF_ACCOUNT;

    /**
     * The kinds of which every customer has events of its own. Looking those up event by event would visit all customers,
     * so they have a table that is ordered by account.
     */
    private static final Set<EntryKind> BY_ACCOUNT =
            EnumSet.of(EntryKind.TRANSFER, EntryKind.TRANSFER_IN, EntryKind.SETTLEMENT);

    private static final String OWN_LINES =
            " FROM account_line WHERE account_id = (SELECT id FROM account WHERE name = ?) AND at_millis >= ?";

    private final Sql sql;

    StatementTables(Sql sql) {
        this.sql = sql;
    }

    void add(List<StoredEntry> entries, ToLongFunction<String> accountIds) throws SQLException {
        Map<Boolean, List<StoredEntry>> isByAccount = entries.stream()
                .collect(Collectors.partitioningBy(
                        entry -> BY_ACCOUNT.contains(entry.event().kind())));
        addByEvent(isByAccount.getOrDefault(false, List.of()), accountIds);
        addByAccount(isByAccount.getOrDefault(true, List.of()), accountIds);
    }

    private void addByAccount(List<StoredEntry> entries, ToLongFunction<String> accountIds) throws SQLException {
        if (entries.isEmpty()) {
            return;
        }
        sql.batch(
                "INSERT INTO account_line (account_id, at_millis, sequence, kind, amount) VALUES (?, ?, ?, ?, ?)"
                        + " ON CONFLICT (account_id, at_millis, sequence, kind)"
                        + " DO UPDATE SET amount = account_line.amount + excluded.amount",
                entries,
                (entry, insert) -> {
                    EntryEvent e = entry.event();
                    for (Map.Entry<String, Long> line : entry.amounts().entrySet()) {
                        long account = accountIds.applyAsLong(line.getKey());
                        insert.add(
                                account, e.epochMillis(), e.sequence(), e.kind().code(), line.getValue());
                    }
                });
    }

    private void addByEvent(List<StoredEntry> entries, ToLongFunction<String> accountIds) throws SQLException {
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
                "INSERT INTO statement_line (at_millis, sequence, kind, account_id, amount, fee) VALUES (?, ?, ?, ?, ?, ?)"
                        + " ON CONFLICT (at_millis, sequence, kind, account_id)"
                        + " DO UPDATE SET amount = statement_line.amount + excluded.amount,"
                        + " fee = statement_line.fee + excluded.fee",
                entries,
                (entry, insert) -> {
                    EntryEvent e = entry.event();
                    Map<Long, String> inKeyOrder = new TreeMap<>();
                    entry.amounts().keySet().forEach(name -> inKeyOrder.put(accountIds.applyAsLong(name), name));
                    for (Map.Entry<Long, String> line : inKeyOrder.entrySet()) {
                        insert.add(
                                e.epochMillis(),
                                e.sequence(),
                                e.kind().code(),
                                line.getKey(),
                                entry.amounts().get(line.getValue()),
                                entry.fees().get(line.getValue()));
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
        long opening = balance.get() - changeSince(account, fromMillis);
        List<StatementLine> lines = withTransferParts(account, lines(account, fromMillis, toMillis));
        return Optional.of(new Statement(account, fromMillis, toMillis, isComplete(fromMillis), opening, lines));
    }

    private long changeSince(String account, long fromMillis) throws SQLException {
        return sql.list(
                        "SELECT CAST(coalesce(sum(amount), 0) AS BIGINT) FROM (SELECT l.amount" + LINES_OF_ACCOUNT
                                + " AND e.at_millis >= ? AND e.kind <> " + EntryKind.ORPHAN.code()
                                + " UNION ALL SELECT amount" + OWN_LINES + ") since",
                        row -> row.getLong(1),
                        account,
                        fromMillis,
                        account,
                        fromMillis)
                .get(0);
    }

    /** Returns the lines of a period in order, or more than {@link Statement#MAX_LINES} of them. */
    private List<StatementLine> lines(String account, long fromMillis, long toMillis) throws SQLException {
        List<StatementLine> lines = new ArrayList<>();
        for (String query : List.of(
                SELECT_LINES
                        + " AND e.at_millis >= ? AND e.at_millis < ? ORDER BY e.at_millis, e.sequence, e.kind LIMIT ?",
                "SELECT at_millis, sequence, kind, '', 0, '', amount, NULL" + OWN_LINES
                        + " AND at_millis < ? LIMIT ?")) {
            lines.addAll(
                    sql.list(query, StatementTables::line, account, fromMillis, toMillis, Statement.MAX_LINES + 1));
        }
        lines.sort(Comparator.comparing(StatementLine::event, EntryEvent.ORDER));
        return lines;
    }

    private List<StatementLine> withTransferParts(String account, List<StatementLine> lines) throws SQLException {
        OptionalLong first = lines.stream()
                .map(StatementLine::event)
                .filter(event -> event.kind() == EntryKind.TRANSFER)
                .mapToLong(EntryEvent::sequence)
                .min();
        return first.isEmpty()
                ? lines
                : new TransferTables(sql).links(account, first.getAsLong()).addPartsTo(lines);
    }

    /** Returns whether the store applied journal records before it started keeping statements. */
    boolean lacksEarlierLines() throws SQLException {
        return sql.queryInt("SELECT count(*) FROM statement_start") > 0;
    }

    boolean isComplete(long fromMillis) throws SQLException {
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
        return new StatementLine(event, row.getLong(7), List.of(), Sql.nullableLong(row, 8));
    }
}
