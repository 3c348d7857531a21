package io.otedama.payment;

import io.otedama.chain.Hash256;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.spi.PaymentStatusRecord.Status;
import io.otedama.spi.TransactionState;
import io.otedama.spi.TxOutPoint;
import io.otedama.spi.Wallet;
import io.otedama.spi.WalletTransaction;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Compares payments that are over with the wallet: once, and again after a reorganisation. One of the pool that left the chain is opened
 * again, and {@link PaymentSettlement} treats it as any other. About one by hand the operator decides. The run's thread.
 */
final class FinalPayments {
    private final PaymentContext context;
    private final Wallet wallet;
    private final PaymentLedger ledger;

    /** Where each was found to be in order, by id. While the highest is in the same block, all are. */
    private final Map<Long, Place> places = new HashMap<>();

    private record Place(Hash256 txid, List<TxOutPoint> inputs, TransactionState state) {}

    FinalPayments(PaymentContext context) {
        this.context = context;
        this.wallet = context.wallet();
        this.ledger = context.ledger();
    }

    /**
     * @return payments by hand that the wallet contradicts, the oldest first
     * @throws PaymentsWaitException when the wallet misses one because it is behind its chain
     */
    List<WrongBooking> look() {
        for (Payment payment : ledger.open()) {
            if (payment.isByHand() && payment.status() == Status.UNDONE) { // a correction broke off: it is found again
                ledger.mark(
                        payment,
                        Status.CONFIRMED,
                        0,
                        PaymentTransactions.newest(payment).txid());
            }
        }
        Map<Hash256, List<Payment>> confirmed = ledger.lastConfirmed();
        places.values().removeIf(place -> !confirmed.containsKey(place.txid));
        Optional<Place> highest = places.values().stream()
                .filter(place -> place.state.height() >= 0)
                .max(Comparator.comparingInt(place -> place.state.height()));
        List<WrongBooking> wrong = lookAtOthers(confirmed);
        if (highest.isPresent() && hasMoved(highest.get())) { // asked last, so that no reorganisation slips between
            places.clear();
            return lookAtOthers(ledger.lastConfirmed());
        }
        return wrong;
    }

    private boolean hasMoved(Place place) {
        TransactionState now = wallet.state(place.txid, place.inputs);
        return now.height() != place.state.height() || !Objects.equals(now.block(), place.state.block());
    }

    /** At those that have no place yet. */
    private List<WrongBooking> lookAtOthers(Map<Hash256, List<Payment>> confirmed) {
        List<WrongBooking> wrong = new ArrayList<>();
        Map<Long, Place> foreign = new HashMap<>();
        confirmed.forEach((txid, payments) -> {
            if (payments.stream().allMatch(payment -> places.containsKey(payment.id()))) {
                return;
            }
            Optional<WalletTransaction> known = wallet.find(txid);
            if (known.isPresent()) {
                look(known.get(), payments).ifPresent(wrong::add);
            } else { // another wallet has sent it: to this one its coins only look spent
                payments.forEach(p -> foreign.put(p.id(), new Place(txid, List.of(), TransactionState.UNKNOWN)));
            }
        });
        if (!foreign.isEmpty() && context.lag().isEmpty()) { // else this one may still find them
            places.putAll(foreign);
        }
        return wrong;
    }

    /**
     * @param payments all that this transaction has confirmed
     */
    private Optional<WrongBooking> look(WalletTransaction transaction, List<Payment> payments) {
        Hash256 txid = transaction.txid();
        TransactionState state = wallet.state(txid, transaction.inputs());
        boolean isInBlock = state.status() == TransactionState.Status.CONFIRMED;
        if (!isInBlock) {
            context.requireWholeHistory();
            if (context.otherBranch().isPresent()) { // the pool's own branch may still have it
                return Optional.empty();
            }
            payments.stream().filter(p -> !p.isByHand()).forEach(p -> ledger.undone(p.id(), txid));
        }
        Optional<WrongBooking> wrong = WrongBooking.find(context, transaction, state, payments);
        if (isInBlock && wrong.isEmpty()) {
            payments.forEach(p -> places.put(p.id(), new Place(txid, transaction.inputs(), state)));
        }
        return wrong;
    }
}
