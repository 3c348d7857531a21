/**
 * Commands that read a data directory, beside a running pool or without one, the few that change it while no pool runs,
 * and those that copy it.
 *
 * <pre>
 *   DIR/journal --JournalReader--&gt; DataCommand: journal, guard, federation
 *               --OfflineLedger--&gt; LedgerDataCommand: ledger, and what payouts will do
 *               --StoreProjector-&gt; StoreRebuildCommand --&gt; DIR/store.db
 *   DIR --BackupCommand--&gt; BackupFolder --RestoreCommand--&gt; another DIR
 * </pre>
 *
 * <p>{@code CoinOption} finds the coin that a command is about. The command then takes that coin's journal, snapshots and store, and works
 * on them alike for every coin. What it finds is put into words in {@code data.text}.
 */
@NullMarked
package io.otedama.pool.data;

import org.jspecify.annotations.NullMarked;
