/**
 * Carries operator actions from a command to the pool that is running in the same data directory.
 *
 * <p>They travel as files in {@code requests/}. That needs no port and no API key: whoever may write the data directory
 * could also change the ledger of the stopped pool. The directory exists only while a pool is serving it.
 *
 * <pre>
 * RequestSender                        RequestInbox
 * writes ID.request       ----------&gt;  renames it to ID.claimed, applies the action
 * reads and deletes it    &lt;----------  writes ID.response, deletes ID.claimed
 * </pre>
 *
 * <p>An action is applied at most once. A sender that gives up deletes its request, and either that or the pool's rename
 * succeeds, never both. A starting pool discards whatever an earlier process left.
 */
@NullMarked
package io.otedama.pool.request;

import org.jspecify.annotations.NullMarked;
