package io.otedama.payment;

import io.otedama.chain.Hash256;
import io.otedama.error.PoolException;
import io.otedama.internal.Apportionment;
import io.otedama.ledger.BlockBook;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.ledger.PaymentBook.Transaction;
import io.otedama.payment.FinalPayments.WrongBooking;
import io.otedama.payment.PaymentLedger.MinerScripts;
import io.otedama.spi.PaymentIntentRecord.Output;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.PaymentStatusRecord.Status;
import io.otedama.spi.TransactionPlan.FeePayer;
import io.otedama.spi.TransactionState;
import io.otedama.spi.Wallet;
import io.otedama.spi.WalletSend;
import io.otedama.spi.WalletTransaction;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Carries out the operator's commands for resuming payouts that are on hold: {@code book} records a wallet transaction
 * that is missing from the journal as a payment to miners, {@code ignore} declares that such a transaction was not a
 * payment to miners, and {@code cancel} cancels a payment that cannot confirm. Each command is rejected if it could
 * lead to a double payment. Confined to the payment thread.
 */
final class OperatorDecisions {
    private final PaymentContext context;
    private final Wallet wallet;
    private final PaymentLedger ledger;
    private final UnbookedTransactions sends;
    private final LostBlocks lostBlocks;
    private final LostReceipts lostReceipts;
    private final PaymentSettlement settlement;
    private final MissingPayments missingPayments;
    private final CancelledPayments cancelledPayments;
    private final ExcessBooking excesses;

    OperatorDecisions(PaymentContext context, BroadcastCheck broadcasts, PaymentSettlement settlement) {
        this.context = context;
        this.wallet = context.wallet();
        this.ledger = context.ledger();
        this.sends = broadcasts.sends();
        this.lostBlocks = broadcasts.lostBlocks();
        this.lostReceipts = broadcasts.lostReceipts();
        this.missingPayments = broadcasts.missingPayments();
        this.cancelledPayments = broadcasts.cancelledPayments();
        this.settlement = settlement;
        this.excesses = new ExcessBooking(context);
    }

    /**
     * Debits what an address received from the accounts of all its spellings. Any excess over their balances is
     * attributed to the first.
     *
     * @param borne the address's share of the fee, which is also debited as far as the balance allows
     */
    private static List<Output> debit(List<Integer> spellings, long sent, long borne, Map<Integer, Long> owed) {
        List<Output> outputs = new ArrayList<>();
        long left = sent;
        long feeLeft = borne;
        for (int i = spellings.size() - 1; i >= 0 && left > 0; i--) {
            long has = owed.getOrDefault(spellings.get(i), 0L);
            long part = i == 0 ? left : Math.min(left, has);
            long debited = Math.min(has, part + feeLeft);
            if (part > 0) {
                outputs.add(new Output(spellings.get(i), debited, part));
                left -= part;
                feeLeft -= Math.max(0, debited - part);
            }
        }
        return outputs;
    }

    /**
     * Returns each address's share of the fee in base units. A partly recorded transaction was made manually, so the
     * pool's fee policy does not apply to it.
     */
    private Map<List<Integer>, Long> borne(WalletSend send, long fee, MinerScripts miners, Map<Integer, Long> owed) {
        Map<List<Integer>, Long> borne = new HashMap<>();
        if (fee > 0 && !sends.isKnownInPart(send)) {
            long[] parts = borneFees(
                    send.outputs().stream().mapToLong(PaymentOutput::amount).toArray(),
                    send.outputs().stream()
                            .mapToLong(o -> sum(owed, miners.accounts(o)))
                            .toArray(),
                    fee,
                    context.policy().feePayer());
            for (int i = 0; i < parts.length; i++) {
                borne.merge(miners.accounts(send.outputs().get(i)), parts[i], Math::addExact);
            }
        }
        return borne;
    }

    private static long sum(Map<Integer, Long> owed, List<Integer> spellings) {
        return spellings.stream()
                .mapToLong(account -> owed.getOrDefault(account, 0L))
                .sum();
    }

