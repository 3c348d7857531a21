package io.otedama.payment.repair;

import static io.otedama.operation.Operation.PAYOUT_IGNORE;

import io.otedama.chain.Hash256;
import io.otedama.internal.Plurals;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.payment.context.PaymentContext;
import io.otedama.payment.context.PaymentLedger;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds confirmed payments that the journal has but the wallet does not, although they spent the wallet's UTXOs. Such a
 * wallet was restored from an old backup and has not found all of its history. It may be missing other payments too, so
 * its history cannot be relied on to detect payments that are missing from the journal. Confined to the payment thread.
 */
final class PaymentsNotInWallet {
    private final PaymentContext context;
    private final PaymentLedger ledger;

    /** Payments that need no further lookup: the wallet has them, another wallet made them, or the operator ignored them. */
    private final Set<Hash256> cleared = new HashSet<>();

    /** Missing payments for which the journal has been searched for a decision. */
    private final Set<Hash256> searched = new HashSet<>();

    PaymentsNotInWallet(PaymentContext context) {
        this.context = context;
        this.ledger = context.ledger();
    }

    /**
     * Returns the missing payments, oldest first.
     *
     * @param listed transactions that the wallet has just listed in its history
     */
    List<Hash256> find(Set<Hash256> listed) {
        Map<Hash256, List<Payment>> confirmed = ledger.lastConfirmed();
        cleared.retainAll(confirmed.keySet());
        List<Hash256> missing = new ArrayList<>();
        confirmed.forEach((txid, payments) -> {
            if (listed.contains(txid) || cleared.contains(txid)) {
                return;
            }
            if (context.isMissing(txid, payments)) {
                missing.add(txid);
            } else {
                cleared.add(txid);
            }
        });
        if (!searched.containsAll(missing)) {
            Set<Hash256> ignored = ledger.history().ignoredIds();
            missing.stream().filter(ignored::contains).forEach(cleared::add);
            searched.addAll(missing);
        }
        missing.removeAll(cleared);
        return missing;
    }

    /** Records the operator's decision to continue although the wallet lacks this payment. */
    void accept(Hash256 txid, String reason) {
        ledger.recordIgnored(txid, reason);
        cleared.add(txid);
    }

    String explain(List<Hash256> missing) {
        return "payouts are on hold: the wallet is missing " + Plurals.count(missing.size(), "confirmed payment")
                + " that spent its coins, starting with " + missing.get(0)
                + ". If it was restored from a backup, rescan it (Bitcoin: keypoolrefill,"
                + " then rescanblockchain). If another wallet made the payment, run "
                + PAYOUT_IGNORE
                        .command(missing.get(0))
                        .with("--reason", "paid-by-another-wallet")
                        .coin(ledger.network());
    }
}
