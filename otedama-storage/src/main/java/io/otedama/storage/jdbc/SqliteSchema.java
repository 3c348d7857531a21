package io.otedama.storage.jdbc;

import static io.otedama.operation.Operation.STORE_REBUILD;

import io.otedama.error.StoreException;
import io.otedama.internal.StoreFailure;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/**
 * Migrates a SQLite database to the latest schema with numbered, forward-only scripts, updating the version in the same
 * transaction. The version is SQLite's {@code user_version}; {@code application_id} distinguishes a store from another
 * program's database.
 */
enum SqliteSchema {
    /** A store of the pool's own coin. */
    OWN,
    /** The store of a merge-mined coin. */
    MERGED;

    /** ASCII {@code OTED}. */
    static final int APPLICATION_ID = 0x4F544544;

    private static final String MERGED_ONLY = "V002__effort_of_merged_rounds.sql";

    /** The migration scripts in order, numbered from 1. A released script is never edited. */
    private static final List<String> SCRIPTS = List.of(
            "V001__journal_copy.sql",
            MERGED_ONLY,
            "V003__work_of_the_pool.sql",
            "V004__state_of_the_projection.sql",
            "V005__by_number_and_time.sql",
            "V006__payments_added_up.sql",
            "V007__statements.sql",
            "V008__customer_accounts.sql",
            "V009__period_reports.sql");

    /**
     * Temporary views and tables that present an older schema as the newest to read-only clients, each mapped to the
     * schema version that made it unnecessary.
     */
    private static final Map<String, Integer> COMPATIBILITY_VIEWS = Map.of(
            "CREATE TEMP VIEW credit AS SELECT b.sequence AS block_sequence, c.account_id, c.owed, c.direct"
                    + " FROM main.block b CROSS JOIN main.credit c ON c.block_hash = b.hash",
            5,
            "CREATE TEMP VIEW work AS SELECT bucket_millis / 300000 AS bucket, account_id, work_hi, work_lo, shares"
                    + " FROM main.work",
            5,
            "CREATE TEMP VIEW payment AS SELECT p.*, (SELECT count(*) FROM main.payment_output WHERE payment_id = p.id)"
                    + " AS payees, (SELECT coalesce(sum(sent), 0) FROM main.payment_output WHERE payment_id = p.id) AS sent"
                    + " FROM main.payment p",
            6,
            "CREATE TEMP TABLE statement_event (at_millis, sequence, kind, reference, number, reason)",
            7,
            "CREATE TEMP TABLE statement_line (at_millis, sequence, kind, account_id, amount, fee)",
            7,
            "CREATE TEMP VIEW statement_start AS SELECT sequence FROM main.position",
            7,
            "CREATE TEMP VIEW account AS SELECT *, 0 AS transferred, 0 AS registered FROM main.account",
            8,
            "CREATE TEMP TABLE account_line (account_id, at_millis, sequence, kind, amount)",
            8,
            "CREATE TEMP TABLE transfer (account_id, sequence, address_id, amount, prepaid, after_payment)",
            8,
            "CREATE TEMP TABLE cancellation (payment_id, after_payment)",
            8);

    /** The same for the tables of reports, which schema 9 added. These build on the others, so they are created last. */
    private static final List<String> REPORT_VIEWS = List.of(
            "CREATE TEMP VIEW IF NOT EXISTS statement_line AS SELECT *, NULL AS fee FROM main.statement_line",
            "CREATE TEMP VIEW total_start AS SELECT " + TotalTables.END_OF_DAYS + " AS first_day",
            "CREATE TEMP VIEW payout_address AS SELECT DISTINCT address_id AS account_id FROM transfer");

    /**
     * Returns whether migrations are pending.
     *
     * @throws StoreException if the database belongs to a newer version or another program
     */
    boolean needsMigration(Sql sql, String file) throws SQLException {
        int version = sql.queryInt("PRAGMA user_version");
        int application = sql.queryInt("PRAGMA application_id");
        boolean hasTables = sql.queryInt("SELECT count(*) FROM sqlite_master") > 0;
        if (version > SCRIPTS.size() && (application == APPLICATION_ID || !hasTables)) {
            throw new StoreException(
                    file + " has schema " + version + " of a newer Otedama, this version supports up to "
                            + SCRIPTS.size() + ": upgrade Otedama, or delete the file to have it rebuilt");
        }
        if (application != APPLICATION_ID && (hasTables || version != 0 || application != 0)) {
            throw new StoreFailure(file, "is the database of another program", "give the store a file of its own");
        }
        return version < SCRIPTS.size();
    }

    /**
     * Presents the tables of an older schema as those of the newest, without changing the file.
     *
     * @throws StoreException if the database has no readable tables or belongs to another program
     */
    void makeReadable(Sql sql, String file) throws SQLException {
        boolean needsMigration = needsMigration(sql, file);
        int version = sql.queryInt("PRAGMA user_version");
        if (needsMigration && version == 0) {
            throw new StoreException(file + " has no tables yet: start the pool, or use " + STORE_REBUILD.command());
        }

        for (Map.Entry<String, Integer> view : COMPATIBILITY_VIEWS.entrySet()) {
            if (version < view.getValue()) {
                sql.execute(view.getKey());
            }
        }
        if (version < 9) {
            for (String view : REPORT_VIEWS) {
                sql.execute(view);
            }
        }
    }

    /** Runs the pending migrations. Call within a transaction. */
    void migrate(Sql sql) throws SQLException {
        migrate(sql, SCRIPTS.size());
    }

    /** Migrates only up to the given schema version, as an older release would. */
    void migrate(Sql sql, int targetVersion) throws SQLException {
        int version = sql.queryInt("PRAGMA user_version");

        for (String name : SCRIPTS.subList(Math.min(version, targetVersion), targetVersion)) {
            if (this == MERGED || !name.equals(MERGED_ONLY)) {
                sql.runScript("sqlite/" + name);
            }
        }
        sql.execute("PRAGMA application_id = " + APPLICATION_ID);
        sql.execute("PRAGMA user_version = " + targetVersion);
    }
}
