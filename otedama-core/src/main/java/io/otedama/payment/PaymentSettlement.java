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
import java.util.stream.IntStream;

/**
 * Tracks open payments until they are final. A payment can have several versions: its original transaction and any
 * fee-bumped replacements. It is final when one of them has enough confirmations. While none is in the chain or the
 * mempool, the newest that can still confirm is rebroadcast, and its fee is bumped if the node rejects it.
 *
 * <p>A conflicting transaction that pays the same outputs is adopted as another version; any other conflict puts new
 * payments on hold. Confined to the payment thread.
 */
final class PaymentSettlement {
    private final PaymentContext context;
    private final Wallet wallet;
    private final PaymentLedger ledger;
    private final BroadcastCheck broadcasts;
    private final PaymentVersions versions;
    private final FinalPayments finals;

    /** Replacements that this process has rebroadcast while an older version was in the mempool. */
    private final Set<Hash256> offered = new HashSet<>();

    private final List<Found> problems = new ArrayList<>();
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

    /** A transaction that is in neither the chain nor the mempool. */
    private record Unsent(Payment payment, Transaction transaction) {}

    /**
     * Checks every open payment once. It locks their inputs first, because the daemon loses its locks on restart.
     *
     * @return the obstacle that puts new payments on hold, if any
     * @throws PoolException if the wallet or the journal does not respond; no new payment may be made then
     */
    Optional<Found> settle() {
        problems.clear();
        unsent.clear();
        holds.clear();
        finals.look().forEach(wrong -> hold(Obstacle.WRONG_BOOKING, wrong.explain()));
        List<Payment> open = ledger.open();
        Set<TxOutPoint> inputs = PaymentTransactions.inputs(open);
        if (!inputs.isEmpty()) {
            wallet.lock(List.copyOf(inputs));
        }

        open.forEach(payment -> settle(payment, open));
        // Rebroadcast last, once every replacement that the operator made has been adopted.
        unsent.forEach(one -> send(one.payment, one.transaction, open));
        return holds.stream().findFirst();
    }

    FinalPayments finals() {
        return finals;
    }

    /** Returns the problems of individual payments in the last check. They do not put new payments on hold. */
    List<Found> problems() {
        return List.copyOf(problems);
    }

    private void problem(Obstacle obstacle, String detail) {
        problems.add(obstacle.found(detail));
    }

    private void hold(Obstacle obstacle, String detail) {
        holds.add(obstacle.found(detail));
    }

