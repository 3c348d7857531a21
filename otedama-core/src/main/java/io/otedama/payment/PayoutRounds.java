package io.otedama.payment;

import io.otedama.chain.CoinUnit;
import io.otedama.chain.Network;
import io.otedama.error.ErrorHandler;
import io.otedama.error.NodeException;
import io.otedama.error.PoolException;
import io.otedama.internal.FailureStreak;
import io.otedama.internal.Log;
import io.otedama.internal.Plurals;
import io.otedama.operation.Operation;
import io.otedama.payment.PayoutStatus.State;
import io.otedama.payment.context.Obstacle;
import io.otedama.payment.context.Obstacle.Occurrence;
import io.otedama.payment.context.ObstacleException;
import io.otedama.payment.context.ObstacleException.PaymentsHeldException;
import io.otedama.payment.context.ObstacleException.PaymentsWaitException;
import io.otedama.payment.context.PaymentContext;
import io.otedama.payment.context.PaymentLedger;
import io.otedama.payment.repair.SendsNotInJournal;
import io.otedama.spi.ComponentHealth;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The body of the payout loop that {@link PayoutRun} runs. One iteration of that loop is called a round, which is
 * unrelated to a mining round. An iteration checks the pending payments, creates new ones if a payout is due, and
 * updates the payout status and health. Iterations run on the payment thread; any thread may read the status.
 *
 * <p>A run passes these steps in order. One that cannot pass throws an {@link ObstacleException} or, for an approval,
 * returns; the next round starts from the top.
 *
 * <pre>
 *   PaymentSettlement, OperatorHold   no open payment is in conflict, and the operator has not paused payouts
 *   WalletReadiness                   the wallet can sign, and agrees with the journal
 *   RunSchedule                       a run is due, and approved if the policy requires that
 *   BoundApproval                     an approval that is bound to a preview covers what is due
 *   PayoutQueue, PaymentMaker         its accounts are paid within the RunLimit, over several rounds if need be
 * </pre>
 */
final class PayoutRounds {
    private static final Log LOG = Log.of(PayoutRounds.class);

    /** A comparison reads the wallet's history, so during a hold one that has passed is not repeated in every round. */
    static final Duration HELD_COMPARISON_INTERVAL = Duration.ofMinutes(1);

    private final PaymentContext context;
    private final PaymentLedger ledger;
    private final BroadcastCheck broadcastCheck;
    private final PaymentSettlement settlement;
    private final ErrorHandler errors;
    private final PaymentPlanner planner;
    private final TransferWriter transfers;
    private final PaymentMaker maker;
    private final UpstreamReceipts receipts;
    private final FailureStreak unverifiedReceipts = new FailureStreak();
    private final FailureStreak nodeWaits = new FailureStreak();
    private final OperatorHold operatorHold;
    private final OwnAddresses ownAddresses;
    private final RunSchedule schedule;
    private final WalletReadiness readiness;
    private final FailureReports reports;
    private final SkipWarnings skipWarnings;
    private final PayoutPreviews previews;
    private final SignerRefusals refusals;

    /** Empty if the wallet has no signer. */
    private final Optional<RewardDivider> divider;

    private volatile PayoutStatus status = new PayoutStatus(State.IDLE, "", 0, 0, 0);
    private volatile PayoutPlan lastMade = new PayoutPlan(List.of(), List.of());
    private volatile boolean closed;
    private volatile Supplier<Optional<String>> unstartedCopyHold = Optional::empty;

    /** The problems of individual open payments, which do not stop the others. */
    private volatile Optional<Occurrence> stuck = Optional.empty();

    /** Why all payouts are held or being retried. Written before the status. */
    private volatile Obstacle obstacle = Obstacle.OTHER;

    /** Whether the latest failure is the signer's refusal of the run, which the status then describes. Written before the status. */
    private volatile boolean isRunRefused;

    // Confined to the payment thread.
    private Optional<String> receiptFailure = Optional.empty();
    private Optional<String> loggedHold = Optional.empty();
    private OptionalLong agreedDuringHoldNs = OptionalLong.empty();

    /** Accounts that the current run has yet to pay. Others wait for the next run. */
    private final PayoutQueue unpaid = new PayoutQueue();

    private RunLimit limit = RunLimit.NONE;

