package io.otedama.coin;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.PayoutPause;
import io.otedama.accounting.Reconciliations;
import io.otedama.accounting.SafetyHold;
import io.otedama.block.BlockClaim;
import io.otedama.block.BlockClaim.Finding;
import io.otedama.block.BlockClaim.Payee;
import io.otedama.block.BlockListener.TrackedBlock;
import io.otedama.block.BlockStatusListener;
import io.otedama.block.BlockTracker;
import io.otedama.block.ScriptForms;
import io.otedama.chain.Address;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.chain.Target;
import io.otedama.error.ErrorHandler;
import io.otedama.funds.AuditedCoin;
import io.otedama.funds.FundsAudit;
import io.otedama.funds.NewLedgerCheck;
import io.otedama.internal.LittleEndian;
import io.otedama.internal.Log;
import io.otedama.internal.SafeClose;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.BlockBook;
import io.otedama.payment.PayoutHolds;
import io.otedama.payment.PayoutRun;
import io.otedama.payment.repair.ApprovedBookings;
import io.otedama.payout.PayoutBook.DirectPayment;
import io.otedama.pipeline.BooksGate;
import io.otedama.recovery.frozen.coin.MissingCoinbases;
import io.otedama.session.Worker;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.CoinNode;
import io.otedama.spi.CoinbaseSplitSource;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.JoinRecord;
import io.otedama.spi.PaymentNoteRecord;
import io.otedama.spi.PoolClock;
import io.otedama.spi.ReconciliationRecord;
import io.otedama.spi.RecordView;
import io.otedama.spi.TargetRecord;
import io.otedama.spi.WalletReceipt;
import io.otedama.traits.FamilyTraits;
import io.otedama.traits.FamilyTraits.Feature;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.ObjIntConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs everything that belongs to one coin of a pool: its ledger, the tracking of its blocks, and its payments.
 * Thread-safe once it is open. It is started in four steps:
 *
 * <ol>
 *   <li>{@code read} loads the coin's state from the journal before the share pipeline runs, and writes nothing.
 *   <li>{@code open} writes the journal records that belong to this start of the pool.
 *   <li>{@code startTracking} starts tracking whether the pool's blocks are in the chain, orphaned or mature.
 *   <li>{@code startPayments} starts paying miners from the wallet.
 * </ol>
 */
public final class CoinAccounting implements BlockStatusListener, AutoCloseable {
    private static final long TRACK_INTERVAL_MS = 1_000;
    private static final Log LOG = Log.of(CoinAccounting.class);
    private static final int MAX_JOIN_BYTES = 1_024;
    private static final String JOIN_REASON = "an alternative encoding of the same address";

    private final CoinContext context;
    private final MinedCoin coin;
    private final Accounting accounting;
    private final BooksGate gate;
    private final LateBlocks lateBlocks;
    private final UncreditedBlocks restoredBlocks;
    private final EstimatedDeductions estimates;
    private final BlockObserver observer;
    private final PoolClock clock;
    private final RemoteCoinbases remoteCoinbases;
    private final BlockTracker tracker;
    private final @Nullable PayoutRun payouts;
    private final Runnable stopPayouts;
    private final @Nullable FundsAudit fundsAudit;
    private final UnpaidBalances unpaidBalances;
    private final PayoutHolds holds;
    private final SchemeUpdates schemeUpdates;

    /** The status of every block ever found: 100 bytes each, or 2 MB for a year of 50 blocks a day. */
    private final Map<Hash256, Status> blocks = new ConcurrentHashMap<>();

