package io.otedama.payment;

import io.otedama.chain.CoinUnit;
import io.otedama.error.PaymentRefusedException;
import io.otedama.error.PaymentTooDearException;
import io.otedama.error.PaymentTooLargeException;
import io.otedama.error.PoolException;
import io.otedama.error.SignerRefusedException;
import io.otedama.error.WalletException;
import io.otedama.error.WalletException.Reason;
import io.otedama.internal.Plurals;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.payment.PayoutPlan.Batch;
import io.otedama.payment.ReservedUtxos.Reservation;
import io.otedama.payment.context.Obstacle;
import io.otedama.payment.context.ObstacleException;
import io.otedama.payment.context.ObstacleException.PaymentsWaitException;
import io.otedama.payment.context.PaymentContext;
import io.otedama.payment.context.PaymentLedger;
import io.otedama.payment.context.PaymentLedger.WriteResult;
import io.otedama.spi.BroadcastResult;
import io.otedama.spi.PaymentIntentRecord;
import io.otedama.spi.PaymentIntentRecord.Output;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.PaymentStatusRecord.Status;
import io.otedama.spi.PreparedTransaction;
import io.otedama.spi.RecordView;
import io.otedama.spi.TransactionPlan;
import io.otedama.spi.TransactionPlan.FeePayer;
import io.otedama.spi.TxOutPoint;
import io.otedama.spi.Wallet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Creates new payments, one transaction per batch, and journals each before broadcasting it. Called on the payment
 * thread, and only while no pending payment has an unresolved problem, such as a conflicting transaction.
 */
final class PaymentMaker {
    /**
     * After the node has rejected every payee, batches are retried whole for this long before they are halved again.
     */
    static final Duration SEARCH_PAUSE = Duration.ofMinutes(10);

    /** How long to wait for the change of an earlier transaction before paying only part of a run. */
    static final Duration CHANGE_WAIT = Duration.ofHours(1);

    private final PaymentContext context;
    private final PaymentPolicy policy;
    private final Wallet wallet;
    private final PaymentLedger ledger;
    private final BroadcastCheck broadcastCheck;
    private final OtherPayers otherPayers;
    private final TransferWriter transfers;
    private final OperatorHold operatorHold;

    private RunLimit limit = RunLimit.NONE;
    private boolean isSearchPaused;
    private long nextSearchNs;

    /** Whether this process has completed a run, and the wallet has not lacked funds since. */
    private boolean wasFunded;

    /** Since when a run has waited for the change of the operator's transaction; null if none is waiting. */
    private @Nullable Long outsideChangeSinceNs;

    /** The accounts of the last run in which every payee was rejected. */
    private Set<Integer> allRejected = Set.of();

    PaymentMaker(
            PaymentContext context, PaymentPolicy policy, BroadcastCheck broadcastCheck, OperatorHold operatorHold) {
        this.operatorHold = operatorHold;
        this.context = context;
        this.policy = policy;
        this.wallet = context.wallet();
        this.ledger = context.ledger();
        this.broadcastCheck = broadcastCheck;
        this.otherPayers = new OtherPayers(wallet, context.clock());
        this.transfers = new TransferWriter(ledger);
    }

