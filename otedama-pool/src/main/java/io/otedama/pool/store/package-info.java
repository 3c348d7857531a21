/**
 * Locates the pool's stores. {@code StoreOption} reads the query store's location from the command line, {@code
 * CoinStore} hides whether it is a SQLite file or a PostgreSQL schema, and {@code SessionStores} opens the configured
 * session store.
 */
@NullMarked
package io.otedama.pool.store;

import org.jspecify.annotations.NullMarked;