    private final AtomicInteger target = new AtomicInteger();
    private final List<RecordView> startupRecords = new ArrayList<>();
    private volatile long boot;
    private volatile int tipHeight;
    private volatile boolean hasCaughtUp;
    private volatile boolean journalsLosses;
    private volatile Set<String> previousEarningsAddresses = Set.of();
    private volatile Set<Hash256> resolvedLosses = Set.of();
    private volatile @Nullable DirectSplits splits;
    private volatile @Nullable MissingCoinbases missingCoinbases;
    private volatile @Nullable CutRunBlocks cutRunBlocks;
    private volatile @Nullable NextBlock nextBlock;
    private volatile @Nullable ComponentHealth unpayable;
    private volatile @Nullable ComponentHealth endedScheme;
    private volatile Supplier<@Nullable ComponentHealth> untrackedPayments = () -> null;

    /**
     * The block that miners are working on. Amounts are in base units.
     *
     * @param subsidy the block subsidy, at which pay-per-share schemes value shares
     */
    public record NextBlock(Target target, long value, long subsidy) {}

    /** Receives each found block, with the time at which it was found, and each change of its status. */
    public interface BlockObserver {
        void onBlockEvent(long epochMillis, TrackedBlock block, Status status);
    }

    /** @param accounting the ledger behind the context's gate; read directly only until the pipeline runs */
    public CoinAccounting(CoinContext context, Accounting accounting, BlockObserver observer, ErrorHandler errors) {
        this.context = context;
        this.coin = context.coin();
        this.gate = context.gate();
        this.clock = context.clock();
        this.accounting = accounting;
        this.lateBlocks = new LateBlocks(context, this::onFound);
        this.restoredBlocks = new UncreditedBlocks(context, "restored");
        this.estimates = new EstimatedDeductions(context);
        this.observer = observer;
        this.schemeUpdates = new SchemeUpdates(context);
        this.unpaidBalances = new UnpaidBalances(coin, gate, clock);
        ErrorHandler coinErrors = (where, error, fatal) -> errors.onError(coin.labelled(where), error, fatal);
        this.remoteCoinbases = new RemoteCoinbases(context, accounting.regions()::lossAcceptedMillis, this::receipts);
        this.tracker = new BlockTracker(remoteCoinbases, this, coinErrors, coin.maturity(), clock);
        this.payouts = coin.wallet() == null
                ? null
                : new PayoutRun(
                        gate,
                        context.history()::oldestState,
                        coin.wallet(),
                        coin.view(),
                        coin.payments(),
                        coin.chain(),
                        clock,
                        coinErrors);
        if (payouts != null) {
            payouts.replayFrom(context.history()::stateBefore);
        }
        this.stopPayouts = payouts == null ? () -> {} : payouts.takeOwnership();
        this.holds = new PayoutHolds(gate, coin.chain(), clock, payouts);
        this.fundsAudit = payouts == null ? null : new FundsAudit(auditedCoin(), payouts);
    }

    private AuditedCoin auditedCoin() {
        String address = Optional.ofNullable(coin.rewardAddress())
                .flatMap(text -> Address.tryParse(text, coin.chain()))
                .map(Address::canonical)
                .orElse(null);
        return new AuditedCoin(
                coin.chain(), gate, coin.view(), clock, address, coin.maturity(), coin.payments(), () -> tipHeight);
    }

