package io.otedama.coin;

import io.otedama.internal.Log;
import io.otedama.pipeline.BooksGate;
import io.otedama.registry.BackupStatus.CutRun;
import io.otedama.spi.FundsRecord;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import io.otedama.spi.PaymentNoteRecord;
import io.otedama.spi.PoolClock;
import io.otedama.spi.RecordType;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Turns a restored continuous backup into an old copy if it may lack more than its last seconds. Hashes show only that a backup
 * is whole, and a pool that settles or pays by hand has no wallet to show that it went on. Thread-safe.
 */
public final class BackupGap {
    /** How far the time of a block may be from the last record's: two uploads at the default interval. */
    static final long LAST_SECONDS_MS = 20_000;

    /** Leaves time to replace a host. A running pool writes far more often; see {@link BackupHeartbeat}. */
    private static final Duration MAX_AGE = Duration.ofHours(1);

    private static final Log LOG = Log.of(BackupGap.class);

    private final List<BooksGate> coins;
    private final BooksGate primary;
    private final PoolClock clock;

    /** @param coins the primary coin first */
    public BackupGap(List<BooksGate> coins, PoolClock clock) {
        this.coins = coins;
        this.primary = coins.get(0);
        this.clock = clock;
    }

    /** Returns whether a backup's last record is too old, or so far in the future that its age is unknown. */
    public static boolean isStale(Duration age) {
        return age.abs().compareTo(MAX_AGE) > 0;
    }

    /** Opens a restore if the backup is stale at its first use. Call it before the first job, and before any payment. */
    public void openIfStale() {
        for (CutRun run : primary.ask(ledger -> ledger.registry().backupStatus().uncheckedRuns())) {
            long endMillis = endOf(run);
            if (isStale(Duration.ofMillis(clock.epochMillis() - endMillis))
                    && !hasMinedSince(primary.journal(), run.sequence())) {
                open(run, "its last record is from " + Instant.ofEpochMilli(endMillis));
                return;
            }
        }
    }

    /** Opens a restore for every coin that has a payout scheme, because they share the journal. */
    synchronized void open(CutRun run, String evidence) {
        LOG.warn("The restored backup may lack more than its last seconds, and counts as an old copy: {}", evidence);
        long now = clock.epochMillis();
        for (BooksGate coin : coins) {
            if (coin.ask(ledger -> ledger.terms().isPresent())) {
                coin.write(FundsRecord.restoreOpened(now, endOf(run)));
            }
        }
        primary.write(PaymentNoteRecord.logCut(now)); // Until this note, a start repeats the decision.
        coins.forEach(coin -> SchemeUpdates.recordHeldCredits(coin, clock));
    }

    /** Returns the time of a run's last surviving record. */
    long endOf(CutRun run) {
        return timeOf(primary.journal(), run.sequence());
    }

    /** Returns the time of a record, or of the first one if that was deleted. */
    public static long timeOf(JournalSource journal, long sequence) {
        try (JournalCursor cursor = journal.readFrom(Math.max(sequence, journal.firstSequence()))) {
            return cursor.next() ? cursor.record().epochMillis() : 0;
        }
    }

    /** Only a job proves an earlier start, because commands write other records to a stopped pool. */
    public static boolean hasMinedSince(JournalSource journal, long sequence) {
        return hasRecordBetween(journal, sequence, Long.MAX_VALUE, RecordType.JOB);
    }

    /** Searches the records after {@code sequence}, up to and including {@code last}. */
    public static boolean hasRecordBetween(JournalSource journal, long sequence, long last, RecordType type) {
        try (JournalCursor cursor = journal.readWithoutShares(Math.max(sequence + 1, journal.firstSequence()))) {
            while (cursor.next() && cursor.record().sequence() <= last) {
                if (cursor.record().type() == type) {
                    return true;
                }
            }
            return false;
        }
    }
}
