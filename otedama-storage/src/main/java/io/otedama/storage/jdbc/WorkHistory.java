package io.otedama.storage.jdbc;

import io.otedama.chain.Work;
import io.otedama.spi.StoredWork;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToLongFunction;

/**
 * Stores the hashrate history as work per time bucket, within a batch's transaction. Retention depends on the newest
 * {@linkplain StoredWork corroborated} bucket rather than on a clock, so a journal always yields the same rows, however
 * it is split into batches.
 *
 * <p>The 31 days before that bucket have one row per five minutes. Older history has one row per hour, and rows more
 * than 400 days older are deleted.
 */
final class WorkHistory {
    /** The pseudo account ID for the sum of all accounts. No real account has it. */
    static final long WHOLE_POOL = 0;

    private static final String SELECT_CELLS = "SELECT account_id, bucket, work_hi, work_lo, shares FROM work";

    private final Sql sql;
    private final ToLongFunction<String> accountIds;

    /**
     * @param accountIds maps an account name to its row ID
     */
    WorkHistory(Sql sql, ToLongFunction<String> accountIds) {
        this.sql = sql;
        this.accountIds = accountIds;
    }

    /** Work to add to one row of the hashrate history. */
    private record Cell(long account, StoredWork work) {}

    void add(List<StoredWork> rows) throws SQLException {
        Optional<Long> stored = sql.first("SELECT newest_millis FROM history", row -> row.getLong(1));
        long previousNewest = stored.orElse(0L);
        long newest = newestCorroborated(previousNewest, rows);
        // PostgreSQL's view joins the history row, so it must exist.
        if (newest > previousNewest || (stored.isEmpty() && !rows.isEmpty())) {
            applyRetention(previousNewest, newest);
        }
        List<Cell> cells = new ArrayList<>();
        Map<Long, StoredWork> poolTotals = new LinkedHashMap<>();
        for (StoredWork row : rows) {
            if (row.bucketMillis() >= StoredWork.keptFrom(newest)) {
                boolean isHourly = row.bucketMillis() < StoredWork.hourlyBefore(newest);
                StoredWork retained = isHourly ? row.inItsHour() : row;
                cells.add(new Cell(accountIds.applyAsLong(row.account()), retained));
                poolTotals.merge(retained.bucketMillis(), retained, WorkHistory::sum);
            }
        }
        poolTotals.values().forEach(row -> cells.add(new Cell(WHOLE_POOL, row)));
        write(cells);
    }

    private long newestCorroborated(long previousNewest, List<StoredWork> rows) throws SQLException {
        long newest = previousNewest;
        NavigableSet<Long> added = new TreeSet<>();
        for (StoredWork row : rows) {
            long millis = row.bucketMillis();
            if (added.add(millis) && millis > newest && isCorroborated(millis, added)) {
                newest = millis;
            }
        }
        return newest;
    }

    /**
     * Returns whether other work corroborates the bucket's time.
     *
     * @param added the preceding buckets of this batch, which are not in the table yet
     */
    private boolean isCorroborated(long millis, NavigableSet<Long> added) throws SQLException {
        long from = StoredWork.corroboratedFrom(millis);
        long end = StoredWork.corroboratedTo(millis) + StoredWork.BUCKET_MILLIS;
        return !added.subSet(from, end).isEmpty() || firstBucket(from, end).isPresent();
    }

    /** Converts a time to the bucket number used in the table. */
    static long bucket(long millis) {
        return millis / StoredWork.BUCKET_MILLIS;
    }

    private static long millis(long bucket) {
        return bucket * StoredWork.BUCKET_MILLIS;
    }

    /**
     * Converts a table row to a {@code StoredWork}.
     *
     * @param newest the start of the newest corroborated bucket
     */
    static StoredWork row(String account, long bucket, long newest, Work work, long shares) {
        boolean isHour = millis(bucket) < StoredWork.hourlyBefore(newest);
        long length = isHour ? StoredWork.HOUR_MILLIS : StoredWork.BUCKET_MILLIS;
        return new StoredWork(account, millis(bucket), length, work, shares);
    }

