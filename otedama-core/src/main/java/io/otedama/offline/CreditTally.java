package io.otedama.offline;

import io.otedama.accounting.Accounting;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.PostingCause;
import io.otedama.ledger.PostingListener;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.ReconciliationRecord;
import io.otedama.spi.RecordView;
import java.util.HashMap;
import java.util.Map;

/**
 * Adds up what blocks and shares credit to each account of a ledger. Payments, corrections and deposits do not count. Not
 * thread-safe.
 */
final class CreditTally implements PostingListener {
    private final Map<Integer, Long> credits = new HashMap<>();
    private boolean isCounting;
    private boolean dividesRewards;
    private long reserve;
    private long lowestReserve;

    /** Applies a record to the ledger that reports its postings here, and counts them if the record is in the period. */
    void apply(Accounting accounting, RecordView record, boolean isInPeriod) {
        isCounting = isInPeriod;
        dividesRewards = switch (record.type()) {
            case BLOCK -> !isLossOrReturn(accounting, BlockRecord.of(record));
            case WEIGHING -> true;
            case RECONCILIATION -> ReconciliationRecord.of(record).isLostBlocks();
            default -> false;
        };
        if (dividesRewards && isInPeriod) {
            // The block's own record credits the last shares before it, but only after it has refilled the reserve.
            lowestReserve =
                    Math.min(lowestReserve, reserve - accounting.schemes().unsettled());
        }
        accounting.apply(record);
        lowestReserve = Math.min(lowestReserve, reserve);
    }

    private static boolean isLossOrReturn(Accounting accounting, BlockRecord block) {
        return block.status() == Status.LOST || accounting.blocks().hasStatus(block.hash(), Status.LOST);
    }

    @Override
    public void onPosting(long sequence, int account, Bucket bucket, long delta) {
        onPosting(sequence, account, bucket, delta, PostingCause.RECORD);
    }

    @Override
    public void onPosting(long sequence, int account, Bucket bucket, long delta, PostingCause cause) {
        if (isCounting && (cause == PostingCause.SHARES || (cause == PostingCause.RECORD && dividesRewards))) {
            credits.merge(account, delta, Long::sum);
            reserve += account == AccountTable.RESERVE ? delta : 0;
        }
    }

    /** Returns the credits by account name. An account that was merged into another counts for that one. */
    Map<String, Long> byName(Accounting accounting) {
        Map<String, Long> byName = new HashMap<>();
        credits.forEach((account, amount) ->
                byName.merge(accounting.accounts().name(accounting.ledger().owner(account)), amount, Long::sum));
        return byName;
    }

    /** Returns how far the reserve fell below its level at the start of the period, counting what it still owes for shares. */
    long drawdown(Accounting accounting) {
        return -Math.min(lowestReserve, reserve - accounting.schemes().unsettled());
    }
}