    /**
     * Loads the accounts, payout terms and blocks from the replayed ledger.
     *
     * @param bootFormat the format of the BOOT record that this start will write
     * @throws io.otedama.error.ConfigurationException if the configured terms cannot replace the current ones; nothing
     *     was written
     */
    public void read(int bootFormat) {
        long now = clock.epochMillis();
        if (coin.terms() != null && coin.hasAddresses()) {
            unpayable = LedgerWarnings.unpayableAccounts(accounting, coin.chain());
            startupRecords.addAll(mergeAddressSpellings(accounting, coin.chain(), now));
        }
        if (coin.wallet() == null) {
            untrackedPayments =
                    LedgerWarnings.untrackedPayments(accounting, coin.chain(), coin.manualPayments(), clock);
        }
        ConfigRecord terms = PayoutSchemeChange.record(accounting, coin.terms(), coin.chain(), now);
        PayoutSchemeChange.requireFormat(accounting, coin.terms(), terms, bootFormat);
        if (terms != null) {
            startupRecords.add(terms);
        }
        accounting.refusals().forEach(rejection -> coin.warn(LOG, rejection));
        Stream.of(unpayable, untrackedPayments.get())
                .filter(Objects::nonNull)
                .forEach(problem -> coin.warn(LOG, problem.detail()));
        PayoutSchemeChange.log(accounting, coin, bootFormat, LOG);
        ComponentHealth ended = PayoutSchemeChange.unconfirmedEnd(accounting, coin);
        if (ended != null) {
            coin.warn(LOG, ended.detail() + ". " + ended.remedy());
        }
        endedScheme = ended;
        unpaidBalances.read(accounting);
        lateBlocks.read(accounting);
        restoredBlocks.read(accounting);
        estimates.read(accounting);
        previousEarningsAddresses = accounting.earnings().configuredAddresses();
        List<BlockBook.Entry> entries = accounting.blocks().list();
        entries.forEach(entry -> blocks.put(entry.hash(), entry.status()));
        resolvedLosses = accounting.decidedLosses();
        watch(entries);
    }

    private CompletableFuture<List<WalletReceipt>> receipts(Set<String> addresses, int depth) {
        return payouts == null ? CompletableFuture.completedFuture(List.of()) : payouts.receipts(addresses, depth);
    }

    /** Writes the startup records, which are durable on return. The pipeline must be running. */
    public void open() {
        for (RecordView record : startupRecords) {
            if (record instanceof ConfigRecord) {
                gate.ask(ledger -> PayoutSchemeChange.debtRecords(
                                ledger, coin.terms(), coin.chain(), record.epochMillis()))
                        .forEach(gate::write);
            }
            gate.write(record);
        }
        startupRecords.clear();
        boot = gate.ask(Accounting::bootNumber);
        journalsLosses = gate.ask(Accounting::takesReversals);
        finishApprovedSheet(); // First, because a backup may have been taken in the middle of it.
        if (gate.ask(ledger -> ledger.tracksRestores() && ledger.restore().isMarked())) {
            gate.write(PaymentNoteRecord.restored(clock.epochMillis()));
        }
    }

    /** A failure must not keep the pool from mining. Payouts then stay on hold, and health reports that. */
    private void finishApprovedSheet() {
        try {
            var unused = new ApprovedBookings(gate, coin.chain(), clock).book();
        } catch (RuntimeException e) {
            coin.warn(LOG, "Could not book the payments of an approved reconciliation sheet: " + e.getMessage());
        }
    }

    /**
     * Has the payout schemes updated after a restore, and logs the debts of earlier ones. Call it before the first job, once this
     * start has opened any restore.
     *
     * @param hasRegionalWork whether every regional server is booked up to a time
     */
    public void startSchemeUpdates(LongPredicate hasRegionalWork) {
        SchemeUpdates.recordHeldCredits(gate, clock);
        PayoutSchemeChange.logDebts(gate.ask(ledger -> ledger.schemes().debts().list()), coin, LOG);
        if (fundsAudit != null) {
            fundsAudit.afterScan(unbooked -> schemeUpdates.onRewards(unbooked, tipHeight, hasRegionalWork));
        }
    }

    /** Returns the addresses that upstream pools had in the settings of the previous start. */
    public Set<String> previousEarningsAddresses() {
        return previousEarningsAddresses;
    }

    public void startTracking() {
        tracker.start(TRACK_INTERVAL_MS);
        unpaidBalances.start();
    }

    public void startPayments() {
        if (payouts != null) {
            if (!coin.hasAddresses()) {
                payouts.expectNamedAccounts(); // NamedBalances reports such accounts.
            }

            payouts.start();
        }
        if (cutRunBlocks != null) {
            cutRunBlocks.start(this::checkCoinbases);
        } else {
            checkCoinbases();
        }
        if (fundsAudit != null) {
            var unused = fundsAudit.request(); // The outcome checks repeat it, but only after a minute.
        }
    }

