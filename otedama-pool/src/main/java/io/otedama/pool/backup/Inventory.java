package io.otedama.pool.backup;

import io.otedama.spi.MergedRecord;
import io.otedama.spi.PoolClock;
import io.otedama.spi.RecordView;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks, by listing them, that the objects which a restore needs are still in the target. An upload counts only after this
 * check, whose depth depends on the uploaded records, because providers bill for listings. Confined to the backup's thread.
 */
final class Inventory {
    private static final Duration FULL_INTERVAL = Duration.ofHours(1);
    private static final Duration TAIL_INTERVAL = Duration.ofMinutes(1);

    /** An application settles thousands of accounts in a row. Those within this time share one full check. */
    private static final Duration SETTLEMENT_RUN = Duration.ofMinutes(1);

    private final BackupStore store;
    private final BackupProgress progress;
    private final DueTime full;
    private final DueTime tail;
    private final DueTime settlementRun;

    /** The log's end at the last check; null before the first one. */
    private @Nullable LogName checkedEnd;

    Inventory(BackupStore store, BackupProgress progress, PoolClock clock) {
        this.store = store;
        this.progress = progress;
        this.full = new DueTime(clock);
        this.tail = new DueTime(clock);
        this.settlementRun = new DueTime(clock);
    }

    /** Called with each record that is uploaded. */
    void onRecord(RecordView record) {
        switch (record.type()) {
            case SHARE, BEST_SHARE, JOB, WORKER, TARGET, SPLIT, REGION_BATCH -> {}
            case MERGED -> onRecord(MergedRecord.of(record).record());
            case PAYMENT_INTENT -> requestFullCheck();
            case SETTLEMENT -> {
                tail.setNow();
                if (settlementRun.hasCome()) {
                    settlementRun.setIn(SETTLEMENT_RUN);
                    requestFullCheck();
                }
            }
            default -> tail.setNow();
        }
    }

    void requestFullCheck() {
        full.setNow();
    }

    void requestTailCheck() {
        tail.setNow();
    }

    /** Makes the check that is due, and reports whether the base is complete. After a failure, that check stays due. */
    void check(LogLink end) throws IOException {
        LogName previousEnd = checkedEnd;
        Base base = progress.completeBase();
        try {
            if (previousEnd == null) {
                adoptNewestBase(end);
            } else if (base == null || !(full.hasCome() || tail.hasCome())) {
                return; // Without a base nothing counts, and the next one is checked when it is written.
            } else if (full.hasCome() || !hasNewest(store, previousEnd, end.name())) {
                checkAll(base, end);
            }
        } catch (DamagedObjectException e) {
            progress.onDamaged(base, e);
        }
        checkedEnd = end.name();
        tail.setIn(TAIL_INTERVAL);
    }

    private void adoptNewestBase(LogLink end) throws IOException {
        List<String> names = store.baseNames();
        if (names.isEmpty()) {
            progress.onFirstBaseMissing();
        } else {
            Base base = store.base(names.get(0));
            requireComplete(store, base, end);
            progress.onComplete(base);
        }
        full.setIn(FULL_INTERVAL);
    }

    private void checkAll(Base base, LogLink end) throws IOException {
        if (!store.baseNames().contains(base.objectName())) {
            throw DamagedObjectException.missing(base.objectName());
        }
        requireComplete(store, base, end);
        full.setIn(FULL_INTERVAL);
    }

    /** Checks that the target lists the chunks of a base, and the log from there to an end. Thread-safe. */
    static void requireComplete(BackupStore store, Base base, LogLink end) throws IOException {
        LogName anchor = base.anchor().name();
        if (anchor.compareTo(end.name()) > 0
                || base.last().sequence() > end.last().sequence()) {
            throw new DamagedObjectException(base.objectName(), "is newer than the end of the log");
        }
        Set<String> missing = new HashSet<>(base.chunkNames());
        store.chunkNames().forEach(missing::remove);
        if (!hasNewest(store, anchor, end.name())) {
            LogIndex index = new LogIndex(store);
            index.firstMissing(index.lineage(anchor, end.name())).ifPresent(name -> missing.add(name.objectName()));
        }
        if (!missing.isEmpty()) {
            throw DamagedObjectException.missing(missing.iterator().next());
        }
    }

    /** Returns whether the log ends with all objects from one to another. This lists no older ones, so false proves nothing. */
    private static boolean hasNewest(BackupStore store, LogName first, LogName last) throws IOException {
        if (!first.claim().equals(last.claim())) {
            return false;
        }
        int count = Math.toIntExact(last.number() - first.number() + 1);
        List<LogName> newest = store.newestLogNames(count);
        return newest.size() == count
                && newest.get(0).equals(last)
                && newest.get(count - 1).equals(first);
    }
}
