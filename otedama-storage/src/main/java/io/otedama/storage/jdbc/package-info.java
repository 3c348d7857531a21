/**
 * The queryable store in a database: a copy of what the journal says, for everybody who asks questions. Losing it costs a rebuild.
 *
 * <pre>
 *   StoreProjector --StoreBatch--> JdbcStore --one transaction--> Database: SqliteFile        store.db (+ store.db-wal, store.db-shm)
 *                                     | writes: BatchWriter                 PostgresDatabase  a schema of a server
 *   who asks --> CachedPoolQuery --> JdbcQuery, which JdbcStore extends
 * </pre>
 *
 * <p>Both databases get the same SQL, through {@code Sql}. Their tables are made by scripts, in a folder for each, with the same numbers.
 *
 * <p>Needs {@code caffeine}, and {@code sqlite-jdbc} or {@code postgresql} with {@code HikariCP}: optional dependencies of this module.
 */
@NullMarked
package io.otedama.storage.jdbc;

import org.jspecify.annotations.NullMarked;
