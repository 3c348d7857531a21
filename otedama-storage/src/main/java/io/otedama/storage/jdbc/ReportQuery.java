package io.otedama.storage.jdbc;

import static io.otedama.storage.jdbc.TotalTables.DAY_MILLIS;
import static io.otedama.storage.jdbc.TotalTables.dayOf;

import io.otedama.spi.AccountSums;
import io.otedama.spi.EntryKind;
import io.otedama.spi.PeriodReport;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads a {@link PeriodReport} within the caller's transaction. Whole months and days come from {@link TotalTables}. Parts of
 * a day, and the time before an upgraded store had totals, come from the statement lines. As in a statement, balances are
 * computed backwards from the current ones.
 */
final class ReportQuery {
    private static final long END_MILLIS = TotalTables.END_OF_DAYS * DAY_MILLIS;

    private final Sql sql;

    /** The first day whose totals are complete. */
    private final long firstDay;

    ReportQuery(Sql sql) throws SQLException {
        this.sql = sql;
        this.firstDay = sql.first("SELECT first_day FROM total_start", row -> row.getLong(1))
                .orElse(0L);
    }

    PeriodReport read(long fromMillis, long toMillis) throws SQLException {
        long from = Math.max(0, Math.min(fromMillis, END_MILLIS));
        long to = Math.max(0, Math.min(toMillis, END_MILLIS));
        Map<Long, AccountSums> within = sums(from, to);
        Map<Long, Long> later = changesSince(to);
        AccountSums none = new AccountSums();
        List<PeriodReport.Row> rows = new ArrayList<>();
        sql.forEach(
                "SELECT a.id, a.name, a.registered, p.account_id IS NOT NULL, a.payable + a.paying, a.miner FROM account a"
                        + " LEFT JOIN payout_address p ON p.account_id = a.id ORDER BY a.name",
                row -> {
                    long id = row.getLong(1);
                    within.getOrDefault(id, none)
                            .toRow(
                                    row.getString(2),
                                    row.getBoolean(6),
                                    row.getBoolean(3),
                                    row.getBoolean(4),
                                    row.getLong(5) - later.getOrDefault(id, 0L))
                            .ifPresent(rows::add);
                });
        return new PeriodReport(fromMillis, toMillis, new StatementTables(sql).isComplete(fromMillis), rows);
    }

    private Map<Long, AccountSums> sums(long from, long to) throws SQLException {
        Map<Long, AccountSums> sums = new HashMap<>();
        long start = Math.min(to, firstTotalFrom(from) * DAY_MILLIS);
        long end = Math.max(start, dayOf(to) * DAY_MILLIS);
        boolean knowsUptime = dayOf(from) >= firstDay;
        addLines(sums, from, start);
        addLines(sums, end, to);
        readTotals(String.join(", ", TotalTables.COLUMNS), dayOf(start), dayOf(end), row -> {
            AccountSums account = of(sums, row);
            account.net += row.getLong(2);
            account.commission += row.getLong(3);
            account.unknownFees += row.getLong(4);
            account.adjustments += row.getLong(5);
            account.payments += row.getLong(6);
            if (knowsUptime) {
                account.online += row.getLong(7);
                account.expected += row.getLong(8);
            }
        });
        if (knowsUptime && from < start) {
            addUptime(sums, dayOf(from));
        }
        if (knowsUptime && end < to) {
            addUptime(sums, dayOf(end));
        }
        return sums;
    }

    private Map<Long, Long> changesSince(long from) throws SQLException {
        Map<Long, AccountSums> lines = new HashMap<>();
        addLines(lines, from, firstTotalFrom(from) * DAY_MILLIS);
        Map<Long, Long> changes = new HashMap<>();
        lines.forEach((account, sums) -> changes.put(account, sums.change()));
        readTotals(
                "net + adjustments - payments",
                firstTotalFrom(from),
                TotalTables.END_OF_DAYS,
                row -> changes.merge(row.getLong(1), row.getLong(2), Math::addExact));
        return changes;
    }

    /** Returns the first day with complete totals that begins at or after this time. */
    private long firstTotalFrom(long millis) {
        return Math.max(firstDay, dayOf(millis - 1) + 1);
    }

    private void addUptime(Map<Long, AccountSums> sums, long day) throws SQLException {
        readTotals("online, expected", day, day + 1, row -> {
            AccountSums account = of(sums, row);
            account.online += row.getLong(2);
            account.expected += row.getLong(3);
        });
    }

    private void addLines(Map<Long, AccountSums> sums, long from, long to) throws SQLException {
        if (from < to) {
            String period = " WHERE at_millis >= ? AND at_millis < ?";
            sql.forEach(
                    "SELECT account_id, kind, amount, fee FROM statement_line" + period
                            + " UNION ALL SELECT account_id, kind, amount, NULL FROM account_line" + period,
                    row -> of(sums, row).add(EntryKind.of(row.getInt(2)), row.getLong(3), Sql.nullableLong(row, 4)),
                    from,
                    to,
                    from,
                    to);
        }
    }

    /** Reads the account and these columns from the rows that cover the days, with one row for each whole month. */
    private void readTotals(String columns, long fromDay, long toDay, Sql.RowReader reader) throws SQLException {
        if (fromDay < toDay) {
            long start = Math.min(
                    toDay,
                    LocalDate.ofEpochDay(fromDay - 1)
                            .withDayOfMonth(1)
                            .plusMonths(1)
                            .toEpochDay());
            long end = Math.max(start, TotalTables.firstOfMonth(toDay));
            String query = "SELECT account_id, " + columns
                    + " FROM account_total WHERE monthly = ? AND first_day >= ? AND first_day < ?";
            sql.forEach(query, reader, TotalTables.DAILY, fromDay, start);
            sql.forEach(query, reader, TotalTables.MONTHLY, start, end);
            sql.forEach(query, reader, TotalTables.DAILY, end, toDay);
        }
    }

    private static AccountSums of(Map<Long, AccountSums> sums, ResultSet row) throws SQLException {
        return sums.computeIfAbsent(row.getLong(1), account -> new AccountSums());
    }
}
