package io.otedama.coin;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.BackupEnd;
import io.otedama.accounting.JournalScan;
import io.otedama.accounting.LastJob;
import io.otedama.block.ChainCoinbase;
import io.otedama.chain.Hash256;
import io.otedama.spi.FundsRecord;
import io.otedama.spi.JobRecord;
import io.otedama.spi.JournalSource;
import io.otedama.spi.ReconciliationRecord;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import java.util.Optional;

/**
 * Searches the journal for work that a copy has issued after its last lost block, but before its restore was opened. A job's
 * height shows that without any clock. A merged coin's jobs are not journaled, so there it is a start after the block's time.
 * Used once; not thread-safe.
 */
final class BackupEndSearch {
    /** Headers have whole seconds. */
    private static final long HEADER_PRECISION_MS = 1_000;

    private final CoinContext context;
    private final JournalSource journal;
    private final int lostHeight;
    private final boolean isMerged;
    private final boolean hasRegions;

    /** Known only for a merged coin. */
    private final long foundBeforeMillis;

    private long lastMillis;
    private long previousRunEndMillis;
    private long runStartMillis;
    private boolean hasJobInRun;
    private boolean hasEarlierJob;

    /** The sequence of the first job after the block; 0 until it is found. */
    private long firstLaterJob;

    /** Whether an earlier restore has been updated or closed since that job. */
    private boolean isSettled;

    BackupEndSearch(CoinContext context, int lostHeight, Hash256 lostBlock) {
        this.context = context;
        this.journal = context.gate().journal();
        this.lostHeight = lostHeight;
        this.isMerged = !journal.isPoolPaid();
        this.hasRegions = context.gate().ask(ledger -> ledger.regions().hasServers());
        this.foundBeforeMillis = isMerged
                ? context.coin()
                        .view()
                        .header(lostBlock)
                        .map(raw -> ChainCoinbase.timeOf(raw) + HEADER_PRECISION_MS)
                        .orElse(Long.MAX_VALUE)
                : Long.MAX_VALUE;
    }

    /** Returns nothing in the usual case that the restore was opened where the backup ends. Otherwise it replays the ledger. */
    Optional<BackupEnd> find() {
        long opened = context.gate().ask(ledger -> ledger.restores().openedSequence());
        if (LastJob.upTo(journal, opened)
                .filter(job -> isLater(job.tipHeight(), job.epochMillis()))
                .isEmpty()) {
            return Optional.empty();
        }
        JournalScan.withoutShares(journal, journal.firstSequence(), opened, this::read);
        // A regional server's block ends a round when it is booked, however long before that the main pool saw it in
        // the chain.
        if (firstLaterJob == 0 || (hasRegions && hasJobInRun) || (!hasEarlierJob && journal.firstSequence() == 1)) {
            return Optional.empty();
        }
        Optional<Accounting> past = hasEarlierJob && !isSettled
                ? context.history().at(firstLaterJob - 1, 0, ledger -> false)
                : Optional.empty();
        return Optional.of(past.map(this::rehearse).orElseGet(() -> BackupEnd.unknown(lostHeight)));
    }

    private BackupEnd rehearse(Accounting past) {
        try (past) {
            return BackupEnd.rehearse(
                    journal, past, previousRunEndMillis == 0 ? lastMillis : previousRunEndMillis, lostHeight);
        }
    }

    private boolean isLater(int tipHeight, long epochMillis) {
        return isMerged ? epochMillis >= foundBeforeMillis : tipHeight >= lostHeight;
    }

    private void read(RecordView record) {
        if (firstLaterJob != 0) {
            isSettled |= settlesRestore(record);
            return;
        }
        switch (record.type()) {
            case BOOT -> onBoot(record);
            case JOB -> onJob(JobRecord.of(record));
            default -> {}
        }
        lastMillis = record.epochMillis();
    }

    private void onBoot(RecordView boot) {
        if (hasJobInRun) {
            previousRunEndMillis = lastMillis;
        }
        runStartMillis = boot.epochMillis();
        hasJobInRun = false;
    }

    private void onJob(JobRecord job) {
        if (job.hasTemplate() && isLater(job.height() - 1, runStartMillis)) {
            firstLaterJob = job.sequence();
        } else if (job.hasTemplate()) {
            hasEarlierJob = true;
            hasJobInRun = true;
        }
    }

    private static boolean settlesRestore(RecordView record) {
        return finishesRestore(record)
                || (record.type() == RecordType.RECONCILIATION
                        && ReconciliationRecord.of(record).isLostBlocks());
    }

    static boolean finishesRestore(RecordView record) {
        return switch (record.type()) {
            case RECONCILIATION -> ReconciliationRecord.of(record).isApproval();
            case FUNDS -> FundsRecord.of(record).kind() == FundsRecord.Kind.RESTORE_CLOSED;
            default -> false;
        };
    }
}
