package io.otedama.payment.repair;

import io.otedama.accounting.MinerScripts;
import io.otedama.accounting.OutsideSend;
import io.otedama.chain.Hash256;
import io.otedama.payment.context.ObstacleException.PaymentsHeldException;
import io.otedama.payment.context.PaymentContext;
import io.otedama.payment.context.PaymentLedger;
import io.otedama.payment.repair.SendClassifier.Verdict;
import io.otedama.recovery.frozen.payment.Bookings;
import io.otedama.recovery.frozen.payment.Sighting;
import io.otedama.registry.BackupStatus.CutRun;
import io.otedama.spi.TransactionPlan.FeePayer;
import io.otedama.spi.TransactionState;
import io.otedama.spi.Wallet;
import io.otedama.spi.WalletReceipt;
import io.otedama.spi.WalletSend;
import io.otedama.spi.WalletSendRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the wallet's transactions, has the {@link SendClassifier} judge each one that the journal has no verdict on, and journals
 * the verdicts. What remains may be payments to miners, which a restored ledger would make again. Those hold payouts until
 * {@link OperatorDecisions} or a reconciliation sheet has booked or ignored them. Confined to the payment thread.
 */
public final class SendsNotInJournal {
    /** How long the operator has to book a transaction before health reports it. */
    public static final Duration BOOKING_TIME = Duration.ofMinutes(3);

    private final PaymentContext context;
    private final PaymentLedger ledger;
    private final CancelledPaymentGuard cancelledPayments;
    private final UnjudgedSends history;
    private final OwnOutputs ownOutputs;
    private final Sightings sightings;
    private final OutsideSendRecorder recorder;
    private final OutsideSendTracker tracker;
    private final WithdrawalNotes notes;
    private final LateMark lateMark;

    private Map<Hash256, WalletSend> held = Map.of();
    private long heldSinceNs;

    SendsNotInJournal(PaymentContext context, CancelledPaymentGuard cancelledPayments, long maxFee, long coldStorage) {
        this.context = context;
        this.ledger = context.ledger();
        this.cancelledPayments = cancelledPayments;
        this.history = new UnjudgedSends(context);
        this.ownOutputs = new OwnOutputs(context);
        this.sightings = new Sightings(context);
        this.recorder = new OutsideSendRecorder(context, maxFee, coldStorage);
        this.tracker = new OutsideSendTracker(context.wallet(), recorder);
        this.notes = new WithdrawalNotes(ledger, context.wallet(), recorder);
        this.lateMark = new LateMark(ledger);
    }

    /** Takes over what another instance has seen, so that a dry run judges each transaction as that one would. */
    public void continueFrom(SendsNotInJournal other) {
        history.continueFrom(other.history);
        sightings.continueFrom(other.sightings);
        held = other.held;
    }

    /**
     * Journals the verdict on each new transaction, and returns those that hold payouts, oldest first. One that is partly booked as
     * a manual payment is reduced to its remainder.
     *
     * @throws io.otedama.payment.context.ObstacleException.PaymentsWaitException if there is something to judge, and the
     *     wallet is behind its chain
     */
    public List<WalletSend> review() {
        if (sightings.awaitsFirstRead()) {
            context.requireWalletSynced();
        }
        Map<Hash256, TransactionState> returned = cancelledPayments.returned();
        List<WalletSend> unjudged = history.readUnjudged(returned.keySet(), sightings::followsFirstRead);
        List<WalletSend> holding = unjudged.isEmpty() ? List.of() : judge(ownOutputs.removeFrom(unjudged));
        sightings.onHeld(holding, returned.keySet());
        sightings.onRead();
        lateMark.extendRestore(holding.stream().map(sightings::of));
        noteHeld(holding);
        if (holding.isEmpty()) {
            history.onAllJudged();
            cancelledPayments.settleConfirmed(returned);
        }
        return holding;
    }

    /** Each verdict is journaled before the next transaction is judged, so that a booking explains only one. */
    private List<WalletSend> judge(List<WalletSend> sends) {
        context.requireWalletSynced();
        MinerScripts miners = ledger.minerScripts();
        recorder.declareMoreColdStorage();
        recorder.matchBookings();
        List<WalletSend> holding = new ArrayList<>();
        for (WalletSend send : sends) {
            WalletSend rest = history.unbookedPart(send, miners);
            boolean isFullyBooked = isPartlyRecorded(send) && rest.outputs().isEmpty() && !rest.payeesUnknown();
            if (!isFullyBooked && SendClassifier.classify(new SendFacts(rest, miners, false)) == Verdict.HOLD) {
                holding.add(rest);
            } else {
                recordVerdict(send, rest, miners);
            }
        }
        // Bookings need not be made transaction by transaction.
        if (recorder.areBookedTogether(holding)
                && holding.stream()
                        .allMatch(send -> !isPartlyRecorded(send)
                                && SendClassifier.classify(new SendFacts(send, miners, true)) == Verdict.BOOKED)) {
            holding.forEach(send -> recordVerdict(send, send, miners));
            return List.of();
        }
        return holding;
    }

