/**
 * The service provider interfaces through which the engine reaches nodes, wallets and storage, and the values they
 * exchange. Published signatures use only JDK types and those of {@code chain}, {@code error} and this package, which keeps the
 * core free of cycles.
 *
 * <p>The main types, by purpose:
 *
 * <ul>
 *   <li>Nodes: a {@code CoinNode} combines {@code TemplateSource}, {@code BlockSubmitter} and {@code ChainView}.
 *   <li>Journal: {@code ShareJournal}, {@code JournalCursor}, and {@code RecordView}. A {@code BackupTarget} holds its
 *       continuous backup.
 *   <li>Miners: {@code MiningJob}, {@code JobVariant} and {@code JobListener}. A {@code MinerAuthenticator} returns an
 *       {@code Admission}.
 *   <li>Payments: {@code CoinbaseSplitSource}, and the {@code Wallet}, which turns a {@code TransactionPlan} into a
 *       {@code PreparedTransaction} and returns a {@code BroadcastResult} when it broadcasts it.
 *   <li>Ledger: a {@code LedgerStore} holds the {@code LedgerSnapshot}s from which a restart resumes.
 *   <li>Queries: each {@code StoreBatch} of rows, such as {@code StoredAccount} and {@code StoredBlock}, is written to
 *       a {@code QueryStore}, which is read through {@code PoolQuery}.
 *   <li>Workers: a {@code SessionStore} persists one {@code WorkerState} per worker.
 *   <li>Bans: a {@code GuardStore} persists {@code GuardRecord}s.
 *   <li>Lifecycle: {@code PoolComponent} (start, drain, close and health), {@code PoolClock} and {@code MetricsSink}.
 * </ul>
 *
 * <p>To verify an implementation, extend the matching test in {@code io.otedama.contract}.
 */
@NullMarked
package io.otedama.spi;

import org.jspecify.annotations.NullMarked;