    /** The payout that is due and waits for approval, apart from what the current run will pay. */
    private Optional<PayoutPlan> unapproved = Optional.empty();

    PayoutRounds(
            PaymentContext context,
            PaymentPolicy policy,
            BroadcastCheck broadcastCheck,
            PaymentSettlement settlement,
            ErrorHandler errors) {
        this.context = context;
        this.ledger = context.ledger();
        this.broadcastCheck = broadcastCheck;
        this.settlement = settlement;
        this.errors = errors;
        this.planner = new PaymentPlanner(policy, ledger.network());
        this.transfers = new TransferWriter(ledger);
        this.operatorHold = new OperatorHold(ledger);
        this.ownAddresses = new OwnAddresses(context.wallet());
        this.maker = new PaymentMaker(context, policy, broadcastCheck, operatorHold);
        SendsNotInJournal sends = broadcastCheck.comparison().sends();
        this.refusals = new SignerRefusals(context);
        this.divider =
                context.wallet().signer().map(signer -> new RewardDivider(context, signer, sends, refusals::retryNow));
        this.receipts = new UpstreamReceipts(context, sends, divider.isPresent());
        this.schedule = new RunSchedule(context, policy);
        this.readiness = new WalletReadiness(context.wallet(), broadcastCheck.comparison());
        this.reports = new FailureReports(context.clock(), errors);
        this.skipWarnings = new SkipWarnings(context, policy, planner, reports);
        this.previews = new PayoutPreviews(context, policy);
    }

    /**
     * Runs one round. Never throws; failures go to the status and the error handler.
     *
     * @param approval is offered to this round only
     */
    void round(@Nullable BoundApproval approval) {
        Optional<Occurrence> paymentProblems = Optional.empty();
        try {
            schedule.advance();
            logHold();
            recordReceipts();
            divider.ifPresent(RewardDivider::divideAll);
            refusals.checkAllowances();
            broadcastCheck.reservedUtxos().unlockLeftovers();
            Optional<Occurrence> conflict = settlement.settle().map(this::withUnbookedSend);
            paymentProblems = settlement.problems().stream().reduce(Occurrence::and);
            stuck = paymentProblems;
            Optional<Occurrence> hold = operatorHold
                    .describe()
                    .map(pause -> withPaymentProblems(pause, conflict))
                    .or(() -> conflict);
            hold.ifPresent(this::setHeld);
            Optional<Occurrence> problem = hold.isPresent()
                    ? Stream.concat(conflict.stream(), stuck.stream()).reduce(Occurrence::and)
                    : pay(approval).or(() -> stuck);
            problem.ifPresentOrElse(found -> reports.report(new PoolException(found.detail())), reports::onRecovered);
            nodeWaits.onSuccess();
        } catch (RuntimeException | Error e) {
            // An uncaught exception or error would kill the thread and stop all payouts.
            if (countsAsWait(e)) {
                retry(e, paymentProblems);
                if (paymentProblems.isPresent()) {
                    reports.report(new PoolException(status.reason()));
                } else if (reports.noteWait(e.getMessage())) {
                    LOG.info("{}: {}", PayoutRun.NAME, e.getMessage());
                }
            } else if (!closed) {
                retry(e, paymentProblems);
                reports.report(paymentProblems.isEmpty() ? e : new PoolException(status.reason(), e));
            }
        }
    }

    /**
     * A wait shows in the status and in health, but does not reach the error handler. A node that is not ready counts as
     * one only at first, because it may be stuck.
     */
    private boolean countsAsWait(Throwable failure) {
        if (failure instanceof NodeException node && node.isTransient()) {
            nodeWaits.onFailure(context.clock().nanoTime(), node.problem());
            return nodeWaits.lasting().isEmpty();
        }
        nodeWaits.onSuccess();
        return failure instanceof PaymentsWaitException;
    }

    /** Logs the operator's hold at startup, and each change of it. */
    private void logHold() {
        Optional<String> hold = operatorHold.describe().map(Occurrence::detail);
        if (!hold.equals(loggedHold)) {
            loggedHold = hold;
            LOG.info("{} payouts are {}", ledger.network().rules().ticker(), hold.orElse("released by the operator"));
        }
    }

