package io.otedama.payment;

import io.otedama.chain.Hash256;
import io.otedama.internal.RecentMap;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.payment.ObstacleException.PaymentsWaitException;
import io.otedama.spi.TransactionState;
import io.otedama.spi.TxOutPoint;
import io.otedama.spi.Wallet.Origin;
import io.otedama.spi.WalletTransaction;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Keeps the payees of a cancelled payment from being paid twice. Other nodes, or a restored wallet, may still have its
 * transaction and broadcast it. The next payment therefore spends its inputs, so that at most one of the two can
 * confirm. A further payment would not conflict with it, and has to wait until that one is final.
 *
 * <p>The cancelled transactions come from the journal and from the wallet, because a restored or pruned journal may
 * lack them. Confined to the payment thread.
 */
final class CancelledPayments {
    /** Enough for every version of the maximum number of open payments. */
    private static final int MAX_TRANSACTIONS = PaymentMaker.MAX_OPEN * PaymentVersions.MAX_VERSIONS;

    /**
     * One shared input is enough for a conflict. All the inputs of several payments might not fit into one transaction.
     */
    private static final int MAX_INPUTS_PER_TRANSACTION = 10;

    private final PaymentContext context;

    /** The inputs of each cancelled transaction that may still confirm. */
    private final Map<Hash256, List<TxOutPoint>> pending = RecentMap.byAge(MAX_TRANSACTIONS);

    /** Transactions that need no further check, although the wallet may still list them as abandoned. */
    private final Set<Hash256> settled = RecentMap.set(MAX_TRANSACTIONS);

    private boolean isJournalRead;

    CancelledPayments(PaymentContext context) {
        this.context = context;
    }

    void add(Payment cancelled) {
        if (!cancelled.isByHand()) {
            cancelled
                    .transactions()
                    .forEach(version -> pending.put(version.txid(), PaymentTransactions.inputs(version)));
        }
    }

    /**
     * Returns the UTXOs that the next payment must spend. The first call scans the journal.
     *
     * @param open the open payments
     * @throws PaymentsWaitException while a cancelled transaction could confirm in place of the one that spent its input
     */
    Set<TxOutPoint> inputsToSpend(List<Payment> open) {
        load();
        // A new payment may be identical to the cancelled transaction, and an open one may have abandoned versions.
        open.forEach(payment -> payment.transactions().forEach(version -> pending.remove(version.txid())));
        Set<TxOutPoint> spentByOpen = PaymentTransactions.inputs(open);
        Set<TxOutPoint> toSpend = new HashSet<>();
        for (Hash256 txid : List.copyOf(pending.keySet())) {
            List<TxOutPoint> inputs = pending.getOrDefault(txid, List.of());
            TransactionState state = context.wallet().state(txid, inputs);
            if (state.status() == TransactionState.Status.CONFIRMED || context.canNeverConfirm(state, inputs, false)) {
                pending.remove(txid);
                settled.add(txid);
            } else if (state.conflict() != null || !Collections.disjoint(inputs, spentByOpen)) {
                throw new PaymentsWaitException(
                        Obstacle.WALLET_BUSY,
                        "the cancelled transaction " + txid + " could still confirm and pay its miners twice; payouts"
                                + " resume when the transaction that spends its input is final");
            } else {
                inputs.stream().limit(MAX_INPUTS_PER_TRANSACTION).forEach(toSpend::add);
            }
        }
        return toSpend;
    }

    private void load() {
        if (!isJournalRead) {
            pending.putAll(context.ledger().history().cancelledTransactions());
            isJournalRead = true;
        }
        for (WalletTransaction abandoned : context.wallet().abandoned()) {
            Hash256 txid = abandoned.txid();
            if (!pending.containsKey(txid) && !settled.contains(txid) && paysMiners(abandoned)) {
                pending.put(txid, abandoned.inputs());
            }
        }
    }

    /** A restored ledger may know none of the payees of the pool's own payment. */
    private boolean paysMiners(WalletTransaction transaction) {
        return context.ledger().minerScripts().hasOwner(transaction.outputs())
                || context.wallet().origin(transaction.txid()) == Origin.POOL;
    }
}
