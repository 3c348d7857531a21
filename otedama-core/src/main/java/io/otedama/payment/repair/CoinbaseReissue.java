package io.otedama.payment.repair;

import static io.otedama.operation.Operation.LEDGER_CORRECT;

import io.otedama.accounting.Accounting;
import io.otedama.error.PoolException;
import io.otedama.internal.Log;
import io.otedama.ledger.BlockBook;
import io.otedama.payment.context.PaymentLedger;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.CoinbaseSplitSource;
import io.otedama.spi.ReversalRecord;
import io.otedama.spi.ReversalRecord.CoinbasePayment;
import java.util.List;
import java.util.Optional;

/**
 * Makes the coinbase payments of a lost block owed again, when the operator has decided to pay its miners at the pool's
 * expense. Confined to the payment thread.
 */
final class CoinbaseReissue {
    private static final String REASON = "the block is lost, and the pool pays its miners";
    private static final Log LOG = Log.of(CoinbaseReissue.class);

    private final PaymentLedger ledger;

    CoinbaseReissue(PaymentLedger ledger) {
        this.ledger = ledger;
    }

    /**
     * Makes the block's coinbase payments owed again, replaying the journal if the coinbase paid miners. Does nothing
     * if an interrupted command has already reissued them.
     */
    void reissue(BlockBook.Entry block) {
        if (block.splitId() == CoinbaseSplitSource.POOL_SPLIT
                || ledger.query(accounting -> accounting.isReissued(block.hash()))) {
            return;
        }
        Optional<List<CoinbasePayment>> payments = ledger.history().coinbasePayments(block.hash());
        if (payments.isEmpty()) {
            LOG.warn(
                    "The journal records of lost block {} were deleted, so the"
                            + " payments of its coinbase are unknown. Credit them with "
                            + LEDGER_CORRECT.command().coin(ledger.network()),
                    block.hash());
        } else if (!payments.get().isEmpty()) {
            write(block, payments.get());
        }
    }

    private void write(BlockBook.Entry block, List<CoinbasePayment> payments) {
        if (!ledger.query(Accounting::tracksRestores)) {
            throw new PoolException("the coinbase of block " + block.hash() + " paid miners, which a journal in the"
                    + " format of an older version cannot make up for. Start the pool once with this version (in a"
                    + " cluster, upgrade every node first), then repeat the command");
        }
        long now = ledger.clock().epochMillis();
        if (block.status() != Status.LOST) { // The pool was stopped, or its block tracker has not noticed the loss yet.
            ledger.writeDurably(block.toRecord(now, Status.LOST), "the loss of block " + block.hash());
        }
        ledger.writeDurably(
                ReversalRecord.ofReissue(now, block.hash(), payments, REASON),
                "the coinbase payments of block " + block.hash());
    }
}