    /**
     * Pays the batches in turn. Payees that the node rejects are isolated and skipped; those that cannot be funded
     * wait.
     *
     * @param search the run's batches; records the outcome even if this method throws
     * @param runLimit is reduced by each payment
     * @throws PoolException if the wallet or the journal fails, or some payees must wait. {@link PaymentSettlement}
     *     completes any payment that was already journaled
     */
    void pay(BatchSearch search, RunLimit runLimit) {
        limit = runLimit;
        Set<Integer> payees = search.accounts();
        isSearchPaused = context.clock().nanoTime() - nextSearchNs < 0 && allRejected.containsAll(payees);
        try {
            ledger.history().followingJobs(() -> {
                while (search.hasNext()) {
                    payNext(search, search.next());
                }
            });
        } finally {
            if (!search.made().isEmpty()) { // If nobody was paid, the wallet is at fault rather than these payees.
                search.rejected().forEach((payee, reason) -> ledger.recordRejectedPayee(payee.account(), reason));
            }
        }
        if (!search.deferred().isEmpty()) {
            throw new ObstacleException(
                    Obstacle.FEE_LIMIT,
                    "the payout to " + Plurals.count(search.deferred().size(), "account") + " is waiting: "
                            + search.deferred().values().iterator().next());
        }
        if (search.made().isEmpty() && !search.rejected().isEmpty()) {
            nextSearchNs = context.clock().nanoTime() + SEARCH_PAUSE.toNanos();
            allRejected = payees;
            throw new ObstacleException(
                    Obstacle.WALLET_REJECTS,
                    search.rejected().values().iterator().next());
        }
        allRejected = Set.of();
        if (search.uncovered() > 0) {
            if (outsideChangeSinceNs != null) {
                throw waitForOutsideChange(Obstacle.CHANGE_OVERDUE);
            }
            throw new ObstacleException(
                    Obstacle.WALLET_EMPTY,
                    "insufficient funds: the wallet covers only part of the payout, so "
                            + Plurals.count(search.uncovered(), "account") + " must wait; fund the wallet");
        }
        wasFunded = true;
        outsideChangeSinceNs = null;
    }

    private void payNext(BatchSearch search, Batch batch) {
        List<Payment> open = ledger.open();
        if (open.size() >= PaymentLedger.MAX_OPEN) {
            throw new ObstacleException(
                    Obstacle.UNCONFIRMED,
                    open.size()
                            + " payments are unconfirmed, which is the limit; payouts resume when some of them are final");
        }
        for (int attempts = 1; !tryPay(search, batch, open); attempts++) {
            otherPayers.backOff(attempts);
        }
    }

    /**
     * Tries to pay a batch. Returns false, after unlocking the UTXOs, if another program started paying at the same
     * time.
     */
    private boolean tryPay(BatchSearch search, Batch batch, List<Payment> open) {
        WriteAhead.awaitJournal(ledger.journal()); // Nothing is locked or signed while the target is down.
        otherPayers.awaitIdle();
        PreparedTransaction transaction = prepare(search, batch, open);
        if (transaction == null) {
            return true;
        }
        try (Reservation reservation = broadcastCheck.reservedUtxos().reserve(transaction, open)) {
            if (otherPayers.arePaying()) {
                return false;
            }
            if (isTooLarge(transaction)) {
                onRejected(search, batch, new PaymentTooLargeException("the payment is too large for one transaction"));
            } else {
                broadcastCheck.comparison().cancelledPayments().requireConflictsWith(transaction.inputs(), open);
                pay(batch, transaction, reservation);
                search.made(batch);
                returnWithheldFees(search, batch);
            }
            return true;
        }
    }

    /**
     * Has the wallet prepare the batch's transaction. Returns null if the batch was split, shrunk or deferred instead.
     */
    private @Nullable PreparedTransaction prepare(BatchSearch search, Batch batch, List<Payment> open) {
        Set<TxOutPoint> spendFirst =
                broadcastCheck.comparison().cancelledPayments().inputsToSpend(open);
        try {
            return wallet.prepare(plan(batch), spendFirst);
        } catch (SignerRefusedException e) {
            search.onRefused(batch, e);
        } catch (PaymentTooDearException e) {
            search.defer(batch, String.valueOf(e.getMessage()));
        } catch (PaymentRefusedException e) {
            onRejected(search, batch, e);
        } catch (WalletException e) {
            if (e.reason() != Reason.INSUFFICIENT_FUNDS) {
                throw e;
            }
            if (isChangePending(open)) {
                // A partial payout leaves change too, and must not make the shortfall look like a routine wait.
                boolean isStillShort = !wasFunded && WalletFunds.of(context) < search.unpaidTotal();
                throw isStillShort ? e : waitForChange(Obstacle.CHANGE_PENDING);
            }
            shrinkOrWait(search, batch, open, e);
        }
        return null;
    }

