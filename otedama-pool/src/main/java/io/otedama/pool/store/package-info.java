/**
 * Where the query stores of a pool's coins are. {@code StoreOption} reads the place from a command line; {@code CoinStore} chooses once
 * between files and a server, so that the pool and its commands need not know which it is.
 */
@NullMarked
package io.otedama.pool.store;

import org.jspecify.annotations.NullMarked;