    /** Records upstream payments. A failure here must not keep miners from being paid what they are already owed. */
    private void recordReceipts() {
        try {
            receipts.recordFinalReceipts()
                    .ifPresentOrElse(
                            reason ->
                                    unverifiedReceipts.onFailure(context.clock().nanoTime(), reason),
                            unverifiedReceipts::onSuccess);
            receiptFailure = Optional.empty();
        } catch (RuntimeException e) {
            String failure = "upstream payments cannot be booked: " + e.getMessage();
            if (!closed && !receiptFailure.equals(Optional.of(failure))) {
                errors.onError(PayoutRun.NAME, new PoolException(failure, e), false);
            }
            receiptFailure = Optional.of(failure);
            unverifiedReceipts.onFailure(context.clock().nanoTime(), failure);
        }
    }

    /** See {@link PayoutRun#nextRunMillis}. Thread-safe. */
    long nextMillis(long notBeforeMillis) {
        return schedule.nextMillis(notBeforeMillis);
    }

    /**
     * Sets the status to retrying after a failure.
     *
     * @param paymentProblems the problems of open payments. They explain a lack of funds, because the change is tied up in those
     *     payments
     */
    private void retry(Throwable failure, Optional<Occurrence> paymentProblems) {
        Obstacle direct = Obstacle.of(failure);
        boolean lacksFunds =
                direct == Obstacle.WALLET_BUSY || direct == Obstacle.CHANGE_PENDING || direct == Obstacle.WALLET_EMPTY;
        isRunRefused = direct == Obstacle.SIGNER_REFUSES;
        obstacle = lacksFunds ? paymentProblems.map(Occurrence::obstacle).orElse(direct) : direct;
        status = status.with(
                State.RETRYING,
                join(describe(paymentProblems), String.valueOf(failure.getMessage()), describeUnapproved()),
                status.openPayments());
    }

    /**
     * Verifies the wallet, then pays if a run is due.
     *
     * @return the hold, if a comparison with the wallet has placed one
     */
    private Optional<Occurrence> pay(@Nullable BoundApproval approval) {
        readiness.requireSigningKeys();
        try {
            readiness.requireAgreement(approval != null || isDue());
            if (approval != null || isDue()) {
                readiness.requireStartupChecks();
            }
            transfers.returnStopped(); // Only now is it certain that the wallet has not paid them.
            Optional<String> oldCopy = ledger.query(
                            accounting -> accounting.reconciliations().oldCopyHold(ledger.network()))
                    .or(unstartedCopyHold);
            if (oldCopy.isPresent()) {
                setHeld(Obstacle.OLD_COPY.withDetail(oldCopy.get()));
                return Optional.empty();
            }
            if (approval != null && !startRun(approval)) {
                // A rejected approval sends nothing, so a run that is due anyway waits for the next round.
                return Optional.empty();
            }
            if (isDue()) {
                run();
            } else {
                refusals.clear();
                setStatus(State.IDLE, warnings());
            }
            readiness.onRoundCompleted(isDue());
            return Optional.empty();
        } catch (PaymentsHeldException e) {
            readiness.onHeld();
            Occurrence found = e.obstacle().withDetail(String.valueOf(e.getMessage()));
            // A lost block cannot be reversed before the pending payments are resolved, so their remedy comes first.
            Occurrence hold = e.obstacle() == Obstacle.LOST_BLOCKS
                    ? stuck.map(payments -> payments.and(found)).orElse(found)
                    : found;
            setHeld(hold);
            return Optional.of(hold);
        }
    }

    /**
     * A hold stops only new payments and can last for days, so it must not hide a problem with those that are out. The order is the
     * same as without a hold: a conflict comes before an unknown transaction, which may be its cause. The operator's pause yields
     * its code to the problem, whereas the pool's hold is a problem itself.
     */
    private Occurrence withPaymentProblems(Occurrence hold, Optional<Occurrence> conflict) {
        // A busy wallet's remedy says that payouts resume by themselves.
        return conflict.filter(found -> found.obstacle() != Obstacle.WALLET_BUSY)
                .or(this::differenceFromWallet)
                .or(() -> stuck)
                .map(problem -> hold.obstacle() == Obstacle.OPERATOR
                        ? problem.obstacle().withDetail(hold.and(problem).detail())
                        : hold.and(problem))
                .orElse(hold);
    }

