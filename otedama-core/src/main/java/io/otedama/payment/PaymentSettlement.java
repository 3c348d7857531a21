package io.otedama.payment;

import io.otedama.chain.Hash256;
import io.otedama.error.PoolException;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.ledger.PaymentBook.Transaction;
import io.otedama.payment.Obstacle.Found;
import io.otedama.payment.ObstacleException.PaymentsHeldException;
import io.otedama.payment.ObstacleException.PaymentsWaitException;
import io.otedama.payment.PaymentContext.Depth;
import io.otedama.spi.BroadcastResult;
import io.otedama.spi.BroadcastResult.Outcome;
import io.otedama.spi.PaymentStatusRecord.Status;
import io.otedama.spi.TransactionState;
import io.otedama.spi.TxOutPoint;
import io.otedama.spi.Wallet;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Finds out what became of every open payment, and moves it on. A payment is paid when any of its transactions is deep
 * enough; while none is seen, the newest that can still confirm is sent again. The run's thread.
 *
 * <pre>
 *   refused by the node    a dearer version is made; meanwhile the others go on
 *   spent elsewhere        by a transaction that pays the same: another version of it. Else new payments are held
 * </pre>
 */
final class PaymentSettlement {
    private final PaymentContext context;
    private final Wallet wallet;
    private final PaymentLedger ledger;
    private final BroadcastCheck broadcasts;
    private final PaymentVersions versions;
    private final FinalPayments finals;

    /** Newest versions that were offered once more since the start, while an older one waits. */
    private final Set<Hash256> offered = new HashSet<>();

    private final List<Found> troubles = new ArrayList<>();
    private final List<Found> holds = new ArrayList<>();
    private final List<Unsent> unsent = new ArrayList<>();

    PaymentSettlement(PaymentContext context, BroadcastCheck broadcasts) {
        this.context = context;
        this.wallet = context.wallet();
        this.ledger = context.ledger();
        this.broadcasts = broadcasts;
        this.versions = new PaymentVersions(context, broadcasts);
        this.finals = new FinalPayments(context);
    }

    /** A transaction that nobody has. */
    private record Unsent(Payment payment, Transaction transaction) {}

    /**
     * One look at each. Their inputs are locked first, all of them: locks do not outlive the wallet's process.
     *
     * @return what holds new payments, empty when nothing does
     * @throws PoolException when wallet or journal do not answer; nothing is known then, and nothing new may be paid
     */
    Optional<Found> settle() {
        troubles.clear();
        unsent.clear();
        holds.clear();
        finals.look().forEach(wrong -> hold(Obstacle.WRONG_BOOKING, wrong.explain()));
        List<Payment> open = ledger.open();
        Set<TxOutPoint> inputs = PaymentTransactions.inputs(open);
        if (!inputs.isEmpty()) {
            wallet.lock(List.copyOf(inputs));
        }

        open.forEach(payment -> settle(payment, open));
        // only now are all versions known that the operator has made
        unsent.forEach(one -> send(one.payment, one.transaction, open));
        return holds.stream().findFirst();
    }

    FinalPayments finals() {
        return finals;
    }

    /** What keeps single payments from moving on, as of the last look; new ones are made all the same. */
    List<Found> troubles() {
        return List.copyOf(troubles);
    }

    private void trouble(Obstacle obstacle, String detail) {
        troubles.add(obstacle.found(detail));
    }

    private void hold(Obstacle obstacle, String detail) {
        holds.add(obstacle.found(detail));
    }

    private void settle(Payment payment, List<Payment> open) {
        if (payment.isByHand()) {
            trouble(
                    Obstacle.HALF_BOOKED,
                    "payment " + payment.id()
                            + " was made by hand and is booked by half: stop the pool and repeat payout paid "
                            + payment.transactions().get(0).txid());
            return;
        }
        List<TransactionState> states = context.states(payment);
        for (int i = 0; i < states.size(); i++) {
            TransactionState state = states.get(i);
            switch (state.status()) {
                case CONFIRMED -> {
                    confirm(payment, i, state);
                    return;
                }
                case IN_MEMPOOL -> {
                    ledger.mark(
                            payment,
                            Status.BROADCAST,
                            0,
                            payment.transactions().get(i).txid());
                    hurry(payment, states, open);
                    return;
                }
                case UNKNOWN, CONFLICTED -> {
                    // perhaps another one of the payment's
                }
            }
        }
        for (int i = states.size() - 1; i >= 0; i--) {
            if (states.get(i).status() == TransactionState.Status.UNKNOWN) {
                unsent.add(new Unsent(payment, payment.transactions().get(i)));
                return;
            }
        }
        conflict(payment, states);
    }

    /**
     * @param winner place of the version that is in a block
     */
    private void confirm(Payment payment, int winner, TransactionState state) {
        Depth depth = context.depth(state);
        boolean isFinal = depth == Depth.FINAL;
        Hash256 txid = payment.transactions().get(winner).txid();
        ledger.mark(payment, isFinal ? Status.CONFIRMED : Status.BROADCAST, state.confirmations(), txid);
        if (isFinal) {
            unlockUnspent(payment, winner);
        } else if (depth == Depth.OTHER_BRANCH) {
            trouble(
                    Obstacle.OTHER_BRANCH,
                    "payment " + payment.id() + " is not final: " + PaymentContext.explainOtherBranch(state.block()));
        }
    }

    /** Versions that lost may have had coins that the winner did not need. */
    private void unlockUnspent(Payment payment, int winner) {
        Set<TxOutPoint> left = new HashSet<>(PaymentTransactions.inputs(List.of(payment)));
        PaymentTransactions.inputs(payment.transactions().get(winner)).forEach(left::remove);
        if (!left.isEmpty()) {
            wallet.unlock(List.copyOf(left));
        }
    }