    /** Sets the block that miners are working on; null if there is none. */
    public void onWork(@Nullable NextBlock block) {
        nextBlock = block;
    }

    /** Returns the block that miners are working on, or null if there is no work. */
    public @Nullable NextBlock nextBlock() {
        return nextBlock;
    }

    /** Reports a new tip of this coin's chain. */
    public void onTip(int height, boolean reorg) {
        tipHeight = height;
        if (accounting.reconciliations().lacksHeight() && hasCaughtUp(height)) {
            var unused = gate.publish(ReconciliationRecord.boundary(clock.epochMillis(), height));
        }
        tracker.onTip(height, reorg);
    }

    /**
     * Returns whether the node has been current in this run, and asks it until it has. A tip from before then would hide the last
     * blocks that a restored ledger has missed.
     */
    private boolean hasCaughtUp(int height) {
        if (!hasCaughtUp && coin.view().isCurrent(height)) {
            hasCaughtUp = true;
        }
        return hasCaughtUp;
    }

    private void followTip(CoinNode node, ObjIntConsumer<Hash256> search) {
        node.templates().subscribe(update -> {
            int height = update.template().height() - 1;
            if (hasCaughtUp(height)) {
                search.accept(update.template().previousBlock(), height);
            }
        });
    }

    /**
     * Journals a change of the network target, for chains whose target is not in the share records. Luck is computed
     * from it.
     *
     * @param compact the compact form of the target
     */
    public void onTarget(int compact) {
        if (target.getAndSet(compact) != compact) {
            var unused = gate.publish(
                    new TargetRecord().encode(LittleEndian.bytes(TargetRecord.BYTES), clock.epochMillis(), compact));
        }
    }

    /** Returns the data that must be saved for a block until it is journaled. */
    public BlockClaim claim(TrackedBlock block) {
        long sequence = context.history().durable().getAsLong();
        Optional<Worker> finder = context.finders().of(block);
        String account = finder.map(Worker::account).orElse("");
        DirectSplits direct = splits;
        List<Payee> payees = direct == null ? List.of() : direct.payees(block, account);
        Finding finding = new Finding(clock.epochMillis(), boot, sequence, payees);
        return new BlockClaim(block, finder.map(Worker::name).orElse(""), account, finding);
    }

    /**
     * Records a found block.
     *
     * @return completes when the block is journaled
     */
    public CompletableFuture<?> onFound(TrackedBlock block) {
        return onFound(block, clock.epochMillis());
    }

    private CompletableFuture<?> onFound(TrackedBlock block, long foundMillis) {
        CompletableFuture<Long> recorded = publish(foundMillis, block, Status.FOUND, 0);
        var unused = recorded.thenCompose(sequence -> gate.journal().backup().backUp());
        // Notify first, because the tracker reports status changes on its own thread.
        observer.onBlockEvent(foundMillis, block, Status.FOUND);
        watch(block, Status.FOUND);
        return recorded;
    }

    /**
     * Records a block that a previous process found and may not have journaled before it died. A block that is already
     * in the ledger is left unchanged, because it may be mature.
     */
    public CompletableFuture<?> onRecovered(BlockClaim claim) {
        Hash256 hash = claim.block().hash();
        return blocks.containsKey(hash) && !lateBlocks.isRecovering(hash)
                ? CompletableFuture.completedFuture(null)
                : lateBlocks.recover(claim);
    }

    @Override
    public void onStatus(TrackedBlock block, Status status, int confirmations) {
        var unused = publish(clock.epochMillis(), block, status, confirmations);
        if (status == Status.MATURE) {
            unpaidBalances.onBlockMatured();
        }
        observer.onBlockEvent(clock.epochMillis(), block, status);
    }

