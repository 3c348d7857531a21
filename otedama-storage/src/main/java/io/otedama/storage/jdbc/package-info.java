/**
 * The query store in a SQL database: a projection of the journal that serves the API, the dashboard and reports. If it
 * is lost, it can be rebuilt from the journal.
 *
 * <pre>
 *   StoreProjector --StoreBatch--> JdbcStore --one transaction--> Database: SqliteFile        store.db (+ store.db-wal, store.db-shm)
 *                                     | writes: BatchWriter                 PostgresDatabase  a schema of a server
 *   a reader --> CachedPoolQuery --> JdbcQuery, which JdbcStore extends
 * </pre>
 *
 * <p>Both databases run the same SQL, through {@code Sql}. Each has its own folder of migration scripts, with matching
 * numbers.
 *
 * <p>It needs {@code caffeine}, and either {@code sqlite-jdbc} or {@code postgresql} with {@code HikariCP}; these are
 * optional dependencies of this module.
 */
@NullMarked
package io.otedama.storage.jdbc;

import org.jspecify.annotations.NullMarked;
