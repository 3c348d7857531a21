package io.otedama.accounting;

import io.otedama.account.RegisteredAccount;
import io.otedama.chain.Hash256;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.BlockBook;
import io.otedama.ledger.CreditBook;
import io.otedama.ledger.Ledger;
import io.otedama.ledger.PaymentBook;
import io.otedama.ledger.PostingListener;
import io.otedama.ledger.StateBytes;
import io.otedama.ledger.StateWriter;
import io.otedama.payout.BlockWeights;
import io.otedama.payout.CreditedShare;
import io.otedama.payout.PayoutBook;
import io.otedama.payout.PayoutTerms;
import io.otedama.registry.Registry;
import io.otedama.spi.AccountRecord;
import io.otedama.spi.AssignmentRecord;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.BootRecord;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.CorrectionRecord;
import io.otedama.spi.EarningsRecord;
import io.otedama.spi.FundsRecord;
import io.otedama.spi.JobRecord;
import io.otedama.spi.JoinRecord;
import io.otedama.spi.JournalSource;
import io.otedama.spi.OpeningBalancesRecord;
import io.otedama.spi.OverpaymentRecord;
import io.otedama.spi.PaymentIntentRecord;
import io.otedama.spi.PaymentNoteRecord;
import io.otedama.spi.PaymentStatusRecord;
import io.otedama.spi.PayoutScriptRecord;
import io.otedama.spi.ReceiptRecord;
import io.otedama.spi.ReconciliationRecord;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import io.otedama.spi.RegionBatchRecord;
import io.otedama.spi.RegionNoteRecord;
import io.otedama.spi.ReversalRecord;
import io.otedama.spi.ReversalRecord.CoinbasePayment;
import io.otedama.spi.SettlementRecord;
import io.otedama.spi.ShareRecord;
import io.otedama.spi.SnapshotRecord;
import io.otedama.spi.SplitRecord;
import io.otedama.spi.TransferRecord;
import io.otedama.spi.WalletSendRecord;
import io.otedama.spi.WeighingRecord;
import io.otedama.spi.WithdrawalRecord;
import io.otedama.spi.WriteOffRecord;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadFactory;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The ledger of one coin. It applies journal records in sequence, each exactly once, and holds the resulting balances,
 * blocks and payments.
 *
 * <p>Not thread-safe: it is used by the pipeline's accounting stage, or by a replay before that stage starts. It reads
 * no clock and allocates nothing per share. It re-reads the journal only to fetch the oldest shares of a payout window,
 * which it subtracts as they leave the window. Between {@link #startReadingAhead} and {@link #stopReadingAhead} another
 * thread prefetches those records.
 */
public final class Accounting implements AutoCloseable {
    /** The split id of a block whose coinbase payees are unknown. */
    public static final long UNKNOWN_SPLIT = -2;

    /** How many of the latest coinbase splits the ledger keeps. */
    public static final int KEPT_SPLITS = CoinbaseSplits.MAX_KEPT;

    private final LedgerState state;

    private final ShareRecord shareView = new ShareRecord();
    private final BlockRecord block = new BlockRecord();
    private final JobRecord job = new JobRecord();

    private final CreditedShare credited;
    private final RemoteCredits remoteCredits;
    private final boolean isPrimaryCoin;

    /** Creates an empty ledger. The journal is re-read to find the shares that leave a payout window. */
    public Accounting(JournalSource journal) {
        this(journal, PostingListener.NONE);
    }

    public Accounting(JournalSource journal, PostingListener postings) {
        state = new LedgerState(journal, postings);
        credited = new CreditedShare(state.workers::keptName);
        remoteCredits = new RemoteCredits(state);
        isPrimaryCoin = journal.isPoolPaid();
    }

    /**
     * Returns a new ledger with the result of {@link #state()}.
     *
     * @throws IllegalStateException when the bytes are not such a state
     */
    public static Accounting restored(JournalSource journal, byte[] state) {
        return restored(journal, state, PostingListener.NONE);
    }

    static Accounting restored(JournalSource journal, byte[] state, PostingListener postings) {
        Accounting accounting = new Accounting(journal, postings);
        try {
            accounting.restore(state);
        } catch (RuntimeException | Error e) {
            accounting.close();
            throw e;
        }
        return accounting;
    }

    /**
     * Applies the next journal record.
     *
     * @throws IllegalStateException if the record is a duplicate, is out of order, or contradicts the ledger
     */
    public void apply(RecordView record) {
        long sequence = record.sequence();
        if (sequence <= state.lastSequence) {
            throw new IllegalStateException("record " + sequence + " after " + state.lastSequence);
        }
        state.ledger.begin(sequence);
        remoteCredits.before(record);
        if (record.type() == RecordType.SHARE) { // Shares cause no postings.
            applyShare(record);
            state.ledger.commit();
        } else {
            applyToLedger(record);
            state.registry.apply(record, state.bootNumber);
            state.carriedDebts.settle();
            state.reconciliations.beforeCommit(record);
            state.ledger.commit();
            state.reconciliations.afterCommit(record);
        }
        state.lastSequence = sequence;
    }

    private void applyToLedger(RecordView record) {
        switch (record.type().money()) {
            case BLOCK -> applyBlock(record);
            case WEIGHING -> state.lifecycle.onWeighing(WeighingRecord.of(record));
            case EARNINGS -> state.earnings.onAccount(EarningsRecord.of(record));
            case RECEIPT -> state.earnings.onReceipt(ReceiptRecord.of(record).receipt(), record.epochMillis());
            case ASSIGNMENT -> applyAssignment(AssignmentRecord.of(record));
            case WRITE_OFF -> applyWriteOff(WriteOffRecord.of(record));
            case OVERPAYMENT -> applyOverpayment(OverpaymentRecord.of(record));
            case PAYMENT_INTENT -> state.decisions.apply(PaymentIntentRecord.of(record));
            case PAYMENT_STATUS -> state.decisions.apply(PaymentStatusRecord.of(record));
            case CONFIG -> applyConfig(ConfigRecord.of(record));
            case CORRECTION -> applyCorrection(CorrectionRecord.of(record));
            case WITHDRAWAL -> applyWithdrawal(WithdrawalRecord.of(record));
            case WALLET_SEND -> state.outsideSends.onRecord(WalletSendRecord.of(record));
            case REVERSAL -> applyReversal(ReversalRecord.of(record));
            case JOIN -> state.decisions.apply(JoinRecord.of(record));
            case TRANSFER -> state.decisions.apply(TransferRecord.of(record));
            case SETTLEMENT -> state.decisions.apply(SettlementRecord.of(record));
            case FUNDS -> applyFunds(FundsRecord.of(record));
            case RECONCILIATION -> state.reconciliations.onRecord(ReconciliationRecord.of(record));
            case OPENING_BALANCES -> state.importedBalances.onRecord(OpeningBalancesRecord.of(record));
            case NONE -> applyWithoutMoney(record);
        }
    }

    /** Applies the records on which later postings depend. */
    private void applyWithoutMoney(RecordView record) {
        switch (record.type()) {
            case BOOT -> applyBoot(BootRecord.of(record));
            case WORKER -> state.workers.add(record);
            case JOB -> applyJob(record);
            case PAYOUT_SCRIPT ->
                state.scripts.set(PayoutScriptRecord.of(record).owner());
            case SPLIT -> state.splits.add(SplitRecord.of(record));
            case SNAPSHOT -> checkSnapshot(SnapshotRecord.of(record));
            case PAYMENT_NOTE -> applyNote(PaymentNoteRecord.of(record));
            case ACCOUNT -> applyAccount(AccountRecord.of(record));
            case REGION_BATCH -> remoteCredits.onBatch(RegionBatchRecord.of(record));
            case REGION_NOTE -> applyRegionNote(RegionNoteRecord.of(record));
            default -> {} // The others serve the registry, the ledgers of other coins or the round statistics.
        }
    }

    /**
     * Starts prefetching the shares at the tails of payout windows, so that {@link #apply} rarely reads the journal
     * itself. The result is the same either way. The thread is created once a scheme has a window.
     */
    public void startReadingAhead(ThreadFactory threads) {
        state.schemes.reader().start(threads);
    }

    /**
     * Stops the prefetch thread, waits for it, and closes its journal cursors. Call after the ledger's thread has
     * stopped.
     */
    public void stopReadingAhead() {
        state.schemes.reader().stop();
    }

    private void applyBoot(BootRecord boot) {
        if (state.bootNumber == 0 && boot.supportsRegions()) {
            state.regions.onFirstBoot(boot.bootNumber());
        }
        if (boot.tracksFunds()) {
            state.origin.onBoot(boot, state.bootNumber);
        }
        state.outsideSends.onBoot(boot);
        state.bootNumber = boot.bootNumber();
        state.poolName = boot.poolName();
        state.genesis = boot.genesis();
        boolean isUpgrade = boot.tracksRestores() && !state.rules.tracksRestores();
        boolean startsAccounts = boot.supportsAccounts() && !state.rules.supportsAccounts();
        state.rules.onBoot(boot);
        state.schemes.rewards().onBoot();
        state.schemes.debts().onBoot();
        if (startsAccounts) {
            state.schemes.onAccountsSupported();
        }
        state.earnings.onBoot(isUpgrade);
        state.restoreOffsets.onBoot();
        state.recovered.onBoot(boot.epochMillis());
    }

    private void applyCorrection(CorrectionRecord correction) {
        long unassigned = state.earnings.unassigned();
        if (correction.from().equals(AccountTable.UNASSIGNED)
                && state.recovered.unassigned() > 0
                && correction.amount() > unassigned) {
            state.decisions.reject(correction); // Recovered rewards leave that account only whole.
            return;
        }
        state.decisions.apply(correction);
        state.earnings.onMovedOut(unassigned - state.earnings.unassigned());
    }

    private void applyWithdrawal(WithdrawalRecord withdrawal) {
        state.decisions.apply(withdrawal);
        if (!isRefused(withdrawal.sequence())) {
            state.outsideSends.onWithdrawal(withdrawal);
        }
    }

    private void applyFunds(FundsRecord record) {
        boolean isAccepted = true;
        switch (record.kind()) {
            case DEPOSIT -> isAccepted = state.decisions.onDeposit(record);
            case REWARD_RECOVERED -> isAccepted = state.recovered.onRecovered(record);
            case REWARD_ORPHANED -> isAccepted = state.recovered.onOrphaned(record);
            case SHARED_BY_SCHEME -> isAccepted = state.recovered.onSharedByScheme(record);
            case SHARED_BY_LIST -> isAccepted = state.recovered.onSharedByList(record);
            case REWARDS_CHECKED -> state.recovered.onChecked(record.height());
            case EARLIER_LEDGER -> state.origin.onEarlierLedger(record.reason());
            case NEW_LEDGER_CONFIRMED -> state.origin.onConfirmed();
            case BACKUP_TARGET, CUT_RUNS_CHECKED -> {} // These concern only the registry.
            case RUN_CUT -> state.restoreStatus.onCoinbasesUnchecked(record.sequence());
            case RESTORE_OPENED -> {
                state.restores.onOpened(record);
                state.reconciliations.onRestored();
                state.schemes.debts().onLostPeriod();
            }
            case SCHEME_DEBTS -> {
                state.schemes.debts().onAnnounced(record.amounts());
                return; // With new terms, the scheme could credit a part of these amounts.
            }
            case BLOCK_UNCREDITED -> correctionReferences().onUncredited(record);
            case RESTORE_EXTENDED -> state.restores.extendBackTo(record.sinceMillis());
            case LOST_PAYMENT -> {
                state.restores.onLostPayment(record);
                state.reconciliations.onDeprecatedProcedure();
            }
            case RESTORE_CLOSED -> {
                state.restores.onClosed();
                state.reconciliations.onDeprecatedProcedure();
            }
        }
        if (isAccepted) {
            state.schemes.publishTerms();
        } else {
            state.decisions.reject(record);
        }
    }

    private void applyOverpayment(OverpaymentRecord overpayment) {
        state.restoreOffsets.onOverpayment(overpayment);
        state.transfers.onOverpayment(overpayment);
    }

    private void applyRegionNote(RegionNoteRecord note) {
        state.regions.onNote(note);
        if (note.kind() == RegionNoteRecord.Kind.BLOCK_FOUND) {
            state.blocks.setRegion(note.block(), note.subject());
        }
    }

    private void applyNote(PaymentNoteRecord note) {
        // A ledger that never had a payout scheme, such as that of a coin added later, has lost nothing.
        if (note.isLogCut() && terms().isEmpty() && !state.schemes.hasModernTerms()) {
            return;
        }
        switch (note.kind()) {
            case RESTORED, RECONCILED, COINBASES_CHECKED -> state.restoreStatus.onNote(note);
            case PAYEE_REFUSED, SEND_IGNORED, PAYOUTS_HELD, PAYOUTS_RELEASED -> state.payments.onNote(note);
            case TRANSFERS_RESUMED, UTXO_LOCKS -> {}
        }
        if (note.kind() == PaymentNoteRecord.Kind.RESTORED) {
            state.reconciliations.onRestored();
        }
        if (state.rules.supportsAccounts()) {
            state.transfers.onNote(note);
        }
        if (state.rules.supportsRegions() && note.kind() == PaymentNoteRecord.Kind.RESTORED) {
            state.regions.onRestored(state.accounts.size(), note.epochMillis());
        }
    }

    private void applyAccount(AccountRecord record) {
        RegisteredAccount account = record.account();
        // A coin that is added to a pruned journal sees accounts before any BOOT record, when its state cannot store
        // them. It receives them again after that record; see MergedBooks.introductions.
        if (!state.rules.supportsAccounts() || !state.customers.isNewer(account)) {
            state.decisions.reject(record);
            return;
        }
        if (state.rules.supportsHosting()) {
            state.customers.noteRecord(account.name(), record.sequence());
        }
        if (state.rules.version() >= LedgerRules.ROUTINE) {
            state.customers.formerAddresses().beforeReplacing(state.customers.find(account.name()));
        }
        state.restoreOffsets.beforeAccount(account);
        Integer previousFee = OwnFees.of(state.customers.find(account.name()));
        Integer fee = OwnFees.of(account);
        if (Objects.equals(previousFee, fee)) {
            state.customers.put(account);
        } else {
            state.schemes.changeOwnFee(state.accounts.find(account.name()), () -> {
                state.customers.put(account);
                state.ownFees.onChange(previousFee, fee);
            });
        }
    }

    private void applyWriteOff(WriteOffRecord writeOff) {
        if (!state.earnings.onWriteOff(writeOff)) {
            state.decisions.reject(writeOff);
        }
    }

    private void applyJob(RecordView record) {
        job.wrap(record);
        if (job.hasTemplate()) {
            state.schemes.onJob(job);
            if (job.isUpstream() || state.rules.valuesWorkByOwnJobs()) {
                state.earnings.onJob(job);
            }
        }
    }

    private void applyAssignment(AssignmentRecord assignment) {
        if (!state.earnings.onAssignment(assignment)) {
            state.decisions.reject(assignment);
        }
    }

    private void applyConfig(ConfigRecord config) {
        boolean changesFee = state.rules.tracksFunds()
                && config.feeBasisPoints()
                        != terms().map(PayoutTerms::feeBasisPoints).orElse(0);
        if (state.rules.supportsRegions()
                && (changesFee
                        || !config.scheme()
                                .equals(terms().map(PayoutTerms::scheme).orElse("")))) {
            state.regions.onSchemeChanged(config.epochMillis());
        }
        state.decisions.apply(config);
        if (state.reconciliations.stage().isOpen()) {
            state.schemes.debts().onLostPeriod();
        }
    }

    private void applyShare(RecordView record) {
        ShareRecord share =
                record instanceof ShareRecord shareRecord ? shareRecord : (ShareRecord) shareView.wrap(record);
        int worker = share.workerId();
        int account = state.workers.account(worker);
        state.schemes.rewards().load(credited, share, account);
        state.credits.credit(worker, credited.workHi(), credited.workLo());
        if (isPrimaryCoin && state.rules.tracksRoutine()) {
            state.registry.onShare(share, account);
        }
        if (share.isUpstream()) {
            state.earnings.onShare(share, account);
            return;
        }
        if (share.isRemote()) {
            state.regions.onShare(share);
        }
        state.schemes.onShare(credited);
        if (share.isBlock()) {
            state.lifecycle.onFound(share.headerHash(), account, BlockValue.OF_LATEST_SHARE);
        }
    }

    private void applyBlock(RecordView record) {
        block.wrap(record);
        if (block.status() == Status.LOST || state.blocks.hasStatus(block.hash(), Status.LOST)) {
            applyLossOrReturn();
            return;
        }
        state.blocks.apply(block);
        int finder = state.workers.account(block.workerId());
        if (block.status() == Status.MATURE && block.jobNumber() == BlockRecord.REMOTE_JOB) {
            state.restoreOffsets.creditRemoteBlock(block.height(), () -> state.lifecycle.onRecord(block, finder));
        } else if (block.status() == Status.MATURE) {
            state.restoreOffsets.creditBlock(block.height(), () -> state.lifecycle.onRecord(block, finder));
        } else {
            state.lifecycle.onRecord(block, finder);
        }
        state.lifecycle.evictOrphans(state.blocks, block.height());
        if (block.status() == Status.MATURE) {
            state.schemes.onMature(state.lifecycle.lastMatured());
        }
        state.recovered.onBlock(block);
        state.schemes.publishTerms();
    }

    /** Moves a block between MATURE and LOST without dividing its reward again. Any other transition is ignored. */
    private void applyLossOrReturn() {
        if (block.status() == Status.MATURE) {
            state.blocks.apply(block);
            state.restoreOffsets.creditBlock(block.height(), () -> state.reversals.onReturned(block.hash()));
            state.transfers.onBlockReturned(block.hash());
            state.schemes.publishTerms();
        } else if (state.blocks.hasStatus(block.hash(), Status.MATURE)) {
            state.blocks.apply(block);
            state.reversals.onLost(block.hash());
        }
    }

    private void applyReversal(ReversalRecord reversal) {
        if (state.blocks.hasStatus(reversal.block(), Status.LOST) && state.reversals.accepts(reversal)) {
            state.reversals.apply(reversal);
            reversal.credits().forEach(credit -> state.transfers.onReversal(reversal.block(), credit.account()));
            state.schemes.publishTerms();
        } else {
            // In the meantime the block returned to the chain, or the loss was already resolved.
            state.decisions.reject(reversal);
        }
    }

    /** Returns whether every reader of the journal supports lost blocks, reversals and withdrawals. */
    public boolean takesReversals() {
        return state.rules.supportsReversals();
    }

    /**
     * Returns whether every reader of the journal supports overpayments, write-offs, payout scripts and restore notes.
     */
    public boolean tracksRestores() {
        return state.rules.tracksRestores();
    }

    /** Returns the offsets against payments that were booked after a restore and exceeded the balances. */
    public RestoreOffsets restoreOffsets() {
        return state.restoreOffsets;
    }

    /** Returns whether every reader of the journal supports customer accounts, and schemes see transaction fees. */
    public boolean supportsAccounts() {
        return state.rules.supportsAccounts();
    }

    /** Returns whether every reader of the journal supports the records of BOOT format 9. */
    public boolean tracksFunds() {
        return state.rules.tracksFunds();
    }

    /** Returns whether every reader of the journal supports the records of BOOT format 10. */
    public boolean tracksAccess() {
        return state.rules.tracksAccess();
    }

    /** Returns whether every reader of the journal supports the records of BOOT format 11. */
    public boolean supportsReconciliation() {
        return state.rules.supportsReconciliation();
    }

    /** Returns whether every reader of the journal supports the records of BOOT format 12. */
    public boolean supportsHosting() {
        return state.rules.supportsHosting();
    }

    /** Returns whether every reader of the journal supports the records of BOOT format 14. */
    public boolean tracksRoutine() {
        return state.rules.tracksRoutine();
    }

    /** Returns whether every reader of the journal supports the records of BOOT format 16. */
    public boolean supportsListings() {
        return state.rules.supportsListings();
    }

    /** Returns whether every reader of the journal supports the records of BOOT format 17. */
    public boolean tracksBlockValues() {
        return state.rules.tracksBlockValues();
    }

    public OutsideSendBook outsideSends() {
        return state.outsideSends;
    }

    public ImportedBalances importedBalances() {
        return state.importedBalances;
    }

    public Reconciliations reconciliations() {
        return state.reconciliations;
    }

    /** Returns the registered accounts. Unlike the rest of the ledger, they may be read on any thread. */
    public Customers customers() {
        return state.customers;
    }

    /** Returns the last day's transaction fees. Unlike the rest of the ledger, they may be read on any thread. */
    public RecentFees recentFees() {
        return state.schemes.rewards().recentFees();
    }

    /** Returns what has left named accounts. */
    public Transfers transfers() {
        return state.transfers;
    }

    /** Returns the references of recent corrections. */
    public CorrectionReferences correctionReferences() {
        return state.decisions.references();
    }

    public LedgerOrigin origin() {
        return state.origin;
    }

    /** Returns the journaled state that is not money. */
    public Registry registry() {
        return state.registry;
    }

    public RestoreHistory restores() {
        return state.restores;
    }

    /** Returns the rewards in the wallet whose blocks this ledger lacks. */
    public RecoveredRewards recoveredRewards() {
        return state.recovered;
    }

    public RegionBook regions() {
        return state.regions;
    }

    public RestoreState restore() {
        return state.reconciliations.restoreState();
    }

    public RestoreStatus restoreStatus() {
        return state.restoreStatus;
    }

    /**
     * Returns whether this pool's coinbases pay older balances, and such payments that a restored backup lacks are not
     * yet recorded in the ledger.
     */
    public boolean awaitsCoinbaseCheck() {
        return state.restoreStatus.hasUncheckedCoinbases() && state.splits.paysEarlierBalances();
    }

    /** Returns whether the reversal of a lost block is complete. */
    public boolean isReversed(Hash256 blockHash) {
        return state.reversals.isReversed(blockHash);
    }

    /**
     * Returns whether the payments of a block's coinbase are owed again, at the pool's expense, while the block is
     * lost.
     */
    public boolean isReissued(Hash256 blockHash) {
        return state.reversals.isReissued(blockHash);
    }

    /** Returns what the coinbase of a block pays to miners; empty unless the block is immature or was the last to mature. */
    public List<CoinbasePayment> coinbasePayments(Hash256 blockHash) {
        AccountAmounts direct =
                Objects.requireNonNullElse(shares(blockHash), BlockShares.NONE).direct();
        AccountAmounts carried = state.carriedDebts.amounts(blockHash);
        return IntStream.concat(direct.accounts(), carried.accounts())
                .distinct()
                .mapToObj(payee -> new CoinbasePayment(payee, direct.get(payee), carried.get(payee)))
                .toList();
    }

    /** Returns whether an account's credit for a lost block has been reversed. */
    public boolean isReversed(Hash256 blockHash, int account) {
        return state.reversals.isReversed(blockHash, account);
    }

    /**
     * Returns the blocks whose credits became payable and are still valid: mature blocks, and lost blocks that were not
     * reversed.
     */
    public List<BlockBook.Entry> creditedBlocks() {
        return state.blocks.list().stream()
                .filter(entry -> entry.status() == Status.MATURE
                        || (entry.status() == Status.LOST && !state.reversals.isReversed(entry.hash())))
                .toList();
    }

    /** Returns the lost blocks that the operator has resolved, by reversing their credits or by accepting the loss. */
    public Set<Hash256> decidedLosses() {
        Set<Hash256> accepted = state.payments.explained();
        return state.blocks.list().stream()
                .map(BlockBook.Entry::hash)
                .filter(hash -> state.reversals.isReversed(hash) || accepted.contains(hash))
                .collect(Collectors.toUnmodifiableSet());
    }

    /**
     * Verifies the digest in a SNAPSHOT record that directly follows the last record it covers, as after a clean
     * shutdown. {@link SnapshotMarks} handles the other snapshots.
     */
    private void checkSnapshot(SnapshotRecord snapshot) {
        if (snapshot.stateSequence() == state.lastSequence) {
            requireDigest(snapshot.digest(), snapshot.sequence());
        }
    }

    /**
     * Throws unless the current ledger state has the given digest.
     *
     * @param recordSequence the sequence of the record that holds the expected digest
     */
    void requireDigest(Hash256 digest, long recordSequence) {
        if (!digest.equals(digest())) {
            throw new IllegalStateException("record " + recordSequence
                    + " stores a ledger digest that differs from the replayed ledger at record " + state.lastSequence);
        }
    }

    public CreditBook credits() {
        return state.credits;
    }

    public BlockBook blocks() {
        return state.blocks;
    }

    public Ledger ledger() {
        return state.ledger;
    }

    public AccountTable accounts() {
        return state.accounts;
    }

    /** Returns the work done for upstream pools and the amounts that they have paid. */
    public Earnings earnings() {
        return state.earnings;
    }

    public PaymentBook payments() {
        return state.payments;
    }

    /** Returns a description of each payment that this instance has rejected, oldest first. */
    public List<String> refusals() {
        return state.decisions.rejections();
    }

    /**
     * Returns whether the record with this sequence is the most recently rejected one, such as a payment or correction
     * that exceeded a balance. A rejected record changes nothing.
     */
    public boolean isRefused(long sequence) {
        return state.decisions.isRejected(sequence);
    }

    /** Returns the earlier debts that the coinbases of found blocks pay. */
    public CarriedDebts carries() {
        return state.carriedDebts;
    }

    public PayoutScripts payoutScripts() {
        return state.scripts;
    }

    /** Returns the mapping from workers to their accounts. */
    public WorkerAccounts workers() {
        return state.workers;
    }

    /** Returns the current payout scheme and its parameters; empty if the pool keeps all rewards. */
    public Optional<PayoutTerms> terms() {
        return Optional.ofNullable(state.schemes.terms());
    }

    /** Returns the state of the current payout scheme, or null if the pool keeps all rewards. */
    public @Nullable PayoutBook book() {
        return state.schemes.book();
    }

    /** Returns the current payout scheme and the replaced schemes that still have unpaid shares. */
    public ActiveSchemes schemes() {
        return state.schemes;
    }

    /** Returns the weights by which a block found now would be divided. */
    BlockWeights forecast() {
        return state.weigher.forecast(BlockValue.OF_LATEST_SHARE);
    }

    /** Returns the payees of a coinbase split; empty if the split is no longer retained. */
    public Optional<CoinbaseClaims.RecordedSplit> split(long splitId) {
        return state.splits.recorded(splitId, state.accounts);
    }

    /**
     * Weighs a block as if it were found now, for use by a ledger that is further ahead. This instance is unusable
     * afterwards.
     */
    public LateWeighing weighLate(Hash256 blockHash, int finder, long jobNumber, long coinbaseValue) {
        BlockValue value = state.schemes.rewards().valueOf(jobNumber, coinbaseValue);
        return state.weigher.weighLate(
                blockHash,
                finder,
                value,
                state.lastSequence,
                state.blocks.list().size());
    }

    /** Returns whether every reader of the journal supports the records of a {@link LateWeighing}. */
    public boolean takesLateWeighings() {
        return state.rules.keepsHistory();
    }

    /** Returns the highest recorded coinbase split id. */
    public long lastSplitId() {
        return state.splits.lastId();
    }

    /**
     * Returns the reward division of a block that is not yet mature or was the last to mature; null for other blocks.
     * Returns the same instance until the division changes.
     */
    public @Nullable BlockShares shares(Hash256 blockHash) {
        return state.lifecycle.shares(blockHash);
    }

    /** Explains the reward division of a block that is not yet mature. */
    public Optional<BlockExplanation> explain(Hash256 blockHash) {
        return state.lifecycle.explain(blockHash);
    }

    /** Returns whether a scheme that pays from the reserve cannot afford another share. */
    public boolean isReserveSpent() {
        PayoutBook book = state.schemes.book();
        return book != null && book.isReserveSpent();
    }

    /** Returns the first journal sequence that the ledger may re-read, or {@link Long#MAX_VALUE} if it needs none. */
    public long retainFrom() {
        return state.schemes.retainFrom();
    }

    /** Returns the number of the latest pool start in the journal, or 0 if there is none. */
    public long bootNumber() {
        return state.bootNumber;
    }

    /** Returns the name of the pool that owns the journal; empty before the first start. */
    public String poolName() {
        return state.poolName;
    }

    /** Returns the genesis block hash of the journal's chain. */
    public Hash256 genesis() {
        return state.genesis;
    }

    /** Returns the sequence of the last record applied, or 0 if there is none. */
    public long lastSequence() {
        return state.lastSequence;
    }

    /** Returns the format version that {@link #state()} writes. */
    public int stateFormat() {
        return state.rules.version();
    }

    /** Returns whether {@link #restore} can read the given state format. */
    public static boolean isKnownFormat(int format) {
        return LedgerState.isKnownFormat(format);
    }

    /**
     * Serialises the whole ledger deterministically. Journals store digests of these bytes, so a ledger under older
     * {@link LedgerRules} is still written in its old format.
     */
    public byte[] state() {
        StateWriter out = new StateWriter();
        write(out);
        return out.toBytes();
    }

    /** Writes the bytes of {@link #state()}; see {@link StateBytes}. */
    public void write(StateWriter out) {
        state.write(out);
    }

    /** Returns the digest of {@link #state()}, without holding those bytes. */
    public Hash256 digest() {
        return StateBytes.digest(this::write);
    }

    /**
     * Restores the result of {@link #state()} into an empty ledger.
     *
     * @throws IllegalStateException when the bytes are not such a state
     */
    public void restore(byte[] bytes) {
        state.read(bytes);
    }

    /**
     * Like {@link #restore}, but restores only workers and accounts, which requires no payout scheme. No record may be
     * applied afterwards.
     */
    public void restoreWorkers(byte[] bytes) {
        var unused = state.readWorkers(bytes);
    }

    /** Closes the journal cursors. No record may be applied afterwards, but the ledger can still be queried. */
    @Override
    public void close() {
        state.schemes.close();
    }
}
