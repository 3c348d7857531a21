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
import java.util.stream.IntStream;

/**
 * What an operator decides when payments are held: {@link UnbookedTransactions} were payments, or were none, and what cannot confirm is given up.
 * The run's thread.
 */
final class OperatorDecisions {
    private final PaymentContext context;
    private final Wallet wallet;
    private final PaymentLedger ledger;
    private final UnbookedTransactions sends;
    private final LostBlocks lostBlocks;
    private final PaymentSettlement settlement;
    private final MissingPayments missingPayments;
    private final CancelledInputs cancelledInputs;

    OperatorDecisions(PaymentContext context, BroadcastCheck broadcasts, PaymentSettlement settlement) {
        this.context = context;
        this.wallet = context.wallet();
        this.ledger = context.ledger();
        this.sends = broadcasts.sends();
        this.lostBlocks = broadcasts.lostBlocks();
        this.missingPayments = broadcasts.missingPayments();
        this.cancelledInputs = broadcasts.cancelledInputs();
        this.settlement = settlement;
    }

    /**
     * Takes what was sent to an address from all of its spellings; the first one has what was sent beyond.
     *
     * @param borne what the address has borne of the fee: taken, too, as far as it is owed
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

    /** Base units of the fee, by the accounts of an address. What was booked in part was made by hand, and not by the pool's policy. */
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
     * Gives up a payment none of whose transactions can confirm, unless what spent their coins pays one of its payees and is not booked.
     *
     * @throws PoolException when that is not so, or not known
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
                        + transaction.txid() + " may still confirm; wait until what spent its coin is "
                        + context.policy().confirmations() + " deep");
            }
            long paid = rival == null ? 0 : context.paidBy(payment, rival);
            if (rival != null && paid > 0 && !isExplained(rival)) {
                throw new PoolException("payment " + paymentId + " cannot be cancelled: " + rival
                        + ", which spent its coin, pays " + paid
                        + " of its payees, and they would be paid twice; book that transaction instead");
            }
        }
        giveUp(payment);
    }

    /** Abandoning one version does not stop the wallet from rebroadcasting the others. */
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

    /** Its payees are owed their amounts again. */
    private void giveUp(Payment payment) {
        payment.transactions().forEach(version -> sends.forget(version.txid())); // if one returns, it is unknown
        cancelledInputs.add(payment);
        ledger.mark(payment, Status.CANCELLED, 0, payment.transactions().get(0).txid());
        wallet.unlock(List.copyOf(PaymentTransactions.inputs(List.of(payment)))); // those that are still unspent
    }

    /**
     * Corrects {@link WrongBooking}s, and books sends as payments: their payees are owed that much less. What an account got beyond what the books owe it is borne by the
     * pool, whose wallet has the blocks that earned it: but only when no older block can make the books owe it more.
     *
     * @param which empty: all that are unknown
     * @return how many
     * @throws PoolException when one is not unknown, an older one was not explained yet, or older blocks are not mature yet
     */
    int book(List<Hash256> which) {
        Set<Hash256> done = correct(which);
        List<WalletSend> unknown = unknown();
        List<WalletSend> chosen = choose(unknown, which, done);
        try (LaterEarnings later = ledger.laterEarnings()) {
            chosen.forEach(send -> later.track(send, sends.firstSeen(send)));
            for (int i = 0; i < chosen.size(); i++) {
                if (!chosen.get(i).equals(unknown.get(i))) { // the next comparison starts at the ledger's last payment
                    throw new PoolException(
                            "say first what " + unknown.get(i).txid() + " is, which is older; nothing more was booked");
                }
                book(chosen.get(i), later);
                done.add(chosen.get(i).txid());
            }
        }
        return done.size();
    }

    /** Wrong bookings come first: a transaction that replaced one would be taken from its miners twice. Returns their ids. */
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
                throw new PoolException("say first what " + wrong.txid() + " is, which " + wrong.problem()
                        + "; nothing more was booked");
            }
        }
        return done;
    }

    /** A replacement that another wallet has sent would never be booked. */
    private void requireOwnRival(WrongBooking wrong) {
        Hash256 rival = wrong.place().state().conflict();
        if (rival != null
                && wrong.wrong().keySet().stream().anyMatch(payment -> context.paidBy(payment, rival) > 0)
                && unknown().stream().noneMatch(send -> send.txid().equals(rival))
                && !sends.isExplained(rival)) {
            throw new PoolException("transaction " + rival + " has replaced " + wrong.txid()
                    + " and pays its miners, who would be paid twice: use payout ignore " + wrong.txid());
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
     * @param done ids that the order has dealt with already
     */
    private static List<WalletSend> choose(List<WalletSend> unknown, List<Hash256> which, Set<Hash256> done) {
        List<Hash256> missing = new ArrayList<>(which);
        missing.removeAll(done);
        unknown.forEach(send -> missing.remove(send.txid()));
        if (!missing.isEmpty()) {
            throw new PoolException(missing.get(0) + " is no transaction that waits for an explanation");
        }
        return unknown.stream().filter(send -> isMeant(which, send.txid())).toList();
    }

    private void book(WalletSend send, LaterEarnings later) {
        WalletTransaction transaction = wallet.find(send.txid())
                .orElseThrow(() -> new PoolException("the wallet does not show transaction " + send.txid()));
        makeRoom();
        MinerScripts miners = ledger.minerScripts();
        Map<List<Integer>, Long> paid = miners.paid(send.outputs());
        giveUpRivals(transaction, paid);
        Map<Integer, Long> owed = owedThen(send, later);
        List<Output> outputs = new ArrayList<>();
        Set<Integer> paidBeyond = new HashSet<>();
        Map<List<Integer>, Long> borne = borne(send, transaction.fee(), miners, owed);
        paid.forEach((spellings, sent) -> {
            List<Output> debits = debit(spellings, sent, borne.getOrDefault(spellings, 0L), owed);
            outputs.addAll(debits);
            if (debits.stream().anyMatch(output -> output.sent() > output.debited())) {
                paidBeyond.addAll(spellings);
            }
        });
        if (!paidBeyond.isEmpty() && ledger.mayOweMore(paidBeyond, later.newestPaidBlock(send))) {
            throw new PoolException(
                    "transaction " + send.txid() + " may have paid for blocks that are not mature in these"
                            + " books yet: let the pool run, which pays nobody meanwhile, and book it when they are");
        }
        if (!paidBeyond.isEmpty() && later.hasUncreditedShares(send)) {
            throw new PoolException(
                    "transaction " + send.txid() + " may have paid for shares that this ledger has not credited"
                            + " yet. Run the pool until the next block (payouts stay on hold), then book it");
        }
        ledger.book(send.epochMillis(), transaction, outputs);
        sends.explained(send.txid());
    }

    /** What accounts are owed, without what they have earned since: the transaction did not pay for that. */
    private Map<Integer, Long> owedThen(WalletSend send, LaterEarnings later) {
        PaymentLedger.Balances now = ledger.balances();
        later.advanceTo(now.sequence());
        Map<Integer, Long> owed = new HashMap<>(now.payable());
        later.since(send)
                .forEach((account, units) ->
                        owed.computeIfPresent(account, (a, all) -> Math.max(0, all - Math.max(0, units))));
        return owed;
    }

    /** The books hold the transactions of all open payments: those that are deep end first. */
    private void makeRoom() {
        if (ledger.open().size() >= PaymentMaker.MAX_OPEN) {
            var unused = settlement.settle();
            if (ledger.open().size() >= PaymentMaker.MAX_OPEN) {
                throw new PoolException("too many payments wait for the chain; try again when some are final");
            }
        }
    }

    /** A payment whose coins this transaction spent can never confirm: whom it did not pay is owed his amount again. */
    private void giveUpRivals(WalletTransaction transaction, Map<List<Integer>, Long> paid) {
        for (Payment payment : ledger.open()) {
            if (PaymentTransactions.inputs(List.of(payment)).stream().noneMatch(transaction.inputs()::contains)) {
                giveUpReplaced(payment, transaction.txid(), paid);
                continue;
            }
            boolean isFinal = context.isFinal(transaction.txid(), transaction.inputs());
            if (!isFinal || !PaymentTransactions.excludes(transaction.inputs(), payment)) {
                throw new PoolException("transaction " + transaction.txid() + " spends a coin of payment "
                        + payment.id() + "; it can be booked when it is "
                        + context.policy().confirmations() + " deep");
            }
            giveUp(payment);
        }
    }

    /**
     * Somebody paid by hand what no node has from us.
     *
     * @param paid base units that this transaction sends, by the accounts of each address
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

    /** Whether somebody gets more than the books owe him beside what is under way. */
    private boolean paysBeyond(Map<List<Integer>, Long> paid) {
        Map<Integer, Long> owed = ledger.payable();
        return paid.entrySet().stream().anyMatch(sent -> sum(owed, sent.getKey()) < sent.getValue());
    }

    /**
     * Says that sends were no payments of this pool, that a booking by hand is right, or that miners are paid for a lost block.
     *
     * @param which empty: all that are unknown
     * @return how many
     * @throws PoolException when one is not unknown, or all are meant and only lost blocks wait
     */
    int ignore(List<Hash256> which, String reason) {
        List<BlockBook.Entry> lost = lostBlocks.find();
        Set<Hash256> done = new HashSet<>();
        for (BlockBook.Entry block : lost) {
            if (which.contains(block.hash())) {
                lostBlocks.accept(block.hash(), reason);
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
            throw new PoolException(
                    "no transaction waits for an explanation, and a lost block is ignored by its id alone: "
                            + lost.get(0).hash());
        }
        for (Hash256 txid : chosen) {
            ledger.ignored(txid, reason);
            sends.explained(txid);
            done.add(txid);
        }
        return done.size();
    }

    /**
     * What the payees of a payment have borne of its fee, when only its transaction is left. A run pays all that is owed, so amounts
     * that lack exactly their part of the fee tell who bore it. Other amounts leave it to the policy.
     *
     * @param sent base units that each output carries
     * @param owed base units that its account is owed
     * @return base units for each output
     */
    private static long[] borneFees(long[] sent, long[] owed, long fee, FeePayer payer) {
        long[] lacking = IntStream.range(0, sent.length)
                .mapToLong(i -> owed[i] - sent[i])
                .toArray();
        long all = Arrays.stream(lacking).sum();
        boolean mayBeFee = payer == FeePayer.OUTPUTS ? all >= 0 && all <= fee : all == fee; // the pool bears a raise
        if (mayBeFee && Arrays.equals(lacking, Apportionment.divide(all, owed))) {
            return lacking;
        }
        if (payer == FeePayer.WALLET) {
            return new long[sent.length];
        }
        long[] guess = Apportionment.divide(fee, sent); // it was divided by the amounts before the fee
        return Apportionment.divide(
                fee,
                IntStream.range(0, sent.length)
                        .mapToLong(i -> sent[i] + guess[i])
                        .toArray());
    }
}
