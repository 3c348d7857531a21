package io.otedama.accounting;

import io.otedama.accounting.restore.Overpayments;
import io.otedama.ledger.Bucket;
import io.otedama.spi.OverpaymentRecord.Timing;
import io.otedama.spi.RecordView;
import io.otedama.spi.RegionBatchRecord;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Credits the blocks and the backlog of regional servers. They send both again after a restore, when the wallet may
 * already have paid for them. Not thread-safe.
 */
final class RemoteCredits {
    private final LedgerState state;

    RemoteCredits(LedgerState state) {
        this.state = state;
    }

    /** Call before each record is applied. */
    void before(RecordView record) {
        int height = state.regions.backlogCreditedBy(record);
        if (height > 0) {
            credit(Overpayments.mayHavePaidShares(height), state.schemes::publishTerms);
            state.regions.onBacklogCredited();
        }
    }

    void onBatch(RegionBatchRecord batch) {
        state.regions.onBatch(batch);
        state.schemes.rewards().onBatch(batch);
        if (batch.backlogHeight() > 0) {
            state.schemes.publishTerms(); // Credits all earlier shares, which the batch's credit must not include.
        }
    }

    void creditBlock(int height, Runnable postings) {
        credit(state.overpayments.mayHavePaidReward(height), postings);
    }

    /**
     * Runs the postings, and offsets what was paid. The payments to a named account that the backup
     * lacks may have been booked on its addresses, so the rest of its credit is offset when it is transferred there.
     */
    private void credit(Predicate<Timing> mayHavePaid, Runnable postings) {
        Map<Integer, Long> before = new TreeMap<>();
        if (state.overpayments.hasAny(mayHavePaid)) {
            IntStream.range(state.regions.accountsAtRestore(), state.accounts.size())
                    .filter(state.transfers::isNamed)
                    .forEach(account -> before.put(account, payable(account)));
        }
        state.overpayments.credit(mayHavePaid, postings);
        before.forEach((account, balance) -> state.decisions.onRepeatableCredit(account, payable(account) - balance));
    }

    private long payable(int account) {
        return state.ledger.balance(account, Bucket.PAYABLE);
    }
}
