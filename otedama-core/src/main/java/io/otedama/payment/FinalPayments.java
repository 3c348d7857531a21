package io.otedama.payment;

import io.otedama.chain.Amount;
import io.otedama.chain.Hash256;
import io.otedama.error.PoolException;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.spi.PaymentIntentRecord.Output;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.PaymentStatusRecord.Status;
import io.otedama.spi.TransactionState;
import io.otedama.spi.TxOutPoint;
import io.otedama.spi.Wallet;
import io.otedama.spi.WalletTransaction;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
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

    /** Where the wallet has a transaction. */
    record Place(Hash256 txid, List<TxOutPoint> inputs, TransactionState state) {
        boolean isGone() {
            return state.status() == TransactionState.Status.UNKNOWN
                    || state.status() == TransactionState.Status.CONFLICTED;
        }
    }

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
                Hash256 txid = payment.newest().txid();
                ledger.mark(payment, Status.CONFIRMED, 0, txid);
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
            } else if (isLostWithTheWallet(txid, payments)) {
                reopen(txid, payments);
            } else { // another wallet has sent it: to this one its coins only look spent
                payments.forEach(p -> foreign.put(p.id(), new Place(txid, List.of(), TransactionState.UNKNOWN)));
            }
        });
        if (!foreign.isEmpty() && context.lag().isEmpty()) { // else this one may still find them
            places.putAll(foreign);
        }
        return wrong;
    }

    /** Whether a payment left the chain in a reorganisation that a restored wallet knows nothing about. */
    private boolean isLostWithTheWallet(Hash256 txid, List<Payment> payments) {
        if (!context.isMissing(txid, payments)) {
            return false;
        }
        TransactionState state = wallet.state(txid, PaymentTransactions.inputs(payments, txid));
        return switch (state.status()) {
            case UNKNOWN, IN_MEMPOOL -> true;
            case CONFLICTED -> state.conflict() != null; // otherwise it may have spent its inputs itself
            case CONFIRMED -> false;
        };
    }

    /**
     * Reopens the pool's own payments of a transaction that has left the wallet's chain.
     *
     * @return false if the wallet is on another branch, so that the pool's chain may still have the transaction
     */
    private boolean reopen(Hash256 txid, List<Payment> payments) {
        context.requireWholeHistory();
        if (context.otherBranch().isPresent()) {
            return false;
        }
        payments.stream().filter(p -> !p.isByHand()).forEach(p -> ledger.undone(p.id(), txid));
        return true;
    }

    /**
     * @param payments all that this transaction has confirmed
     */
    private Optional<WrongBooking> look(WalletTransaction transaction, List<Payment> payments) {
        Hash256 txid = transaction.txid();
        TransactionState state = wallet.state(txid, transaction.inputs());
        Place place = new Place(txid, transaction.inputs(), state);
        boolean isInBlock = state.status() == TransactionState.Status.CONFIRMED;
        if (!isInBlock && !reopen(txid, payments)) {
            return Optional.empty();
        }
        Optional<WrongBooking> wrong = wrongBooking(transaction, place, payments);
        if (isInBlock && wrong.isEmpty()) {
            payments.forEach(p -> places.put(p.id(), place));
        }
        return wrong;
    }

    /**
     * @param payments all that this transaction has confirmed, by hand or not
     */
    private Optional<WrongBooking> wrongBooking(WalletTransaction transaction, Place place, List<Payment> payments) {
        List<Payment> byHand = payments.stream().filter(Payment::isByHand).toList();
        if (byHand.isEmpty()) {
            return Optional.empty();
        }
        if (place.isGone()) {
            Map<Payment, List<Output>> all = new LinkedHashMap<>();
            byHand.forEach(payment -> all.put(payment, List.of()));
            String rival = place.state.conflict() == null ? "" : ": " + place.state.conflict() + " has spent its coin";
            return Optional.of(new WrongBooking(place, all, "is not in the chain, and waits in no node" + rival));
        }
        if (compare(place, transaction.fee(), payments, byScript(transaction.outputs()))
                .isEmpty()) {
            return Optional.empty();
        }
        // what leaves Litecoin's extension block is no output of the transaction: only the wallet's history has it
        Map<ByteBuffer, Long> paid = byScript(transaction.outputs());
        byScript(wallet.sentBy(transaction.txid())).forEach((script, units) -> paid.merge(script, units, Math::max));
        return compare(place, transaction.fee(), payments, paid);
    }

    private static Map<ByteBuffer, Long> byScript(List<PaymentOutput> outputs) {
        Map<ByteBuffer, Long> paid = new HashMap<>();
        outputs.forEach(output -> paid.merge(ByteBuffer.wrap(output.script()), output.amount(), Math::addExact));
        return paid;
    }

    /**
     * Miners that all got something may lack the fee together: wallets offer to take it from the amounts.
     *
     * @param left base units by script; each payment takes its part, those of a wallet first
     */
    private Optional<WrongBooking> compare(Place place, long fee, List<Payment> payments, Map<ByteBuffer, Long> left) {
        Map<Payment, List<Output>> wrong = new LinkedHashMap<>();
        Map<Integer, Long> lacking = new LinkedHashMap<>();
        boolean areAllPaid = true;
        for (Payment payment : payments.stream()
                .sorted(Comparator.comparing(Payment::isByHand))
                .toList()) {
            List<Output> right = take(payment, ledger.scripts(payment), left);
            if (payment.isByHand() && !right.equals(payment.outputs())) {
                wrong.put(payment, right);
                payment.outputs().forEach(output -> lacking.merge(output.account(), output.sent(), Math::addExact));
                right.forEach(output -> lacking.merge(output.account(), -output.sent(), Math::addExact));
                areAllPaid &= right.size() == payment.outputs().size();
            }
        }
        lacking.values().removeIf(units -> units == 0);
        long all = lacking.values().stream().mapToLong(Long::longValue).sum();
        if (wrong.isEmpty() || (areAllPaid && all <= fee)) {
            return Optional.empty();
        }
        String problem =
                "pays " + lacking.size() + " miners " + Amount.toCoins(all) + " less than was booked, the first is "
                        + ledger.name(lacking.keySet().iterator().next());
        return Optional.of(new WrongBooking(place, wrong, problem));
    }

    /** Its outputs as far as they were paid. An account whose name is no address cannot be compared, and counts as paid. */
    private static List<Output> take(Payment payment, List<byte[]> scripts, Map<ByteBuffer, Long> left) {
        List<Output> right = new ArrayList<>();
        for (int i = 0; i < scripts.size(); i++) {
            Output booked = payment.outputs().get(i);
            ByteBuffer script = ByteBuffer.wrap(scripts.get(i));
            long paid = script.hasRemaining() ? Math.min(booked.sent(), left.getOrDefault(script, 0L)) : booked.sent();
            left.merge(script, -paid, Math::addExact);
            if (paid > 0) {
                right.add(new Output(booked.account(), paid, paid));
            }
        }
        return right;
    }

    /**
     * Takes the wrong payments back, and books what they did pay.
     *
     * @throws PoolException when the transaction is gone, and may come back
     */
    void correct(WrongBooking booking) {
        Place place = booking.place;
        if (place.isGone() && !context.isDead(place.state, place.inputs, wallet.isAbandoned(place.txid))) {
            throw new PoolException("transaction " + place.txid
                    + " may still confirm: send it again, or tell the daemon abandontransaction; if its coin"
                    + " is spent or gone, wait until that is "
                    + context.policy().confirmations() + " deep");
        }
        booking.wrong.forEach((payment, right) -> {
            ledger.mark(payment.id(), Status.UNDONE, 0, place.txid);
            ledger.mark(payment, Status.CANCELLED, 0, place.txid);
            // after a kill just here, the wallet names the transaction as one that is not booked
            if (!right.isEmpty()) {
                ledger.paidByHand(place.txid, right);
            }
        });
    }

    /**
     * A transaction that was booked by hand for more than it gives miners: the order had wrong amounts, or the transaction left the chain.
     *
     * @param wrong payments by hand, each with the outputs that it should have
     * @param problem what is wrong, for the operator
     */
    record WrongBooking(Place place, Map<Payment, List<Output>> wrong, String problem) {
        Hash256 txid() {
            return place.txid;
        }

        /** Why nothing is paid, and what ends it. */
        String explain() {
            return "transaction " + txid() + " was booked with payout paid, but " + problem
                    + ". Nothing is paid until you decide: payout book and its id owes the miners again what they did not get;"
                    + " payout ignore says that they got it in another way";
        }
    }
}
