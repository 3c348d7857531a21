package io.otedama.payment;

import static io.otedama.operation.Operation.PAYOUT_BOOK;
import static io.otedama.operation.Operation.PAYOUT_CANCEL;
import static io.otedama.operation.Operation.PAYOUT_PAID;
import static io.otedama.operation.Operation.PAYOUT_RAISE;

import io.otedama.chain.Hash256;
import io.otedama.error.PoolException;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.ledger.PaymentBook.Transaction;
import io.otedama.payment.context.Obstacle;
import io.otedama.payment.context.Obstacle.Occurrence;
import io.otedama.payment.context.ObstacleException.PaymentsHeldException;
import io.otedama.payment.context.ObstacleException.PaymentsWaitException;
import io.otedama.payment.context.PaymentContext;
import io.otedama.payment.context.PaymentContext.Depth;
import io.otedama.payment.context.PaymentLedger;
import io.otedama.payment.context.PaymentTransactions;
import io.otedama.payment.repair.ConfirmedPaymentCheck;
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
    private final BroadcastCheck broadcastCheck;
    private final PaymentVersions versions;
    private final ConfirmedPaymentCheck confirmedPayments;

    /** Replacements that this process has rebroadcast while an older version was in the mempool. */
    private final Set<Hash256> rebroadcastReplacements = new HashSet<>();

    private final List<Occurrence> problems = new ArrayList<>();
    private final List<Occurrence> holds = new ArrayList<>();
    private final List<Unsent> unsent = new ArrayList<>();

    PaymentSettlement(PaymentContext context, PaymentPolicy policy, BroadcastCheck broadcastCheck) {
        this.context = context;
        this.wallet = context.wallet();
        this.ledger = context.ledger();
        this.broadcastCheck = broadcastCheck;
        this.versions = new PaymentVersions(context, policy, broadcastCheck);
        this.confirmedPayments = broadcastCheck.comparison().confirmedPayments();
    }

    /** A transaction that is in neither the chain nor the mempool. */
    private record Unsent(Payment payment, Transaction transaction) {}

    /**
     * Checks every open payment once. It locks their inputs first, because the daemon loses its locks on restart.
     *
     * @return the obstacle that puts new payments on hold, if any
     * @throws PoolException if the wallet or the journal does not respond; no new payment may be made then
     */
    Optional<Occurrence> settle() {
        problems.clear();
        unsent.clear();
        holds.clear();
        confirmedPayments
                .verify()
                .forEach(discrepancy -> addHold(Obstacle.WRONG_BOOKING, discrepancy.explain(ledger.network())));
        List<Payment> open = ledger.open();
        Set<TxOutPoint> inputs = PaymentTransactions.inputs(open);
        if (!inputs.isEmpty()) {
            wallet.lock(List.copyOf(inputs));
        }

        open.forEach(payment -> settle(payment, open));
        // Rebroadcast last, once every replacement that the operator made has been adopted.
        unsent.forEach(entry -> rebroadcast(entry.payment, entry.transaction, open));
        return holds.stream().findFirst();
    }

    /** Returns the problems of individual payments in the last check. They do not put new payments on hold. */
    List<Occurrence> problems() {
        return List.copyOf(problems);
    }

    private void addProblem(Obstacle obstacle, String detail) {
        problems.add(obstacle.withDetail(detail));
    }

    private void addHold(Obstacle obstacle, String detail) {
        holds.add(obstacle.withDetail(detail));
    }

    private void settle(Payment payment, List<Payment> open) {
        if (payment.isByHand()) {
            addProblem(
                    Obstacle.HALF_BOOKED,
                    "booking of manual payment " + payment.id() + " was interrupted; repeat "
                            + PAYOUT_PAID
                                    .command(payment.transactions().get(0).txid())
                                    .coin(ledger.network()));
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
                    ledger.recordStatus(
                            payment,
                            Status.BROADCAST,
                            0,
                            payment.transactions().get(i).txid());
                    accelerate(payment, states, open);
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
        context.requireWalletSynced(); // A node that reindexes lacks the payment and its inputs alike.
        handleConflict(payment, states);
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
        ledger.recordStatus(payment, isFinal ? Status.CONFIRMED : Status.BROADCAST, state.confirmations(), txid);
        if (depth == Depth.OTHER_BRANCH) {
            addProblem(
                    Obstacle.OTHER_BRANCH,
                    "payment " + payment.id() + " is not final: " + PaymentContext.explainOtherBranch(state.block()));
        }
    }

    /** Unlocks the inputs that only the losing versions spent. */
    private void unlockUnspent(Payment payment, int winner) {
        Set<TxOutPoint> unspent = new HashSet<>(PaymentTransactions.inputs(List.of(payment)));
        PaymentTransactions.inputs(payment.transactions().get(winner)).forEach(unspent::remove);
        if (!unspent.isEmpty()) {
            wallet.unlock(List.copyOf(unspent));
        }
    }

    /**
     * Speeds up a payment in the mempool: broadcasts a replacement that was journaled but never sent, or bumps the fee
     * when that is due.
     */
    private void accelerate(Payment payment, List<TransactionState> states, List<Payment> open) {
        Transaction newest = payment.newest();
        boolean isNewestInMempool = states.get(states.size() - 1).status() == TransactionState.Status.IN_MEMPOOL;
        Optional<String> stuck = stuckReason(payment, states);
        if (stuck.isPresent()) {
            addProblem(Obstacle.STUCK, "payment " + payment.id() + " is stuck: " + stuck.get());
        } else if (!isNewestInMempool
                && !rebroadcastReplacements.contains(newest.txid())
                && !wallet.isAbandoned(newest.txid())) {
            rebroadcastReplacement(payment);
        } else if (versions.isBumpDue(payment)) {
            versions.bumpAutomatically(payment, open)
                    .ifPresent(reason -> addProblem(
                            reason.obstacle(),
                            "payment " + payment.id() + " has been unconfirmed for a long time; " + reason.detail()));
        }
    }

    private Optional<String> stuckReason(Payment payment, List<TransactionState> states) {
        return IntStream.range(0, states.size())
                .filter(i -> states.get(i).status() == TransactionState.Status.IN_MEMPOOL)
                .mapToObj(i -> wallet.whyStuck(payment.transactions().get(i).txid()))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private void rebroadcastReplacement(Payment payment) {
        Transaction newest = payment.newest();
        try {
            var unused = broadcastCheck.openForPending().sendReplacement(payment, newest.raw(), newest.txid());
            rebroadcastReplacements.add(newest.txid());
        } catch (PaymentsHeldException | PaymentsWaitException e) {
            // No harm is done: the older version in the mempool pays the same miners.
        }
    }

    private void rebroadcast(Payment payment, Transaction transaction, List<Payment> open) {
        BroadcastResult result;
        try {
            // Also reveals a manual payment that replaced it.
            BroadcastCheck.Permit pass = broadcastCheck.openForPending();
            if (context.hasAbandonedVersion(payment)) {
                addHold(Obstacle.ABANDONED, explainAbandoned(payment));
                return;
            }
            result = pass.send(transaction.raw(), transaction.txid());
        } catch (PaymentsHeldException e) {
            String abandonedNote = context.hasAbandonedVersion(payment) ? explainAbandoned(payment) + "; " : "";
            addHold(e.obstacle(), abandonedNote + e.getMessage());
            return;
        }
        if (result.isSuccess()) {
            ledger.recordStatus(payment, Status.BROADCAST, 0, transaction.txid());
        } else if (result.outcome() == Outcome.CONFLICT) {
            handleConflict(payment, context.states(payment));
        } else {
            versions.bumpAutomatically(payment, open)
                    .ifPresent(reason -> addProblem(
                            reason.obstacle(),
                            "payment " + payment.id() + " (transaction " + transaction.txid()
                                    + ") is refused by the node: " + result.reason() + "; " + reason.detail()));
        }
    }

    private String explainAbandoned(Payment payment) {
        List<Hash256> toAbandon = context.versionsToAbandon(payment);
        String abandonStep =
                toAbandon.isEmpty() ? "" : " To give it up, first " + PaymentContext.abandonAdvice(toAbandon) + ".";
        return "payouts are on hold: payment " + payment.id() + " (transaction "
                + payment.newest().txid()
                + ") was abandoned in the wallet and will not be rebroadcast." + abandonStep
                + " If you paid its miners manually, run "
                + PAYOUT_BOOK.command().coin(ledger.network()) + ". Otherwise "
                + PAYOUT_CANCEL.command(payment.id()).coin(ledger.network())
                + " returns the amounts to their balances, and "
                + PAYOUT_RAISE.command(payment.id()).coin(ledger.network()) + " sends it again";
    }

    private void handleConflict(Payment payment, List<TransactionState> states) {
        Optional<Hash256> conflictingTxid = findForeignConflict(payment, states);
        if (conflictingTxid.isEmpty() && states.stream().anyMatch(s -> s.conflict() != null)) {
            addHold(
                    Obstacle.WALLET_BUSY,
                    "payment " + payment.id()
                            + " is being replaced by another of its versions; payouts resume after the next check");
            return;
        }
        // An adopted version is tracked from the next round.
        boolean isAdopted = conflictingTxid.isPresent() && versions.adopt(payment, conflictingTxid.get());
        if (!isAdopted) {
            ledger.recordStatus(payment, Status.CONFLICTED, 0, payment.newest().txid());
            holds.add(explain(payment, states, conflictingTxid));
        }
    }

    private Occurrence explain(Payment payment, List<TransactionState> states, Optional<Hash256> conflictingTxid) {
        Transaction newest = payment.newest();
        if (conflictingTxid.isEmpty() && !wallet.owns(PaymentTransactions.inputs(newest))) {
            return Obstacle.OTHER_WALLET.withDetail("payment " + payment.id()
                    + " was made from another wallet, and this one cannot track it; configure the previous wallet"
                    + " until the payment is final");
        }
        int depth =
                states.stream().mapToInt(TransactionState::confirmations).max().orElse(0);
        if (conflictingTxid.isEmpty() && depth > 0) {
            return Obstacle.COIN_GONE.withDetail(
                    "an input of payment " + payment.id() + " (transaction " + newest.txid()
                            + ") no longer exists: a reorganisation removed it " + depth + " blocks ago. After "
                            + context.confirmations() + " blocks, "
                            + PAYOUT_CANCEL.command(payment.id()).coin(ledger.network())
                            + " returns the amounts to the miners' balances");
        }
        if (conflictingTxid.isEmpty()) {
            Optional<Occurrence> harmless = explainMissingInput(payment);
            if (harmless.isPresent()) {
                return harmless.get();
            }
        }
        String spentBy = conflictingTxid.map(t -> " by " + t).orElse("");
        boolean paysSameMiners =
                conflictingTxid.isPresent() && context.countPayeesPaidBy(payment, conflictingTxid.get()) > 0;
        String remedy = paysSameMiners
                ? "it pays some of the same miners, so run "
                        + PAYOUT_BOOK.command(conflictingTxid.orElseThrow()).coin(ledger.network()) + " when it has "
                        + context.confirmations()
                        + " confirmations, or "
                        + PAYOUT_CANCEL.command(payment.id()).coin(ledger.network()) + " if it is already booked"
                : "find out who else has the wallet's keys, then run "
                        + PAYOUT_CANCEL.command(payment.id()).coin(ledger.network());
        return Obstacle.SPENT_ELSEWHERE.withDetail("an input of payment " + payment.id() + " (transaction "
                + newest.txid() + ") was spent elsewhere" + spentBy + "; " + remedy);
    }

    /** Explains an input that nobody needs to have spent. A wallet abandons a transaction together with its parent. */
    private Optional<Occurrence> explainMissingInput(Payment payment) {
        if (context.hasAbandonedVersion(payment)) {
            return Optional.of(Obstacle.ABANDONED.withDetail(
                    "payment " + payment.id() + " was abandoned in the wallet and lacks an input. "
                            + PAYOUT_CANCEL.command(payment.id()).coin(ledger.network())
                            + " returns the amounts to the miners' balances"));
        }
        List<TxOutPoint> inputs = PaymentTransactions.inputs(payment.newest());
        return unsent.stream()
                .map(Unsent::payment)
                .filter(parent ->
                        inputs.stream().anyMatch(input -> PaymentTransactions.hasVersion(parent, input.txid())))
                .findFirst()
                .map(parent ->
                        Obstacle.COIN_GONE.withDetail("payment " + payment.id() + " spends the change of payment "
                                + parent.id()
                                + ", which has left the chain. Both are rebroadcast unless a transaction waits"
                                + " to be booked; to give this one up, abandon it in the wallet and run "
                                + PAYOUT_CANCEL.command(payment.id()).coin(ledger.network())));
    }

    private static Optional<Hash256> findForeignConflict(Payment payment, List<TransactionState> states) {
        return states.stream()
                .map(TransactionState::conflict)
                .filter(Objects::nonNull)
                .filter(txid -> !PaymentTransactions.hasVersion(payment, txid))
                .findFirst();
    }

    /**
     * Bumps the fee of a payment on request, regardless of earlier attempts.
     *
     * @throws PoolException if it is already in a block or cannot be bumped
     */
    void bumpFee(long paymentId) {
        versions.bumpFee(unconfirmed(paymentId), ledger.open());
    }

    /** Returns what {@link #bumpFee} would cost. */
    FeeBumpPreview previewFeeBump(long paymentId) {
        return versions.previewFeeBump(unconfirmed(paymentId));
    }

    private Payment unconfirmed(long paymentId) {
        Payment payment = ledger.open(paymentId);
        for (TransactionState state : context.states(payment)) {
            if (state.status() == TransactionState.Status.CONFIRMED) {
                throw new PoolException("payment " + paymentId + " is in a block already, so its fee cannot be bumped");
            }
        }
        return payment;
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
                    + stuckReason(payment, states)
                            .orElse("if the daemon rejects it, the pool signs it again. "
                                    + PAYOUT_RAISE.command(paymentId).coin(ledger.network())
                                    + " tries that now, and shows what prevents it"));
        }
    }
}
