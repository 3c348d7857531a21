package io.otedama.watch.outcome;

import static io.otedama.operation.Operation.ACCOUNT_APPROVE;

import io.otedama.account.AccountPolicy;
import io.otedama.account.Payout;
import io.otedama.account.RegisteredAccount;
import io.otedama.internal.FutureResults;
import io.otedama.internal.Plurals;
import io.otedama.internal.StoredTimes;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payment.Standing;
import io.otedama.spi.StatementLine;
import io.otedama.watch.outcome.CheckedCoin.Payer;
import io.otedama.watch.outcome.LedgerReading.Balance;
import io.otedama.watch.outcome.LedgerReading.OpenPayment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Checks that no due balance of one coin, and no payment, waits for more than {@value #INTERVALS} payout intervals.
 * Balances that no wallet can pay are the {@link PayabilityCheck}'s concern. Not thread-safe.
 *
 * <p>The pool's latest downtime does not count, and a payment also gets three times as long as its confirmations usually take.
 * An account's own hold, address delay or schedule is no failure, nor is a coin that is paid only on request. A registered
 * account's wait begins anew with each start.
 *
 * <p>It also fails once the ledger has not responded for five minutes.
 */
final class PaymentCheck {
    private static final int INTERVALS = 3;

    /** Outlasts greylisting, for an address delay that is shorter than that. */
    private static final Duration WARNING_GRACE = Duration.ofMinutes(15);

    /** Shorter intervals count as this long, since a wallet may need hours for its change to become spendable. */
    private static final Duration MIN_INTERVAL = Duration.ofHours(1);

    /**
     * Caps the payout interval in the confirmation deadline, so that infrequent runs do not extend the deadline
     * further.
     */
    private static final Duration MAX_CONFIRMATION_INTERVAL = Duration.ofDays(1);

    /**
     * The confirmation deadline without a wallet, where a payment stays open until the operator's next command. Nodes
     * drop an unconfirmed transaction after this long.
     */
    private static final Duration MAX_UNTRACKED = Duration.ofDays(14);

    private final CheckedCoin coin;
    private final Downtime downtime;
    private final DueBalances due;
    private final BoundedCall<Optional<Map<String, List<StatementLine>>>> history;
    private final StoredTimes storedTimes = new StoredTimes();
    private final Duration maxWait;
    private final Duration maxTracked;

    PaymentCheck(CheckedCoin coin, Payees payees, Downtime downtime, Executor readers) {
        this.coin = coin;
        this.downtime = downtime;
        this.due = new DueBalances(payees);
        this.history = new BoundedCall<>(readers, FutureResults.DEFAULT_TIMEOUT_MS, true);
        Duration interval = Collections.max(List.of(coin.policy().interval(), MIN_INTERVAL));
        Duration confirmationTime = Duration.ofSeconds(
                (long) coin.policy().confirmations() * coin.chain().rules().blockSeconds());
        this.maxWait =
                Collections.min(List.of(interval, PaymentPolicy.ON_REQUEST)).multipliedBy(INTERVALS);
        this.maxTracked = Collections.min(List.of(interval, MAX_CONFIRMATION_INTERVAL))
                .plus(confirmationTime)
                .multipliedBy(INTERVALS);
    }

    /** Whether payouts are scheduled. Without a schedule the operator decides when to pay, so no balance is overdue. */
    private boolean hasSchedule() {
        return coin.payer() == Payer.WALLET && coin.policy().interval().compareTo(PaymentPolicy.ON_REQUEST) < 0;
    }

    List<Finding> evaluate(long nowNs, long nowMillis, LedgerReading reading) {
        List<Finding> findings = new ArrayList<>();
        if (hasSchedule()) {
            due.update(nowNs, nowMillis, reading);
            backdateFromHistory();
            Predicate<DueBalances.Wait> isSuspended = DueBalances.Wait::isSuspended;
            boolean needsApproval = coin.policy().approval() == PaymentPolicy.Approval.HELD;
            overdue(nowMillis, isSuspended.negate(), needsApproval ? Problem.NOT_APPROVED : Problem.OVERDUE)
                    .ifPresent(findings::add);
            overdue(nowMillis, isSuspended, Problem.TRANSFERS_SUSPENDED).ifPresent(findings::add);
        }
        unconfirmed(nowMillis, reading.open()).ifPresent(findings::add);
        delayedTooLong(nowMillis, reading.balances()).ifPresent(findings::add);
        unwarned(nowMillis, reading.balances()).ifPresent(findings::add);
        return findings;
    }

    /** Finds balances that only an undelivered warning keeps from a new address. */
    private Optional<Finding> unwarned(long nowMillis, List<Balance> balances) {
        Map<String, Long> amounts = new HashMap<>();
        List<Balance> waiting = new ArrayList<>();
        for (Balance balance : balances) {
            Standing standing = balance.standing();
            if (balance.payable() > 0
                    && !standing.isHeld()
                    && standing.waitsOnlyForWarning(coin.ticker(), nowMillis)
                    && downtime.waited(standing.notBeforeMillis(coin.ticker(), nowMillis), nowMillis)
                                    .compareTo(WARNING_GRACE)
                            > 0) {
                amounts.put(balance.name(), balance.payable());
                waiting.add(balance);
            }
        }
        if (amounts.isEmpty()) {
            return Optional.empty();
        }

        String detail =
                coin.format(Finding.total(amounts)) + " waits for the warning about a new payout address to reach "
                        + Plurals.count(amounts.size(), "customer");
        String approvals = waiting.stream()
                .sorted(Comparator.comparingLong(Balance::payable).reversed().thenComparing(Balance::name))
                .limit(Finding.MAX_NAMED)
                .map(this::approval)
                .collect(Collectors.joining(", "));
        return Optional.of(Finding.ofBalances(Problem.ADDRESS_UNWARNED, detail, amounts)
                .followedBy("To approve an address that its customer has confirmed: " + approvals));
    }

    private String approval(Balance balance) {
        String addresses = balance.standing().payout(coin.ticker()).payTo().stream()
                .map(Payout.Part::address)
                .collect(Collectors.joining(","));
        return ACCOUNT_APPROVE
                .command(balance.name(), addresses)
                .coin(coin.chain())
                .toString();
    }

    /**
     * Finds address delays that began in the future. The pool does not shorten them, because it is the present clock that
     * may be wrong, and the delay is the defence against theft.
     */
    private Optional<Finding> delayedTooLong(long nowMillis, List<Balance> balances) {
        Map<String, Long> amounts = new HashMap<>();
        for (Balance balance : balances) {
            RegisteredAccount account = balance.standing().record();
            if (account != null && balance.payable() > 0) {
                account.pendingChange(coin.chain().rules().ticker(), nowMillis)
                        .filter(change -> StoredTimes.isInFuture(
                                change.effectiveMillis() - AccountPolicy.MAX_ADDRESS_DELAY.toMillis(), nowMillis))
                        .ifPresent(change -> amounts.put(balance.name(), balance.payable()));
            }
        }
        if (amounts.isEmpty()) {
            return Optional.empty();
        }

        String detail = coin.format(Finding.total(amounts)) + " waits for address delays that end more than "
                + AccountPolicy.MAX_ADDRESS_DELAY.toDays() + " days from now, in "
                + Plurals.count(amounts.size(), "account");
        return Optional.of(Finding.ofBalances(Problem.ADDRESS_DELAY_TOO_LONG, detail, amounts));
    }

    private void backdateFromHistory() {
        Set<String> accounts = due.undated();
        if (!accounts.isEmpty()) {
            long sequence = due.firstSequence();
            long fromMillis = Math.max(0, downtime.stoppedMillis() - 2 * maxWait.toMillis());
            history.call(() -> coin.history().since(accounts, fromMillis, sequence))
                    .flatMap(lines -> lines)
                    .ifPresent(lines -> due.backdate(lines, fromMillis));
        }
    }

    private Optional<Finding> overdue(long nowMillis, Predicate<DueBalances.Wait> filter, Problem problem) {
        Map<String, Long> amounts = new HashMap<>();
        Map<String, Long> sources = new HashMap<>();
        long oldestMillis = nowMillis;
        for (Map.Entry<String, DueBalances.Wait> account : due.waits().entrySet()) {
            DueBalances.Wait wait = account.getValue();
            if (filter.test(wait)
                    && downtime.waited(wait.sinceMillis(), nowMillis).compareTo(maxWait) > 0) {
                amounts.put(account.getKey(), wait.balance().payable());
                addTo(sources, wait.balance().sources());
                oldestMillis = Math.min(oldestMillis, wait.sinceMillis());
            }
        }
        if (amounts.isEmpty()) {
            return Optional.empty();
        }
        String detail = coin.format(Finding.total(amounts)) + " is overdue, some of it for at least "
                + hours(nowMillis - oldestMillis) + ", in " + Plurals.count(amounts.size(), "account");
        return Optional.of(Finding.ofBalances(problem, detail, amounts).alsoShownTo(sources));
    }

    private Optional<Finding> unconfirmed(long nowMillis, List<OpenPayment> open) {
        Duration maxConfirmation = coin.payer() == Payer.WALLET ? maxTracked : MAX_UNTRACKED;
        List<OpenPayment> late = open.stream()
                .filter(payment -> downtime.waited(storedTimes.corrected(payment.sinceMillis(), nowMillis), nowMillis)
                                .compareTo(maxConfirmation)
                        > 0)
                .toList();
        if (late.isEmpty()) {
            return Optional.empty();
        }
        Map<String, Long> amounts = new HashMap<>();
        Map<String, Long> sources = new HashMap<>();
        for (OpenPayment payment : late) {
            addTo(amounts, payment.amounts());
            addTo(sources, payment.sources());
        }
        OpenPayment oldest = late.get(0);
        String detail = "payment " + oldest.id() + " has been unconfirmed for "
                + hours(nowMillis - storedTimes.corrected(oldest.sinceMillis(), nowMillis))
                + "; " + Plurals.count(late.size(), "such payment holds", "such payments hold") + " "
                + coin.format(Finding.total(amounts)) + " for "
                + Plurals.count(amounts.size(), "account");
        return Optional.of(
                Finding.ofBalances(Problem.UNCONFIRMED, detail, amounts).alsoShownTo(sources));
    }

    private static void addTo(Map<String, Long> totals, Map<String, Long> amounts) {
        amounts.forEach((account, amount) -> totals.merge(account, amount, Long::sum));
    }

    private static String hours(long millis) {
        return TimeUnit.MILLISECONDS.toHours(millis) + " h";
    }
}