    /**
     * Cancels a payment none of whose versions can confirm.
     *
     * @throws PoolException if a version may still confirm, or an unrecorded conflicting transaction pays one of its
     *     payees
     */
    void cancel(long paymentId) {
        Payment payment = ledger.open(paymentId);
        List<TransactionState> states = context.states(payment);
        boolean isAbandoned = context.hasAbandonedVersion(payment);
        if (isAbandoned) {
            requireAllAbandoned(payment, "payment " + paymentId + " cannot be cancelled");
        }
        for (int i = 0; i < states.size(); i++) {
            Transaction transaction = payment.transactions().get(i);
            Hash256 rival = states.get(i).conflict();
            if ((rival != null && PaymentTransactions.has(payment, rival))
                    || !context.isDead(states.get(i), PaymentTransactions.inputs(transaction), isAbandoned)) {
                throw new PoolException("payment " + paymentId + " cannot be cancelled: its transaction "
                        + transaction.txid()
                        + " may still confirm. Abandon it in the wallet once it has left the mempool, or wait until a"
                        + " conflicting transaction has " + context.policy().confirmations() + " confirmations");
            }
            long paid = rival == null ? 0 : context.paidBy(payment, rival);
            if (rival != null && paid > 0 && !isExplained(rival)) {
                throw new PoolException("payment " + paymentId + " cannot be cancelled: transaction " + rival
                        + ", which spent its input, pays " + paid
                        + " of its payees, who would be paid twice; run `payout book " + rival + "` instead");
            }
        }
        payment.transactions().forEach(version -> wallet.abandon(version.txid()));
        giveUp(payment);
    }

    /**
     * Throws if the wallet may still rebroadcast a version of the payment. Abandoning one version does not stop it from
     * rebroadcasting the others.
     */
    private void requireAllAbandoned(Payment payment, String refusal) {
        List<Hash256> left = context.versionsToAbandon(payment);
        if (!left.isEmpty()) {
            throw new PoolException(
                    refusal + " while the wallet may rebroadcast it; first " + PaymentContext.abandonAdvice(left));
        }
    }

    private boolean isExplained(Hash256 txid) {
        var unused = unknown();
        return sends.isExplained(txid);
    }

    /**
     * Returns the payment's amounts to the payees' balances. The inputs are unlocked first: after a crash in between, the
     * next round locks an open payment's inputs again, whereas nothing would unlock those of a cancelled one.
     */
    private void giveUp(Payment payment) {
        // The wallet skips inputs that are already spent.
        wallet.unlock(List.copyOf(PaymentTransactions.inputs(List.of(payment))));
        payment.transactions()
                .forEach(version ->
                        sends.forget(version.txid())); // If a version reappears, it must be detected as unrecorded.
        cancelledPayments.add(payment);
        ledger.mark(payment, Status.CANCELLED, 0, payment.transactions().get(0).txid());
    }

    /**
     * Corrects each {@link WrongBooking}, then records wallet transactions as payments and reduces their payees'
     * balances. The pool absorbs whatever an account received beyond its balance, since the wallet holds the rewards
     * that earned it. That is allowed only when no older block or share can still increase the balance, and after a
     * restore the ledger offsets that excess against credits that are made again later.
     *
     * @param which the transactions to record; empty for all unrecorded ones
     * @return how many were recorded
     * @throws PoolException if one is not awaiting a decision, an older one is still undecided, or older earnings are
     *     not credited yet
     */
    int book(List<Hash256> which) {
        Set<Hash256> done = correct(which);
        List<WalletSend> unknown = unknown();
        List<WalletSend> chosen = choose(unknown, which, done);
        try (LaterEarnings later = ledger.laterEarnings()) {
            chosen.forEach(send -> later.track(send, sends.firstSeen(send), excesses.chainHeight(send)));
            for (int i = 0; i < chosen.size(); i++) {
                // Keep the order, because the next comparison starts at the ledger's last payment.
                if (!chosen.get(i).equals(unknown.get(i))) {
                    throw new PoolException("book or ignore the older transaction "
                            + unknown.get(i).txid() + " first; nothing more was booked");
                }
                book(chosen.get(i), later);
                done.add(chosen.get(i).txid());
            }
        }
        endRestoreIfReconciled();
        return done.size();
    }

