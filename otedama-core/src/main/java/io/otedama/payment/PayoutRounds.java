package io.otedama.payment;

import io.otedama.error.ConfigurationException;
import io.otedama.error.ErrorHandler;
import io.otedama.error.PoolException;
import io.otedama.payment.Obstacle.Found;
import io.otedama.payment.ObstacleException.PaymentsHeldException;
import io.otedama.payment.ObstacleException.PaymentsWaitException;
import io.otedama.payment.PaymentPolicy.Approval;
import io.otedama.payment.PayoutStatus.State;
import io.otedama.spi.ComponentHealth;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The body of the payout loop that {@link PayoutRun} runs. One iteration of that loop is called a round, which is
 * unrelated to a mining round. An iteration checks the pending payments, creates new ones if a payout is due, and
 * updates the payout status and health. Iterations run on the payment thread; any thread may read the status.
 */
final class PayoutRounds {
    private static final Logger LOG = LoggerFactory.getLogger(PayoutRounds.class);

    /** How long repeats of the same failure are suppressed. */
    private static final Duration QUIET = Duration.ofMinutes(10);

    private final PaymentContext context;
    private final PaymentLedger ledger;
    private final BroadcastCheck broadcasts;
    private final PaymentSettlement settlement;
    private final ErrorHandler errors;
    private final PaymentPlanner planner;
    private final PaymentMaker maker;
    private final UpstreamReceipts receipts;

    private volatile PayoutStatus status = new PayoutStatus(State.IDLE, "", 0, 0, 0);
    private volatile PayoutPlan lastMade = new PayoutPlan(List.of(), List.of());
    private volatile String operatorHold = "";
    private volatile String stuck = "";
    private volatile boolean closed;

    /** Why individual payments are stuck. */
    private volatile Obstacle slowness = Obstacle.UNCONFIRMED;

    /** Why all payouts are held or being retried. Written before the status. */
    private volatile Obstacle obstacle = Obstacle.OTHER;

    private volatile SkippedAccounts skipped = SkippedAccounts.NONE;
    private volatile boolean expectsNamedAccounts;
    private volatile boolean lacksSigningKeys;

    // Confined to the payment thread.
    private long lastSlot;
    private boolean knowsLastPayment;
    private boolean isNewRunDue;
    private boolean approved;
    private boolean canSign;
    private boolean isCompared;
    private boolean wasDue;
    private boolean areSkippedCounted;
    private String receiptFailure = "";
    private String unapproved = "";
    private boolean areUnpayableTold;
    private @Nullable String reported;
    private long reportedNs;

    /** Accounts that the current run has yet to pay. Others wait for the next run. */
    private final PayoutQueue unpaid = new PayoutQueue();

    PayoutRounds(PaymentContext context, BroadcastCheck broadcasts, PaymentSettlement settlement, ErrorHandler errors) {
        this.context = context;
        this.ledger = context.ledger();
        this.broadcasts = broadcasts;
        this.settlement = settlement;
        this.errors = errors;
        this.planner = new PaymentPlanner(context.policy(), ledger.network());
        this.maker = new PaymentMaker(context, broadcasts);
        this.receipts = new UpstreamReceipts(context, broadcasts.sends());
        this.lastSlot = slot(context.clock().epochMillis());
    }

    /** Runs one round. Never throws; failures go to the status and the error handler. */
    void round() {
        List<Found> slow = List.of();
        try {
            lookAtClock();
            bookReceipts();
            broadcasts.coins().freeLeftovers();
            Optional<Found> conflict = settlement.settle();
            slow = settlement.problems();
            Optional<Found> hold = Optional.of(operatorHold)
                    .filter(why -> !why.isEmpty())
                    .map(Obstacle.OPERATOR::found)
                    .or(() -> conflict);
            slowness = slow.isEmpty() ? slowness : slow.get(0).obstacle();
            stuck = Stream.concat(conflict.stream(), slow.stream())
                    .map(Found::detail)
                    .collect(Collectors.joining("; "));
            if (hold.isPresent()) {
                obstacle = hold.get().obstacle();
                show(State.HELD, hold.get().detail());
            } else {
                pay();
            }
            if (stuck.isEmpty()) {
                reported = null;
            } else {
                report(new PoolException(stuck));
            }
        } catch (PaymentsWaitException e) {
            retry(e, slow);
            if (!slow.isEmpty()) {
                report(new PoolException(status.reason()));
            } else if (!Objects.equals(
                    e.getMessage(), reported)) { // The condition resolves itself, so it is not an error.
                reported = e.getMessage();
                LOG.info("{}: {}", PayoutRun.NAME, reported);
            }
        } catch (RuntimeException
                | Error e) { // An uncaught exception or error would kill the thread and stop all payouts.
            if (!closed) {
                retry(e, slow);
                report(slow.isEmpty() ? e : new PoolException(status.reason(), e));
            }
        }
    }