    /** No run compares the wallet while a payment is in conflict, and the funds check leaves such a transaction to the hold. */
    private Occurrence withUnbookedSend(Occurrence conflict) {
        return broadcastCheck.comparison().sends().overdue().stream()
                .filter(txid -> !conflict.detail().contains(txid.toString()))
                .findFirst()
                .map(txid -> conflict.and(Obstacle.UNKNOWN_SENDS.withDetail("the wallet has also sent transaction "
                        + txid + ", which the journal lacks. If neither you nor this pool sent it, secure the wallet")))
                .orElse(conflict);
    }

    /** Compares wallet and journal as a run would, but leaves the operator time to book a manual payment. */
    private Optional<Occurrence> differenceFromWallet() {
        SendsNotInJournal sends = broadcastCheck.comparison().sends();
        long nowNs = context.clock().nanoTime();
        boolean hasJustAgreed = agreedDuringHoldNs.isPresent()
                && nowNs - agreedDuringHoldNs.getAsLong() < HELD_COMPARISON_INTERVAL.toNanos();
        if ((hasJustAgreed && !sends.isDecisionOverdue()) || ledger.restore().isUnreconciled()) {
            return Optional.empty();
        }
        try {
            agreedDuringHoldNs = OptionalLong.empty();
            broadcastCheck.comparison().checkForPending();
            agreedDuringHoldNs = OptionalLong.of(nowNs);
            return Optional.empty();
        } catch (PaymentsHeldException e) {
            return sends.anyUnrecorded().isEmpty() || sends.isDecisionOverdue()
                    ? Optional.of(e.obstacle().withDetail(String.valueOf(e.getMessage())))
                    : Optional.empty();
        } catch (PoolException e) {
            return Optional.empty(); // The funds check reports a wallet that cannot be read.
        }
    }

    /** See {@link PayoutRun#lacksSigningKeys}. */
    boolean lacksSigningKeys() {
        return readiness.lacksSigningKeys();
    }

    /** Whether a new run is due, or the current one has accounts left to pay. */
    private boolean isDue() {
        return schedule.isDue() || !unpaid.isEmpty();
    }

    private void run() {
        PayoutPlan plan = startRunIfDue();
        if (unpaid.isEmpty() && unapproved.isPresent()) {
            setStatus(State.AWAITING_APPROVAL, describeUnapproved());
            return;
        }
        pay(plan);
        Optional<Occurrence> refusal = refusals.problem();
        if (refusal.isPresent()) { // The refused accounts stay in the queue.
            if (unapproved.isEmpty()) {
                setStatus(
                        status.state(),
                        status.reason()); // A refusal can last for days, while other payments come and go.
                throw new ObstacleException(
                        Obstacle.SIGNER_REFUSES, refusal.get().detail());
            }
            setStatus(State.AWAITING_APPROVAL, describeUnapproved());
            return;
        }
        unpaid.clear();
        status = new PayoutStatus(
                State.IDLE,
                "",
                status.openPayments(),
                status.completedRuns() + 1,
                context.clock().epochMillis());
        setStatus(State.IDLE, warnings());
    }

    /**
     * Starts a new run if one is due and approved. The accounts that the previous run could not pay come first.
     *
     * @return what remains of the current run
     */
    private PayoutPlan startRunIfDue() {
        unapproved = Optional.empty();
        if (!schedule.isDue()) {
            return restOfRun();
        }
        PayoutPlan preview = plan();
        if (schedule.lacksApproval() && !preview.isEmpty()) {
            unapproved = Optional.of(preview.restrictedTo(account -> !unpaid.contains(account)))
                    .filter(notInRun -> !notInRun.isEmpty());
            return restOfRun();
        }
        return startRun(preview, preview.transfers(), RunLimit.NONE);
    }

    /** Starts the run that was previewed, and returns false if the approval does not cover what is due now. */
    private boolean startRun(BoundApproval approval) {
        PayoutPlan due = plan();
        if (!approval.accepts(due, ledger.lastPaymentId())) {
            return false;
        }
        var unused = startRun(due, approval.approvedOf(due.transfers()), RunLimit.of(approval.previewed()));
        approval.onStarted();
        refusals.retryNow();
        return true;
    }

