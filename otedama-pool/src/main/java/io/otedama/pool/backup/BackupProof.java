package io.otedama.pool.backup;

import io.otedama.OfflineCoin;
import io.otedama.chain.Hash256;
import io.otedama.coin.OfflineReplay;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.snapshot.StoredSnapshots;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Proves that the target restores this pool's ledger. A ledger follows from a base and the records after it, so the proof
 * restores each base's ledgers once and compares them with the pool's own, and compares each later record once. The {@link Rotation}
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
            List<OfflineCoin> coins = coinsAt(base.last().sequence());
            Optional<List<Hash256>> own = ownDigestsAt(base.last().sequence(), coins);
            if (own.isEmpty()) {
                return false;
            }
            if (!restoreDigests(base, coins).equals(own)) {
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

    /** Returns the primary coin, and the merged coins of the last snapshot. A later coin's ledger follows from the records alone. */
    private List<OfflineCoin> coinsAt(long sequence) {
        try (LedgerStore files = FileLedgerStore.on(ownSnapshots())) {
            StoredSnapshots stored =
                    new StoredSnapshots(Objects.requireNonNullElse(customSnapshots, files), journal, notice -> {});
            Stream<OfflineCoin> merged = stored.sequences().stream()
                    .filter(candidate -> candidate <= sequence)
                    .flatMap(candidate -> stored.load(candidate).stream())
                    .limit(1)
                    .flatMap(snapshot -> snapshot.coins().stream())
                    .map(coin -> new OfflineCoin(coin.chain(), coin.ticker()));
            return Stream.concat(Stream.of(OfflineCoin.OWN), merged).toList();
        }
    }

    private JournalDisk ownSnapshots() {
        return new NioDisk(DataDirectory.SNAPSHOTS.in(data));
    }

    private Optional<List<Hash256>> ownDigestsAt(long sequence, List<OfflineCoin> coins) {
        return digestsAt(sequence, coins, journal, ownSnapshots(), () -> {});
    }

    private Optional<List<Hash256>> restoreDigests(Base base, List<OfflineCoin> coins) throws IOException {
        BaseDisk records = new BaseDisk(store, base, DataDirectory.JOURNAL);
        BaseDisk snapshots = new BaseDisk(store, base, DataDirectory.SNAPSHOTS);
        try (JournalReader restored = JournalReader.open(records)) {
            // Without its snapshot, a replay would download the whole journal.
            return digestsAt(base.last().sequence(), coins, restored, snapshots, () -> abortIfFailed(snapshots));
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

    /** Returns the digest of each coin's ledger; empty if the journal no longer goes back far enough. */
    private Optional<List<Hash256>> digestsAt(
            long sequence,
            List<OfflineCoin> coins,
            JournalSource records,
            JournalDisk snapshots,
            Runnable onUnusableSnapshot) {
        try (LedgerStore files = FileLedgerStore.on(snapshots)) {
            LedgerStore ofPool = Objects.requireNonNullElse(customSnapshots, files);
            List<Hash256> digests = new ArrayList<>();
            for (OfflineCoin coin : coins) {
                new OfflineReplay(
                                coin.journal(records),
                                coin.snapshots(ofPool),
                                reached -> {},
                                notice -> onUnusableSnapshot.run())
                        .digestAt(sequence)
                        .ifPresent(digests::add);
            }
            return digests.size() == coins.size() ? Optional.of(digests) : Optional.empty();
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