    /** Records upstream payments. A failure here must not keep miners from being paid what they are already owed. */
    private void bookReceipts() {
        try {
            receipts.book();
            receiptFailure = "";
        } catch (RuntimeException e) {
            String failure = "upstream payments cannot be booked: " + e.getMessage();
            if (!closed && !failure.equals(receiptFailure)) {
                errors.onError(PayoutRun.NAME, new PoolException(failure, e), false);
            }
            receiptFailure = failure;
        }
    }

    /**
     * Determines whether a run is due. Runs are due at multiples of the interval since the epoch, so that restarts do
     * not change the schedule. With an interval of zero, one is due in every round.
     */
    private void lookAtClock() {
        long slot = slot(context.clock().epochMillis());
        isNewRunDue |= slot != lastSlot || context.policy().interval().isZero();
        lastSlot = slot;
        if (!knowsLastPayment) { // A run that was missed while the pool was stopped is due now.
            long last = ledger.lastPaymentMillis();
            isNewRunDue |= last != 0 && slot(last) < slot;
            knowsLastPayment = true;
        }
    }

    private long slot(long epochMillis) {
        Duration interval = context.policy().interval();
        return interval.isZero() ? 0 : epochMillis / TimeUnit.MILLISECONDS.convert(interval);
    }

    /** Returns the time of the next run, as defined by {@link PayoutStatus.Next#atMillis}. Thread-safe. */
    private long nextMillis() {
        Duration interval = context.policy().interval();
        if (interval.compareTo(PaymentPolicy.ON_REQUEST) >= 0) {
            return 0;
        }
        long now = context.clock().epochMillis();
        return interval.isZero() ? now : (slot(now) + 1) * interval.toMillis();
    }

    private void report(Throwable failure) {
        String message = String.valueOf(failure.getMessage());
        long now = context.clock().nanoTime();
        if (!message.equals(reported) || now - reportedNs >= QUIET.toNanos()) {
            reported = message;
            reportedNs = now;
            errors.onError(PayoutRun.NAME, failure, false);
        }
    }

    /**
     * Sets the status to retrying after a failure.
     *
     * @param slow the problems of open payments. They explain a lack of funds, because the change is tied up in those
     *     payments
     */
    private void retry(Throwable failure, List<Found> slow) {
        Obstacle direct = Obstacle.of(failure);
        boolean lacksFunds =
                direct == Obstacle.WALLET_BUSY || direct == Obstacle.CHANGE_PENDING || direct == Obstacle.WALLET_EMPTY;
        obstacle = lacksFunds && !slow.isEmpty() ? slow.get(0).obstacle() : direct;
        String problems = slow.stream().map(Found::detail).collect(Collectors.joining("; "));
        status = status.with(
                State.RETRYING,
                join(problems, String.valueOf(failure.getMessage()), unapproved),
                status.openPayments());
    }

    /**
     * Compares wallet and journal at startup, at each run, and for as long as they disagree; then pays if a run is due.
     */
    private void pay() {
        requireSigningKeys();
        isCompared &= !isDue() || wasDue;
        try {
            if (!isCompared) {
                broadcasts.check();
                isCompared = true;
            }
            if (isDue()) {
                run();
            } else {
                show(State.IDLE, remarks());
            }
            wasDue = isDue();
        } catch (PaymentsHeldException e) {
            isCompared = false;
            // A lost block cannot be reversed before the pending payments are resolved, so their remedy comes first
            boolean awaitsPayment = e.obstacle() == Obstacle.LOST_BLOCKS && !stuck.isEmpty();
            obstacle = awaitsPayment ? slowness : e.obstacle();
            // This makes the round report the hold.
            stuck = join(awaitsPayment ? stuck : "", String.valueOf(e.getMessage()));
            show(State.HELD, stuck);
        }
    }

    /** Verifies that the wallet can sign. Otherwise only the first payment would reveal that it cannot. */
    private void requireSigningKeys() {
        if (!canSign) {
            try {
                context.wallet().checkCanSign();
            } catch (ConfigurationException e) {
                lacksSigningKeys = true;
                throw new ObstacleException(Obstacle.WALLET_CANNOT_SIGN, String.valueOf(e.getMessage()));
            }
            canSign = true;
            lacksSigningKeys = false;
        }
    }

    /** See {@link PayoutRun#lacksSigningKeys}. */
    boolean lacksSigningKeys() {
        return lacksSigningKeys;
    }

    private boolean isDue() {
        return isNewRunDue || !unpaid.isEmpty();
    }

    private void run() {
        PayoutPlan plan = begun(plan());
        if (unpaid.isEmpty() && !unapproved.isEmpty()) {
            show(State.AWAITING_APPROVAL, unapproved);
            return;
        }
        pay(plan);
        unpaid.clear();
        status = new PayoutStatus(
                State.IDLE,
                "",
                status.openPayments(),
                status.completedRuns() + 1,
                context.clock().epochMillis());
        show(State.IDLE, remarks());
    }