    /** Books a manual payment. The wallet may have sent it, so it is compared with the journal again. */
    void bookHandPayment(Hash256 txid, Map<String, Long> paid, long deductedFee) {
        sends.forget(txid);
        new HandPayments(ledger).book(txid, paid, deductedFee);
    }

    /**
     * Marks a restored ledger as reconciled once it agrees with the wallet. The next payout round would do this too,
     * but not while payouts are on hold for another reason.
     */
    private void endRestoreIfReconciled() {
        if (ledger.isUnreconciled()
                && context.otherBranch().isEmpty()
                && unknown().isEmpty()
                && missingPayments.find(sends.listed()).isEmpty()) {
            ledger.markReconciled();
        }
    }

    /**
     * Corrects wrongly recorded manual payments and returns their txids. This must come first, or a replacement would
     * be debited in addition to the original.
     */
    private Set<Hash256> correct(List<Hash256> which) {
        Set<Hash256> done = new HashSet<>();
        List<WrongBooking> all = settlement.finals().look();
        for (WrongBooking wrong : all) {
            if (isMeant(which, wrong.txid())) {
                requireOwnRival(wrong);
                sends.forget(wrong.txid());
                settlement.finals().correct(wrong);
                done.add(wrong.txid());
            }
        }
        for (WrongBooking wrong : all) {
            if (!done.contains(wrong.txid()) && !done.containsAll(which)) {
                throw new PoolException("book or ignore transaction " + wrong.txid() + " first, which "
                        + wrong.problem() + "; nothing more was booked");
            }
        }
        return done;
    }

    /**
     * Rejects the correction if another wallet sent the replacement, because the replacement would then never be
     * recorded.
     */
    private void requireOwnRival(WrongBooking wrong) {
        Hash256 rival = wrong.place().state().conflict();
        if (rival != null
                && wrong.wrong().keySet().stream().anyMatch(payment -> context.paidBy(payment, rival) > 0)
                && unknown().stream().noneMatch(send -> send.txid().equals(rival))
                && !sends.isExplained(rival)) {
            throw new PoolException("transaction " + rival + " replaced " + wrong.txid()
                    + " and pays the same miners, who would be paid twice; run `payout ignore " + wrong.txid()
                    + "` instead");
        }
    }

    private static boolean isMeant(List<Hash256> which, Hash256 id) {
        return which.isEmpty() || which.contains(id);
    }

    private List<WalletSend> unknown() {
        context.requireWholeHistory();
        return sends.find();
    }

    /**
     * Returns the unrecorded transactions that the command selects.
     *
     * @param done ids that this command has already handled
     */
    private static List<WalletSend> choose(List<WalletSend> unknown, List<Hash256> which, Set<Hash256> done) {
        List<Hash256> missing = new ArrayList<>(which);
        missing.removeAll(done);
        unknown.forEach(send -> missing.remove(send.txid()));
        if (!missing.isEmpty()) {
            throw new PoolException(
                    missing.get(0) + " is not waiting to be booked or ignored; check the id against the payout status");
        }
        return unknown.stream().filter(send -> isMeant(which, send.txid())).toList();
    }