    /** Journals the loss. Balances do not change until the operator reverses the block's credits. */
    @Override
    public void onLost(TrackedBlock block) {
        recordAfterMaturity(block, Status.LOST, 0);
        // Events have no separate status for a lost block.
        observer.onBlockEvent(clock.epochMillis(), block, Status.ORPHANED);
    }

    @Override
    public void onReturned(TrackedBlock block, int confirmations) {
        recordAfterMaturity(block, Status.MATURE, confirmations);
        observer.onBlockEvent(clock.epochMillis(), block, Status.MATURE);
    }

    /**
     * Records a status change of a mature block. A cluster with a node of an older version cannot journal this yet; the
     * next start detects the loss again.
     */
    private void recordAfterMaturity(TrackedBlock block, Status status, int confirmations) {
        blocks.put(block.hash(), status);
        if (journalsLosses) {
            var unused = publish(clock.epochMillis(), block, status, confirmations);
        }
    }

    /**
     * Returns whether the operator has resolved a lost block. Health checks must not wait for the ledger, so each call
     * starts the query whose result the next call uses.
     */
    private boolean isLossResolved(Hash256 block) {
        var unused = gate.query(Accounting::decidedLosses).thenAccept(resolved -> resolvedLosses = resolved);
        return resolvedLosses.contains(block);
    }

    /** Returns the component that recomputes earlier states of this coin's ledger. */
    public PastLedger history() {
        return context.history();
    }

    private CompletableFuture<Long> publish(long epochMillis, TrackedBlock block, Status status, int confirmations) {
        blocks.put(block.hash(), status);
        return gate.publish(recordOf(epochMillis, block, status, confirmations));
    }

    /** Creates the journal record of a block's status. */
    public static BlockRecord recordOf(long epochMillis, TrackedBlock block, Status status, int confirmations) {
        return new BlockRecord()
                .encode(
                        LittleEndian.bytes(BlockRecord.BYTES),
                        epochMillis,
                        status,
                        block.height(),
                        block.hash(),
                        block.jobNumber(),
                        block.workerId(),
                        confirmations,
                        block.coinbaseValue(),
                        block.splitId());
    }

    /** Counts the blocks whose latest status is one of these. Iterates over all blocks. */
    public long count(Set<Status> states) {
        return blocks.values().stream().filter(states::contains).count();
    }

    /**
     * Returns the source of coinbases that pay miners directly; empty if the payout terms do not require any.
     *
     * @param namedScripts returns the script of an account that is not an address, or null
     */
    public Optional<CoinbaseSplitSource> splits(
            CoinNode node, byte[] poolScript, Function<String, byte @Nullable []> namedScripts) {
        DirectPayment direct = coin.terms() == null
                ? DirectPayment.NONE
                : gate.ask(state -> state.schemes().direct());
        if (direct == DirectPayment.NONE) {
            return Optional.empty();
        }
        ScriptForms scriptForms = new ScriptForms(node.submitters(), poolScript);
        node.templates().subscribe(update -> scriptForms.onTemplate(update.template()));
        long lastId = gate.ask(Accounting::lastSplitId);
        splits = new DirectSplits(context, direct, poolScript, scriptForms, namedScripts, lastId);
        return Optional.of(splits);
    }

    /**
     * After a restore, prepares a scan of the chain for coinbases that paid miners after the backup was taken, so that
     * those balances are not paid twice; {@link #startPayments} starts it. A pool with a wallet needs no scan, because
     * its coinbases never pay earlier balances; for an {@link AddedWallet}, the operator decides. Call this after {@link #splits}.
     */
    public void checkCoinbases(CoinNode node, byte[] poolScript) {
        if (coinbasePays() && coin.wallet() == null) {
            AddedWallet.forgetRemoved(context);
        }
        if (gate.ask(state -> state.restoreStatus().uncheckedSince()) == 0) {
            return;
        }
        boolean paysMiners = coinbasePays() || gate.ask(Accounting::lastSplitId) != 0;
        if (paysMiners && coin.wallet() != null) {
            AddedWallet.holdIfNew(context, holds);
        }
        if (!paysMiners || coin.wallet() != null) {
            gate.write(PaymentNoteRecord.coinbasesChecked(clock.epochMillis()));
            return;
        }
        MissingCoinbases search =
                new MissingCoinbases(new CoinRestoreAdapter(context, lateBlocks, estimates, this::onFound), poolScript);
        followTip(node, search::onTip);
        missingCoinbases = search;
    }

