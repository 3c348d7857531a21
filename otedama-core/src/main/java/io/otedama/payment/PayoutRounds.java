package io.otedama.payment;

import io.otedama.error.ErrorHandler;
import io.otedama.error.PoolException;
import io.otedama.payment.Obstacle.Found;
import io.otedama.payment.ObstacleException.PaymentsHeldException;
import io.otedama.payment.ObstacleException.PaymentsWaitException;
import io.otedama.payment.PaymentPolicy.Approval;
import io.otedama.payment.PayoutPlan.Skipped.Reason;
import io.otedama.payment.PayoutStatus.State;
import io.otedama.spi.ComponentHealth;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The rounds of {@link PayoutRun}: looks after open payments, then makes new ones when they are due. Its thread makes them; any thread may ask for the status. */
final class PayoutRounds {
    private static final Logger LOG = LoggerFactory.getLogger(PayoutRounds.class);

    /** How long the same failure is not reported again. */
    private static final Duration QUIET = Duration.ofMinutes(10);

    private final PaymentContext context;
    private final PaymentLedger ledger;
    private final BroadcastCheck broadcasts;
    private final PaymentSettlement settlement;
    private final ErrorHandler errors;
    private final PaymentPlanner planner;
    private final PaymentMaker maker;

    private volatile PayoutStatus status = new PayoutStatus(State.IDLE, "", 0, 0, 0);
    private volatile PayoutPlan lastMade = new PayoutPlan(List.of(), List.of());
    private volatile String operatorHold = "";
    private volatile String stuck = "";
    private volatile boolean closed;

    /** Why single payments are stuck. */
    private volatile Obstacle slowness = Obstacle.UNCONFIRMED;

    /** Why all are held or tried again; set before the status. */
    private volatile Obstacle obstacle = Obstacle.OTHER;

    // the thread's own
    private long lastSlot;
    private boolean knowsLastPayment;
    private boolean isNewRunDue;
    private boolean approved;
    private boolean isCompared;
    private boolean wasDue;
    private String leftOut = "";
    private String unapproved = "";
    private boolean areUnpayableTold;
    private @Nullable String reported;
    private long reportedNs;

    /** Accounts that the run under way is still to pay: the others wait for the next one. */
    private Set<Integer> unpaid = new HashSet<>();

    PayoutRounds(PaymentContext context, BroadcastCheck broadcasts, PaymentSettlement settlement, ErrorHandler errors) {
        this.context = context;
        this.ledger = context.ledger();
        this.broadcasts = broadcasts;
        this.settlement = settlement;
        this.errors = errors;
        this.planner = new PaymentPlanner(context.policy(), ledger.network());
        this.maker = new PaymentMaker(context, broadcasts);
        this.lastSlot = slot(context.clock().epochMillis());
    }

    /** One look at everything. */
    void round() {
        try {
            lookAtClock();
            broadcasts.coins().freeLeftovers();
            Optional<Found> conflict = settlement.settle();
            List<Found> slow = settlement.troubles();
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
            retry(e);
            if (!Objects.equals(e.getMessage(), reported)) { // it ends by itself: no failure
                reported = e.getMessage();
                LOG.info("{}: {}", PayoutRun.NAME, reported);
            }
        } catch (RuntimeException | Error e) { // either would end the thread, and nobody would be paid any more
            if (!closed) {
                retry(e);
                report(e);
            }
        }
    }

    /** Runs are due at multiples of the interval since 1970, so that restarts do not change the schedule; with every round where it is zero. */
    private void lookAtClock() {
        long slot = slot(context.clock().epochMillis());
        isNewRunDue |= slot != lastSlot || context.policy().interval().isZero();
        lastSlot = slot;
        if (!knowsLastPayment) { // a run that came due while nobody was here is due now
            long last = ledger.lastPaymentMillis();
            isNewRunDue |= last != 0 && slot(last) < slot;
            knowsLastPayment = true;
        }
    }

    private long slot(long epochMillis) {
        Duration interval = context.policy().interval();
        return interval.isZero() ? 0 : epochMillis / TimeUnit.MILLISECONDS.convert(interval);
    }

    /** As {@link PayoutStatus.Next#atMillis}. Any thread. */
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

    private void retry(Throwable failure) {
        obstacle = Obstacle.of(failure);
        status = status.with(
                State.RETRYING, join(String.valueOf(failure.getMessage()), unapproved), status.openPayments());
    }