    private void recordVerdict(WalletSend send, WalletSend rest, MinerScripts miners) {
        if (isPartlyRecorded(send) && !recorder.isBookedById(rest)) {
            notes.recordRemainder(send, !rest.outputs().isEmpty(), miners);
        } else {
            notes.record(List.of(send));
        }
        history.markResolved(send.txid());
    }

    private void noteHeld(List<WalletSend> holding) {
        List<WalletSend> fresh =
                holding.stream().filter(send -> !held.containsKey(send.txid())).toList();
        if (!fresh.isEmpty() && !ledger.restore().isGapOpen()) { // Otherwise the sheet lists the ancestors too.
            fresh.forEach(notes::recordAncestorsOf);
        }
        if (fresh.size() == holding.size()) {
            heldSinceNs = context.clock().nanoTime();
        }
        held = holding.stream().collect(Collectors.toMap(WalletSend::txid, send -> send, (first, repeated) -> first));
    }

    /**
     * Makes a ledger that was restored from its continuous backup an old copy, if the wallet has a transaction that a pool may have
     * built, and that the backup never saw. Only a backup whose end was removed lacks one.
     */
    public void checkRestoredEnd() {
        List<CutRun> runs =
                ledger.query(accounting -> accounting.registry().backupStatus().uncheckedRuns());
        if (!runs.isEmpty()) {
            context.requireWalletSynced();
            if (review().stream()
                    .anyMatch(send -> mayBeLostPayout(send)
                            && sightings.of(send).sequence() >= runs.get(0).sequence())) {
                ledger.markOldCopy();
            }
        }
    }

    /** Stands for the comparison in a ledger without miners. */
    void skipComparison() {
        sightings.onEmptyLedger();
    }

    /** Whether a transaction from the last {@link #review} was not witnessed, and a pool may have built it. */
    boolean mayBeLostPayout(WalletSend send) {
        return !sightings.of(send).isWitnessed() && context.wallet().origin(send.txid()) != Wallet.Origin.OTHER;
    }

    /** See {@link OutsideSendRecorder#classifySweep}. */
    public boolean classifySweep(WalletReceipt sweep, long fee) {
        return recorder.classifySweep(sweep, fee);
    }

    /** Judges the wallet's new transactions, and brings the known ones and their bookings up to date. */
    public void classifyAll() {
        history.withoutFixingScope(this::review);
        classifyUnlisted();
        tracker.update(history.listed());
        recorder.declareColdStorage();
        recorder.matchBookings();
    }

    /** Classifies the {@link Wallet#unlistedTransfers}, before a payment spends the evidence. Call it after {@link #review}. */
    void classifyUnlisted() {
        notes.record(context.wallet().unlistedTransfers());
        recorder.onWholeWalletSeen();
    }

    /** Ends the reports of those of the transactions that are unexplained outflows, and returns them. */
    List<Hash256> dismissOutflows(List<Hash256> txids, String reason) {
        List<Hash256> outflows = recorder.sends().stream()
                .filter(OutsideSend::isUnexplained)
                .map(OutsideSend::txid)
                .filter(txids::contains)
                .toList();
        for (Hash256 txid : outflows) {
            ledger.recordIgnored(WithdrawalNotes.noteId(txid), reason);
            recorder.record(WalletSendRecord.Kind.DISMISSED, txid);
        }
        return outflows;
    }

    /** Returns one of the transactions from the last {@link #review} that are still unrecorded. */
    public Optional<Hash256> anyUnrecorded() {
        return unrecorded().map(WalletSend::txid).min(Comparator.naturalOrder());
    }

    /** Returns the base units, fees included, that those transactions have taken from the wallet and that the ledger still counts. */
    public long unrecordedAmount() {
        List<OutsideSend> sends = unrecorded()
                // Without payees, there are no outputs from which the review could have removed the manual payments.
                .map(send -> recorder.measure(send).plusBooked(send.payeesUnknown() ? history.paidByHand(send) : 0))
                .toList();
        return recorder.unbookedTotal(sends);
    }

    private Stream<WalletSend> unrecorded() {
        return held.values().stream().filter(send -> !history.isResolved(send.txid()));
    }

    /** Whether transactions have been unrecorded for longer than the {@link #BOOKING_TIME}. */
    public boolean isDecisionOverdue() {
        return anyUnrecorded().isPresent() && context.clock().nanoTime() - heldSinceNs >= BOOKING_TIME.toNanos();
    }

    /** Returns the unrecorded transactions from the last {@link #review} if their {@linkplain #isDecisionOverdue decision is overdue}. */
    public List<Hash256> overdue() {
        return isDecisionOverdue() ? unrecorded().map(WalletSend::txid).sorted().toList() : List.of();
    }

    /** Returns every transaction that the wallet listed in the last {@link #review}. */
    Set<Hash256> listed() {
        return history.listed();
    }

    /** Returns when a transaction from the last {@link #review} was first seen. */
    Sighting firstSeen(WalletSend send) {
        return sightings.of(send);
    }

    /** Like {@link #firstSeen}, but empty for a transaction that the last review did not return. */
    public Optional<Sighting> findSighting(WalletSend send) {
        return held.containsKey(send.txid()) ? Optional.of(sightings.of(send)) : Optional.empty();
    }

