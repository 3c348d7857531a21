package io.otedama.payment.repair;

import static io.otedama.operation.Operation.PAYOUT_IGNORE;
import static io.otedama.operation.Operation.PAYOUT_PAID;

import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.internal.RecentMap;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.payment.context.Obstacle;
import io.otedama.payment.context.ObstacleException.PaymentsWaitException;
import io.otedama.payment.context.PaymentContext;
import io.otedama.payment.context.PaymentJournal.KnownTransactions;
import io.otedama.payment.context.PaymentLedger;
import io.otedama.payment.context.PaymentTransactions;
import io.otedama.spi.TransactionState;
import io.otedama.spi.TransactionState.Status;
import io.otedama.spi.TxOutPoint;
import io.otedama.spi.Wallet;
import io.otedama.spi.Wallet.Origin;
import io.otedama.spi.WalletTransaction;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Keeps the payees of a cancelled payment from being paid twice. Other nodes, or a restored wallet, may still have its
 * transaction and broadcast it. The next payment therefore spends its inputs, so that at most one of the two can
 * confirm. A further payment would not conflict with it, and has to wait until that one is final. If the wallet cannot
 * spend those inputs, payouts wait until it can, or until the operator {@linkplain #acceptRisk accepts the risk}.
 *
 * <p>The cancelled transactions come from the journal and from the wallet, because a restored or pruned journal may
 * lack them. Confined to the payment thread.
 */
public final class CancelledPaymentGuard {
    /** Enough for every version of the maximum number of open payments. */
    private static final int MAX_TRANSACTIONS = PaymentLedger.MAX_OPEN * PaymentTransactions.MAX_VERSIONS;

    /**
     * One shared input is enough for a conflict. All the inputs of several payments might not fit into one transaction.
     */
    private static final int MAX_INPUTS_PER_TRANSACTION = 10;

    private final PaymentContext context;

    /** The inputs of each cancelled transaction that may still confirm. */
    private final Map<Hash256, List<TxOutPoint>> pending = RecentMap.byAge(MAX_TRANSACTIONS);

    /** Transactions that need no further check, although the wallet may still list them as abandoned. */
    private final Set<Hash256> settled = RecentMap.set(MAX_TRANSACTIONS);

    /**
     * Pending transactions that a deep reorganisation has invalidated. Payouts do not wait for them, but spend their
     * remaining inputs, because the old branch could return.
     */
    private final Set<Hash256> invalidated = RecentMap.set(MAX_TRANSACTIONS);

    /** Whether the operator has accepted the risk, for the transactions that the journal has been searched for. */
    private final Map<Hash256, Boolean> riskAccepted = RecentMap.byAge(MAX_TRANSACTIONS);

    /** The base units sent by each returned transaction whose booking the whole journal has been searched for in vain. */
    private final Map<Hash256, Long> unbooked = RecentMap.byAge(MAX_TRANSACTIONS);

    /** Whether the journal explains the missing input, for the transactions of a former wallet that it has been searched for. */
    private final Map<Hash256, Boolean> lossExplained = RecentMap.byAge(MAX_TRANSACTIONS);

    private boolean isJournalRead;

    CancelledPaymentGuard(PaymentContext context) {
        this.context = context;
    }

    void add(Payment cancelled) {
        if (!cancelled.isByHand()) {
            cancelled
                    .transactions()
                    .forEach(version -> pending.put(version.txid(), PaymentTransactions.inputs(version)));
        }
    }

    /** Adds the transaction of a manual payment whose booking is undone. */
    void add(Hash256 txid, List<TxOutPoint> inputs) {
        pending.put(txid, inputs);
    }

    /**
     * Returns the UTXOs that the next payment must spend. The first call scans the journal.
     *
     * @param open the open payments
     * @throws PaymentsWaitException while a cancelled transaction could confirm in spite of the next payment
     */
    public Set<TxOutPoint> inputsToSpend(List<Payment> open) {
        loadJournal();
        loadAbandoned();
        Set<TxOutPoint> spentByOpen = PaymentTransactions.inputs(open);
        Set<TxOutPoint> toSpend = new HashSet<>();
        Map<Hash256, TransactionState> states = states(open);
        states.forEach((txid, state) -> {
            List<TxOutPoint> inputs = pending.getOrDefault(txid, List.of());
            if (invalidated.contains(txid)) {
                inputs.stream().limit(MAX_INPUTS_PER_TRANSACTION).forEach(toSpend::add);
            } else if (isLive(state)) {
                requireBooked(txid);
            } else {
                requireNoRival(txid, state.conflict() != null || !Collections.disjoint(inputs, spentByOpen));
                requireFinalSpend(txid, state, inputs);
                toSpend.addAll(spendableInputs(txid, inputs));
            }
        });
        // Checking only the prepared payment would sign one in each round of a long wait.
        if (states.values().stream().anyMatch(CancelledPaymentGuard::isValidButUnsent)) {
            requireConflicts(states, context.wallet().usable(toSpend));
        }
        return toSpend;
    }

    /** The comparison with the wallet deals with a transaction that has returned, unless a former wallet has made it. */
    private void requireBooked(Hash256 txid) {
        if (isUnbookedInFormerWallet(txid)) {
            Network chain = context.ledger().network();
            throw new PaymentsWaitException(
                    Obstacle.CANCELLED_MAY_CONFIRM,
                    "the cancelled transaction " + txid + " of a former wallet has returned, and its miners would be"
                            + " paid twice. Once it has confirmed, book all that it paid them with "
                            + PAYOUT_PAID.command(txid).coin(chain)
                            + ". If they have been paid again already, accept that with "
                            + PAYOUT_IGNORE
                                    .command(txid)
                                    .with("--reason", "paid-twice")
                                    .coin(chain));
        }
    }

    /**
     * Only the operator can tell what has spent a former wallet's input, and whether that is final. It may be the cancelled
     * transaction itself, which a node no longer finds once its outputs are spent.
     */
    private void requireFinalSpend(Hash256 txid, TransactionState state, List<TxOutPoint> inputs) {
        if (!isSpentInFormerWallet(txid, state)
                || lossExplained.computeIfAbsent(
                        txid, id -> context.ledger().history().showsLostInput(id, inputs))) {
            return;
        }
        if (isUnbookedInFormerWallet(txid)) {
            Network chain = context.ledger().network();
            throw new PaymentsWaitException(
                    Obstacle.CANCELLED_MAY_CONFIRM,
                    "an input of the cancelled transaction " + txid
                            + " of a former wallet is spent, and its miners could"
                            + " be paid twice. Look that transaction up in the former wallet. If it has confirmed, book"
                            + " all that it paid them with "
                            + PAYOUT_PAID.command(txid).coin(chain)
                            + ". If another transaction has spent the input and is final, run "
                            + PAYOUT_IGNORE
                                    .command(txid)
                                    .with("--reason", "input-spent")
                                    .coin(chain));
        }
        lossExplained.put(txid, true); // Otherwise each round would search the whole journal for the booking.
    }

    private boolean isSpentInFormerWallet(Hash256 txid, TransactionState state) {
        return state.equals(TransactionState.lost(0))
                && context.wallet().find(txid).isEmpty()
                && !context.wallet().owns(pending.getOrDefault(txid, List.of()));
    }

    private boolean isUnbookedInFormerWallet(Hash256 txid) {
        if (context.wallet().find(txid).isPresent() || isRiskAccepted(txid)) {
            return false;
        }
        // The ledger's state has the verdicts since the last search.
        long fromSequence = unbooked.containsKey(txid) ? context.ledger().lastSequence() : 0;
        KnownTransactions known = context.ledger().history().transactionsFrom(fromSequence);
        long sent = unbooked.computeIfAbsent(txid, context.ledger().history()::sentBy);
        // Its miners can be booked one at a time.
        long booked = known.manual().getOrDefault(txid, Map.of()).values().stream()
                .mapToLong(Long::longValue)
                .sum();
        if (known.accounted().contains(txid) || (booked > 0 && booked >= sent)) {
            unbooked.remove(txid);
            return false;
        }
        return true;
    }

    /**
     * Verifies the inputs of a prepared payment, because a wallet skips the {@link #inputsToSpend} that it cannot spend.
     *
     * @throws PaymentsWaitException if a cancelled transaction could confirm beside that payment
     */
    public void requireConflictsWith(List<TxOutPoint> spent, List<Payment> open) {
        requireConflicts(states(open), spent);
    }

    /** A transaction that lacks an input is exempt here, because there may be nothing left that a payment could spend. */
    private void requireConflicts(Map<Hash256, TransactionState> states, Collection<TxOutPoint> spent) {
        states.forEach((txid, state) -> {
            List<TxOutPoint> inputs = pending.getOrDefault(txid, List.of());
            if (isValidButUnsent(state)
                    && !inputs.isEmpty()
                    && Collections.disjoint(inputs, spent)
                    && !isRiskAccepted(txid)) {
                throw new PaymentsWaitException(
                        Obstacle.CANCELLED_MAY_CONFIRM,
                        "the cancelled transaction " + txid + " could still confirm and pay its miners twice, because"
                                + " the wallet does not spend its input " + inputs.get(0)
                                + ". If that is locked, release it with lockunspent true, or with thaw on Monero."
                                + " A Monero wallet releases the inputs of a dropped transaction by itself, after about ten minutes."
                                + " If a former wallet has it, spend it from that wallet. If you cannot"
                                + " spend it, accept the risk with "
                                + PAYOUT_IGNORE
                                        .command(txid)
                                        .with("--reason", "input-unspendable")
                                        .coin(context.ledger().network()));
            }
        });
    }

    /** Returns those of the transactions that are cancelled but may still confirm, or have returned from a former wallet. */
    List<Hash256> withRisk(List<Hash256> txids) {
        loadJournal();
        loadAbandoned();
        Map<Hash256, TransactionState> states = states(context.ledger().open());
        return txids.stream()
                .filter(txid -> {
                    TransactionState state = states.get(txid);
                    return state != null
                            && (isValidButUnsent(state)
                                    || isSpentInFormerWallet(txid, state)
                                    || (isLive(state) && isUnbookedInFormerWallet(txid)));
                })
                .toList();
    }

    /** Records the operator's decision to pay without a conflict. A transaction of this wallet still holds payouts if it returns. */
    void acceptRisk(Hash256 txid, String reason) {
        riskAccepted.remove(txid);
        context.ledger().recordIgnored(riskNoteId(txid), reason);
    }

    private boolean isRiskAccepted(Hash256 txid) {
        return riskAccepted.computeIfAbsent(
                txid, id -> context.ledger().history().ignoredIds().contains(riskNoteId(id)));
    }

    /** Differs from the ids of the notes that explain a transaction. */
    private static Hash256 riskNoteId(Hash256 txid) {
        return WithdrawalNotes.noteId(WithdrawalNotes.remainderNoteId(txid));
    }

    private static void requireNoRival(Hash256 txid, boolean hasRival) {
        if (hasRival) {
            throw new PaymentsWaitException(
                    Obstacle.WALLET_BUSY,
                    "the cancelled transaction " + txid + " could still confirm and pay its miners twice; payouts"
                            + " resume when the transaction that spends its input is final");
        }
    }

    /** @throws PaymentsWaitException if all inputs are outputs of transactions that have yet to confirm */
    private List<TxOutPoint> spendableInputs(Hash256 txid, List<TxOutPoint> inputs) {
        List<TxOutPoint> spendable = inputs.stream()
                .filter(input -> !awaitsConfirmation(input.txid()))
                .limit(MAX_INPUTS_PER_TRANSACTION)
                .toList();
        if (spendable.isEmpty() && !inputs.isEmpty() && !isRiskAccepted(txid)) {
            throw new PaymentsWaitException(
                    Obstacle.CANCELLED_MAY_CONFIRM,
                    "the cancelled transaction " + txid
                            + " could still confirm and pay its miners twice, and no payment"
                            + " can spend its input before transaction "
                            + inputs.get(0).txid()
                            + " has confirmed; payouts resume then, or when you abandon that one too");
        }
        return spendable;
    }

    /** A parent that was itself given up does not count: the next payment conflicts with it, and so with its children. */
    private boolean awaitsConfirmation(Hash256 parent) {
        Wallet wallet = context.wallet();
        return !pending.containsKey(parent)
                && wallet.find(parent)
                        .filter(found -> !found.inputs().isEmpty())
                        .map(found -> wallet.state(parent, found.inputs()).status())
                        .filter(status -> status == Status.IN_MEMPOOL || status == Status.UNKNOWN)
                        .isPresent()
                && !wallet.isAbandoned(parent);
    }

    /**
     * Returns the cancelled transactions that are in the chain or the mempool after all. They may be older than the part of
     * the wallet's history that is compared with the journal. The first call scans the journal.
     */
    Map<Hash256, TransactionState> returned() {
        loadJournal();
        Map<Hash256, TransactionState> states =
                pending.isEmpty() ? new HashMap<>() : states(context.ledger().open());
        states.values().removeIf(state -> !isLive(state));
        return states;
    }

    /** Whether a transaction was given up, and is not {@linkplain #settle settled} yet. */
    boolean isCancelled(Hash256 txid) {
        return pending.containsKey(txid);
    }

    /** Stops tracking the {@link #returned} transactions that have confirmed. Call it once all of the wallet's sends have a verdict. */
    void settleConfirmed(Map<Hash256, TransactionState> returned) {
        returned.forEach((txid, state) -> {
            if (state.status() == Status.CONFIRMED && !isUnbookedInFormerWallet(txid)) {
                settle(txid);
            }
        });
    }

    /** Stops tracking a transaction that cannot confirm, or that has confirmed and is accounted for. */
    private void settle(Hash256 txid) {
        pending.remove(txid);
        invalidated.remove(txid);
        settled.add(txid);
    }

    /** Returns the states of the cancelled transactions, after settling those that a final transaction excludes. */
    private Map<Hash256, TransactionState> states(List<Payment> open) {
        // A new payment may be identical to the cancelled transaction, and an open one may have abandoned versions.
        open.forEach(payment -> payment.transactions().forEach(version -> pending.remove(version.txid())));
        Map<Hash256, TransactionState> states = new LinkedHashMap<>();
        for (Hash256 txid : List.copyOf(pending.keySet())) {
            List<TxOutPoint> inputs = pending.getOrDefault(txid, List.of());
            TransactionState state = context.wallet().state(txid, inputs);
            boolean wasInvalid = invalidated.remove(txid);
            boolean isInvalid = context.canNeverConfirm(state, inputs, false);
            if (state.conflict() != null && (wasInvalid || isInvalid)) {
                settle(txid);
                continue;
            }
            if (isInvalid) {
                invalidated.add(txid);
            }
            states.put(txid, state);
        }
        return states;
    }

    private static boolean isLive(TransactionState state) {
        return state.status() == Status.CONFIRMED || state.status() == Status.IN_MEMPOOL;
    }

    private static boolean isValidButUnsent(TransactionState state) {
        return state.status() == Status.UNKNOWN;
    }

    private void loadJournal() {
        if (!isJournalRead) {
            context.ledger().history().cancelledTransactions().forEach((txid, inputs) -> {
                if (inputs.isEmpty()) { // Only the wallet that made a manual payment knows its inputs.
                    context.wallet().find(txid).ifPresent(manual -> add(txid, manual.inputs()));
                } else {
                    add(txid, inputs);
                }
            });
            isJournalRead = true;
        }
    }

    private void loadAbandoned() {
        for (WalletTransaction abandoned : context.wallet().abandoned()) {
            Hash256 txid = abandoned.txid();
            if (!pending.containsKey(txid) && !settled.contains(txid) && paysMiners(abandoned)) {
                add(txid, abandoned.inputs());
            }
        }
    }

    /** A restored ledger may know none of the payees of the pool's own payment. */
    private boolean paysMiners(WalletTransaction transaction) {
        return context.ledger().minerScripts().hasOwner(transaction.outputs())
                || context.wallet().origin(transaction.txid()) == Origin.POOL;
    }
}
