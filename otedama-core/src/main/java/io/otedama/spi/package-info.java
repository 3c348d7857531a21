/**
 * The service provider interfaces through which the engine reaches nodes, wallets and storage, and the values they
 * exchange. Signatures use only JDK types and those of {@code chain}, {@code error} and this package, which keeps the
 * core free of cycles.
 *
 * <pre>
 * nodes      CoinNode = TemplateSource + BlockSubmitter + ChainView
 * journal    ShareJournal, JournalCursor, RecordView and its typed flyweights (ShareRecord, JobRecord, …)
 * miners     MiningJob, JobVariant, JobListener; MinerAuthenticator -> Admission; FirmwareTable -> Firmware
 * payments   CoinbaseSplitSource; Wallet: TransactionPlan -> PreparedTransaction -> BroadcastResult
 * ledger     LedgerStore holds the LedgerSnapshots from which a restart resumes
 * queries    StoreBatch (StoredAccount, StoredBlock, …) -> QueryStore, read through PoolQuery
 * workers    SessionStore persists a WorkerState per worker
 * peers      BlockRelay, RelayHost, BackupPool
 * lifecycle  PoolComponent (start, drain, close, health), PoolClock, MetricsSink
 * </pre>
 *
 * <p>To verify an implementation, extend the matching abstract {@code XContract} test.
 */
@NullMarked
package io.otedama.spi;

import org.jspecify.annotations.NullMarked;