    /** Journals the operator's word that a transaction from the last {@link #review} was made after the restore. */
    public void markWitnessed(Hash256 txid) {
        sightings.markWitnessed(txid);
    }

    /** See {@link Bookings#unpaidEarningsSince}. The transactions must be from the last {@link #review}. */
    public Map<Hash256, Map<String, Long>> unpaidEarningsSince(List<WalletSend> sends, long sequence) {
        return Bookings.unpaidEarningsSince(new PayoutRestoreAdapter(context), sends, sightings::of, sequence);
    }

    /** Whether this send is partly recorded, so that {@link #review} returned only its remainder. */
    public boolean isPartlyRecorded(WalletSend send) {
        return history.isPartlyRecorded(send);
    }

    /** Marks a transaction as recorded or ignored. */
    void markResolved(Hash256 txid) {
        history.markResolved(txid);
    }

    /** Whether the last {@link #review} found the whole transaction accounted for. */
    boolean isResolved(Hash256 txid) {
        return history.isResolved(txid);
    }

    /** Drops what is cached about a transaction whose status in the journal is about to change. */
    public void forget(Hash256 txid) {
        history.forget(txid);
    }

    /**
     * Returns those of the unrecorded sends that belong on a reconciliation sheet: all while the gap is open, and afterwards those up to
     * the last one that was confirmed by the restore's height.
     */
    public List<WalletSend> ofRestore(List<WalletSend> unrecorded) {
        OptionalInt height = ledger.restore().height();
        if (height.isEmpty() || ledger.restore().isGapOpen()) {
            return height.isEmpty() ? List.of() : unrecorded;
        }
        int end = unrecorded.size();
        while (end > 0 && !Sightings.isConfirmedBy(unrecorded.get(end - 1), height.getAsInt())) {
            end--;
        }
        return unrecorded.subList(0, end);
    }

    /** Returns the transactions of a sheet: those {@link #ofRestore}, and the unlisted transfers that they spend. */
    public List<WalletSend> findForSheet() {
        return notes.withUnnotedAncestors(ofRestore(review()));
    }

    /** Like {@link #review}, but returns why those transactions hold payouts, with the remedy; empty if there are none. */
    public Optional<String> whyHeld(FeePayer feePayer) {
        List<WalletSend> unrecorded = review();
        return unrecorded.isEmpty()
                ? Optional.empty()
                : Optional.ofNullable(explain(unrecorded, feePayer).getMessage());
    }

    /** Returns the reason why these transactions from the last {@link #review} hold payouts, with its remedy. */
    PaymentsHeldException explain(List<WalletSend> unrecorded, FeePayer feePayer) {
        WalletSend first = unrecorded.get(0);
        HeldSendAdvice advice = new HeldSendAdvice(context, unrecorded);
        if (!ofRestore(unrecorded).isEmpty()) {
            return advice.forSheet();
        }
        if (first.payeesUnknown()) {
            return advice.forUnknownPayees(feePayer);
        }
        if (ledger.restore().isGapOpen()) {
            return advice.forDeprecatedRestore();
        }
        boolean paysMiner = ledger.minerScripts().hasOwner(first.outputs());
        if (paysMiner && cancelledPayments.isCancelled(first.txid()) && !mayBeLostPayout(first)) {
            return advice.forCancelledPayment();
        }
        return isPartlyRecorded(first) || paysMiner
                ? advice.forPayment(mayBeLostPayout(first))
                : advice.forOutflow(recorder.measure(first), mayBeLostPayout(first));
    }

    private final class SendFacts implements SendClassifier.Facts {
        private final WalletSend send;
        private final MinerScripts miners;
        private final boolean isBookedWithOthers;

        SendFacts(WalletSend send, MinerScripts miners, boolean isBookedWithOthers) {
            this.send = send;
            this.miners = miners;
            this.isBookedWithOthers = isBookedWithOthers;
        }

        @Override
        public boolean paysOnlyOwnAddresses() {
            return send.outputs().isEmpty() && !send.payeesUnknown();
        }

        @Override
        public boolean isRestoreOpen() {
            return ledger.restore().isGapOpen();
        }

        @Override
        public boolean precedesRestore() {
            return Sightings.isConfirmedBy(send, ledger.restore().height().orElse(0));
        }

        @Override
        public boolean isBookedById() {
            return recorder.isBookedById(send);
        }

        @Override
        public boolean mayPayMiner() {
            return send.payeesUnknown()
                    || (miners.hasOwner(send.outputs()) && !notes.isOlderThanItsPayees(send, miners));
        }

        @Override
        public boolean isBookedByAmount() {
            return isBookedWithOthers || recorder.isBookedByAmount(send);
        }

        @Override
        public boolean isWitnessed() {
            return sightings.isWitnessed(send);
        }

        @Override
        public boolean isPoolBuilt() {
            return context.wallet().origin(send.txid()) == Wallet.Origin.POOL;
        }

        @Override
        public boolean hasHadPayoutAddresses() {
            return ledger.hasHadPayoutAddresses();
        }
    }
}
