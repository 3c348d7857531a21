package io.otedama.payment.repair;

import static io.otedama.operation.Operation.PAYOUT_IGNORE;

import io.otedama.accounting.Earnings;
import io.otedama.chain.CoinUnit;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.internal.Plurals;
import io.otedama.payment.context.PaymentContext;
import io.otedama.payment.context.PaymentLedger;
import io.otedama.spi.TransactionState;
import io.otedama.spi.WalletReceipt;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds upstream payments that a reorganisation removed from the chain after they were recorded. Payouts are held until
 * such a transaction is final again, or the operator accepts the loss. Confined to the payment thread.
 */
final class ReceiptsNotInChain {
    private final PaymentContext context;
    private final PaymentLedger ledger;
    private final Set<Hash256> accepted = new HashSet<>();
    private boolean hasReadDecisions;

    /** The number of receipts, in recording order, that are known to be in the chain as long as {@link #highestBlock} is. */
    private int verifiedCount;

    private @Nullable Hash256 highestBlock;
    private int highestHeight;

    ReceiptsNotInChain(PaymentContext context) {
        this.context = context;
        this.ledger = context.ledger();
    }

    /** Returns the lost receipts that await a decision. */
    List<WalletReceipt> find() {
        List<Earnings.Receipt> receipts =
                ledger.query(accounting -> accounting.earnings().receipts());
        if (highestBlock != null && context.isOrphaned(highestBlock, highestHeight)) {
            verifiedCount = 0;
            highestBlock = null;
        }
        List<WalletReceipt> lost = new ArrayList<>();
        for (int i = verifiedCount; i < receipts.size(); i++) {
            WalletReceipt receipt = receipts.get(i).paid();
            if (!isInChain(receipt) && !isAccepted(receipt.txid())) {
                lost.add(receipt);
            }
            verifiedCount = lost.isEmpty() ? i + 1 : verifiedCount;
        }
        return lost;
    }

    private boolean isInChain(WalletReceipt receipt) {
        if (!context.isOrphaned(receipt.block(), receipt.height())) {
            onConfirmed(receipt.block(), receipt.height());
            return true;
        }
        TransactionState state = context.wallet().state(receipt.txid(), List.of());
        if (state.status() != TransactionState.Status.CONFIRMED || context.depth(state) != PaymentContext.Depth.FINAL) {
            return false;
        }
        onConfirmed(Objects.requireNonNull(state.block()), state.height());
        return true;
    }

    private void onConfirmed(Hash256 block, int height) {
        if (highestBlock == null || height > highestHeight) {
            highestBlock = block;
            highestHeight = height;
        }
    }

    private boolean isAccepted(Hash256 txid) {
        if (!hasReadDecisions) {
            accepted.addAll(ledger.explainedIds());
            accepted.addAll(ledger.history().ignoredIds());
            hasReadDecisions = true;
        }
        return accepted.contains(txid);
    }

    /**
     * Records the decision to pay the miners anyway. Applies to those of the ids that are lost receipts, and returns
     * them.
     */
    List<Hash256> accept(List<Hash256> ids, String reason) {
        List<Hash256> chosen = find().stream()
                .map(WalletReceipt::txid)
                .filter(ids::contains)
                .distinct()
                .toList();
        for (Hash256 txid : chosen) {
            ledger.recordIgnored(txid, reason);
            accepted.add(txid);
        }
        return chosen;
    }

    String explain(List<WalletReceipt> lost) {
        Network chain = ledger.network();
        WalletReceipt first = lost.get(0);
        return "payouts are on hold: a reorganisation removed " + Plurals.count(lost.size(), "booked upstream payment")
                + ", starting with " + first.txid() + " of "
                + CoinUnit.of(chain).format(first.amount(), chain.rules().ticker())
                + ". Payouts resume when it is confirmed again; "
                + PAYOUT_IGNORE
                        .command(first.txid())
                        .with("--reason", "lost-upstream-payment")
                        .coin(ledger.network()) + " pays the miners at the pool's expense";
    }
}