    private void checkCoinbases() {
        if (missingCoinbases != null) {
            missingCoinbases.start();
        }
    }

    /** After a restore from the continuous backup, prepares the check for its lost blocks; {@link #startPayments} starts it. */
    public void noteCutRuns(BackupGap gap) {
        if (hasUncheckedRuns()) {
            cutRunBlocks = new CutRunBlocks(context, gap, lateBlocks, restoredBlocks, payouts, this::lackedRewards);
        }
    }

    /** Lets that check search the chain. Otherwise it has only the wallet. */
    public void checkCutRuns(CoinNode node, byte[] poolScript) {
        CutRunBlocks search = cutRunBlocks;
        if (search != null && FamilyTraits.of(coin.chain()).supports(Feature.COINBASE_PAYOUTS)) {
            search.searchChain(poolScript);
            followTip(node, search::onTip);
        }
    }

    /** Returns whether that check may yet show the backup to be an old copy. */
    public boolean hasUncheckedRuns() {
        return gate.ask(
                state -> !state.registry().backupStatus().uncheckedRuns().isEmpty());
    }

    private List<WalletReceipt> lackedRewards() {
        return fundsAudit == null ? List.of() : LackedRewards.list(auditedCoin(), fundsAudit);
    }

    /** Returns whether {@link #splits} has returned a source, so that coinbases pay miners directly. */
    public boolean coinbasePays() {
        return splits != null;
    }

    public CoinSummary summary() {
        return gate.ask(CoinSummary::of);
    }

    public MinedCoin coin() {
        return coin;
    }

    public SchemeUpdates schemeUpdates() {
        return schemeUpdates;
    }

    public PayoutHolds holds() {
        return holds;
    }

    /** Returns whether the journal has this hold. Does not block. */
    public boolean isHeldFor(SafetyHold hold) {
        return hold.isIn(PayoutPause.of(accounting));
    }

    /** Returns the ledger's reconciliations, of which only the thread-safe methods may be called. */
    public Reconciliations reconciliations() {
        return accounting.reconciliations();
    }

    public BooksGate gate() {
        return gate;
    }

    public @Nullable PayoutRun payouts() {
        return payouts;
    }

    /** Returns the comparison of ledger and wallet; null without a wallet. */
    public @Nullable FundsAudit fundsAudit() {
        return fundsAudit;
    }

    /**
     * Registers the health checks for blocks, accounts and payments. Each returns null while it has nothing to report.
     */
    public void reportTo(Consumer<Supplier<@Nullable ComponentHealth>> health, BooleanSupplier isNodeDown) {
        health.accept(() -> coin.labelled(blocksHealth(isNodeDown)));
        health.accept(this::lateBlocksHealth);
        health.accept(() -> coin.labelled(
                cutRunBlocks == null ? CutRunBlocks.healthOf(restoredBlocks, context) : cutRunBlocks.health()));
        health.accept(() -> coin.labelled(NewLedgerCheck.health(accounting.origin(), coin.chain())));
        health.accept(() -> fundsAudit == null ? null : coin.labelled(fundsAudit.addressHealth()));
        health.accept(() -> coin.labelled(remoteCoinbases.health()));
        health.accept(this::coinbasesHealth);
        health.accept(() -> coinbasesHealth() == null ? estimates.health() : null);
        health.accept(() ->
                coin.labelled(Optional.ofNullable(unpaidBalances.namedHealth()).orElse(unpayable)));
        health.accept(() -> coin.labelled(endedScheme));
        health.accept(() -> coin.labelled(
                PayoutSchemeChange.debtsHealth(accounting.schemes().debts(), coin.chain())));
        health.accept(() -> coin.labelled(unpaidBalances.health()));
        health.accept(() -> coin.labelled(unpaidBalances.offsetHealth()));

        health.accept(() -> coin.labelled(payouts == null ? walletlessHealth() : payouts.health()));
    }