    /** Replaces the current run, and returns the new one's payments. */
    private PayoutPlan startRun(PayoutPlan due, List<PayoutPlan.Transfer> approved, RunLimit newLimit) {
        PayoutPlan plan = newLimit.cap(due.transfers().isEmpty() ? due : transfer(approved), planner);
        unpaid.startRun(BatchSearch.accounts(plan.batches()), plan.isEmpty() ? List.of() : ledger.recentPayments());
        limit = newLimit;
        unapproved = Optional.empty();
        schedule.onRunStarted();
        if (!due.isEmpty()) {
            previews.clear();
        }
        return plan;
    }

    private PayoutPlan restOfRun() {
        return limit.cap(payments().restrictedTo(unpaid::contains), planner);
    }

    /** Journals the transfers, and returns the payments that are due afterwards. */
    private PayoutPlan transfer(List<PayoutPlan.Transfer> due) {
        broadcastCheck.comparison().check(); // The run may have been waiting for approval since the last comparison.
        transfers.write(ownAddresses.allowed(due));
        return payments();
    }

    private String describeUnapproved() {
        Network chain = ledger.network();
        return unapproved
                .map(plan -> "a payout of " + CoinUnit.of(chain).format(plan.total()) + " " + CoinUnit.symbolOf(chain)
                        + " to " + Plurals.count(plan.payees(), "account") + " is waiting for approval")
                .orElse("");
    }

    private void pay(PayoutPlan plan) {
        if (!plan.isEmpty()) {
            divider.ifPresent(RewardDivider::divideBeforePaying);
        }
        BatchSearch search = new BatchSearch(refusals.toTry(plan), unpaid, planner);
        try {
            maker.pay(search, limit);
        } finally {
            lastMade = new PayoutPlan(search.made(), plan.skipped());
            skipWarnings.onRun(plan, search);
            refusals.onRun(plan, search);
        }
    }

    /** See {@link PayoutRun#expectNamedAccounts}. */
    void expectNamedAccounts() {
        skipWarnings.expectNamedAccounts();
    }

    /** Returns a description of the problems that do not stop payouts. */
    private String warnings() {
        SkippedAccounts skipped = skipWarnings.refresh();
        if (ownAddresses.isAnyWithheld()) {
            var unused = ownAddresses.allowed(plan().transfers());
        }
        skipWarnings.reportUnaddressedOnce();
        return join(
                describe(stuck),
                skipped.describeRejected(ledger.network()),
                skipped.describeUnaddressed(ledger.network()),
                skipped.describeSuspended(),
                ownAddresses.describe(),
                receiptFailure.orElse(""));
    }

    private static String describe(Optional<Occurrence> problem) {
        return problem.map(Occurrence::detail).orElse("");
    }

    private static String join(String... texts) {
        return Stream.of(texts).filter(s -> !s.isEmpty()).collect(Collectors.joining("; "));
    }

    private void setHeld(Occurrence hold) {
        obstacle = hold.obstacle();
        setStatus(State.HELD, hold.detail());
    }

    private void setStatus(State state, String reason) {
        status = status.with(state, reason, ledger.open().size());
    }

    /** See {@link PayoutRun#plan}. */
    PayoutPlan plan() {
        return planner.plan(payables(), context.clock().epochMillis());
    }

    private PayoutPlan payments() {
        return planner.payments(payables(), context.clock().epochMillis());
    }

    private Payables payables() {
        return Payables.read(ledger, context.clock().epochMillis() - PaymentPlanner.REFUSED_REST.toMillis());
    }

    /** Returns the payees that the last run has paid. */
    PayoutPlan lastMade() {
        return lastMade;
    }

    PaymentPlanner planner() {
        return planner;
    }

    PayoutStatus status() {
        return status;
    }

    PayoutStatus.Next next() {
        return planner.next(status.state(), nextMillis(0));
    }

    /** Makes a run due in the next round. */
    void makeDue() {
        schedule.makeDue();
        refusals.retryNow();
    }

    /** Makes a run due and approves it. */
    void approve() {
        schedule.approve();
        refusals.retryNow();
    }