    /**
     * Starts a new run if one is due and approved. The accounts that the previous run could not pay come first.
     *
     * @return what remains of the current run
     */
    private PayoutPlan begun(PayoutPlan all) {
        if (isNewRunDue && (context.policy().approval() == Approval.AUTOMATIC || approved || all.isEmpty())) {
            unpaid.begin(BatchSearch.accounts(all.batches()), all.isEmpty() ? List.of() : ledger.recentPayments());
            isNewRunDue = false;
            approved = false;
        }
        PayoutPlan others = all.only(account -> !unpaid.contains(account));
        unapproved = !isNewRunDue || others.isEmpty()
                ? ""
                : "a payout of " + others.total() + " base units to " + others.payees()
                        + " account(s) is waiting for approval";
        return all.only(unpaid::contains);
    }

    private void pay(PayoutPlan plan) {
        BatchSearch search = new BatchSearch(plan.allPayees(), unpaid, planner);
        try {
            maker.pay(search);
        } finally {
            lastMade = new PayoutPlan(search.made(), plan.skipped());
            skipped = SkippedAccounts.of(plan, context.policy().threshold());
            areSkippedCounted = search.refused().isEmpty();
            reportRejected(search);
        }
    }

    /** See {@link PayoutRun#expectNamedAccounts}. */
    void expectNamedAccounts() {
        expectsNamedAccounts = true;
    }

    /** Returns a description of the problems that do not stop payouts. */
    private String remarks() {
        if (!areSkippedCounted || skipped.obstacle().isPresent()) { // Recount, so that a fix shows before the next run.
            PayoutPlan withAllRejections = planner.plan(ledger.owed(), ledger.refused(0));
            skipped = SkippedAccounts.of(withAllRejections, context.policy().threshold());
            areSkippedCounted = true;
        }
        if (skipped.unaddressed() > 0 && !areUnpayableTold) {
            areUnpayableTold = true;
            report(new PoolException(skipped.describeUnaddressed()));
        }
        return join(stuck, skipped.describeRejected(), skipped.describeUnaddressed(), receiptFailure);
    }

    private static String join(String... texts) {
        return Stream.of(texts).filter(s -> !s.isEmpty()).collect(Collectors.joining("; "));
    }

    /** Reports the rejected payees, unless nobody was paid: then the wallet is at fault rather than these payees. */
    private void reportRejected(BatchSearch search) {
        if (!search.made().isEmpty()) {
            search.refused()
                    .forEach((payee, why) -> report(new PoolException("the node rejects every payment to "
                            + payee.address() + ", so it is skipped for a day; the other miners were paid: " + why)));
        }
    }

    private void show(State state, String reason) {
        status = status.with(state, reason, ledger.open().size());
    }

    /** See {@link PayoutRun#plan}. */
    PayoutPlan plan() {
        long recently = context.clock().epochMillis() - PaymentPlanner.REFUSED_REST.toMillis();
        return planner.plan(ledger.owed(), ledger.refused(recently));
    }

    /** Returns the payees that the last run has paid. */
    PayoutPlan lastMade() {
        return lastMade;
    }

    PayoutStatus status() {
        return status;
    }

    PayoutStatus.Next next() {
        return planner.next(status.state(), nextMillis());
    }

    /** Makes a run due in the next round. */
    void makeDue() {
        isNewRunDue = true;
    }

    /** Makes a run due and approves it. */
    void approve() {
        isNewRunDue = true;
        approved = true;
    }

    /**
     * Places or releases the operator's hold.
     *
     * @param reason empty to release the hold
     */
    void hold(String reason) {
        operatorHold = reason;
    }

    /** Suppresses reports of the failures that shutdown causes. */
    void close() {
        closed = true;
    }

    ComponentHealth health(String name) {
        PayoutStatus now = status;
        Obstacle cause = obstacle;
        String open = join(now.openPayments() + " payment(s) awaiting confirmation", now.reason());
        return switch (now.state()) {
            case HELD, RETRYING ->
                cause == Obstacle.CHANGE_PENDING
                        ? healthWhileWorking(name, open)
                        : cause.explain(ComponentHealth.degraded(name, now.reason()));
            case AWAITING_APPROVAL ->
                ComponentHealth.up(name, now.reason()).withRemedy("Approve the run with POST admin/payout/approve.");
            case IDLE -> healthWhileWorking(name, open);
        };
    }

    /**
     * Returns the health while payouts are running. It shows the problems of single payments and accounts, which do not
     * stop the others.
     */
    private ComponentHealth healthWhileWorking(String name, String detail) {
        return (stuck.isEmpty() ? skipped.obstacle() : Optional.of(slowness))
                .filter(why -> why != Obstacle.NO_ADDRESS || !expectsNamedAccounts)
                .map(why -> why.explain(ComponentHealth.degraded(name, detail)))
                .orElseGet(() -> ComponentHealth.up(name, detail));
    }
}
