/**
 * The {@code account} commands, which list and change customer accounts. Those that change one pass their action to the
 * running pool, or write to the journal of a stopped one and check the change against its settings file.
 */
@NullMarked
package io.otedama.pool.data.account;

import org.jspecify.annotations.NullMarked;
