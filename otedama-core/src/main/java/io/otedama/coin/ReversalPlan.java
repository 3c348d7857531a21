package io.otedama.coin;

import io.otedama.accounting.WaitingTransfer;
import io.otedama.chain.Hash256;
import io.otedama.spi.CorrectionRecord;
import io.otedama.spi.ReversalRecord;
import io.otedama.spi.ReversalRecord.CoinbasePayment;
import io.otedama.spi.ReversalRecord.Credit;
import java.util.ArrayList;
import java.util.List;

/**
 * The parts of a lost block that remain to be reversed.
 *
 * @param credits the credits that the block made payable
 * @param coinbase the payments that its coinbase made
 * @param returns the unpaid transfers that hold some of those credits
 */
public record ReversalPlan(
        Hash256 block, List<Credit> credits, List<CoinbasePayment> coinbase, List<WaitingTransfer> returns) {
    private static final String RETURN_REASON = "unpaid transfer returned: a lost block is being reversed";

    public boolean isEmpty() {
        return credits.isEmpty() && coinbase.isEmpty();
    }

    /** Returns whether the plan needs records that only a ledger which tracks restores supports. */
    public boolean needsNewerFormat() {
        return credits.size() > ReversalRecord.MAX_CREDITS || !coinbase.isEmpty();
    }

    /** Returns the records to write before {@link #records}, so that named accounts have the money to be taken back. */
    public List<CorrectionRecord> returnRecords(long epochMillis) {
        return returns.stream()
                .map(transfer -> transfer.returnRecord(epochMillis, RETURN_REASON))
                .toList();
    }

    /** Returns the records to write, in order. The block counts as reversed only once the last one is applied. */
    public List<ReversalRecord> records(long epochMillis, String reason) {
        List<ReversalRecord> records = new ArrayList<>();
        for (int first = 0; first < credits.size(); first += ReversalRecord.MAX_CREDITS) {
            int end = Math.min(credits.size(), first + ReversalRecord.MAX_CREDITS);
            ReversalRecord part = ReversalRecord.of(epochMillis, block, credits.subList(first, end), reason);
            records.add(end < credits.size() || !coinbase.isEmpty() ? part.asContinued() : part);
        }
        if (!coinbase.isEmpty()) {
            records.add(ReversalRecord.ofCoinbase(epochMillis, block, coinbase, reason));
        }
        return records;
    }
}
