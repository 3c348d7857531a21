package io.otedama.storage.jdbc;

import io.otedama.spi.AccountSums;
import io.otedama.spi.StoreBatch;
import io.otedama.spi.StoredEntry;
import io.otedama.spi.StoredUptime;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** Writes each account's daily and monthly totals, which {@link ReportQuery} reads, within the caller's transaction. */
final class TotalTables {
    static final long DAY_MILLIS = TimeUnit.DAYS.toMillis(1);

    /** A first of the month that is later than any record. */
    static final long END_OF_DAYS = LocalDate.of(100_000, 1, 1).toEpochDay();

    static final int DAILY = 0;
    static final int MONTHLY = 1;

    static final List<String> COLUMNS =
            List.of("net", "commission", "unknown_fees", "adjustments", "payments", "online", "expected");

    private static final String UPSERT =
            "INSERT INTO account_total (monthly, first_day, account_id, " + String.join(", ", COLUMNS)
                    + ") VALUES (?, ?, ?" + ", ?".repeat(COLUMNS.size())
                    + ") ON CONFLICT (monthly, first_day, account_id) DO UPDATE SET "
                    + COLUMNS.stream()
                            .map(column -> column + " = account_total." + column + " + excluded." + column)
                            .collect(Collectors.joining(", "));

    /** After an outage, one batch has the uptime of every account for each missed day. */
    private static final int UPTIME_ROWS_PER_WRITE = 10_000;

    private final Sql sql;

    /** By day and account, which is the order of the table. */
    private final Map<Long, Map<Long, AccountSums>> added = new TreeMap<>();

    TotalTables(Sql sql) {
        this.sql = sql;
    }

    static long dayOf(long epochMillis) {
        return Math.floorDiv(epochMillis, DAY_MILLIS);
    }

    static long firstOfMonth(long day) {
        return LocalDate.ofEpochDay(day).withDayOfMonth(1).toEpochDay();
    }

    void add(StoreBatch batch, ToLongFunction<String> accountIds) throws SQLException {
        for (StoredEntry entry : batch.entries()) {
            long day = dayOf(entry.event().epochMillis());
            entry.amounts()
                    .forEach((name, amount) -> sums(day, accountIds.applyAsLong(name))
                            .add(entry.event().kind(), amount, entry.fees().get(name)));
        }
        int rows = 0;
        for (StoredUptime row : batch.uptime()) {
            sums(row.day(), accountIds.applyAsLong(row.account())).add(row);
            if (++rows % UPTIME_ROWS_PER_WRITE == 0) {
                writeAdded();
            }
        }
        writeAdded();
        if (!batch.transfers().isEmpty()) {
            sql.batch(
                    "INSERT INTO payout_address (account_id) VALUES (?) ON CONFLICT DO NOTHING",
                    batch.transfers(),
                    (row, insert) -> insert.add(accountIds.applyAsLong(row.address())));
        }
    }

    private void writeAdded() throws SQLException {
        for (Map.Entry<Long, Map<Long, AccountSums>> day : added.entrySet()) {
            write(DAILY, day.getKey(), day.getValue());
            write(MONTHLY, firstOfMonth(day.getKey()), day.getValue());
        }
        added.clear();
    }

    private AccountSums sums(long day, long account) {
        return added.computeIfAbsent(day, key -> new TreeMap<>()).computeIfAbsent(account, key -> new AccountSums());
    }

    private void write(int monthly, long firstDay, Map<Long, AccountSums> byAccount) throws SQLException {
        sql.batch(UPSERT, byAccount.entrySet(), (row, insert) -> {
            AccountSums sums = row.getValue();
            insert.add(
                    monthly,
                    firstDay,
                    row.getKey(),
                    sums.net,
                    sums.commission,
                    sums.unknownFees,
                    sums.adjustments,
                    sums.payments,
                    sums.online,
                    sums.expected);
        });
    }
}
