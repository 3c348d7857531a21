package io.otedama.operator;

import io.otedama.EarningsReport;
import io.otedama.Finances;
import io.otedama.OpenRestore;
import io.otedama.account.RegisteredAccount;
import io.otedama.accounting.UnsettledWork;
import io.otedama.activity.ActivityLog;
import io.otedama.activity.Actor;
import io.otedama.activity.Change;
import io.otedama.funds.Withdrawable;
import io.otedama.internal.Interrupts;
import io.otedama.internal.Timeouts;
import io.otedama.operation.Operation;
import io.otedama.payment.PayoutHolds;
import io.otedama.payment.PayoutRun;
import io.otedama.payment.PayoutStatus;
import io.otedama.pipeline.BackupWait;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/** Runs the operator's actions and reports on one coin's ledger. Thread-safe. */
public final class OperatorLedger {
    /** How long {@link #finances} waits for the wallet. */
    private static final long WALLET_WAIT_MS = 3_000;

    private final CoinLedger ledger;
    private final ActivityLog activity;

    /** Creates the ledger of a stopped pool. The command that uses it supplies the activity log. */
    public OperatorLedger(CoinLedger ledger) {
        this(ledger, ActivityLog.NONE);
    }

    public OperatorLedger(CoinLedger ledger, ActivityLog activity) {
        this.ledger = ledger;
        this.activity = activity;
    }

    /** Returns the effect that the action would have now, and writes nothing. */
    public <R> R preview(OperatorAction<R> action) {
        return action.preview(ledger);
    }

    /**
     * Applies an action. Its records are durable and backed up on return, even if an earlier attempt wrote them.
     *
     * @throws io.otedama.error.BackupPendingException if the continuous backup does not confirm that in time
     */
    public <R> R apply(OperatorAction<R> action) {
        return Interrupts.defer(() -> {
            R report = write(action);
            awaitBackup();
            return report;
        });
    }

    /** Like {@link #apply}, but does not block on the backup, so that the next action need not wait behind this one. */
    public <R> CompletableFuture<R> applyWithoutWaiting(OperatorAction<R> action) {
        R report = write(action);
        return BackupWait.request(ledger.gate().journal(), BackupWait.RECORDED).thenApply(done -> report);
    }

    /**
     * Like {@link #applyWithoutWaiting}, in the owner's name. Only a change that takes effect is logged, so the link's daily
     * limit also protects the activity log.
     */
    public CompletableFuture<AccountOutcome> applyAsOwner(OwnerChangeAction action) {
        AccountOutcome planned = preview(action);
        return planned.isChanged()
                ? activity.attributing(Actor.owner(planned.account().name()), () -> applyWithoutWaiting(action))
                : BackupWait.request(ledger.gate().journal(), BackupWait.RECORDED)
                        .thenApply(done -> planned);
    }

    /**
     * Cancels the owners' address requests that were pending at this record, the last before the start. It does not wait for
     * the backup. Use the primary coin's ledger, before payouts start.
     */
    public synchronized void cancelOwnerRequests(long lastSequence) {
        OwnerRequests.cancelPending(ledger, lastSequence);
    }

    /** See {@link io.otedama.Accounts#recordWarnings}. Use the primary coin's ledger. */
    public synchronized void recordWarnings(List<RegisteredAccount> described) {
        DeliveredWarnings.record(ledger, described);
    }

    /** Returns a reader of the accounts' changes. Use the primary coin's ledger. */
    public AccountHistory accountHistory() {
        return new AccountHistory(ledger);
    }

    /** Blocks until the journal and the key files are backed up, as {@link #apply} does. */
    public void awaitBackup() {
        BackupWait.await(ledger.gate().journal(), BackupWait.RECORDED);
    }

    private <R> R write(OperatorAction<R> action) {
        Operation operation = action.operation();
        // The payout service describes its own requests, because applications also call it directly.
        if (operation == null || (action instanceof PayoutAction && ledger.payouts() != null)) {
            return writeInTurn(action);
        }
        Change change =
                Change.ofCoin(operation, ledger.chain().rules().ticker(), action.describeArguments(ledger.chain()));
        return activity.record(change, () -> writeInTurn(action), action::describeResult);
    }

    private <R> R writeInTurn(OperatorAction<R> action) {
        if (action.countsEachTime()) {
            BackupWait.await(ledger.gate().journal(), "nothing was recorded, because the backup is behind");
        }
        if (!action.takesTurns()) {
            return action.apply(ledger);
        }
        synchronized (this) {
            return action.apply(ledger);
        }
    }

    /** Reads the ledger and the wallet's funds without blocking. A wallet that does not respond in time is left out. */
    public CompletableFuture<Finances> finances() {
        PayoutRun payouts = ledger.payouts();
        CompletableFuture<Long> wallet = payouts == null ? CompletableFuture.completedFuture(null) : payouts.funds();
        // the ledger is read second: a payment in between then lowers the debt, and never shows as a shortfall
        return Timeouts.orElse(wallet, WALLET_WAIT_MS, null)
                .exceptionally(reportedByHealth -> null)
                .thenCompose(funds -> ledger.gate()
                        .query(accounting -> LedgerReports.finances(accounting).withWallet(funds)));
    }

    /** Returns {@link Withdrawable#ofFees}, without blocking. */
    public CompletableFuture<Long> withdrawable() {
        return ledger.gate().query(accounting -> Withdrawable.ofFees(accounting, ledger.chain()));
    }

    /** Returns whether the payouts of a coin without a wallet are held, and why. Waits for the ledger. */
    public PayoutStatus statusWithoutWallet() {
        return ledger.gate().ask(accounting -> PayoutHolds.status(accounting, ledger.chain(), 0));
    }

    /** Visits every account that has an unpaid balance, on the caller's thread. Waits for the ledger. */
    public void forEachUnpaidBalance(BiConsumer<String, UnpaidBalance> visitor) {
        UnpaidBalance.forEach(ledger.gate(), visitor);
    }

    /** Returns the expected value of these accounts' work that no upstream has paid for. Waits for the ledger. */
    public Map<String, Long> unsettledValues(List<String> accounts) {
        return ledger.gate().ask(accounting -> UnsettledWork.ofMiners(accounting, accounts));
    }

    /** Returns what upstream pools have paid and what they have yet to pay for, without blocking. */
    public CompletableFuture<EarningsReport> earnings() {
        PayoutRun payouts = ledger.payouts();
        long minimumPayout = payouts == null ? 0 : payouts.policy().threshold();
        return ledger.gate().query(accounting -> LedgerReports.earnings(accounting, minimumPayout));
    }

    /** Returns the restore that the operator has yet to close, without blocking. */
    public CompletableFuture<Optional<OpenRestore>> openRestore() {
        return ledger.gate().query(accounting -> RestoreReports.read(ledger, accounting));
    }
}