    private void book(WalletSend send, LaterEarnings later) {
        if (send.payeesUnknown()) {
            throw new PoolException("nothing more was booked: " + UnbookedTransactions.explainUnknownPayees(send));
        }
        WalletTransaction transaction = wallet.find(send.txid())
                .filter(found -> found.raw().length > 0)
                .orElseThrow(() -> new PoolException("the wallet lists transaction " + send.txid()
                        + " but cannot return it; check the wallet and try again"));
        makeRoom();
        later.advanceTo(ledger.lastSequence());
        boolean mayBeLost = mayBeLostByRestore(send, later);
        if (mayBeLost && !sends.isKnownInPart(send)) {
            excesses.openAccounts(send, later.timing(send));
        }
        MinerScripts miners = ledger.minerScripts();
        Map<List<Integer>, Long> paid = miners.paid(send.outputs());
        giveUpRivals(transaction, paid);
        Map<Integer, Long> owed = owedThen(send, later);
        List<Output> outputs = new ArrayList<>();
        Set<Integer> paidBeyond = new HashSet<>();
        Map<Integer, Long> excess = new TreeMap<>();
        Map<List<Integer>, Long> borne = borne(send, transaction.fee(), miners, owed);
        paid.forEach((spellings, sent) -> {
            long fee = borne.getOrDefault(spellings, 0L);
            List<Output> debits = debit(spellings, sent, fee, owed);
            outputs.addAll(debits);
            if (debits.stream().anyMatch(output -> output.sent() > output.debited())) {
                paidBeyond.addAll(spellings);
                excess.put(
                        spellings.get(0),
                        sent + fee - debits.stream().mapToLong(Output::debited).sum());
            }
        });
        if (!paidBeyond.isEmpty()) {
            requireOlderEarningsCredited(send, paidBeyond, later);
        }
        if (mayBeLost) {
            excesses.record(send, later.timing(send), excess);
        }
        if (outputs.isEmpty()) {
            ledger.ignored(send.txid(), "it pays no address");
        } else {
            ledger.book(send.epochMillis(), transaction, outputs);
        }
        sends.explained(send.txid());
    }

    /**
     * Whether a restore may have removed this payment from the journal. If not, the ledger has lost no credits, and any
     * overpayment is at the operator's expense.
     */
    private boolean mayBeLostByRestore(WalletSend send, LaterEarnings later) {
        return ledger.isUnreconciled()
                || switch (wallet.origin(send.txid())) {
                    case POOL -> true;
                    case OTHER -> false;
                    case UNKNOWN -> later.wasSentWhileDown(send);
                };
    }

    private void requireOlderEarningsCredited(WalletSend send, Set<Integer> accounts, LaterEarnings later) {
        if (ledger.mayOweMore(accounts, later.timing(send).newestPaidBlock())) {
            throw new PoolException("transaction " + send.txid()
                    + " may have paid for blocks that are not mature in this ledger yet. Run the pool until they"
                    + " mature (payouts stay on hold), then book it");
        }
        if (later.hasUncreditedShares(send)) {
            throw new PoolException(
                    "transaction " + send.txid() + " may have paid for shares that this ledger has not credited"
                            + " yet. Run the pool until the next block (payouts stay on hold), then book it");
        }
    }

    /** Returns the payable balances without what was earned after the transaction was made. */
    private Map<Integer, Long> owedThen(WalletSend send, LaterEarnings later) {
        PaymentLedger.Balances now = ledger.balances();
        later.advanceTo(now.sequence());
        Map<Integer, Long> owed = new HashMap<>(now.payable());
        later.since(send)
                .forEach((account, units) ->
                        owed.computeIfPresent(account, (a, all) -> Math.max(0, all - Math.max(0, units))));
        return owed;
    }

    /** Settles confirmed payments if the limit on open payments has been reached. */
    private void makeRoom() {
        if (ledger.open().size() >= PaymentMaker.MAX_OPEN) {
            var unused = settlement.settle();
            if (ledger.open().size() >= PaymentMaker.MAX_OPEN) {
                throw new PoolException("too many payments are unconfirmed; try again when some of them are final");
            }
        }
    }

    /** Cancels the open payments whose inputs this transaction spent, since they can never confirm. */
    private void giveUpRivals(WalletTransaction transaction, Map<List<Integer>, Long> paid) {
        for (Payment payment : ledger.open()) {
            if (PaymentTransactions.inputs(List.of(payment)).stream().noneMatch(transaction.inputs()::contains)) {
                giveUpReplaced(payment, transaction.txid(), paid);
                continue;
            }
            boolean isFinal = context.isFinal(transaction.txid(), transaction.inputs());
            if (!isFinal || !PaymentTransactions.excludes(transaction.inputs(), payment)) {
                throw new PoolException(
                        "transaction " + transaction.txid() + " spends an input of payment " + payment.id()
                                + "; book it when it has " + context.policy().confirmations() + " confirmations");
            }
            giveUp(payment);
        }
    }

