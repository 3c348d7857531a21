package io.otedama.pool.backup;

import io.otedama.chain.Network;
import io.otedama.internal.LittleEndian;
import io.otedama.pool.backup.ContinuousBackup.Writer;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.spi.BootRecord;
import io.otedama.spi.JournalBackup;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.PoolClock;
import io.otedama.spi.ShareJournal;
import io.otedama.spi.StorePosition;
import io.otedama.spi.TargetRecord;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import io.otedama.storage.journal.JournalReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/** A journal and its continuous backup without a pool. It uploads only on request. */
final class JournalWriter implements AutoCloseable {
    static final byte[] KEY = new byte[32];

    private static final JournalConfig SMALL = JournalConfig.defaults()
            .withSegmentBytes(JournalConfig.MIN_SEGMENT_BYTES)
            .withPreallocationBytes(JournalConfig.MIN_PREALLOCATION_BYTES);

    /** Makes every record differ from those of other writers. */
    private static final AtomicLong TIME = new AtomicLong(1_790_000_000_000L);

    final Path data;
    final ObservedTarget target;
    final FileJournal file;
    final ShareJournal journal;
    final JournalBackup backup;
    final CompletableFuture<Throwable> fatalError = new CompletableFuture<>();

    JournalWriter(Path data, Path targetDirectory, byte[] key) {
        this(data, targetDirectory, key, onRequest(PoolClock.system()));
    }

    static ContinuousBackup.Options onRequest(PoolClock clock) {
        return new ContinuousBackup.Options(Duration.ofDays(1), Writer.POOL, null, false, clock);
    }

    JournalWriter(Path data, Path targetDirectory, byte[] key, ContinuousBackup.Options options) {
        this.data = data;
        target = new ObservedTarget(targetDirectory);
        file = FileJournal.open(DataDirectory.JOURNAL.in(data), SMALL);
        journal = BackedUpJournal.of(file, new BackupStore(target, key), data, options);
        backup = journal.backup();
    }

    /** Claims the target, and writes a BOOT record as a pool would. */
    JournalWriter start(boolean isKnown) {
        backup.start(isKnown, (where, error, fatal) -> fatalError.complete(error))
                .join();
        return boot();
    }

    JournalWriter boot() {
        long now = TIME.incrementAndGet();
        journal.append(new BootRecord()
                .encode(LittleEndian.bytes(256), now, now, Network.BITCOIN_REGTEST.id(), "pool")
                .withNewestRules());
        journal.flush();
        return this;
    }

    /** Returns the sequence of the last record. */
    long append(int records) {
        for (int i = 0; i < records; i++) {
            journal.append(
                    new TargetRecord().encode(LittleEndian.bytes(TargetRecord.BYTES), TIME.incrementAndGet(), 1));
        }
        journal.flush();
        return journal.durableSequence();
    }

    long appendAndBackUp(int records) {
        long last = append(records);
        backup.backUp().join();
        return last;
    }

    /** Does what the backup does at the end of an interval, and waits for it, whether or not it succeeds. */
    void uploadAndMaintain() {
        ContinuousBackup continuous = (ContinuousBackup) backup;
        continuous.requestUpload().handle((done, failure) -> true).join();
        continuous.queueUpkeep().join();
    }

    /** Cuts this writer off, as the death of its host would. */
    void kill() {
        target.before = request -> {
            throw new IOException("killed");
        };
        close();
    }

    static List<StorePosition> records(Path data) {
        List<StorePosition> records = new ArrayList<>();
        try (JournalReader journal = JournalReader.open(DataDirectory.JOURNAL.in(data));
                JournalCursor cursor = journal.readFrom(1)) {
            while (cursor.next()) {
                records.add(StorePosition.of(cursor.record(), false));
            }
        }
        return records;
    }

    static BackupRestore.Result restore(Path targetDirectory, byte[] key, Path data, boolean allowsPartial)
            throws IOException {
        try (BackupStore store = new BackupStore(new ObservedTarget(targetDirectory), key)) {
            return new BackupRestore(store, data, last -> sequence -> {}, note -> {}).run(allowsPartial);
        }
    }

    @Override
    public void close() {
        journal.close();
    }
}
