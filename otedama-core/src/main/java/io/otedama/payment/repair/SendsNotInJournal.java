package io.otedama.payment.repair;

import static io.otedama.operation.Operation.LEDGER_RECONCILE;
import static io.otedama.operation.Operation.LEDGER_REWARDS;
import static io.otedama.operation.Operation.LEDGER_WITHDRAW;
import static io.otedama.operation.Operation.PAYOUT_BOOK;
import static io.otedama.operation.Operation.PAYOUT_IGNORE;
import static io.otedama.operation.Operation.PAYOUT_PAID;
import static io.otedama.operation.Operation.PAYOUT_PLAN;

import io.otedama.accounting.MinerScripts;
import io.otedama.accounting.OutsideSend;
import io.otedama.accounting.RestoreGap;
import io.otedama.chain.Hash256;
import io.otedama.internal.Plurals;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.Bucket;
import io.otedama.payment.context.PaymentContext;
import io.otedama.payment.context.PaymentJournal.KnownBlock;
import io.otedama.payment.context.PaymentJournal.KnownTransactions;
import io.otedama.payment.context.PaymentLedger;
import io.otedama.payment.repair.OutputMatching.Evidence;
import io.otedama.recovery.frozen.payment.Sighting;
import io.otedama.recovery.frozen.payment.UnmarkedRestoreDetector;
import io.otedama.spi.ChainView;
import io.otedama.spi.TransactionState;
import io.otedama.spi.Wallet;
import io.otedama.spi.WalletReceipt;
import io.otedama.spi.WalletSend;
import io.otedama.spi.WalletSendRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds wallet transactions that pay miners but are missing from the journal. A data directory restored from a backup
 * lacks its latest payments, and would otherwise make them again.
 *
 * <p>It reads the wallet's history back to a known payment and compares by txid, or by amount for manual payments. Each
 * transaction that it finds puts payouts on hold until {@link OperatorDecisions} records or ignores it.
 *
 * <p>A transaction that pays no miner is normally {@linkplain SendClassifier a transfer or an outflow}. A restored backup
 * may also lack the payee's account, so until it is reconciled, every transaction that pays anybody counts. So does a
 * {@linkplain UnmarkedRestoreDetector lost payment} in a copy that is not marked as restored. Confined to the payment thread.
 *
 * <p>Three kinds of the operator's own transactions might be lost payments, and put payouts on hold until they are
 * booked. The first pays a miner's address or a payout address. The second was sent while the pool was stopped and
 * looks like a payout: a pool has built it, or it has lock time 0 and signals RBF. The third, once a named account has
 * had a payout address, is any that the pool first sees at startup or after a change of leader. A continuous backup on
 * another device proves the journal current, and then the third kind counts only if it exceeds {@code pool:fee}, or
 * predates the last restore, takeover or change of target.
 *
 * <p>A sheet omits a transaction that is dated after the restore. If it
 * {@linkplain StartupListings#mayHaveBeenPendingAtRestore may have been pending} then, it also holds payouts until it is booked.
 */
public final class SendsNotInJournal {
    private static final String OLD_COPY_ADVICE =
            ". If this data directory is an older copy, do neither: stop the pool,"
                    + " make journal/RESTORED in it an empty file, start the pool and run ";
    private static final long HOUR_MS = TimeUnit.HOURS.toMillis(1);

    /** How long the operator has to book a transaction before health reports it. */
    public static final Duration BOOKING_TIME = Duration.ofMinutes(3);

    private final PaymentContext context;
    private final PaymentLedger ledger;
    private final SendClassifier classifier;
    private final OutsideSendTracker tracker;
    private final WithdrawalNotes withdrawals;
    private final UnmarkedRestoreDetector unmarkedRestore;
    private final StartupListings listings;
    private final CancelledPaymentGuard cancelledPayments;

    /** Listed sends that are accounted for: in the journal, or recognised as withdrawals. */
    private final Set<Hash256> journaled = new HashSet<>();

    /** Listed sends that the journal lacks, so that it is not searched for them again. */
    private final Set<Hash256> missing = new HashSet<>();

    /** The part of such sends that is recorded as a manual payment, in base units by account. */
    private final Map<Hash256, Map<Integer, Long>> partlyRecorded = new HashMap<>();

    /** Everything older than one of these is accounted for, so the wallet's history need not be read further back. */
    private final Set<Hash256> checkpoints = new HashSet<>();

    /** The deeply confirmed transactions that the wallet passed to {@link #isCheckpoint} during the current read. */
    private final Set<Hash256> checkpointCandidates = new HashSet<>();

    /** When each transaction that the journal lacks was first seen. */
    private final Map<Hash256, Sighting> firstSeen = new HashMap<>();

    private Set<Hash256> listed = Set.of();
    private long unrecordedSinceNs;
    private boolean isJournalRead;
    private boolean isRestored;
    private @Nullable Predicate<WalletSend> isOlderThanDebts;

    SendsNotInJournal(PaymentContext context, CancelledPaymentGuard cancelledPayments, long maxFee, long coldStorage) {
        this.cancelledPayments = cancelledPayments;
        this.context = context;
        this.ledger = context.ledger();
        this.classifier = new SendClassifier(context, maxFee, coldStorage);
        this.tracker = new OutsideSendTracker(context.wallet(), classifier);
        this.withdrawals = new WithdrawalNotes(ledger, context.wallet(), classifier);
        this.listings = new StartupListings(context);
        this.unmarkedRestore =
                new UnmarkedRestoreDetector(new PayoutRestoreAdapter(context), maxFee, listings::isMisdated);
    }

    /** Has the first comparison journal what the wallet lists. Call it when a pool starts. */
    public void recordStartupListing(LongSupplier nodeMillis) {
        listings.enableRecording(nodeMillis);
    }

    /** Takes over what another instance has seen, so that a dry run judges each transaction as that one would. */
    public void continueFrom(SendsNotInJournal other) {
        unmarkedRestore.continueFrom(other.unmarkedRestore);
        listings.continueFrom(other.listings);
        journaled.addAll(other.journaled);
        missing.addAll(other.missing);
        partlyRecorded.putAll(other.partlyRecorded);
        checkpoints.addAll(other.checkpoints);
        firstSeen.putAll(other.firstSeen);
        listed = other.listed;
        isJournalRead = other.isJournalRead;
        isOlderThanDebts = other.isOlderThanDebts;
    }

    /**
     * Returns the unrecorded sends to miners, oldest first. A partly recorded send is reduced to its unrecorded
     * remainder.
     */
    public List<WalletSend> find() {
        ledger.open().forEach(p -> p.transactions().forEach(t -> journaled.add(t.txid())));
        checkpointCandidates.clear();
        isRestored = ledger.isUnreconciled();
        Map<Hash256, TransactionState> returned = cancelledPayments.returned();
        boolean isListingDue = listings.isDue();
        List<WalletSend> sends = readHistory(returned.keySet());
        classifier.removeOwnOutputs(sends, journaled::contains);
        unmarkedRestore.onListed(sends);
        listed = sends.stream().map(WalletSend::txid).collect(Collectors.toSet());
        journaled.retainAll(listed);
        missing.retainAll(listed);
        partlyRecorded.keySet().retainAll(listed);
        unmarkedRestore.retain(listed);
        sends.removeIf(send -> journaled.contains(send.txid()));
        if (!sends.isEmpty()) {
            MinerScripts miners = ledger.minerScripts();
            recordWithdrawals(
                    sends,
                    sends.stream()
                            .filter(send ->
                                    send.outputs().isEmpty() && !send.payeesUnknown() && !isTransferOfRestore(send))
                            .toList());
            if (!isRestored) {
                recordWithdrawals(
                        sends,
                        excludeLost(sends.stream()
                                .filter(send -> paysNoMiner(send, miners))
                                .toList()));
            }
        }
        removeJournaled(
                sends, sends.stream().mapToLong(WalletSend::epochMillis).min().orElse(0) - HOUR_MS);
        removeJournaled(sends, 0);
        sends.forEach(send -> missing.add(send.txid()));
        if (isRestored) { // The backup may also lack the debts that a send paid.
            sends.removeIf(ledger.history().isNewerThanBackup().negate().and(this::isOlderThanDebts));
        } else {
            sends.removeIf(this::isOlderThanDebts);
            recordWithdrawals(sends, withdrawals.olderThanTheirPayees(excludeLost(sends)));
            recordBookedWithdrawals(sends);
            recordUnseenWithdrawals(sends);
            sends.stream().filter(send -> !firstSeen.containsKey(send.txid())).forEach(withdrawals::recordAncestorsOf);
        }
        sends.replaceAll(send -> isPartlyRecorded(send) ? unrecordedRemainder(send, ledger.minerScripts()) : send);
        noteFirstSeen(sends);
        if (isListingDue) {
            listings.record(sends, this::newestHeight);
        }
        // Remember these checkpoints, so that a long history is read once and not before each payment.
        if (sends.isEmpty()) {
            checkpoints.clear();
            checkpoints.addAll(checkpointCandidates);
            returned.forEach((txid, state) -> {
                if (state.status() == TransactionState.Status.CONFIRMED) {
                    cancelledPayments.settle(txid);
                }
            });
        }
        return sends;
    }

    /**
     * Reads the wallet's sends back to a checkpoint.
     *
     * @param returned transactions to include even if they are older
     */
    private List<WalletSend> readHistory(Set<Hash256> returned) {
        List<WalletSend> sends = new ArrayList<>(context.wallet().sentSince(this::isCheckpoint));
        Set<Hash256> older = new HashSet<>(returned);
        sends.forEach(send -> older.remove(send.txid()));
        if (!older.isEmpty()) {
            Set<Hash256> unread = new HashSet<>(older);
            sends.addAll(
                    0,
                    context.wallet().sentSince(txid -> unread.remove(txid) && unread.isEmpty()).stream()
                            .filter(send -> older.contains(send.txid()))
                            .toList());
        }
        return sends;
    }

    /**
     * Makes a ledger that was restored from its continuous backup an old copy, if it lacks a transaction that a pool may have
     * built. Only a backup whose end was removed does, apart from the transactions of a sheet that was open.
     */
    public void checkRestoredEnd() {
        if (ledger.hasUncheckedRuns()) {
            context.requireWalletSynced();
            long sheetEndMillis = ledger.query(accounting -> accounting
                    .reconciliations()
                    .gap()
                    .filter(gap -> !gap.isApproved())
                    .map(RestoreGap::boundaryMillis)
                    .orElse(Long.MIN_VALUE));
            if (find().stream()
                    .filter(send -> send.epochMillis() >= sheetEndMillis || listings.mayBeAfterRestore(send))
                    .anyMatch(send -> context.wallet().origin(send.txid()) != Wallet.Origin.OTHER)) {
                ledger.markOldCopy();
            }
        }
    }

    /** Stands for the comparison at startup in a ledger without miners, which cannot have lost a payment. */
    void skipComparison() {
        unmarkedRestore.onListed(List.of());
    }

    /** See {@link UnmarkedRestoreDetector#isFromBeforeStartup}. */
    boolean isFromBeforeStartup(WalletSend send) {
        return unmarkedRestore.isFromBeforeStartup(send);
    }

    /** Returns the sends that no restore, marked or not, can have lost. */
    private List<WalletSend> excludeLost(List<WalletSend> sends) {
        return unmarkedRestore.excludeLost(sends).stream()
                .filter(send -> !listings.mayHaveBeenPendingAtRestore(send))
                .toList();
    }

    private boolean isWithdrawal(WalletSend send, MinerScripts miners) {
        return paysNoMiner(send, miners) && (!isRestored || send.outputs().isEmpty());
    }

    private static boolean paysNoMiner(WalletSend send, MinerScripts miners) {
        return !send.payeesUnknown() && !miners.hasOwner(send.outputs());
    }

    /** Records some of the sends as withdrawals and removes them from the list. */
    private void recordWithdrawals(List<WalletSend> sends, List<WalletSend> withdrawn) {
        withdrawals.record(withdrawn);
        withdrawn.forEach(send -> journaled.add(send.txid()));
        sends.removeIf(send -> journaled.contains(send.txid()));
    }

    /** Whether a restore's sheet must list this transfer, whose fee the backup may or may not have. */
    private boolean isTransferOfRestore(WalletSend send) {
        return isRestored
                && classifier.hadOwnOutputs(send)
                && !ledger.explainedIds().contains(WithdrawalNotes.noteId(send.txid()))
                && listings.isBeforeRestore(send).orElse(true);
    }

    /** Removes the suspected payments that the operator has booked as withdrawals. Each uses up its booking before the next is judged. */
    private void recordBookedWithdrawals(List<WalletSend> sends) {
        if (sends.isEmpty()) {
            return;
        }
        MinerScripts miners = ledger.minerScripts();
        classifier.declareMoreColdStorage();
        classifier.matchBookings();
        for (WalletSend send : List.copyOf(sends)) {
            WalletSend rest = isPartlyRecorded(send) ? unrecordedRemainder(send, miners) : send;
            if (classifier.isBookedByName(rest) || (paysNoMiner(send, miners) && classifier.isExpected(send))) {
                recordWithdrawals(sends, List.of(send));
            }
        }
    }

    /**
     * Removes all suspects if they are plain withdrawals, and either their total is booked or the journal is proven current. Otherwise
     * each may be a manual payment that an old copy lacks.
     */
    private void recordUnseenWithdrawals(List<WalletSend> sends) {
        if (!sends.isEmpty()
                && sends.stream().allMatch(this::mayBeWithdrawal)
                && ofRestore(sends).isEmpty()
                && (classifier.areBookedTogether(sends) || (classifier.areFromFees(sends) && isProvenSince(sends)))) {
            recordWithdrawals(sends, List.copyOf(sends));
        }
    }

    private boolean isProvenSince(List<WalletSend> sends) {
        return sends.stream()
                .allMatch(send -> ledger.journal().backup().provesJournalSince(send.epochMillis())
                        && !listings.mayHaveBeenPendingAtRestore(send));
    }

    /** See {@link SendClassifier#classifySweep}. */
    public boolean classifySweep(WalletReceipt sweep, long fee) {
        return classifier.classifySweep(sweep, fee);
    }

    /** Classifies the wallet's new transactions, and brings the known ones and their bookings up to date. */
    public void classifyAll() {
        boolean hasDebtLimit = isOlderThanDebts != null;
        var unused = find();
        if (!hasDebtLimit) {
            isOlderThanDebts = null; // It may be too early to tell when this ledger's debts begin.
        }
        classifyUnlisted();
        tracker.update(listed);
        classifier.declareColdStorage();
        classifier.matchBookings();
    }

    /** Classifies the {@link Wallet#unlistedTransfers}, before a payment spends the evidence. Call it after {@link #find}. */
    void classifyUnlisted() {
        withdrawals.record(context.wallet().unlistedTransfers());
        classifier.onWholeWalletSeen();
    }

    /** Ends the reports of those of the transactions that are unexplained outflows, and returns them. */
    List<Hash256> dismissOutflows(List<Hash256> txids, String reason) {
        List<Hash256> outflows = classifier.sends().stream()
                .filter(OutsideSend::isUnexplained)
                .map(OutsideSend::txid)
                .filter(txids::contains)
                .toList();
        for (Hash256 txid : outflows) {
            ledger.recordIgnored(WithdrawalNotes.noteId(txid), reason);
            classifier.record(WalletSendRecord.Kind.DISMISSED, txid);
        }
        return outflows;
    }

    /** Returns one of the transactions from the last {@link #find} that are still unrecorded. */
    public Optional<Hash256> anyUnrecorded() {
        return firstSeen.keySet().stream()
                .filter(txid -> !journaled.contains(txid))
                .min(Comparator.naturalOrder());
    }

    /** Whether transactions have been unrecorded for longer than the {@link #BOOKING_TIME}. */
    public boolean isDecisionOverdue() {
        return anyUnrecorded().isPresent() && context.clock().nanoTime() - unrecordedSinceNs >= BOOKING_TIME.toNanos();
    }

    /** Returns every transaction that the wallet listed in the last {@link #find}. */
    Set<Hash256> listed() {
        return listed;
    }

    private void noteFirstSeen(List<WalletSend> sends) {
        firstSeen.keySet().retainAll(sends.stream().map(WalletSend::txid).toList());
        if (firstSeen.isEmpty()) {
            unrecordedSinceNs = context.clock().nanoTime();
        }
        if (firstSeen.size() < sends.size()) {
            Sighting sighting = new Sighting(ledger.lastSequence(), newestHeight(), 0, false);
            sends.forEach(send -> firstSeen.putIfAbsent(send.txid(), sighting));
        }
    }

    /**
     * Returns an upper bound on the height of every block found so far, including one that is not journaled yet. It must
     * not cover a block that has yet to be mined, whose reward would be offset as if it had been paid.
     */
    private int newestHeight() {
        KnownBlock newestBlock = ledger.history().newestBlock();
        ChainView chain = context.chain();
        int confirmations = chain == null || newestBlock.hash() == null
                ? 0
                : chain.find(newestBlock.hash()).confirmations();
        int height = newestBlock.height();
        if (confirmations > 0) {
            height += confirmations - 1;
        }
        if (confirmations == 0
                || ledger.query(accounting -> accounting.regions().hasServers())) {
            // The journal's last job, or a regional server, may have found blocks that the node does not show.
            height = context.walletHeightFrom(height);
        }
        return Math.max(ledger.history().highestFoundHeight(), height);
    }

    /** Returns when a transaction from the last {@link #find} was first seen. */
    Sighting firstSeen(WalletSend send) {
        return listings.refine(send, Objects.requireNonNull(firstSeen.get(send.txid())));
    }

    /** See {@link StartupListings#wasDown}. */
    boolean wasSentWhileDown(WalletSend send) {
        return listings.wasDown(send);
    }

    /** Removes the sends that the journal has recorded since the given time. */
    private void removeJournaled(List<WalletSend> sends, long epochMillis) {
        if (sends.stream().anyMatch(send -> !missing.contains(send.txid()))) {
            KnownTransactions known = ledger.history().transactionsSince(epochMillis);
            journaled.addAll(known.accounted());
            partlyRecorded.putAll(known.manual());
            MinerScripts miners = ledger.minerScripts();
            for (WalletSend send : sends) {
                if (hasNote(send, known)) {
                    journaled.add(send.txid());
                } else if (isPartlyRecorded(send) && isCoveredByManualPayments(send, miners)) {
                    withdrawals.recordAncestorsOf(send);
                    if (!unrecordedRemainder(send, miners).outputs().isEmpty()) {
                        classifier.classify(send);
                    }
                    journaled.add(send.txid());
                    noteIfAccountsMayChange(send, miners);
                }
            }
            sends.removeIf(send -> journaled.contains(send.txid()));
        }
    }

    private boolean hasNote(WalletSend send, KnownTransactions known) {
        return known.accounted().contains(WithdrawalNotes.noteId(send.txid()))
                || (isPartlyRecorded(send) && known.accounted().contains(WithdrawalNotes.remainderNoteId(send.txid())));
    }

    /** The unrecorded part may be a withdrawal, under the same conditions as a whole transaction. */
    private boolean isCoveredByManualPayments(WalletSend send, MinerScripts miners) {
        WalletSend remainder = unrecordedRemainder(send, miners);
        return isWithdrawal(remainder, miners) && (remainder.outputs().isEmpty() || !isFromBeforeStartup(send));
    }

    /** With named accounts, a later comparison would see other payout addresses. */
    private void noteIfAccountsMayChange(WalletSend send, MinerScripts miners) {
        if (!miners.named().isEmpty()) {
            withdrawals.recordRemainder(send);
        }
    }

    /** Whether this send is partly recorded, so that {@link #find} returned only its remainder. */
    public boolean isPartlyRecorded(WalletSend send) {
        return partlyRecorded.containsKey(send.txid());
    }

    /** Returns the send without the amounts that are recorded as manual payments. */
    private WalletSend unrecordedRemainder(WalletSend send, MinerScripts miners) {
        OutputMatching matching = new OutputMatching(OutputMatching.byScript(send.outputs()));
        partlyRecorded
                .getOrDefault(send.txid(), Map.of())
                .forEach((account, amount) -> matching.add(account, miners.script(account), amount));
        // ConfirmedPaymentCheck reports a name that is short or in doubt.
        var unused = matching.matchNames(
                new Evidence(send.outputs(), output -> miners.owners(output).isEmpty(), Long.MAX_VALUE, List.of()),
                miners);
        return new WalletSend(
                send.txid(), send.epochMillis(), matching.unmatched(), send.height(), send.payeesUnknown());
    }

    /**
     * Whether the wallet may stop reading its history at this transaction. The last payment is located in the journal
     * by its time; a wrong clock only causes more reading and hides nothing.
     */
    private boolean isCheckpoint(Hash256 txid) {
        checkpointCandidates.add(txid);
        if (!isJournalRead && !checkpoints.contains(txid) && ledger.lastPaymentId() > 0) {
            isJournalRead = true;
            ledger.history().lastPaymentTransaction().ifPresent(checkpoints::add);
        }
        return checkpoints.contains(txid);
    }

    /**
     * Whether a send predates every debt of the pool. Miners have accounts even before a payout scheme is set, when
     * nothing can be owed to them.
     */
    private boolean isOlderThanDebts(WalletSend send) {
        if (isOlderThanDebts == null) {
            isOlderThanDebts = ledger.history().isOlderThanDebts();
        }
        return isOlderThanDebts.test(send);
    }

    /** Marks a transaction as recorded or ignored. */
    void markResolved(Hash256 txid) {
        journaled.add(txid);
    }

    /** Whether the last {@link #find} found the whole transaction accounted for. */
    boolean isResolved(Hash256 txid) {
        return journaled.contains(txid);
    }

    /** Drops what is cached about a transaction whose status in the journal is about to change. */
    public void forget(Hash256 txid) {
        journaled.remove(txid);
        missing.remove(txid);
        partlyRecorded.remove(txid);
        checkpoints.remove(txid);
    }

    /**
     * Returns those of the unrecorded sends that belong on a reconciliation sheet: all up to the last one from before the
     * restore's boundary. Until the first comparison has ended, the pool itself has made no payment, whatever the clocks say.
     */
    public List<WalletSend> ofRestore(List<WalletSend> unrecorded) {
        for (int end = unrecorded.size(); end > 0; end--) {
            WalletSend send = unrecorded.get(end - 1);
            Optional<Boolean> isBefore = listings.isBeforeRestore(send);
            if (isBefore.isEmpty()) {
                break;
            }
            if (isBefore.get() || (isRestored && listings.mayBeFromLostHost(send))) {
                return List.copyOf(unrecorded.subList(0, end));
            }
        }
        return List.of();
    }

    /** Returns the transactions of a sheet: those {@link #ofRestore}, and the unlisted transfers that they spend. */
    public List<WalletSend> findForSheet() {
        return withdrawals.withUnnotedAncestors(ofRestore(find()));
    }

    /** Returns whether a reconciliation sheet must be approved before any of these sends is booked. */
    boolean awaitsSheet(List<WalletSend> unrecorded) {
        return !ofRestore(unrecorded).isEmpty()
                || (isRestored
                        && ledger.query(
                                accounting -> accounting.reconciliations().hasGap()));
    }

    /** Returns the hold message for sends that {@linkplain #awaitsSheet await a sheet}. */
    static String explainRestore(List<WalletSend> unrecorded) {
        return "payouts are on hold: this data directory was restored from a backup, and the wallet has sent "
                + Plurals.count(unrecorded.size(), "transaction") + " that the journal lacks, starting with "
                + unrecorded.get(0).txid() + " at "
                + Instant.ofEpochMilli(unrecorded.get(0).epochMillis());
    }

    /** Whether an unrecorded send is suspect only because no running pool has seen it. */
    boolean mayBeWithdrawal(WalletSend send) {
        return !isRestored && paysNoMiner(send, ledger.minerScripts()) && !isPartlyRecorded(send);
    }

    /** Returns the hold message for any other sends. */
    String explain(List<WalletSend> unrecorded) {
        WalletSend first = unrecorded.get(0);
        if (first.payeesUnknown()) {
            return "payouts are on hold: " + explainUnknownPayees(first);
        }
        String accountAdvice = ledger.hasNamedAccounts()
                ? ". Before you book, repeat any changes of payout addresses that this data directory lacks"
                : "";
        if (isRestored) {
            return explainRestore(unrecorded) + ". Run "
                    + PAYOUT_IGNORE.command().with("--reason", "own-withdrawal").coin(ledger.network())
                    + " for each one that was your own withdrawal, then "
                    + PAYOUT_BOOK.command("all").coin(ledger.network()) + " to count the others as payments"
                    + accountAdvice;
        }
        if (mayBeWithdrawal(first)) {
            return "payouts are on hold: the wallet has sent " + Plurals.count(unrecorded.size(), "transaction")
                    + " that the journal lacks, starting with "
                    + first.txid() + " at " + Instant.ofEpochMilli(first.epochMillis())
                    + ", which pays no known miner. " + adviseWithdrawal(first) + ", run "
                    + PAYOUT_IGNORE
                            .command(first.txid())
                            .with("--reason", "own-withdrawal")
                            .coin(ledger.network()) + ". If it paid a miner whom the ledger does not know, run "
                    + PAYOUT_BOOK.command(first.txid()).coin(ledger.network()) + " to count it as a payment"
                    + accountAdvice + OLD_COPY_ADVICE
                    + LEDGER_RECONCILE.command().coin(ledger.network());
        }
        return "payouts are on hold: the wallet has sent " + Plurals.count(unrecorded.size(), "transaction")
                + " to miners that the journal lacks in whole or in part, starting with " + first.txid()
                + " at " + Instant.ofEpochMilli(first.epochMillis())
                + ". A manual booking may have been incomplete, or another program may use the wallet. Run "
                + PAYOUT_BOOK.command("all").coin(ledger.network()) + " to count them as payments, or "
                + PAYOUT_IGNORE
                        .command(first.txid())
                        .with("--reason", "not-a-payout")
                        .coin(ledger.network()) + " if that one was not a payout of this pool" + accountAdvice
                + OLD_COPY_ADVICE + LEDGER_RECONCILE.command().coin(ledger.network());
    }

    /** Returns the advice up to the case for {@code payout ignore}, without a booking that would be rejected. */
    private String adviseWithdrawal(WalletSend send) {
        long total = classifier.measure(send).total();
        if (total > ledger.query(accounting -> accounting.ledger().balance(AccountTable.POOL, Bucket.PAYABLE))) {
            return "It exceeds pool:fee. If it went to cold storage, add it to payments.coldStorage and restart the pool."
                    + " If it was another withdrawal of yours";
        }
        return "If that was your own withdrawal, book it with "
                + LEDGER_WITHDRAW
                        .command()
                        .with("--amount", total)
                        .with("--reason", "own-withdrawal")
                        .with("--reference", send.txid())
                        .coin(ledger.network())
                + ". If it needs no booking";
    }

    /** Returns a message that explains why a send with unknown payees cannot be recorded, and what to do instead. */
    String explainUnknownPayees(WalletSend send) {
        String finding =
                "the wallet sent transaction " + send.txid() + " at " + Instant.ofEpochMilli(send.epochMillis())
                        + ", which the journal lacks, and has no record of whom it paid. ";
        if (send.height() == WalletSend.WAITS) {
            return finding
                    + "If it paid no miner, run "
                    + PAYOUT_IGNORE
                            .command(send.txid())
                            .with("--reason", "not-a-payout")
                            .coin(ledger.network())
                    + ". Otherwise do not book it while it is not confirmed: the pool cannot track a manual booking."
                    + " If ten blocks that were not full have omitted it, remove it. For Monero, run `flush_txpool "
                    + send.txid() + "` in every monerod of the pool and of its wallet; for other coins, run"
                    + " `abandontransaction " + send.txid() + "` once it has left the mempool. The pool then pays its"
                    + " miners, so they are paid twice if another node still mines it";
        }
        return finding + "If it paid miners, wait until any regional servers have caught up, share the rewards that "
                + LEDGER_REWARDS.command().coin(ledger.network())
                + " lists while the pool runs, repeat any corrections that a"
                + " restore has lost, and book their amounts with "
                + PAYOUT_PAID.command(send.txid()).coin(ledger.network()) + ", up to the balances that "
                + PAYOUT_PLAN.command().coin(ledger.network()) + " shows. Book a named account's money under its name,"
                + " not its address. Then, or if it paid none, run "
                + PAYOUT_IGNORE
                        .command(send.txid())
                        .with("--reason", "payees-reviewed")
                        .coin(ledger.network());
    }
}