    /** The rest of a transfer would be due at once, although the wallet stays empty until its next income. */
    private void returnWithheldFees(BatchSearch search, Batch paid) {
        if (!search.hasNext() && search.uncovered() == 0 && search.unpaidTotal() > 0 && search.isNearlyCoveredBy(0)) {
            transfers.returnRest(paid);
        }
    }

    /** Handles a lack of funds that the change of a recent payment does not explain. */
    private void shrinkOrWait(BatchSearch search, Batch batch, List<Payment> open, WalletException lack) {
        long spendable = wallet.spendable();
        long funds = wallet.funds() + EvictedSends.total(context);
        long nowNs = context.clock().nanoTime();
        if (funds > spendable
                && search.isNearlyCoveredBy(funds)
                && open.stream().noneMatch(context::isInMempool)) {
            outsideChangeSinceNs = outsideChangeSinceNs == null ? nowNs : outsideChangeSinceNs;
            if (nowNs - outsideChangeSinceNs < CHANGE_WAIT.toNanos()) {
                throw waitForOutsideChange(Obstacle.CHANGE_PENDING);
            }
        } else {
            outsideChangeSinceNs = null;
        }
        wasFunded = false;
        if ((funds == spendable && search.shrinkByFee(batch, spendable, this::walletFee))
                || search.shrinkToFunds(batch, spendable, this::walletFee)) {
            return;
        }
        if (outsideChangeSinceNs != null) {
            throw waitForOutsideChange(Obstacle.CHANGE_OVERDUE);
        }
        boolean lacksOnlyChange = !open.isEmpty() && spendable < batch.total() && batch.total() < funds;
        throw lacksOnlyChange ? waitForChange(Obstacle.WALLET_BUSY) : lack;
    }

    /** Without an estimate, the search for the fee starts at the dust limit. */
    private long walletFee(Batch batch) {
        return policy.feePayer() == FeePayer.OUTPUTS
                ? 0
                : wallet.estimateFee(List.of(plan(batch))).orElse(Math.max(1, policy.dust()));
    }

    private static PaymentsWaitException waitForOutsideChange(Obstacle obstacle) {
        return new PaymentsWaitException(
                obstacle,
                "the wallet's funds are tied up in one of its own transactions, such as a consolidation; payouts resume when it confirms");
    }

    private static PaymentsWaitException waitForChange(Obstacle obstacle) {
        return new PaymentsWaitException(
                obstacle,
                "the wallet's funds are tied up in the change of the last payment; payouts resume when it confirms");
    }

    private void onRejected(BatchSearch search, Batch batch, PaymentRefusedException rejection) {
        if (isSearchPaused || !search.onRejected(batch, rejection)) {
            throw rejection;
        }
    }

    /**
     * Whether a recent payment is still open. Its change becomes spendable with the first confirmation, and waiting for
     * that is cheaper than many small payments.
     */
    private boolean isChangePending(List<Payment> open) {
        return open.stream().anyMatch(p -> context.ageMillis(p) < CHANGE_WAIT.toMillis());
    }

    private TransactionPlan plan(Batch batch) {
        List<PaymentOutput> outputs =
                batch.payees().stream().map(PayoutPlan.Payee::output).toList();
        return policy.plan(outputs, policy.feePayer());
    }

    private static boolean isTooLarge(PreparedTransaction transaction) {
        return transaction.weight() > PaymentPlanner.MAX_WEIGHT || recordBytes(transaction) > RecordView.MAX_BYTES;
    }

    static int recordBytes(PreparedTransaction transaction) {
        return PaymentIntentRecord.bytes(
                transaction.inputs().size(), transaction.outputs().size(), transaction.raw().length);
    }

