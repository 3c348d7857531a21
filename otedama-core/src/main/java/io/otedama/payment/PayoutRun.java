package io.otedama.payment;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.SafetyHold;
import io.otedama.activity.ActivityLog;
import io.otedama.activity.Change;
import io.otedama.activity.Details;
import io.otedama.annotation.Internal;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.error.ErrorHandler;
import io.otedama.error.PoolException;
import io.otedama.internal.Callbacks;
import io.otedama.internal.Ownership;
import io.otedama.internal.PoolClosedException;
import io.otedama.internal.Threads;
import io.otedama.internal.Timeline;
import io.otedama.operation.Operation;
import io.otedama.payment.PayoutPreview.Excess;
import io.otedama.payment.context.Obstacle;
import io.otedama.payment.context.PaymentContext;
import io.otedama.payment.context.PaymentLedger;
import io.otedama.payment.repair.OperatorDecisions;
import io.otedama.payment.repair.SendsNotInJournal;
import io.otedama.pipeline.BackupWait;
import io.otedama.pipeline.BooksGate;
import io.otedama.pipeline.SharePipeline;
import io.otedama.recovery.frozen.payment.Charges;
import io.otedama.spi.ChainView;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.PoolClock;
import io.otedama.spi.PoolComponent;
import io.otedama.spi.Wallet;
import io.otedama.spi.WalletReceipt;
import io.otedama.spi.WalletSend;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The service that pays miners from a wallet for as long as the pool runs. Get it from {@code Pool.payouts()} to
 * preview, trigger, pause or repair payouts.
 *
 * <p>It runs a loop on its own thread. Each iteration (a round) first checks every pending payment. It creates new
 * payments only if none of those has an unresolved problem and a payout run is due, by schedule or through
 * {@link #runNow}. {@link #status} reports the outcome. A round is due one {@link PaymentPolicy#checkInterval()} after
 * the previous one, and then takes priority over any queued request.
 *
 * <p>A hold placed with {@link #hold} lasts until {@link #release}, also across restarts. A hold caused by a
 * transaction that conflicts with a payment lasts until the payment confirms or is cancelled.
 *
 * <p>Thread-safe. Methods that return a future queue a request for the payment thread. The future fails if
 * {@link #MAX_WAITING} requests are already queued or the service is closed; once its pool is closed, with an
 * {@link IllegalStateException}.
 */
public final class PayoutRun implements PoolComponent {
    /** The capacity of the request queue. Further requests are rejected. */
    public static final int MAX_WAITING = 16;

    static final String NAME = "payments";

    private static final long CLOSE_WAIT_MS = 5_000;

    /** How long one round or request may take before health is degraded. */
    private static final Duration STALL_TIMEOUT = Duration.ofMinutes(10);

    private final PaymentContext context;
    private final PaymentPolicy policy;
    private final SendsNotInJournal sends;
    private final PaymentSettlement settlement;
    private final OperatorDecisions decisions;
    private final PayoutRounds rounds;
    private final ErrorHandler errors;
    private final BlockingQueue<Request<?>> requests = new ArrayBlockingQueue<>(MAX_WAITING);
    private final Thread thread;
    private final Ownership ownership = new Ownership(this::stop);
    private volatile boolean closed;
    private volatile ActivityLog activity = ActivityLog.NONE;
    private final SharedQuery spendable;
    private final SharedQuery funds;

    /** When the current round or request began, on the pool's clock; null while the thread is waiting. */
    private volatile @Nullable Long busySinceNs;

    /** When the last round ended. It uses the system clock, because the thread waits on that clock. */
    private long roundEndedNs;

    /**
     * Creates a service that trusts the wallet's chain without verification.
     *
     * @param wallet closed together with this service if it is {@link AutoCloseable}
     */
    @Internal
    public PayoutRun(
            SharePipeline pipeline,
            Wallet wallet,
            PaymentPolicy policy,
            Network network,
            PoolClock clock,
            ErrorHandler errors) {
        this(pipeline, wallet, null, policy, network, clock, errors);
    }

    /**
     * Creates a service for any coin that trusts the wallet's chain without verification.
     *
     * @param ledgerGate the ledger of the chain that the wallet pays on
     * @param wallet closed together with this service if it is {@link AutoCloseable}
     */
    @Internal
    public PayoutRun(
            BooksGate ledgerGate,
            Wallet wallet,
            PaymentPolicy policy,
            Network network,
            PoolClock clock,
            ErrorHandler errors) {
        this(ledgerGate, wallet, null, policy, network, clock, errors);
    }

    /**
     * Creates a service that verifies confirmations against the pool's own nodes.
     *
     * @param ledgerGate the ledger of the chain that the wallet pays on
     * @param wallet closed together with this service if it is {@link AutoCloseable}
     * @param chain the chain that the pool mines, on which a payment must confirm to be final; null to trust the wallet
     */
    @Internal
    public PayoutRun(
            BooksGate ledgerGate,
            Wallet wallet,
            @Nullable ChainView chain,
            PaymentPolicy policy,
            Network network,
            PoolClock clock,
            ErrorHandler errors) {
        this(ledgerGate, Optional::empty, wallet, chain, policy, network, clock, errors);
    }

    /**
     * Creates a service that can also replay a pruned journal, so that {@link #bookSends} leaves later earnings owed.
     *
     * @param oldestState loads the oldest ledger state from which the journal can be replayed
     */
    @Internal
    public PayoutRun(
            BooksGate ledgerGate,
            Supplier<Optional<byte[]>> oldestState,
            Wallet wallet,
            @Nullable ChainView chain,
            PaymentPolicy policy,
            Network network,
            PoolClock clock,
            ErrorHandler errors) {
        this(
                new PaymentContext(
                        wallet,
                        chain,
                        new PaymentLedger(ledgerGate, oldestState, network, clock, PaymentLedger.TIMEOUT_MS),
                        policy.confirmations()),
                policy,
                errors);
    }

    PayoutRun(PaymentContext context, PaymentPolicy policy, ErrorHandler errors) {
        this.context = context;
        this.policy = policy;
        this.errors = errors;
        PayoutParts parts = PayoutParts.of(context, policy, this::rehearseBooking);
        this.sends = parts.sends();
        this.settlement = parts.settlement();
        this.decisions = parts.decisions();
        this.rounds = new PayoutRounds(context, policy, parts.broadcastCheck(), settlement, errors);
        this.spendable = new SharedQuery(context.wallet()::spendable);
        this.funds = new SharedQuery(() -> WalletFunds.of(context));
        this.thread = Threads.named("otedama-payments").newThread(this::runLoop);
    }

    @Override
    public String name() {
        return NAME;
    }

    @Internal
    public PaymentPolicy policy() {
        return policy;
    }

    /**
     * Keeps health from being degraded when accounts are skipped because their names are not addresses. For
     * applications that choose such names and may settle those balances themselves.
     */
    @Internal
    public void expectNamedAccounts() {
        rounds.expectNamedAccounts();
    }

    /**
     * Does nothing.
     *
     * @deprecated the service needs no such call
     */
    @Deprecated
    @Internal
    public void recordStartupListing(LongSupplier nodeMillis) {}

    /** Sets the log that records the operator's requests. */
    @Internal
    @SuppressWarnings("exports") // only the engine calls it
    public void recordTo(ActivityLog log) {
        activity = log;
    }

    /** Supplies the newest ledger state from before an event, which shortens replays. Call it before {@link #start}. */
    @Internal
    @SuppressWarnings("exports") // only this module calls it
    public void replayFrom(Function<Predicate<Accounting>, Optional<byte[]>> stateBefore) {
        context.ledger().history().replayFrom(stateBefore);
    }

    /** Names the address that receives the pool's block rewards. Call it before {@link #start}. */
    @Internal
    public void expectRewardsAt(String address) {
        if (policy.externalAddress()) {
            context.setExternalAddress(address);
        }
    }

    /** Returns whether the wallet has reported that it cannot sign payments. Does not block. */
    @Internal
    public boolean lacksSigningKeys() {
        return rounds.lacksSigningKeys();
    }

    /** Starts the payment thread, which checks the open payments at once. */
    @Override
    public void start() {
        thread.start();
    }

    private void runLoop() {
        perform(this::round);
        while (!closed) {
            try {
                long remainingNs = TimeUnit.NANOSECONDS.convert(policy.checkInterval())
                        - (PoolClock.system().nanoTime() - roundEndedNs);
                Request<?> request = remainingNs > 0 ? awaitRequest(remainingNs) : null;
                perform(request == null ? this::round : request::run);
            } catch (InterruptedException e) {
                // Only close() ends the loop; a wallet may have left the interrupt flag set.
            }
        }
    }

    private @Nullable Request<?> awaitRequest(long pauseNs) throws InterruptedException {
        AtomicReference<@Nullable Request<?>> next = new AtomicReference<>();
        Timeline.current().pause(pauseNs, timeoutNs -> {
            next.set(requests.poll(timeoutNs, TimeUnit.NANOSECONDS));
            return next.get() != null;
        });
        return next.get();
    }

    private void perform(Runnable task) {
        busySinceNs = context.clock().nanoTime();
        task.run();
        busySinceNs = null;
    }

    /** Runs one round. Only the payment thread, or a test that has not started it, may call this. */
    void round() {
        round(null);
    }

    private void round(@Nullable BoundApproval approval) {
        rounds.round(approval);
        roundEndedNs = PoolClock.system().nanoTime();
        busySinceNs = null;
    }

    /**
     * Returns who would be paid at the current balances. That is nobody while the pool holds its payouts because they could
     * pay too much. An old copy that awaits its first sheet has a plan, although it may list balances that have been paid.
     * Blocks on the ledger and makes no wallet call.
     */
    public PayoutPlan plan() {
        boolean isHeld = rounds.holdForLostIncome().isPresent()
                || context.ledger().query(SafetyHold::whyBalancesWait).isPresent();
        return isHeld ? new PayoutPlan(List.of(), List.of()) : rounds.plan();
    }

    /** Returns who was paid by the last run, as far as it got; empty before the first run. */
    public PayoutPlan lastMade() {
        return rounds.lastMade();
    }

    /** Returns the time and thresholds of the next run. Does not block. */
    public PayoutStatus.Next next() {
        return rounds.next();
    }

    /** Returns the time of the first run that is not before the given one; 0 if runs happen only on request. */
    @Internal
    public long nextRunMillis(long notBeforeMillis) {
        return rounds.nextMillis(notBeforeMillis);
    }

    @Internal
    public PaymentPlanner planner() {
        return rounds.planner();
    }

    /**
     * Queries the wallet's spendable balance, in base units. Concurrent callers share one query.
     *
     * @return a future that also fails if the wallet does
     */
    public CompletableFuture<Long> spendable() {
        return Callbacks.detached(spendable.get());
    }

    /** Like {@link #spendable()}, but includes change that cannot be spent yet; see {@link Wallet#funds}. */
    public CompletableFuture<Long> funds() {
        return Callbacks.detached(funds.get());
    }

    /** Runs a task that needs the wallet on the payment thread. It does not start a round. */
    @Internal
    public <T> CompletableFuture<T> inspect(Function<WalletAccess, T> task) {
        return request(() -> task.apply(new WalletAccess(context, sends, policy.feePayer())));
    }

    /** Queries the wallet's {@linkplain Wallet#receipts receipts} on the payment thread. */
    @Internal
    public CompletableFuture<List<WalletReceipt>> receipts(Set<String> addresses, int depth) {
        return request(() -> context.wallet().receipts(addresses, depth));
    }

    /** Returns the status after the last round. Does not block. */
    public PayoutStatus status() {
        return rounds.status();
    }

    /**
     * Makes a run due immediately. If the policy requires approval, the run still waits for it.
     *
     * @return the status after the round
     */
    public CompletableFuture<PayoutStatus> runNow() {
        return recorded(change(Operation.PAYOUT_MAKE_DUE, ""), () -> submitWithRound(rounds::makeDue));
    }

    /**
     * Runs a round now: checks the open payments, and pays if a run is due.
     *
     * @return the status after the round
     */
    public CompletableFuture<PayoutStatus> refresh() {
        return Callbacks.detached(submitWithRound(() -> {}));
    }

    /**
     * Approves the next run and makes it due immediately. It pays what is owed when it runs. An approval that has not
     * been used ends with this service, so that it cannot release a later payout that nobody has seen.
     *
     * @return the status after the round
     */
    public CompletableFuture<PayoutStatus> approve() {
        return recorded(change(Operation.PAYOUT_APPROVE, ""), () -> submitWithRound(rounds::approve));
    }

    /**
     * Like {@link #approve()}, but leaves no approval behind if the run cannot start now.
     *
     * @param report gets the status before the round and the round's payments. It runs before any later round
     */
    @Internal
    public <T> CompletableFuture<T> approveOnce(BiFunction<PayoutStatus, List<PayoutPlan.Batch>, T> report) {
        return request(() -> report.apply(status(), rounds.approveDuring(this::round)));
    }

    /**
     * Returns what a run would pay now, with an estimate of its network fee, for {@link #approve(String, Excess)}. It
     * writes nothing, locks no UTXO and signs nothing.
     */
    public CompletableFuture<PayoutPreview> preview() {
        return Callbacks.detached(request(this::makePreview));
    }

    PayoutPreview makePreview() {
        return rounds.previews().make(plan());
    }

    /** Returns a preview of this service; empty once a run has started or newer previews have displaced it. Does not block. */
    public Optional<PayoutPreview> findPreview(String id) {
        return rounds.previews().find(id);
    }

    /** Returns the accounts that a {@linkplain #findPreview preview} skips. They are no part of what is approved. */
    @Internal
    public Optional<List<PayoutPlan.Skipped>> findSkipped(String previewId) {
        return rounds.previews().findSkipped(previewId);
    }

    /**
     * Starts a run that pays nobody but the payees of a {@link #preview}, and none of them more than it shows. That limit
     * holds for all transactions of the run, however long they take. The run may pay less, for example if an account was
     * put on hold. This works whether or not the policy requires approval.
     *
     * @return the status after the round. Fails, with nothing sent or approved, if the preview is no longer valid, if
     *     no run can start now, or if more is due and {@code excess} rejects that
     */
    public CompletableFuture<PayoutStatus> approve(String previewId, Excess excess) {
        Objects.requireNonNull(excess, "excess");
        return recorded(
                change(Operation.PAYOUT_APPROVE_PREVIEW, "preview=" + previewId + ", excess=" + excess),
                () -> request(() -> roundWithApproval(previewId, excess)));
    }

    PayoutStatus roundWithApproval(String previewId, Excess excess) {
        BoundApproval approval = rounds.previews().approvalOf(previewId, excess);
        round(approval);
        approval.requireStarted(status());
        return status();
    }

    /**
     * Pauses new payments until {@link #release}, also those of a run in progress. Open payments are still tracked.
     * Blocks until the hold is durable, so that it survives a crash and a failover. While a cluster node runs an older
     * version, the hold lasts only as long as this service, and the status says so.
     *
     * @param reason shown in the status and in health; truncated to 500 characters
     * @throws PoolException if the journal did not store the hold. It then lasts only as long as this service
     */
    public void hold(String reason) {
        activity.run(change(Operation.PAYOUT_HOLD, "reason=" + reason), () -> {
            rounds.operatorHold().place(reason);
            awaitBackup();
        });
    }

    /**
     * Ends a pause started with {@link #hold}, and blocks until that is durable.
     *
     * @throws PoolException if the journal did not store the release
     */
    public void release() {
        activity.run(change(Operation.PAYOUT_RELEASE, ""), () -> {
            rounds.operatorHold().release();
            awaitBackup();
        });
    }

    PayoutRounds rounds() {
        return rounds;
    }

    private void awaitBackup() {
        BackupWait.await(context.ledger().journal(), BackupWait.RECORDED);
    }

    /** Returns whether a pause started with {@link #hold} is in force. Blocks on the ledger. */
    @Internal
    public boolean isHeldByOperator() {
        return rounds.operatorHold().describe().isPresent();
    }

    /**
     * Bumps the fee of an unconfirmed payment (RBF). The replacement has the same payees and inputs, so only one
     * version can confirm. The pool pays the extra fee.
     *
     * @return the status after the round; fails with the reason if the payment cannot be bumped, which leaves it
     *     pending
     */
    public CompletableFuture<PayoutStatus> raise(long paymentId) {
        return recorded(
                change(Operation.PAYOUT_RAISE, "payment=" + paymentId),
                () -> submitWithRound(() -> settlement.bumpFee(paymentId)));
    }

    /**
     * Returns what {@link #raise} would cost. It writes nothing, locks no UTXO and signs nothing, so the node may still
     * reject the replacement.
     */
    @Internal
    public CompletableFuture<FeeBumpPreview> previewRaise(long paymentId) {
        return preview(dryRun -> dryRun.bumpFee(paymentId));
    }

    /**
     * Cancels a payment that can no longer confirm, because its inputs are spent or gone, or all of its versions were
     * abandoned in the wallet. The amounts return to the payees' balances.
     *
     * @return the status after the round; fails if a version may still confirm, or an unrecorded conflicting
     *     transaction pays one of the payees
     */
    public CompletableFuture<PayoutStatus> cancel(long paymentId) {
        Runnable cancel = () -> {
            settlement.rejectCancelOfLivePayment(paymentId);
            Map<String, Long> doubled = doubledCredits();
            decisions.cancel(paymentId);
            holdIfDoubledSince(doubled);
            awaitBackup();
        };
        return recorded(change(Operation.PAYOUT_CANCEL, "payment=" + paymentId), () -> submitWithRound(cancel));
    }

    /** Returns what {@link #cancel} would return to the balances, or fails as that would. Changes nothing. */
    @Internal
    public CompletableFuture<BalancePreview> previewCancel(long paymentId) {
        return preview(dryRun -> dryRun.cancel(paymentId));
    }

    /**
     * Records wallet transactions that the journal lacks as payments, reducing their payees' balances. Use it after
     * restoring a backup of the data directory. For a manual payment that was recorded for more than it paid, returns
     * the shortfall to the balances.
     *
     * @param transactions the txids; empty for all that currently hold payouts
     * @return the status after the round; fails if one is not waiting for a decision or cannot be recorded yet
     */
    public CompletableFuture<PayoutStatus> bookSends(List<Hash256> transactions) {
        return bookSends(transactions, List.of());
    }

    /**
     * Like {@link #bookSends(List)}, in a pool with named accounts. What an address received beyond its own balance is
     * charged to the account that lists it as a payout address. If none or several do, a {@link Charge} must say whose
     * money it was.
     *
     * @param charges take precedence over the accounts' payout addresses. Those with an amount need a single transaction
     * @return the status after the round; fails with the addresses and amounts for which a charge is missing
     */
    @Internal
    public CompletableFuture<PayoutStatus> bookSends(List<Hash256> transactions, List<Charge> charges) {
        return recorded(
                change(
                        Operation.PAYOUT_BOOK,
                        new Details()
                                .add("transactions", Details.list(transactions, Hash256::toString))
                                .add("charges", Details.list(charges, this::describe))
                                .toString()),
                () -> submitDecision(() -> decisions.book(List.copyOf(transactions), Charge.stated(charges))));
    }

    /**
     * Returns what {@link #bookSends(List, List)} would take from each account, or fails as that would. Changes nothing.
     * Like the booking, it replays the journal.
     */
    @Internal
    public CompletableFuture<BalancePreview> previewBooking(List<Hash256> transactions, List<Charge> charges) {
        return dryRunBooking(transactions, charges).thenApply(BookingPreview::balances);
    }

    /** Like {@link #previewBooking}, and also returns what else the booking would do. */
    @Internal
    public CompletableFuture<BookingPreview> dryRunBooking(List<Hash256> transactions, List<Charge> charges) {
        return preview(dryRun -> dryRun.book(List.copyOf(transactions), List.copyOf(charges)));
    }

    /**
     * Declares that wallet transactions were not payouts of this pool, leaving all balances unchanged. A manual payment
     * stays as it was recorded. Also accepts the id of a lost block, whose miners are then paid anyway, of a
     * payment that the wallet lacks, and of a cancelled transaction whose inputs the wallet cannot spend.
     *
     * @param transactions the ids; empty for all unrecorded transactions and wrongly recorded payments that currently
     *     hold payouts
     * @param reason stored in the journal
     * @return the status after the round; fails if one is not waiting for a decision, if one is a cancelled payment
     *     that has returned, or if the list is empty and only lost blocks are waiting
     */
    public CompletableFuture<PayoutStatus> ignoreSends(List<Hash256> transactions, String reason) {
        return recorded(
                change(
                        Operation.PAYOUT_IGNORE,
                        new Details()
                                .add("transactions", Details.list(transactions, Hash256::toString))
                                .add("reason", reason)
                                .toString()),
                () -> submitDecision(() -> decisions.ignore(List.copyOf(transactions), reason)));
    }

    /**
     * Runs {@link HandPayments#book} between two rounds, so that no round pays the same balances or takes the same
     * payment id meanwhile. Applications call {@code Treasury.bookPayment}.
     *
     * @return completes when the booking is durable. A round follows, which may wait for the wallet
     */
    @Internal
    public CompletableFuture<?> bookHandPayment(Hash256 txid, Map<String, Long> paid, long deductedFee) {
        return request(() -> {
            sends.forget(txid); // The wallet may have sent it, so it is compared with the journal again.
            new HandPayments(context.ledger()).book(txid, paid, deductedFee);
            var unused = refresh();
            return status();
        });
    }

    private String describe(Charge charge) {
        Long amount = charge.amount();
        return charge.address() + " to " + charge.account()
                + (amount == null
                        ? ""
                        : " " + Details.coins(amount, context.ledger().network()));
    }

    /** Returns what a cancellation may have credited twice to the accounts that are not on hold. */
    private Map<String, Long> doubledCredits() {
        long nowMillis = context.clock().epochMillis();
        return context.ledger().query(accounting -> {
            Map<String, Long> amounts =
                    new HashMap<>(accounting.restoreOffsets().doubledCredits(nowMillis));
            amounts.keySet()
                    .removeIf(name ->
                            Standing.of(accounting.customers().find(name)).isHeld());
            return amounts;
        });
    }

    private void holdIfDoubledSince(Map<String, Long> before) {
        if (!before.entrySet().containsAll(doubledCredits().entrySet())) {
            var unused = rounds.operatorHold().place(SafetyHold.CREDITS_DOUBLED);
        }
    }

    private <T> CompletableFuture<T> recorded(Change change, Supplier<CompletableFuture<T>> request) {
        return Callbacks.detached(activity.recordAsync(change, request));
    }

    private Change change(Operation operation, String details) {
        return Change.ofCoin(operation, context.ledger().network().rules().ticker(), details);
    }

    private <T> CompletableFuture<T> preview(Function<DryRun, T> command) {
        return request(() -> {
            try (DryRun dryRun = new DryRun(context, policy, sends)) {
                return command.apply(dryRun);
            }
        });
    }

    private void rehearseBooking(WalletSend send, Charges charges) {
        try (DryRun dryRun = new DryRun(context, policy, sends)) {
            dryRun.rehearseBooking(send, charges);
        }
    }

    private CompletableFuture<PayoutStatus> submitDecision(IntSupplier decision) {
        return request(() -> {
            Map<String, Long> doubled = doubledCredits();
            int count = decision.getAsInt();
            holdIfDoubledSince(doubled);
            awaitBackup();
            round();
            return status().withResolvedCount(count);
        });
    }

    private CompletableFuture<PayoutStatus> submitWithRound(Runnable task) {
        return request(() -> {
            task.run();
            round();
            return status();
        });
    }

    /** Queues a task for the payment thread. The future fails if the queue is full or the service is closed. */
    private <T> CompletableFuture<T> request(Supplier<T> task) {
        if (context.ledger().isPoolClosed()) {
            return CompletableFuture.failedFuture(new PoolClosedException());
        }
        Request<T> request = new Request<>(task, new CompletableFuture<>());
        if (closed || !requests.offer(request) || (closed && requests.remove(request))) {
            request.reject();
        }
        return request.result;
    }

    @Override
    public ComponentHealth health() {
        ComponentHealth walletHealth = context.wallet().health();
        boolean isExplained = walletHealth.status() == ComponentHealth.Status.UP
                || !walletHealth.cause().isEmpty();
        return loopHealth()
                .with(isExplained ? walletHealth : rounds.explain(Obstacle.WALLET_UNREACHABLE, walletHealth));
    }

    /**
     * Returns the health of the payout loop. The last round's status cannot reveal a round that hangs, so that is
     * checked here.
     */
    private ComponentHealth loopHealth() {
        Long since = busySinceNs;
        Duration busy = Duration.ofNanos(since == null ? 0 : context.clock().nanoTime() - since);
        if (busy.compareTo(STALL_TIMEOUT) <= 0) {
            return rounds.health(NAME);
        }
        return rounds.explain(
                Obstacle.STALLED,
                ComponentHealth.degraded(NAME, "no payout check has finished for " + busy.toMinutes() + " minutes"));
    }

    /** Returns the only action that closes this service from now on. */
    @Internal
    public Runnable takeOwnership() {
        return ownership.take();
    }

    /** Has no effect on the payouts of a running pool, which end with that pool. To pause them, call {@link #hold}. */
    @Override
    public void close() {
        ownership.closeIfUnowned();
    }

    /** Stops the payment thread and closes the wallet. Pending payments are resumed at the next start. */
    private void stop() {
        closed = true;
        rounds.close();

        thread.interrupt();
        closeWallet(); // Closing the wallet aborts a call in progress.
        Threads.join(thread, CLOSE_WAIT_MS);
        for (Request<?> pending = requests.poll(); pending != null; pending = requests.poll()) {
            pending.reject();
        }
    }

    private void closeWallet() {
        if (context.wallet() instanceof AutoCloseable closeable) {
            try {
                closeable.close();
            } catch (Exception e) {
                errors.onError(NAME, e, false);
            }
        }
    }

    /** A wallet query that concurrent callers share. It does not start a round, because metrics call it. */
    private final class SharedQuery {
        private final LongSupplier query;
        private CompletableFuture<Long> result = CompletableFuture.completedFuture(0L); // Guarded by this.

        SharedQuery(LongSupplier query) {
            this.query = query;
        }

        synchronized CompletableFuture<Long> get() {
            if (result.isDone()) {
                result = request(query::getAsLong);
            }
            return result.copy();
        }
    }

    /** A task for the payment thread, and the future for its result. */
    private record Request<T>(Supplier<T> task, CompletableFuture<T> result) {
        void run() {
            try {
                result.complete(task.get());
            } catch (RuntimeException | Error e) {
                result.completeExceptionally(e);
            }
        }

        void reject() {
            result.completeExceptionally(new PoolException(
                    "the payout service is closed or has too many pending requests; try again later"));
        }
    }
}