    /** Compares wallet and journal at the start and at each run, and until nothing is in the way, whether somebody is to be paid or not. */
    private void pay() {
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
            obstacle = e.obstacle();
            show(State.HELD, String.valueOf(e.getMessage()));
            stuck = String.valueOf(e.getMessage()); // told once, too
        }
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
     * Begins a new run when it is time and somebody has approved it, also for those whom the last one could not pay.
     *
     * @return what is left to do of the run under way
     */
    private PayoutPlan begun(PayoutPlan all) {
        if (isNewRunDue && (context.policy().approval() == Approval.AUTOMATIC || approved || all.isEmpty())) {
            unpaid = BatchSearch.accounts(all.batches());
            isNewRunDue = false;
            approved = false;
        }
        PayoutPlan others = all.only(account -> !unpaid.contains(account));
        unapproved = !isNewRunDue || others.isEmpty()
                ? ""
                : others.payees() + " payees and " + others.total() + " base units wait for approval";
        return all.only(unpaid::contains);
    }

    private void pay(PayoutPlan plan) {
        BatchSearch search = new BatchSearch(plan.batches(), context.policy().maxOutputs());
        try {
            maker.pay(search);
        } finally {
            unpaid.removeAll(BatchSearch.accounts(search.made()));
            lastMade = new PayoutPlan(search.made(), plan.skipped());
            tellLeftOut(plan, search);
        }
    }

    /** What is not well although payments go on. */
    private String remarks() {
        return join(stuck, leftOut);
    }

    private static String join(String... texts) {
        return Stream.of(texts).filter(s -> !s.isEmpty()).collect(Collectors.joining("; "));
    }

    /** Tells the operator of each payee once, and keeps the number in sight. */
    private void tellLeftOut(PayoutPlan plan, BatchSearch search) {
        long before = plan.skipped(Reason.REFUSED_BY_NODE);
        long now = search.made().isEmpty() ? 0 : search.refused().size();
        String refused = before + now == 0
                ? ""
                : before + now
                        + " payees are left out because a node refuses every payment to them, see payout plan; they"
                        + " are tried again once a day";
        leftOut = join(refused, tellUnpayable(plan.skipped(Reason.NOT_AN_ADDRESS)));
        if (now > 0) {
            search.refused()
                    .forEach((payee, why) ->
                            report(new PoolException(payee.address() + " is left out, the others are paid: " + why)));
        }
    }

    /** A host's own authenticator names accounts as it likes, a wallet pays addresses alone. Told when there is a first one. */
    private String tellUnpayable(long accounts) {
        if (accounts == 0) {
            return "";
        }
        String why = accounts + " accounts are owed money that the wallet cannot pay, because their names are no"
                + " addresses, see payout plan";
        if (!areUnpayableTold) {
            areUnpayableTold = true;
            report(new PoolException(why));
        }
        return why;
    }

    private void show(State state, String reason) {
        status = status.with(state, reason, ledger.open().size());
    }

    /** Whom a run would pay now, at the balances of this moment. Waits for the books, asks no wallet. */
    PayoutPlan plan() {
        long recently = context.clock().epochMillis() - PaymentPlanner.REFUSED_REST.toMillis();
        return planner.plan(ledger.owed(), ledger.refused(recently));
    }

    /** Whom the last run has paid. */
    PayoutPlan lastMade() {
        return lastMade;
    }

    PayoutStatus status() {
        return status;
    }

    PayoutStatus.Next next() {
        return planner.next(status.state(), nextMillis());
    }

    /** A run is due with the next round. */
    void makeDue() {
        isNewRunDue = true;
    }

    /** As {@link #makeDue}, and it may pay. */
    void approve() {
        isNewRunDue = true;
        approved = true;
    }

    /**
     * @param reason empty: the operator holds nothing
     */
    void hold(String reason) {
        operatorHold = reason;
    }

    /** What fails from now on does so because everything ends. */
    void close() {
        closed = true;
    }

    ComponentHealth health(String name) {
        PayoutStatus now = status;
        String open = join(now.openPayments() + " payments wait for the chain", now.reason());
        return switch (now.state()) {
            case HELD, RETRYING -> obstacle.explain(ComponentHealth.degraded(name, now.reason()));
            case AWAITING_APPROVAL ->
                ComponentHealth.up(name, now.reason()).withRemedy("Approve the run with POST admin/payout/approve.");
            case IDLE ->
                stuck.isEmpty()
                        ? ComponentHealth.up(name, open)
                        : slowness.explain(ComponentHealth.degraded(name, open));
        };
    }
}
