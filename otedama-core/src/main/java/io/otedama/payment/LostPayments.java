package io.otedama.payment;

import io.otedama.chain.Hash256;
import io.otedama.spi.Wallet.Origin;
import io.otedama.spi.WalletSend;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Recognises this pool's own payments in a journal that was restored by copying files, and so is not marked as restored.
 * Such a payment was built by a pool, at a time when this journal shows no pool running. The first condition excludes the
 * operator's withdrawals, and the second the payments of another pool that shares the wallet. Confined to the payment
 * thread.
 */
final class LostPayments {
    private final PaymentContext context;
    private final PaymentLedger ledger;
    private final long startMillis;
    private final Map<Hash256, Boolean> isLostByTxid = new HashMap<>();

    LostPayments(PaymentContext context) {
        this.context = context;
        this.ledger = context.ledger();
        this.startMillis = context.clock().epochMillis();
    }

    /** Returns the sends that are not lost payments, and so may be withdrawals. */
    List<WalletSend> excludeLost(List<WalletSend> sends) {
        if (sends.isEmpty()) {
            return sends;
        }
        Set<Hash256> explainedIds = ledger.explainedIds();
        long journalStartMillis = ledger.journalStartMillis();
        return sends.stream()
                .filter(send -> send.epochMillis() < journalStartMillis
                        || explainedIds.contains(Withdrawals.noteId(send.txid()))
                        || !isLostByTxid.computeIfAbsent(send.txid(), txid -> isLost(send)))
                .toList();
    }

    private boolean isLost(WalletSend send) {
        return context.wallet().origin(send.txid()) == Origin.POOL && ledger.wasDown(send, startMillis);
    }

    /** Evicts the cached results for all transactions but these. */
    void retain(Set<Hash256> txids) {
        isLostByTxid.keySet().retainAll(txids);
    }
}