    private void pay(Batch batch, PreparedTransaction transaction, Reservation reservation) {
        verifyPrepared(batch, transaction, reservation);
        long id = ledger.lastPaymentId() + 1;
        // Check after locking the UTXOs, by which time any earlier payer has broadcast its transaction.
        BroadcastCheck.Permit permit = broadcastCheck.acquirePermit();
        operatorHold.requireNone();
        if (!stillOwes(batch) || transfers.isAnyStopped(batch)) {
            throw new PoolException("balances changed while a payment was being prepared; it will be planned again");
        }
        limit.take(batch);
        WriteResult writeResult = reservation.publish(intent(id, batch, transaction));
        if (writeResult == WriteResult.UNKNOWN) {
            throw new ObstacleException(
                    Obstacle.JOURNAL,
                    "the journal did not confirm that it stored payment " + id
                            + "; nothing was broadcast, and its UTXOs stay locked until the next check");
        }
        if (writeResult == WriteResult.REFUSED) {
            limit.add(batch);
            throw new ObstacleException(
                    Obstacle.JOURNAL,
                    "the journal rejected payment " + id + "; nothing was sent. Check the journal's health");
        }
        BroadcastResult result = permit.send(transaction.raw(), transaction.txid());
        if (!result.isSuccess()) {
            throw new ObstacleException(
                    Obstacle.UNCONFIRMED,
                    "payment " + id + " (transaction " + transaction.txid()
                            + ") could not be broadcast and will be retried: " + result.outcome() + ", "
                            + result.reason());
        }
        ledger.recordStatus(id, Status.BROADCAST, 0, transaction.txid());
        ledger.logLine(transaction.txid())
                .log(
                        "payment {} sends {} to {} accounts",
                        id,
                        CoinUnit.of(ledger.network()).format(totalSent(transaction)),
                        batch.payees().size());
    }

    private static long totalSent(PreparedTransaction transaction) {
        return transaction.outputs().stream().mapToLong(PaymentOutput::amount).sum();
    }

    /**
     * Verifies that the wallet prepared exactly what was planned, before anything is journaled.
     *
     * @param reservation the transaction's inputs that no open payment spends; if that is not all of them, it means that the
     *     wallet has lost its locks
     */
    private void verifyPrepared(Batch batch, PreparedTransaction transaction, Reservation reservation) {
        if (reservation.size() < transaction.inputs().size()) {
            throw new PoolException(
                    "the wallet lost its UTXO locks and selected inputs of a pending payment; they will be"
                            + " locked again before the next attempt");
        }
        List<PaymentOutput> planned = plan(batch).outputs();
        boolean matches = transaction.outputs().size() == planned.size() && transaction.fee() <= policy.maxFee();
        for (int i = 0; matches && i < planned.size(); i++) {
            PaymentOutput actual = transaction.outputs().get(i);
            PaymentOutput expected = planned.get(i);
            matches = Arrays.equals(actual.script(), expected.script()) && actual.amount() <= expected.amount();
        }
        if (!matches) {
            throw new PoolException("the wallet prepared " + transaction
                    + ", which differs from the planned payment; nothing was sent");
        }
    }

    private PaymentIntentRecord intent(long id, Batch batch, PreparedTransaction transaction) {
        List<Output> outputs = new ArrayList<>();
        for (int i = 0; i < batch.payees().size(); i++) {
            PayoutPlan.Payee payee = batch.payees().get(i);
            outputs.add(new Output(
                    payee.account(),
                    payee.output().amount(),
                    transaction.outputs().get(i).amount()));
        }
        return ledger.intent(id, transaction, outputs);
    }

    /** Whether every payee is still owed what the batch would pay, and has not been put on hold. */
    private boolean stillOwes(Batch batch) {
        return ledger.query(accounting -> batch.payees().stream()
                .allMatch(p -> accounting.ledger().balance(p.account(), Bucket.PAYABLE)
                                >= p.output().amount()
                        && !Standing.of(accounting.customers().find(p.address()))
                                .isHeld()));
    }
}