    /** Approves a run only if it starts in this round, and returns what that round has paid. */
    @SuppressWarnings("ReferenceEquality") // Two runs may pay the same amounts.
    List<PayoutPlan.Batch> approveDuring(Runnable round) {
        PayoutPlan earlier = lastMade;
        refusals.retryNow();
        schedule.approveDuring(round);
        return lastMade == earlier ? List.of() : lastMade.batches();
    }

    PayoutPreviews previews() {
        return previews;
    }

    WalletReadiness readiness() {
        return readiness;
    }

    TransferWriter transfers() {
        return transfers;
    }

    /** See {@link PayoutHolds#holdUnstartedCopy}. */
    void holdUnstartedCopy(Supplier<Optional<String>> hold) {
        unstartedCopyHold = hold;
    }

    /** See {@link PayoutHolds#forLostIncome}. */
    Optional<String> holdForLostIncome() {
        PayoutStatus current = status;
        return current.state() == State.HELD && obstacle == Obstacle.LOST_RECEIPTS
                ? Optional.of(current.reason())
                : Optional.empty();
    }

    OperatorHold operatorHold() {
        return operatorHold;
    }

    /** Suppresses reports of the failures that shutdown causes. */
    void close() {
        closed = true;
    }

    ComponentHealth health(String name) {
        ComponentHealth health = withSignerProblems(runHealth(name));
        return unverifiedReceipts
                .lasting()
                .filter(reason -> health.status() == ComponentHealth.Status.UP)
                .map(reason -> explain(Obstacle.UNVERIFIED_RECEIPTS, ComponentHealth.degraded(name, reason)))
                .orElse(health);
    }

    /** A missing division comes before a refusal, which it may have caused and which would then need no command. */
    private ComponentHealth withSignerProblems(ComponentHealth health) {
        Optional<Occurrence> undivided = divider.flatMap(RewardDivider::lastingFailure);
        boolean isInStatus = status.state() == State.RETRYING && isRunRefused;
        Optional<Occurrence> refusal = isInStatus ? Optional.empty() : refusals.issue();
        return Stream.concat(undivided.stream(), refusal.stream())
                .reduce(Occurrence::and)
                .map(problem -> health.status() == ComponentHealth.Status.UP
                        ? explain(
                                problem.obstacle(),
                                ComponentHealth.degraded(health.component(), join(problem.detail(), health.detail())))
                        : health.saying(health.status(), join(describe(undivided), health.detail(), describe(refusal))))
                .orElse(health);
    }

    /** Adds an obstacle's cause, and the remedy that suits this wallet. */
    ComponentHealth explain(Obstacle cause, ComponentHealth health) {
        return (divider.isPresent() ? cause.behindSigner() : cause).explain(health, ledger.network());
    }

    private ComponentHealth runHealth(String name) {
        PayoutStatus current = status;
        Obstacle cause = obstacle;
        String detail =
                join(Plurals.count(current.openPayments(), "payment") + " awaiting confirmation", current.reason());
        return switch (current.state()) {
            case HELD, RETRYING ->
                cause == Obstacle.CHANGE_PENDING || cause == Obstacle.LISTENING || cause == Obstacle.OLD_COPY
                        ? healthWhileWorking(name, detail)
                        : explain(cause, ComponentHealth.degraded(name, current.reason()));
            case AWAITING_APPROVAL ->
                stuck.map(problem -> problem.obstacle()
                                .explain(
                                        ComponentHealth.degraded(name, join(problem.detail(), current.reason())),
                                        ledger.network()))
                        .orElseGet(() -> ComponentHealth.up(name, current.reason())
                                .withRemedy("Approve the run with "
                                        + Operation.PAYOUT_APPROVE.command().coin(ledger.network()) + "."));
            case IDLE -> healthWhileWorking(name, detail);
        };
    }

    /**
     * Returns the health while payouts are running. It shows the problems of single payments and accounts, which do not
     * stop the others.
     */
    private ComponentHealth healthWhileWorking(String name, String detail) {
        return stuck.map(Occurrence::obstacle)
                .or(skipWarnings::obstacle)
                .or(() -> Optional.of(Obstacle.OWN_ADDRESS).filter(problem -> ownAddresses.isAnyWithheld()))
                .map(problem -> problem.explain(ComponentHealth.degraded(name, detail), ledger.network()))
                .orElseGet(() -> ComponentHealth.up(name, detail));
    }
}
