package io.otedama.storage.jdbc;

import io.otedama.error.StoreException;
import io.otedama.internal.StoreFailure;
import java.sql.SQLException;
import java.util.List;

/**
 * Migrates a PostgreSQL schema to the latest version with numbered, forward-only scripts. The caller commits the
 * transaction.
 */
final class PostgresSchema {
    /** The script numbers in ascending order, matching SQLite's. A released script is never edited. */
    private static final List<Integer> SCRIPT_NUMBERS = List.of(6, 7, 8, 9);

    private static final List<String> SCRIPTS = List.of(
            "postgresql/V006__journal_copy.sql",
            "postgresql/V007__statements.sql",
            "postgresql/V008__customer_accounts.sql",
            "postgresql/V009__period_reports.sql");

    private final PostgresAddress address;

    PostgresSchema(PostgresAddress address) {
        this.address = address;
    }

    boolean exists(Sql sql) throws SQLException {
        return version(sql) > 0;
    }

    /**
     * Creates or migrates the tables if necessary.
     *
     * @throws StoreException if they belong to a newer version or another program
     */
    void prepare(Sql sql) throws SQLException {
        if (needsMigration(sql)) {
            migrate(sql);
        }
    }

    /**
     * Checks the tables without changing them.
     *
     * @throws StoreException as for {@link #prepare}, and also if they are missing or of an older version
     */
    void requireReadable(Sql sql) throws SQLException {
        if (needsMigration(sql)) {
            throw new StoreException(address + " has no tables of this version yet: start the pool that writes to it");
        }
    }

    private boolean needsMigration(Sql sql) throws SQLException {
        int newest = SCRIPT_NUMBERS.get(SCRIPT_NUMBERS.size() - 1);
        int version = version(sql);
        if (version > newest) {
            throw new StoreException(
                    address + " has schema " + version + " of a newer Otedama, this version supports up to " + newest
                            + ": upgrade Otedama, or use another schema");
        }
        return version < newest;
    }

    /** Returns the schema version, or 0 if there are no tables. */
    private int version(Sql sql) throws SQLException {
        if (sql.queryInt("SELECT count(*) FROM pg_namespace WHERE nspname = '" + address.schema()
                        + "' AND NOT has_schema_privilege(oid, 'USAGE')")
                > 0) { // Without this check, the schema would appear to be empty.
            throw new StoreException(
                    address + " is not accessible to this user: its owner must run GRANT USAGE ON SCHEMA "
                            + address.quotedSchema() + " TO that user, and GRANT SELECT ON ALL TABLES IN it");
        }
        if (sql.queryInt("SELECT count(*) FROM pg_tables WHERE schemaname = current_schema()") == 0) {
            return 0;
        }
        if (sql.queryInt("SELECT count(to_regclass('schema_version'))") == 0) {
            throw new StoreFailure(
                    address,
                    "has tables of another program",
                    "give the store its own schema with currentSchema=NAME in the URL");
        }
        return sql.queryInt("SELECT number FROM schema_version");
    }

    private void migrate(Sql sql) throws SQLException {
        String schema = address.quotedSchema();
        sql.execute("SELECT pg_advisory_xact_lock(hashtext('" + address.schema() + "'))");
        // Check first, so that the CREATE privilege is needed only if the schema is missing.
        if (sql.queryInt("SELECT count(to_regnamespace('" + schema + "'))") == 0) {
            sql.execute("CREATE SCHEMA " + schema);
        }
        int version = version(sql); // Another process may have migrated it in the meantime.
        if (version == 0) {
            sql.execute("CREATE TABLE schema_version (number INTEGER NOT NULL)");
            sql.execute("INSERT INTO schema_version VALUES (0)");
        }
        for (int i = 0; i < SCRIPTS.size(); i++) {
            if (SCRIPT_NUMBERS.get(i) > version) {
                sql.runScript(SCRIPTS.get(i));
                sql.execute("UPDATE schema_version SET number = " + SCRIPT_NUMBERS.get(i));
            }
        }
    }
}