    /** Failed lookups are no issue of their own while the node's outage is reported. */
    private ComponentHealth blocksHealth(BooleanSupplier isNodeDown) {
        ComponentHealth losses = tracker.health(this::isLossResolved, coin.chain());
        return tracker.lookupHealth()
                .filter(unknown -> losses.status() == ComponentHealth.Status.UP && !isNodeDown.getAsBoolean())
                .orElse(losses);
    }

    private @Nullable ComponentHealth walletlessHealth() {
        ComponentHealth untracked = untrackedPayments.get();
        ComponentHealth hold =
                PayoutHolds.health(PayoutPause.of(accounting), coin.chain()).orElse(null);
        if (hold == null || untracked == null || untracked.status() == ComponentHealth.Status.UP) {
            return hold == null ? untracked : hold;
        }
        // A component without a cause of its own reports the issue of each part.
        return ComponentHealth.degraded(hold.component(), hold.detail() + "; " + untracked.detail())
                .withParts(List.of(untracked.named("pending"), hold.named("hold")));
    }

    /** Returns the problem with a block of an earlier run, or null if there is none. */
    public @Nullable ComponentHealth lateBlocksHealth() {
        return coin.labelled(lateBlocks.health());
    }

    private @Nullable ComponentHealth coinbasesHealth() {
        MissingCoinbases search = missingCoinbases;
        return search == null ? null : search.health();
    }

    /** Stops payments first, then block tracking. */
    @Override
    public void close() {
        stopPaying();
        SafeClose.close(missingCoinbases);
        SafeClose.close(cutRunBlocks);
        lateBlocks.close();
        tracker.close();
        unpaidBalances.close();
    }

    public void stopPaying() {
        SafeClose.close(stopPayouts::run);
    }

    /**
     * Resumes tracking the blocks whose status can still change: an orphan may have returned while the pool was down.
     */
    private void watch(List<BlockBook.Entry> entries) {
        int newest = entries.stream().mapToInt(BlockBook.Entry::height).max().orElse(0);
        for (BlockBook.Entry entry : entries) {
            if (entry.status() != Status.MATURE || entry.height() > newest - BlockTracker.FORGET_DEPTH) {
                TrackedBlock block = new TrackedBlock(
                        entry.hash(),
                        entry.height(),
                        entry.jobNumber(),
                        entry.workerId(),
                        entry.coinbaseValue(),
                        entry.splitId());
                watch(block, entry.status());
            }
        }
    }

    private void watch(TrackedBlock block, Status status) {
        remoteCoinbases.onWatch(block, status);
        tracker.watch(block, status);
    }

    /**
     * Returns records that merge accounts with a non-canonical address spelling, created while the pool had no payouts,
     * into the account with the canonical spelling.
     */
    private static List<JoinRecord> mergeAddressSpellings(Accounting accounting, Network chain, long nowMillis) {
        List<JoinRecord> joins = new ArrayList<>();
        for (int account = AccountTable.FIRST_MINER;
                account < accounting.accounts().size();
                account++) {
            String name = accounting.accounts().name(account);
            String canonical =
                    Address.tryParse(name, chain).map(Address::canonical).orElse(name);
            if (!canonical.equals(name) && accounting.ledger().owner(account) == account) {
                joins.add(new JoinRecord()
                        .encode(LittleEndian.bytes(MAX_JOIN_BYTES), nowMillis, name, canonical, JOIN_REASON));
            }
        }
        return joins;
    }
}