    /** One version waits for a block: perhaps a dearer one was never sent, perhaps it is time to make one. */
    private void hurry(Payment payment, List<TransactionState> states, List<Payment> open) {
        Transaction newest = payment.newest();
        boolean waits = states.get(states.size() - 1).status() == TransactionState.Status.IN_MEMPOOL;
        if (!waits && !offered.contains(newest.txid()) && !wallet.isAbandoned(newest.txid())) {
            offer(newest);
        } else if (versions.isRaiseDue(payment)) {
            versions.raiseByItself(payment, open)
                    .ifPresent(why -> trouble(
                            Obstacle.UNCONFIRMED, "payment " + payment.id() + " waits for a block for long; " + why));
        }
    }

    private void offer(Transaction newest) {
        try {
            var unused = broadcasts.open().send(newest.raw(), newest.txid());
            offered.add(newest.txid());
        } catch (PaymentsHeldException | PaymentsWaitException e) {
            // the older one does as well
        }
    }

    private void send(Payment payment, Transaction transaction, List<Payment> open) {
        BroadcastResult result;
        try {
            if (context.hasAbandonedVersion(payment)) {
                broadcasts.check(); // perhaps it was paid by hand, and the wallet tells how
                hold(Obstacle.ABANDONED, explainAbandoned(payment));
                return;
            }
            result = broadcasts.open().send(transaction.raw(), transaction.txid());
        } catch (PaymentsHeldException e) {
            String given = context.hasAbandonedVersion(payment) ? explainAbandoned(payment) + "; " : "";
            hold(e.obstacle(), given + e.getMessage());
            return;
        }
        if (result.isSuccess()) {
            ledger.mark(payment, Status.BROADCAST, 0, transaction.txid());
        } else if (result.outcome() == Outcome.CONFLICT) {
            conflict(payment, context.states(payment));
        } else {
            versions.raiseByItself(payment, open)
                    .ifPresent(why -> trouble(
                            Obstacle.UNCONFIRMED,
                            "payment " + payment.id() + ", transaction " + transaction.txid()
                                    + ", is refused by the node: " + result.reason() + "; " + why));
        }
    }

    private String explainAbandoned(Payment payment) {
        List<Hash256> left = context.versionsToAbandon(payment);
        String first = left.isEmpty() ? "" : " To give it up, first " + PaymentContext.abandonAdvice(left) + ".";
        return "payouts are on hold: payment " + payment.id() + " (transaction "
                + payment.newest().txid()
                + ") was abandoned in the wallet and will not be rebroadcast." + first
                + " If you paid its miners manually, run `payout book TXID`. Otherwise `payout cancel " + payment.id()
                + "` returns the amounts to their balances, and `payout raise " + payment.id() + "` sends it again";
    }

    private void conflict(Payment payment, List<TransactionState> states) {
        Optional<Hash256> rival = foreign(payment, states);
        if (rival.isEmpty() && states.stream().anyMatch(s -> s.conflict() != null)) {
            hold(Obstacle.WALLET_BUSY, "payment " + payment.id() + " is between two of its own transactions");
            return;
        }
        boolean isAdopted = rival.isPresent() && versions.adopt(payment, rival.get()); // the next look follows it
        if (!isAdopted) {
            ledger.mark(payment, Status.CONFLICTED, 0, payment.newest().txid());
            holds.add(explain(payment, states, rival));
        }
    }

    private Found explain(Payment payment, List<TransactionState> states, Optional<Hash256> rival) {
        Transaction newest = payment.newest();
        if (rival.isEmpty() && !wallet.owns(PaymentTransactions.inputs(newest))) {
            return Obstacle.OTHER_WALLET.found(
                    "payment " + payment.id() + " was made out of another wallet, and this one cannot tell"
                            + " what became of it: name the wallet of before until the payment is final, then this one again");
        }
        int depth =
                states.stream().mapToInt(TransactionState::confirmations).max().orElse(0);
        if (rival.isEmpty() && depth > 0) {
            return Obstacle.COIN_GONE.found("a coin of payment " + payment.id() + ", transaction " + newest.txid()
                    + ", no longer exists: a reorganisation took what paid it out of the chain, " + depth
                    + " blocks ago. With " + context.policy().confirmations() + " blocks payout cancel "
                    + payment.id()
                    + " owes its miners their amounts again");
        }
        String by = rival.map(t -> " by " + t).orElse("");
        boolean pays = rival.isPresent() && context.paidBy(payment, rival.get()) > 0;
        String remedy = pays
                ? "that pays some of the same payees; book it when it is "
                        + context.policy().confirmations() + " deep, or cancel the payment if it is booked already"
                : "find out who has the wallet's keys, then cancel the payment";
        return Obstacle.SPENT_ELSEWHERE.found("a coin of payment " + payment.id() + ", transaction " + newest.txid()
                + ", was spent elsewhere" + by + "; " + remedy);
    }

    private static Optional<Hash256> foreign(Payment payment, List<TransactionState> states) {
        return states.stream()
                .map(TransactionState::conflict)
                .filter(Objects::nonNull)
                .filter(txid -> !PaymentTransactions.has(payment, txid))
                .findFirst();
    }

    /**
     * Makes a dearer version of a payment that waits, whatever was tried before.
     *
     * @throws PoolException when it is in a block already, or that is not possible
     */
    void raise(long paymentId) {
        Payment payment = ledger.open(paymentId);
        for (TransactionState state : context.states(payment)) {
            if (state.status() == TransactionState.Status.CONFIRMED) {
                throw new PoolException("payment " + paymentId + " is in a block already");
            }
        }
        versions.raise(payment, ledger.open());
    }
}
