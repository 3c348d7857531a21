package io.otedama.payment;

import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.payment.PayoutPlan.Batch;
import io.otedama.payment.PayoutPlan.Payee;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The accounts that the current payout run has yet to pay, longest-waiting first. An account that a run does not reach
 * keeps its place in the next. Among those that became due together, the one whose last payment is oldest comes first,
 * which also restores the order after a restart. Confined to the payment thread.
 */
final class PayoutQueue {
    private static final Comparator<Position> LONGEST_WAITING =
            Comparator.comparingLong(Position::run).thenComparingLong(Position::lastPayment);

    private final Map<Integer, Position> positions = new HashMap<>();
    private long run;

    /**
     * The first payee of the newest payment. Ties are broken starting after this account, so that no account is always
     * favoured.
     */
    private int lastServed;

    /**
     * An account's position in the queue.
     *
     * @param run the run in which the account became due
     * @param lastPayment the id of its last payment; 0 if the ledger retains none
     */
    private record Position(long run, long lastPayment) {}

    /**
     * Starts a run.
     *
     * @param due the accounts that the run pays
     * @param recent the payments that the ledger retains, oldest first
     */
    void startRun(Set<Integer> due, List<Payment> recent) {
        run++;
        Map<Integer, Long> lastPayments = new HashMap<>();
        for (Payment payment : recent) {
            payment.outputs().forEach(output -> lastPayments.put(output.account(), payment.id()));
            lastServed = payment.outputs().isEmpty()
                    ? lastServed
                    : payment.outputs().get(0).account();
        }
        positions.keySet().retainAll(due);
        due.forEach(
                account -> positions.putIfAbsent(account, new Position(run, lastPayments.getOrDefault(account, 0L))));
    }

    boolean isEmpty() {
        return positions.isEmpty();
    }

    boolean contains(int account) {
        return positions.containsKey(account);
    }

    /** Whether an earlier run has already left this payee unpaid. */
    boolean isOverdue(Payee payee) {
        return positionOf(payee).run < run;
    }

    /** Orders payees by how long they have waited, longest first. */
    Comparator<Payee> byWait() {
        return Comparator.comparing(this::positionOf, LONGEST_WAITING);
    }

    private Position positionOf(Payee payee) {
        return positions.getOrDefault(payee.account(), lastPosition());
    }

    private Position lastPosition() {
        return new Position(run, Long.MAX_VALUE);
    }

    /** Groups payees into transactions, in the order in which they are to be made. */
    List<Batch> batches(List<Payee> payees, PaymentPlanner planner) {
        List<Payee> ordered = payees.stream()
                .sorted(byWait().thenComparing(payee -> payee.account() <= lastServed)
                        .thenComparingInt(Payee::account))
                .toList();
        return inOrder(planner.batches(ordered));
    }

    /** Orders batches by how long their first payee has waited. Ties keep the planner's order. */
    List<Batch> inOrder(List<Batch> batches) {
        return batches.stream()
                .sorted(Comparator.comparing(batch -> batch.payees().get(0), byWait()))
                .toList();
    }

    /** Removes an account that was paid in full. */
    void remove(int account) {
        positions.remove(account);
    }

    /** Moves an account that was partly paid to the end of the queue. */
    void moveToEnd(int account) {
        positions.put(account, lastPosition());
    }

    void clear() {
        positions.clear();
    }
}
