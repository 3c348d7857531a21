package io.otedama.payment;

import io.otedama.accounting.Earnings;
import io.otedama.chain.Hash256;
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
final class LostReceipts {
    private final PaymentContext context;
    private final PaymentLedger ledger;
    private final Set<Hash256> accepted = new HashSet<>();
    private boolean hasReadDecisions;

    /** The number of receipts, in recording order, that are known to be in the chain as long as {@link #highest} is. */
    private int verified;

    private @Nullable Hash256 highest;
    private int highestHeight;

    LostReceipts(PaymentContext context) {
        this.context = context;
        this.ledger = context.ledger();
    }

    /** Returns the lost receipts that await a decision. */
    List<WalletReceipt> find() {
        List<Earnings.Receipt> all = ledger.ask(books -> books.earnings().receipts());
        if (highest != null && context.isOrphaned(highest, highestHeight)) {
            verified = 0;
            highest = null;
        }
        List<WalletReceipt> lost = new ArrayList<>();
        for (int i = verified; i < all.size(); i++) {
            WalletReceipt receipt = all.get(i).paid();
            if (!isInChain(receipt) && !isAccepted(receipt.txid())) {
                lost.add(receipt);
            }
            verified = lost.isEmpty() ? i + 1 : verified;
        }
        return lost;
    }

    private boolean isInChain(WalletReceipt receipt) {
        if (!context.isOrphaned(receipt.block(), receipt.height())) {
            onConfirmed(receipt.block(), receipt.height());
            return true;
        }
        TransactionState now = context.wallet().state(receipt.txid(), List.of());
        if (now.status() != TransactionState.Status.CONFIRMED || context.depth(now) != PaymentContext.Depth.FINAL) {
            return false;
        }
        onConfirmed(Objects.requireNonNull(now.block()), now.height());
        return true;
    }

    private void onConfirmed(Hash256 block, int height) {
        if (highest == null || height > highestHeight) {
            highest = block;
            highestHeight = height;
        }
    }

    private boolean isAccepted(Hash256 txid) {
        if (!hasReadDecisions) {
            accepted.addAll(ledger.explainedIds());
            accepted.addAll(ledger.ignoredIds());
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
            ledger.ignored(txid, reason);
            accepted.add(txid);
        }
        return chosen;
    }

    static String explain(List<WalletReceipt> lost) {
        WalletReceipt first = lost.get(0);
        return "payouts are on hold: a reorganisation removed " + lost.size()
                + " booked upstream payment(s), starting with " + first.txid() + " of " + first.amount()
                + " base units. Payouts resume when it is confirmed again; `payout ignore TXID` pays the miners at the"
                + " pool's expense";
    }
}
