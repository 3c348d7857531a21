package io.otedama.payment;

import io.otedama.chain.Hash256;
import io.otedama.ledger.PaymentBook.Transaction;
import io.otedama.payment.ObstacleException.PaymentsWaitException;
import io.otedama.spi.TransactionState;
import io.otedama.spi.Wallet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Opens payments again that left the chain after they were final. {@link PaymentSettlement} then treats them as any other: it sends them
 * again, or holds new ones. The run's thread.
 */
final class FinalPayments {
    private final PaymentContext context;
    private final Wallet wallet;
    private final PaymentLedger ledger;

    /** Where each was at the last look. While the highest is in the same block, all are. */
    private final Map<Hash256, TransactionState> places = new HashMap<>();

    FinalPayments(PaymentContext context) {
        this.context = context;
        this.wallet = context.wallet();
        this.ledger = context.ledger();
    }

    /**
     * @throws PaymentsWaitException when the wallet misses one because it is behind its chain
     */
    void reopen() {
        Map<Long, Transaction> confirmed = ledger.lastConfirmed();
        places.keySet()
                .retainAll(confirmed.values().stream().map(Transaction::txid).toList());
        if (hasChainChanged(confirmed)) {
            places.clear();
        }
        confirmed.forEach((id, transaction) -> {
            if (!places.containsKey(transaction.txid())) {
                look(id, transaction);
            }
        });
    }

    private boolean hasChainChanged(Map<Long, Transaction> confirmed) {
        return confirmed.values().stream()
                .filter(transaction -> place(transaction).height() >= 0)
                .max(Comparator.comparingInt(transaction -> place(transaction).height()))
                .filter(highest -> !isSamePlace(place(highest), state(highest)))
                .isPresent();
    }

    private TransactionState place(Transaction transaction) {
        return places.getOrDefault(transaction.txid(), TransactionState.UNKNOWN);
    }

    private static boolean isSamePlace(TransactionState before, TransactionState now) {
        return before.height() == now.height() && Objects.equals(before.block(), now.block());
    }

    private TransactionState state(Transaction transaction) {
        return wallet.state(transaction.txid(), PaymentTransactions.inputs(transaction));
    }

    private void look(long paymentId, Transaction transaction) {
        Hash256 txid = transaction.txid();
        if (wallet.find(txid).isEmpty()) { // another wallet has sent it: to this one its coins only look spent
            places.put(txid, TransactionState.UNKNOWN);
            return;
        }
        TransactionState state = state(transaction);
        if (state.status() == TransactionState.Status.CONFIRMED) {
            places.put(txid, state);
            return;
        }
        context.requireWholeHistory();
        if (context.otherBranch().isEmpty()) { // else the pool's own branch may still have it
            ledger.undone(paymentId, txid);
        }
    }
}
