package io.otedama.pool.backup;

import io.otedama.chain.Hash256;
import io.otedama.coin.OfflineReplay;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.spi.JournalSource;
import io.otedama.spi.LedgerStore;
import io.otedama.spi.PoolClock;
import io.otedama.storage.journal.JournalDisk;
import io.otedama.storage.journal.JournalReader;
import io.otedama.storage.journal.NioDisk;
import io.otedama.storage.snapshot.FileLedgerStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Proves that the target restores this pool's ledger. A ledger follows from a base and the records after it, so the proof
 * restores each base's ledger once and compares it with the pool's own, and compares each later record once. The {@link Rotation}
 * then watches what is proven. It writes no file, and never involves the share pipeline. Confined to one thread.
 */
final class BackupProof {
    private final BackupStore store;
    private final JournalSource journal;
    private final Path data;
    private final @Nullable LedgerStore customSnapshots;
    private final Rotation rotation;
    private @Nullable Base provenBase;

    /** The last log object that was compared; null if none of the proven base's was. */
    private @Nullable LogLink provenEnd;

    /** The log objects from the proven base to that one. */
    private final List<LogName> provenLog = new ArrayList<>();

    /** @param customSnapshots the application's own store, which no base includes; null if there is none */
    BackupProof(
            BackupStore store,
            JournalSource journal,
            Path data,
            @Nullable LedgerStore customSnapshots,
            PoolClock clock) {
        this.store = store;
        this.journal = journal;
        this.data = data;
        this.customSnapshots = customSnapshots;
        this.rotation = new Rotation(store, clock);
    }

    /**
     * Extends the proof to the log's end. After a failure, the next call continues where this one stopped.
     *
     * @return false if the base is so old that the pool no longer has the ledger to compare it with
     * @throws DamagedObjectException if a restore would fail, or give another ledger
     */
    boolean run(Base base, LogLink end) throws IOException {
        if (!store.base(base.objectName()).equals(base)) {
            throw new DamagedObjectException(base.objectName(), "was replaced by another");
        }
        if (!base.equals(provenBase)) {
            Optional<Hash256> own = ownDigestAt(base.last().sequence());
            if (own.isEmpty()) {
                return false;
            }
            if (!restoreDigest(base).equals(own)) {
                throw new DamagedObjectException(base.objectName(), "restores another ledger than this pool's");
            }
            provenBase = base;
            provenEnd = null;
            provenLog.clear();
        }
        List<LogName> provenEarlier = List.copyOf(provenLog);
        compareLog(base, end);
        rotation.readNext(base, provenEarlier);
        return true;
    }

    private Optional<Hash256> ownDigestAt(long sequence) {
        return digestAt(sequence, journal, new NioDisk(DataDirectory.SNAPSHOTS.in(data)), () -> {});
    }

    private Optional<Hash256> restoreDigest(Base base) throws IOException {
        BaseDisk records = new BaseDisk(store, base, DataDirectory.JOURNAL);
        BaseDisk snapshots = new BaseDisk(store, base, DataDirectory.SNAPSHOTS);
        try (JournalReader restored = JournalReader.open(records)) {
            // Without its snapshot, a replay would download the whole journal.
            return digestAt(base.last().sequence(), restored, snapshots, () -> abortIfFailed(snapshots));
        } catch (RuntimeException e) { // A wrong ledger can cause any unchecked exception.
            records.rethrowFailure();
            snapshots.rethrowFailure();
            throw new DamagedObjectException(base.objectName(), "does not restore: " + e.getMessage());
        }
    }

    private static void abortIfFailed(BaseDisk disk) {
        try {
            disk.rethrowFailure();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Optional<Hash256> digestAt(
            long sequence, JournalSource records, JournalDisk snapshots, Runnable onUnusableSnapshot) {
        try (LedgerStore files = FileLedgerStore.on(snapshots)) {
            return new OfflineReplay(
                            records,
                            Objects.requireNonNullElse(customSnapshots, files),
                            reached -> {},
                            notice -> onUnusableSnapshot.run())
                    .digestAt(sequence);
        }
    }

    private void compareLog(Base base, LogLink end) throws IOException {
        if (provenEnd == null) {
            requireLink(store.log(base.anchor().name()).link(), base.anchor());
            provenEnd = base.anchor();
            provenLog.add(provenEnd.name());
        }
        try (RecordComparison own = new RecordComparison(journal)) {
            for (LogName name : namesAfter(provenEnd.name(), end.name())) {
                LogObject object = store.log(name);
                requireLink(object.previous(), provenEnd);
                own.requireEqual(object);
                provenEnd = object.link();
                provenLog.add(name);
            }
        }
        requireLink(provenEnd, end);
    }

    private List<LogName> namesAfter(LogName first, LogName last) throws IOException {
        return first.claim().equals(last.claim())
                ? LongStream.rangeClosed(first.number() + 1, last.number())
                        .mapToObj(number -> new LogName(last.claim(), number))
                        .toList()
                : new LogIndex(store).lineage(first, last).stream().skip(1).toList();
    }

    private static void requireLink(@Nullable LogLink found, LogLink expected) throws DamagedObjectException {
        if (!expected.equals(found)) {
            throw new DamagedObjectException(expected.name().objectName(), "does not link up with the rest of the log");
        }
    }
}
