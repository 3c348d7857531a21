package io.otedama.storage.growth;

import io.otedama.StoreProjector;
import io.otedama.accounting.Accounting;
import io.otedama.chain.Hash256;
import io.otedama.internal.LittleEndian;
import io.otedama.ledger.StateReader;
import io.otedama.spi.LedgerSnapshot;
import io.otedama.spi.PoolQuery;
import io.otedama.spi.SnapshotRecord;
import io.otedama.spi.StoreBatch;
import io.otedama.spi.StorePosition;
import io.otedama.spi.StoredRound;
import io.otedama.storage.jdbc.SqliteStore;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import io.otedama.storage.journal.SteadyArchives;
import io.otedama.storage.snapshot.FileLedgerStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Builds the data directory that a pool leaves after a given number of days of {@link SteadyJournal}. Not thread-safe.
 *
 * <p>The ledger and the store process the shares of the first and last days one by one. For the identical days in
 * between they receive only the sums. A test with few miners verifies that the result is the same.
 */
public final class SteadyPool {
    /** The age of the previous snapshot, in slots, when the pool stops. */
    private static final int LAST_SNAPSHOT_SLOTS = 60;

    /** How far before a snapshot the replay at startup begins: four blocks. */
    private static final int REPLAYED_SLOTS = 90;

    /** The payout scheme and its parameters. */
    public static final String TERMS = SteadyJournal.TERMS;

    private static final int STATE_HEAD_BYTES = Integer.BYTES + Long.BYTES + Hash256.BYTES;

    private final Path data;
    private final Path file;
    private final SteadyJournal journal;
    private final SteadyArchives archives;
    private final DaySums sums;
    private int days;

    /**
     * @param data an empty directory
     */
    public SteadyPool(Path data, int miners, long startMillis) {
        this.data = data;
        this.file = data.resolve("store.db");
        this.journal = new SteadyJournal(miners, startMillis);
        this.archives = new SteadyArchives(data.resolve("journal"), journal);
        this.sums = new DaySums(journal, miners);
    }

    /** Extends the data directory to the end of the given day. */
    public void growTo(int end) throws IOException, SQLException {
        archives.growTo(end);
        int from = Math.max(1, days);
        int to = Math.max(from, end - 2);
        if (to > from) {
            journal.skipWork(from, to);
            skip(from, to);
        }
        try (SqliteStore store = SqliteStore.open(file);
                FileLedgerStore snapshots = FileLedgerStore.open(data.resolve("snapshots"))) {
            if (end > 1) { // A real pool also keeps older snapshots, about one per day.
                saveSnapshot(store, snapshots, end - 2, SteadyJournal.SLOTS);
            }
            saveSnapshot(store, snapshots, end - 1, SteadyJournal.SLOTS - LAST_SNAPSHOT_SLOTS);
            saveSnapshot(store, snapshots, end - 1, SteadyJournal.SLOTS);
            correctRounds(store, from, to);
        }
        days = end;
    }

    /** Journals the newest snapshot's digest, as a clean shutdown does. Without it, a start recomputes the snapshot. */
    public void shutDown() {
        try (SqliteStore store = SqliteStore.open(file);
                FileJournal written = FileJournal.open(data.resolve("journal"), JournalConfig.defaults())) {
            LedgerSnapshot newest = snapshot(store, days - 1, SteadyJournal.SLOTS);
            written.append(new SnapshotRecord()
                    .encode(
                            LittleEndian.bytes(SnapshotRecord.BYTES),
                            journal.millisOf(days, 0),
                            newest.sequence(),
                            newest.digest()));
            written.flush();
        }
    }

    /** Returns the height of the block that the pool finds on a day. */
    public static int blockHeightOf(int day) {
        return DayEvents.height(day);
    }

    private void skip(int from, int to) throws SQLException {
        long end = journal.millisOf(to, DayEvents.FOUND_SLOT);
        try (SqliteStore store = SqliteStore.open(file)) {
            journal.endAt(from, DayEvents.FOUND_SLOT);
            project(store);
            DaySums.clearHistory(file);
            for (int day = from + 1; day <= to; day++) {
                amend(store, accounting -> sums.addDayToGaps(accounting.registry()));
                journal.endAt(day, DayEvents.FOUND_SLOT);
                project(store);
            }
            amend(store, accounting -> sums.creditTo(accounting.credits(), to - from));
        }
        sums.writeHistory(file, end);
    }

    private void project(SqliteStore store) {
        try (StoreProjector projector = new StoreProjector(journal, store)) {
            projector.catchUp();
        }
    }

    /** Changes the ledger state saved in the store, which must keep its length. */
    private void amend(SqliteStore store, Consumer<Accounting> change) {
        byte[] savedState = store.kept().orElseThrow();
        try (Accounting accounting = restoreAccounting(savedState)) {
            int length = accounting.state().length;
            change.accept(accounting);
            ByteBuffer changed = ByteBuffer.wrap(savedState.clone());
            changed.put(STATE_HEAD_BYTES + Integer.BYTES, accounting.state(), 0, length);
            store.keep(changed.array());
        }
    }

    private Accounting restoreAccounting(byte[] savedState) {
        StateReader in = new StateReader(savedState);
        in.getInt();
        in.getLong();
        in.getHash();
        Accounting accounting = new Accounting(journal);
        accounting.restore(in.getBytes());
        return accounting;
    }

    private void saveSnapshot(SqliteStore store, FileLedgerStore snapshots, int day, int endSlot) {
        journal.endAt(day, endSlot);
        project(store);
        snapshots.save(snapshot(store, day, endSlot));
    }

    private LedgerSnapshot snapshot(SqliteStore store, int day, int slot) {
        try (Accounting accounting = restoreAccounting(store.kept().orElseThrow())) {
            byte[] state = accounting.state();
            long replayFrom = journal.firstSequenceOf(day, slot - REPLAYED_SLOTS);
            return new LedgerSnapshot(
                    accounting.lastSequence(),
                    accounting.stateFormat(),
                    accounting.poolName(),
                    accounting.genesis(),
                    LedgerSnapshot.digest(state),
                    replayFrom,
                    Math.min(replayFrom, accounting.retainFrom()),
                    state);
        }
    }

    private void correctRounds(SqliteStore store, int from, int to) {
        Set<Hash256> skipped = new HashSet<>();
        for (int day = from + 1; day <= to; day++) {
            skipped.add(DayEvents.block(day));
        }
        List<StoredRound> all = new ArrayList<>();
        List<StoredRound> page = store.rounds(PoolQuery.NEWEST, PoolQuery.MAX_PAGE);
        while (!page.isEmpty()) {
            page.forEach(round -> all.add(skipped.contains(round.block()) ? withFullDayTotals(round) : round));
            page = store.rounds(page.get(page.size() - 1).firstSequence(), PoolQuery.MAX_PAGE);
        }
        Collections.reverse(all);
        StorePosition position = store.position();
        store.apply(new StoreBatch(
                position, position, List.of(), List.of(), List.of(), List.of(), List.of(), all, List.of()));
    }

    private StoredRound withFullDayTotals(StoredRound round) {
        return new StoredRound(
                round.block(),
                round.firstSequence(),
                round.lastSequence(),
                round.startMillis(),
                round.endMillis(),
                sums.shares(),
                sums.work(),
                round.networkWork());
    }
}
