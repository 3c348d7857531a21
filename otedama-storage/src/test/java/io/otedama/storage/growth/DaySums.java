package io.otedama.storage.growth;

import io.otedama.chain.Work;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.CreditBook;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.registry.Registry;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.RecordType;
import io.otedama.spi.ShareRecord;
import io.otedama.spi.StoredWork;
import io.otedama.testkit.FakeAddresses;
import java.math.BigInteger;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/**
 * The share counts of each miner in each five-minute bucket of a {@link SteadyJournal} day; all days are identical. Not
 * thread-safe.
 */
final class DaySums {
    /** The number of five-minute buckets in a day. */
    private static final int BUCKETS_PER_DAY = 288;

    private static final int BUCKETS_PER_HOUR = 12;

    private final SteadyJournal journal;
    private final int[][] shares;
    private final List<String> names = new ArrayList<>();
    private final BigInteger work;

    /** Has seen the shares of one day. */
    private final Registry oneDay = new Registry();

    DaySums(SteadyJournal journal, int miners) {
        this.journal = journal;
        this.work = SteadyJournal.SHARE.work().toBigInteger();
        shares = new int[BUCKETS_PER_DAY][miners];
        for (int worker = 1; worker <= miners; worker++) {
            names.add(FakeAddresses.of(worker));
        }
        ShareRecord share = new ShareRecord();
        journal.endAt(1, 0);
        try (JournalCursor records = journal.readFrom(journal.firstSequenceOf(0, 0))) {
            while (records.next()) {
                if (records.record().type() == RecordType.SHARE) {
                    share.wrap(records.record());
                    long bucket = (share.epochMillis() - journal.millisOf(0, 0)) / StoredWork.BUCKET_MILLIS;
                    shares[(int) bucket][share.workerId() - 1]++;
                    oneDay.onShare(share, account(share.workerId()));
                }
            }
        }
    }

    private Work work(long count) {
        return Work.of(work.multiply(BigInteger.valueOf(count)));
    }

    /** Returns the number of shares of all miners in one day. */
    long shares() {
        long sum = 0;
        for (int worker = 1; worker <= names.size(); worker++) {
            sum += shares(worker);
        }
        return sum;
    }

    /** Returns the work of all miners in one day. */
    Work work() {
        return work(shares());
    }

    private long shares(int worker) {
        long sum = 0;
        for (int[] bucket : shares) {
            sum += bucket[worker - 1];
        }
        return sum;
    }

    /**
     * Writes the history of all days directly into a store, which must be closed. Projecting a year through the store
     * would take an hour.
     *
     * @param toMillis the end of the last bucket, which the store has already seen
     */
    void writeHistory(Path store, long toMillis) throws SQLException {
        long fromMillis = journal.millisOf(0, 0);
        long fineFrom = Math.max(fromMillis, StoredWork.hourlyBefore(toMillis - StoredWork.BUCKET_MILLIS));
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + store);
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute(
                    "CREATE TEMP TABLE sums"
                            + " (at INTEGER, account INTEGER, hi INTEGER, lo INTEGER, shares INTEGER, PRIMARY KEY (at, account))");
            writeHistory(connection, BUCKETS_PER_HOUR, fromMillis, fineFrom);
            writeHistory(connection, 1, fineFrom, toMillis);
            statement.execute("UPDATE history SET newest_millis = " + (toMillis - StoredWork.BUCKET_MILLIS));
            connection.commit();
        }
    }

    /**
     * Deletes the work history, so that the store does not roll up into hours the rows that {@link #writeHistory} will
     * replace.
     */
    static void clearHistory(Path store) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + store);
                Statement statement = connection.createStatement()) {
            statement.execute("DELETE FROM work");
        }
    }

    private void writeHistory(Connection connection, int length, long fromMillis, long toMillis) throws SQLException {
        try (Statement statement = connection.createStatement();
                PreparedStatement insert = connection.prepareStatement(
                        "INSERT OR REPLACE INTO work SELECT ? + at, account, hi, lo, shares FROM sums"
                                + " WHERE ? + at >= ? AND ? + at < ? ORDER BY at, account")) {
            statement.execute("DELETE FROM sums");
            fillSums(connection, length);
            long from = fromMillis / StoredWork.BUCKET_MILLIS;
            long to = toMillis / StoredWork.BUCKET_MILLIS;
            for (long day = journal.millisOf(0, 0) / StoredWork.BUCKET_MILLIS; day < to; day += BUCKETS_PER_DAY) {
                long[] values = {day, day, from, day, to};
                for (int i = 0; i < values.length; i++) {
                    insert.setLong(i + 1, values[i]);
                }
                insert.executeUpdate();
            }
        }
    }

    /** Fills the temporary table with one day's sums. Account 0 is the pool total. */
    private void fillSums(Connection connection, int length) throws SQLException {
        try (PreparedStatement insert = connection.prepareStatement("INSERT INTO sums SELECT ?, id, ?, ?, ? FROM"
                + " (SELECT id, name FROM account UNION ALL SELECT 0, '') WHERE name = ?")) {
            for (int at = 0; at < BUCKETS_PER_DAY; at += length) {
                long poolTotal = 0;
                for (int miner = 0; miner < names.size(); miner++) {
                    long count = 0;
                    for (int i = at; i < at + length; i++) {
                        count += shares[i][miner];
                    }
                    add(insert, at, names.get(miner), count);
                    poolTotal += count;
                }
                add(insert, at, "", poolTotal);
            }
        }
    }

    private void add(PreparedStatement insert, int at, String name, long count) throws SQLException {
        if (count > 0) {
            Work sum = work(count);
            long[] values = {at, sum.hi(), sum.lo(), count};
            for (int i = 0; i < values.length; i++) {
                insert.setLong(i + 1, values[i]);
            }
            insert.setString(values.length + 1, name);
            insert.executeUpdate();
        }
    }

    /** Adds the blocks that are expected from one day's shares to the open gap of each worker and account. */
    void addDayToGaps(Registry registry) {
        for (int worker = 1; worker <= names.size(); worker++) {
            long expected = LongStream.of(oneDay.workerGaps().of(worker)).sum();
            registry.workerGaps().read(openGap(worker, expected));
            registry.accountGaps().read(openGap(account(worker), expected));
        }
    }

    /** Returns a state with one row and no closed gap. Reading it adds to the existing row. */
    private static StateReader openGap(int id, long expected) {
        return new StateReader(new StateWriter()
                .putInt(1)
                .putInt(id)
                .putInt(0)
                .putLong(expected)
                .toBytes());
    }

    private static int account(int worker) {
        return AccountTable.FIRST_MINER + worker - 1;
    }

    /**
     * Credits the shares of the given number of days. The ledger already has the blocks of those days, as shares
     * without work.
     */
    void creditTo(CreditBook credits, int days) {
        Work each = SteadyJournal.SHARE.work();
        for (int worker : credits.workers()) {
            long total = days * shares(worker);
            long missing = worker == DayEvents.FINDER_ID ? total - days : total;
            for (long share = 1; share < missing; share++) {
                credits.credit(worker, each.hi(), each.lo());
            }
            Work rest = work(total - missing + 1);
            credits.credit(worker, rest.hi(), rest.lo());
        }
    }
}
