/**
 * Journaled state that is not money: bans, API credentials, difficulty pins, worker marks, best shares and the status of
 * the backup. It is replayed, replicated and snapshotted with the ledger, and only {@code accounting} changes it. Not
 * exported.
 */
@NullMarked
package io.otedama.registry;

import org.jspecify.annotations.NullMarked;
