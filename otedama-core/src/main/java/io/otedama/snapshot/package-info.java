/**
 * Ledger snapshots, from which a pool starts without replaying its whole journal. They are taken while the pool runs
 * and verified before anything relies on them.
 *
 * <pre>
 *   SnapshotKeeper, on its own thread
 *     1. copies the live state S; this is the only step that pauses the pipeline
 *     2. SnapshotProof recomputes S from the previous snapshot and the journal; a difference sets health to DOWN
 *     3. saves it in the LedgerStore, reads it back and restores it
 *     4. writes a SNAPSHOT record, deletes most older snapshots, and lets the journal drop what the last two do not need
 *
 *   start-up: StoredSnapshots picks the newest usable snapshot. JournalReplay reads only share hashes from the
 *   position that ReplayReach computed up to S, and applies everything after S.
 * </pre>
 *
 * <p>A snapshot also holds the ledger of each merge-mined coin, verified in the same way. {@code CoinsStart} restores
 * those.
 */
@NullMarked
package io.otedama.snapshot;

import org.jspecify.annotations.NullMarked;
