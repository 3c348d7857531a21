package io.otedama.payment;

import io.otedama.chain.Amount;
import io.otedama.chain.Hash256;
import io.otedama.error.PoolException;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.spi.PaymentIntentRecord.Output;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.PaymentStatusRecord.Status;
import io.otedama.spi.TransactionState;
import io.otedama.spi.WalletTransaction;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A transaction that was booked by hand for more than it gives miners: the order had wrong amounts, or the transaction left the chain.
 * The run's thread.
 *
 * @param wrong payments by hand, each with the outputs that it should have
 * @param problem what is wrong, for the operator
 */
record WrongBooking(
        WalletTransaction transaction, TransactionState state, Map<Payment, List<Output>> wrong, String problem) {
    /**
     * @param payments all that this transaction has confirmed, by hand or not
     */
    static Optional<WrongBooking> find(
            PaymentContext context, WalletTransaction transaction, TransactionState state, List<Payment> payments) {
        List<Payment> byHand = payments.stream().filter(Payment::isByHand).toList();
        if (byHand.isEmpty()) {
            return Optional.empty();
        }
        if (isGone(state)) {
            Map<Payment, List<Output>> all = new LinkedHashMap<>();
            byHand.forEach(payment -> all.put(payment, List.of()));
            String rival = state.conflict() == null ? "" : ": " + state.conflict() + " has spent its coin";
            return Optional.of(
                    new WrongBooking(transaction, state, all, "is not in the chain, and waits in no node" + rival));
        }
        PaymentLedger ledger = context.ledger();
        if (compare(ledger, transaction, state, payments, byScript(transaction.outputs()))
                .isEmpty()) {
            return Optional.empty();
        }
        // what leaves Litecoin's extension block is no output of the transaction: only the wallet's history has it
        Map<ByteBuffer, Long> paid = byScript(transaction.outputs());
        byScript(context.sentBy(transaction.txid())).forEach((script, units) -> paid.merge(script, units, Math::max));
        return compare(ledger, transaction, state, payments, paid);
    }

    private static boolean isGone(TransactionState state) {
        return state.status() == TransactionState.Status.UNKNOWN
                || state.status() == TransactionState.Status.CONFLICTED;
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
    private static Optional<WrongBooking> compare(
            PaymentLedger ledger,
            WalletTransaction transaction,
            TransactionState state,
            List<Payment> payments,
            Map<ByteBuffer, Long> left) {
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
        if (wrong.isEmpty() || (areAllPaid && all <= transaction.fee())) {
            return Optional.empty();
        }
        return Optional.of(new WrongBooking(
                transaction,
                state,
                wrong,
                "pays " + lacking.size() + " miners " + Amount.toCoins(all) + " less than was booked, the first is "
                        + ledger.name(lacking.keySet().iterator().next())));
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

    Hash256 txid() {
        return transaction.txid();
    }

    /** Why nothing is paid, and what ends it. */
    String explain() {
        return "transaction " + txid() + " was booked with payout paid, but " + problem
                + ". Nothing is paid until you decide: payout book and its id owes the miners again what they did not get;"
                + " payout ignore says that they got it in another way";
    }

    /**
     * Takes the wrong payments back, and books what they did pay.
     *
     * @throws PoolException when the transaction is gone, and may come back
     */
    void correct(PaymentContext context) {
        if (isGone(state)
                && !context.isDead(state, transaction.inputs(), context.wallet().isAbandoned(txid()))) {
            throw new PoolException("transaction " + txid()
                    + " may still confirm: send it again, or tell the daemon abandontransaction; if its coin"
                    + " is spent or gone, wait until that is "
                    + context.policy().confirmations() + " deep");
        }
        PaymentLedger ledger = context.ledger();
        wrong.forEach((payment, right) -> {
            ledger.mark(payment.id(), Status.UNDONE, 0, txid());
            ledger.mark(payment, Status.CANCELLED, 0, txid());
            if (!right
                    .isEmpty()) { // after a kill just here, the wallet names the transaction as one that is not booked
                ledger.paidByHand(txid(), right);
            }
        });
    }
}