    private void settle(Payment payment, List<Payment> open) {
        if (payment.isByHand()) {
            problem(
                    Obstacle.HALF_BOOKED,
                    "booking of manual payment " + payment.id()
                            + " was interrupted; repeat `payout paid "
                            + payment.transactions().get(0).txid() + "`");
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
                    // Another version may be in the chain or the mempool.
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
     * Handles a payment that is in a block.
     *
     * @param winner the index of the version that is in the block
     */
    private void confirm(Payment payment, int winner, TransactionState state) {
        Depth depth = context.depth(state);
        boolean isFinal = depth == Depth.FINAL;
        Hash256 txid = payment.transactions().get(winner).txid();
        if (isFinal) {
            unlockUnspent(payment, winner); // Unlock first, because no later round would do it after a crash.
        }
        ledger.mark(payment, isFinal ? Status.CONFIRMED : Status.BROADCAST, state.confirmations(), txid);
        if (depth == Depth.OTHER_BRANCH) {
            problem(
                    Obstacle.OTHER_BRANCH,
                    "payment " + payment.id() + " is not final: " + PaymentContext.explainOtherBranch(state.block()));
        }
    }

    /** Unlocks the inputs that only the losing versions spent. */
    private void unlockUnspent(Payment payment, int winner) {
        Set<TxOutPoint> left = new HashSet<>(PaymentTransactions.inputs(List.of(payment)));
        PaymentTransactions.inputs(payment.transactions().get(winner)).forEach(left::remove);
        if (!left.isEmpty()) {
            wallet.unlock(List.copyOf(left));
        }
    }

    /**
     * Speeds up a payment in the mempool: broadcasts a replacement that was journaled but never sent, or bumps the fee
     * when that is due.
     */
    private void hurry(Payment payment, List<TransactionState> states, List<Payment> open) {
        Transaction newest = payment.newest();
        boolean waits = states.get(states.size() - 1).status() == TransactionState.Status.IN_MEMPOOL;
        Optional<String> stuck = whyStuck(payment, states);
        if (stuck.isPresent()) {
            problem(Obstacle.STUCK, "payment " + payment.id() + " is stuck: " + stuck.get());
        } else if (!waits && !offered.contains(newest.txid()) && !wallet.isAbandoned(newest.txid())) {
            offer(newest);
        } else if (versions.isRaiseDue(payment)) {
            versions.raiseByItself(payment, open)
                    .ifPresent(why -> problem(
                            Obstacle.UNCONFIRMED,
                            "payment " + payment.id() + " has been unconfirmed for a long time; " + why));
        }
    }

    private Optional<String> whyStuck(Payment payment, List<TransactionState> states) {
        return IntStream.range(0, states.size())
                .filter(i -> states.get(i).status() == TransactionState.Status.IN_MEMPOOL)
                .mapToObj(i -> wallet.whyStuck(payment.transactions().get(i).txid()))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private void offer(Transaction newest) {
        try {
            var unused = broadcasts.openForPending().send(newest.raw(), newest.txid());
            offered.add(newest.txid());
        } catch (PaymentsHeldException | PaymentsWaitException e) {
            // No harm is done: the older version in the mempool pays the same miners.
        }
    }

    private void send(Payment payment, Transaction transaction, List<Payment> open) {
        BroadcastResult result;
        try {
            BroadcastCheck.Pass pass = broadcasts.openForPending(); // also reveals a manual payment that replaced it
            if (context.hasAbandonedVersion(payment)) {
                hold(Obstacle.ABANDONED, explainAbandoned(payment));
                return;
            }
            result = pass.send(transaction.raw(), transaction.txid());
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
                    .ifPresent(why -> problem(
                            Obstacle.UNCONFIRMED,
                            "payment " + payment.id() + " (transaction " + transaction.txid()
                                    + ") is refused by the node: " + result.reason() + "; " + why));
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
            hold(
                    Obstacle.WALLET_BUSY,
                    "payment " + payment.id()
                            + " is being replaced by another of its versions; payouts resume after the next check");
            return;
        }
        // An adopted version is tracked from the next round.
        boolean isAdopted = rival.isPresent() && versions.adopt(payment, rival.get());
        if (!isAdopted) {
            ledger.mark(payment, Status.CONFLICTED, 0, payment.newest().txid());
            holds.add(explain(payment, states, rival));
        }
    }

    private Found explain(Payment payment, List<TransactionState> states, Optional<Hash256> rival) {
        Transaction newest = payment.newest();
        if (rival.isEmpty() && !wallet.owns(PaymentTransactions.inputs(newest))) {
            return Obstacle.OTHER_WALLET.found("payment " + payment.id()
                    + " was made from another wallet, and this one cannot track it; configure the previous wallet"
                    + " until the payment is final");
        }
        int depth =
                states.stream().mapToInt(TransactionState::confirmations).max().orElse(0);
        if (rival.isEmpty() && depth > 0) {
            return Obstacle.COIN_GONE.found("an input of payment " + payment.id() + " (transaction " + newest.txid()
                    + ") no longer exists: a reorganisation removed it " + depth + " blocks ago. After "
                    + context.policy().confirmations() + " blocks, `payout cancel " + payment.id()
                    + "` returns the amounts to the miners' balances");
        }
        String by = rival.map(t -> " by " + t).orElse("");
        boolean pays = rival.isPresent() && context.paidBy(payment, rival.get()) > 0;
        String remedy = pays
                ? "it pays some of the same miners, so run `payout book` when it has "
                        + context.policy().confirmations()
                        + " confirmations, or `payout cancel` if it is already booked"
                : "find out who else has the wallet's keys, then run `payout cancel " + payment.id() + "`";
        return Obstacle.SPENT_ELSEWHERE.found("an input of payment " + payment.id() + " (transaction " + newest.txid()
                + ") was spent elsewhere" + by + "; " + remedy);
    }

    private static Optional<Hash256> foreign(Payment payment, List<TransactionState> states) {
        return states.stream()
                .map(TransactionState::conflict)
                .filter(Objects::nonNull)
                .filter(txid -> !PaymentTransactions.has(payment, txid))
                .findFirst();
    }

    /**
     * Bumps the fee of a payment on request, regardless of earlier attempts.
     *
     * @throws PoolException if it is already in a block or cannot be bumped
     */
    void raise(long paymentId) {
        Payment payment = ledger.open(paymentId);
        for (TransactionState state : context.states(payment)) {
            if (state.status() == TransactionState.Status.CONFIRMED) {
                throw new PoolException("payment " + paymentId + " is in a block already, so its fee cannot be bumped");
            }
        }
        versions.raise(payment, ledger.open());
    }

    /**
     * Rejects the cancellation of a live payment if its wallet cannot abandon it. That is so for a wallet that leaves
     * rebroadcasting to the pool, as Monero's does.
     *
     * @throws PoolException with advice on what to do instead, if the payment was made by such a wallet and its inputs
     *     are unspent
     */
    void rejectCancelOfLivePayment(long paymentId) {
        Payment payment = ledger.open(paymentId);
        if (wallet.rebroadcasts() || context.hasAbandonedVersion(payment)) {
            return;
        }
        List<TransactionState> states = context.states(payment);
        if (states.stream()
                .map(TransactionState::status)
                .anyMatch(s -> s == TransactionState.Status.UNKNOWN || s == TransactionState.Status.IN_MEMPOOL)) {
            throw new PoolException("payment " + paymentId + " cannot be cancelled, because it may still confirm; "
                    + whyStuck(payment, states)
                            .orElse("if the daemon rejects it, the pool signs it again. `payout raise " + paymentId
                                    + "` tries that now, and shows what prevents it"));
        }
    }
}