    /**
     * Cancels a payment that is in no mempool if the operator has paid its miners manually instead.
     *
     * @param paid base units that the manual transaction sends, by the accounts of each address
     */
    private void giveUpReplaced(Payment payment, Hash256 byHand, Map<List<Integer>, Long> paid) {
        List<Integer> payees = payment.outputs().stream().map(Output::account).toList();
        if (paid.keySet().stream().flatMap(List::stream).noneMatch(payees::contains)
                || context.states(payment).stream()
                        .anyMatch(state -> state.status() != TransactionState.Status.UNKNOWN)) {
            return;
        }
        if (context.hasAbandonedVersion(payment) || paysBeyond(paid)) {
            requireAllAbandoned(
                    payment,
                    "transaction " + byHand + " pays miners of payment " + payment.id() + ", which cannot be replaced");
            giveUp(payment);
        }
    }

    /** Whether any address receives more than its payable balance. */
    private boolean paysBeyond(Map<List<Integer>, Long> paid) {
        Map<Integer, Long> owed = ledger.payable();
        return paid.entrySet().stream().anyMatch(sent -> sum(owed, sent.getKey()) < sent.getValue());
    }

    /**
     * Declares that transactions were not payouts, that a manual payment was recorded correctly, that a lost block is
     * paid anyway, or that the wallet may lack a payment. Lost blocks and missing payments must be named explicitly.
     *
     * @param which the ids; empty for all unrecorded transactions and wrongly recorded payments
     * @return how many were ignored
     * @throws PoolException if an id is not waiting for a decision, or {@code which} is empty and only lost blocks are
     *     waiting
     */
    int ignore(List<Hash256> which, String reason) {
        List<BlockBook.Entry> lost = lostBlocks.find();
        Set<Hash256> done = new HashSet<>(lostReceipts.accept(which, reason));
        for (BlockBook.Entry block : lost) {
            if (which.contains(block.hash())) {
                lostBlocks.accept(block, reason);
                done.add(block.hash());
            }
        }
        if (!done.containsAll(which)) {
            for (Hash256 txid : missingPayments.find(sends.listed())) {
                if (which.contains(txid)) {
                    missingPayments.accept(txid, reason);
                    done.add(txid);
                }
            }
        }
        if (!done.isEmpty() && done.containsAll(which)) {
            return done.size();
        }
        Set<Hash256> chosen = new LinkedHashSet<>();
        settlement.finals().look().stream()
                .map(WrongBooking::txid)
                .filter(txid -> isMeant(which, txid))
                .forEach(chosen::add);
        done.addAll(chosen);
        choose(unknown(), which, done).forEach(send -> chosen.add(send.txid()));
        if (which.isEmpty() && chosen.isEmpty() && !lost.isEmpty()) {
            throw new PoolException("no transaction is waiting to be booked or ignored, and a lost block must be named"
                    + " explicitly: `payout ignore " + lost.get(0).hash() + "`");
        }
        for (Hash256 txid : chosen) {
            ledger.ignored(txid, reason);
            sends.explained(txid);
            done.add(txid);
        }
        return done.size();
    }

    /**
     * Infers each payee's share of the fee from the transaction alone. A run pays whole balances, so if each amount
     * falls short by exactly its proportional share, the payees paid the fee. Otherwise the policy decides.
     *
     * @param sent base units of each output
     * @param owed the balance of each output's account
     * @return base units for each output
     */
    private static long[] borneFees(long[] sent, long[] owed, long fee, FeePayer payer) {
        long[] lacking = IntStream.range(0, sent.length)
                .mapToLong(i -> owed[i] - sent[i])
                .toArray();
        long all = Arrays.stream(lacking).sum();
        boolean mayBeFee = payer == FeePayer.OUTPUTS
                ? all >= 0 && all <= fee
                : all == fee; // The pool pays for a fee bump, so the payees may have borne less than the whole fee.
        if (mayBeFee && Arrays.equals(lacking, Apportionment.divide(all, owed))) {
            return lacking;
        }
        if (payer == FeePayer.WALLET) {
            return new long[sent.length];
        }
        // The fee was divided in proportion to the amounts before it was deducted.
        long[] guess = Apportionment.divide(fee, sent);
        return Apportionment.divide(
                fee,
                IntStream.range(0, sent.length)
                        .mapToLong(i -> sent[i] + guess[i])
                        .toArray());
    }
}