    private static StoredWork sum(StoredWork a, StoredWork b) {
        long shares = Math.addExact(a.shares(), b.shares());
        return new StoredWork("", a.bucketMillis(), a.lengthMillis(), a.work().plus(b.work()), shares);
    }

    private void applyRetention(long previousNewest, long newest) throws SQLException {
        sql.update(
                "INSERT INTO history (only_row, newest_millis) VALUES (1, ?)"
                        + " ON CONFLICT (only_row) DO UPDATE SET newest_millis = excluded.newest_millis",
                newest);
        sql.update("DELETE FROM work WHERE bucket < ?", bucket(StoredWork.keptFrom(newest)));
        long end = StoredWork.hourlyBefore(newest);
        Optional<Long> next = firstBucket(StoredWork.hourlyBefore(previousNewest), end);
        while (next.isPresent()) {
            long hour = StoredWork.hourOf(next.get());
            mergeHour(hour);
            next = firstBucket(hour + StoredWork.HOUR_MILLIS, end);
        }
    }

    private Optional<Long> firstBucket(long from, long end) throws SQLException {
        return sql.first(
                "SELECT bucket FROM work WHERE bucket >= ? AND bucket < ? ORDER BY bucket LIMIT 1",
                row -> millis(row.getLong(1)),
                bucket(from),
                bucket(end));
    }

    private void mergeHour(long hour) throws SQLException {
        long from = bucket(hour);
        long end = bucket(hour + StoredWork.HOUR_MILLIS);
        List<Cell> cells = sql.list(SELECT_CELLS + " WHERE bucket >= ? AND bucket < ?", WorkHistory::cell, from, end);
        sql.update("DELETE FROM work WHERE bucket >= ? AND bucket < ?", from, end);
        write(cells.stream()
                .map(cell -> new Cell(cell.account, cell.work.inItsHour()))
                .toList());
    }

    private static Cell cell(ResultSet row) throws SQLException {
        Work work = new Work(row.getLong(3), row.getLong(4));
        return new Cell(row.getLong(1), new StoredWork("", millis(row.getLong(2)), work, row.getLong(5)));
    }

    /**
     * Adds the cells to the table. Neither database has 128-bit sums, so this reads the existing rows and writes the
     * totals.
     */
    private void write(List<Cell> cells) throws SQLException {
        Map<Long, Map<Long, StoredWork>> buckets = new TreeMap<>();
        for (Cell cell : cells) {
            buckets.computeIfAbsent(cell.work.bucketMillis(), millis -> new TreeMap<>())
                    .merge(cell.account, cell.work, WorkHistory::sum);
        }
        sql.batch(
                "INSERT INTO work (bucket, account_id, work_hi, work_lo, shares) VALUES (?, ?, ?, ?, ?)"
                        + " ON CONFLICT (bucket, account_id) DO UPDATE SET work_hi = excluded.work_hi,"
                        + " work_lo = excluded.work_lo, shares = excluded.shares",
                buckets.entrySet(),
                (added, insert) -> writeSums(bucket(added.getKey()), added.getValue(), insert));
    }

    private void writeSums(long bucket, Map<Long, StoredWork> byAccount, Sql.Batch insert) throws SQLException {
        String query = SELECT_CELLS + " WHERE bucket = ? AND account_id IN";
        for (Cell existing : sql.listByKeys(query, byAccount.keySet(), WorkHistory::cell, bucket)) {
            byAccount.merge(existing.account, existing.work, WorkHistory::sum);
        }
        for (Map.Entry<Long, StoredWork> sum : byAccount.entrySet()) {
            StoredWork total = sum.getValue();
            insert.add(bucket, sum.getKey(), total.work().hi(), total.work().lo(), total.shares());
        }
    }
}
