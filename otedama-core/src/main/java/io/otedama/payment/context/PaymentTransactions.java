package io.otedama.payment.context;

import io.otedama.chain.Hash256;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.ledger.PaymentBook.Transaction;
import io.otedama.spi.TxOutPoint;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Static helpers for the transactions of a payment and their inputs. */
public final class PaymentTransactions {
    /** The number of versions after which automatic bumping stops. */
    public static final int MAX_VERSIONS = 5;

    private PaymentTransactions() {}

    public static List<TxOutPoint> inputs(Transaction transaction) {
        return transaction.inputs().stream()
                .map(i -> new TxOutPoint(i.txid(), i.index()))
                .toList();
    }

    /** Returns every UTXO that any version of these payments spends. */
    public static Set<TxOutPoint> inputs(List<Payment> payments) {
        return payments.stream()
                .flatMap(p -> p.transactions().stream())
                .flatMap(t -> inputs(t).stream())
                .collect(Collectors.toSet());
    }

    /**
     * Returns the inputs of one version of these payments; empty for a manual payment, whose transaction the journal
     * does not have.
     */
    public static List<TxOutPoint> inputs(List<Payment> payments, Hash256 txid) {
        return payments.stream()
                .flatMap(p -> p.transactions().stream())
                .filter(t -> t.txid().equals(txid))
                .flatMap(t -> inputs(t).stream())
                .toList();
    }

    public static boolean hasVersion(Payment payment, Hash256 txid) {
        return payment.transactions().stream().anyMatch(t -> t.txid().equals(txid));
    }

    /** Whether a transaction with these inputs conflicts with every version of the payment. */
    public static boolean conflictsWithAllVersions(List<TxOutPoint> spent, Payment payment) {
        return payment.transactions().stream().allMatch(t -> inputs(t).stream().anyMatch(spent::contains));
    }
}
