/**
 * The commands that work on a pool's data directory. Most only read it, and work while the pool runs; those that write
 * need the pool stopped, or pass their action to it.
 *
 * <pre>
 *   DIR/journal --JournalReader--&gt; DataCommand: journal, guard, federation
 *               --OfflineLedger--&gt; LedgerDataCommand: balances, statements, payout plans
 *               --StoreProjector-&gt; StoreRebuildCommand --&gt; DIR/store.db
 *               &lt;-FileJournal----- ActionCommand: corrections, withdrawals, reversals
 *   DIR/requests &lt;-RequestSender-- ActionCommand, if a pool is running
 *   DIR --BackupCommand--&gt; BackupFolder --RestoreCommand--&gt; another DIR
 *   a continuous backup --RestoreCommand, ContinuousRestore--&gt; another DIR
 * </pre>
 *
 * <p>{@code PoolLocation} finds the directory and the settings, and {@code CoinOption} selects the coin. A command
 * then treats every coin's journal, snapshots and store alike. Output formatting is in {@code data.text}.
 */
@NullMarked
package io.otedama.pool.data;

import org.jspecify.annotations.NullMarked;
