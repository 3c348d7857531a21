package io.otedama;

import io.otedama.annotation.Internal;
import io.otedama.chain.Hash256;
import io.otedama.internal.Callbacks;
import io.otedama.operator.AcceptRegionLossAction;
import io.otedama.operator.AccountPayoutQuery;
import io.otedama.operator.AssignmentAction;
import io.otedama.operator.CloseRestoreAction;
import io.otedama.operator.ConfirmNewLedgerAction;
import io.otedama.operator.DepositAction;
import io.otedama.operator.HandPaymentAction;
import io.otedama.operator.IgnoreSendsAction;
import io.otedama.operator.OperatorLedger;
import io.otedama.operator.PayoutHoldAction;
import io.otedama.operator.ReconcileAction;
import io.otedama.operator.RecoveredRewardsQuery;
import io.otedama.operator.ReversalAction;
import io.otedama.operator.RewardSharingAction;
import io.otedama.operator.WithdrawalAction;
import io.otedama.operator.WriteOffAction;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The operator's bookkeeping for one coin of a running pool: its finances, withdrawals, and the reversal of lost blocks.
 * Thread-safe. A method throws {@link io.otedama.error.PoolException}, with the reason and the remedy, if it is not possible now.
 */
public final class Treasury {
    private final OperatorLedger ledger;

    Treasury(OperatorLedger ledger) {
        this.ledger = ledger;
    }

    /** Reads the ledger and asks the wallet, without blocking. A wallet that does not respond in 3 seconds is left out. */
    public CompletableFuture<Finances> finances() {
        return Callbacks.detached(ledger.finances());
    }

    /** Returns the base units of the fees that can be withdrawn and leave enough for the next payouts' fees, without blocking. */
    public CompletableFuture<Long> withdrawable() {
        return Callbacks.detached(ledger.withdrawable());
    }

    /**
     * Returns an account's balances in this coin, and when it is paid next or why not. Blocks on the ledger.
     *
     * @param name a named account or an address
     */
    public AccountPayout account(String name) {
        return ledger.preview(new AccountPayoutQuery(name));
    }

    /** Returns what {@link #withdraw} would do, and writes nothing. */
    public Withdrawal.Report preview(Withdrawal withdrawal) {
        return ledger.preview(new WithdrawalAction(withdrawal));
    }

    /** Records a withdrawal. The record is durable on return. */
    public Withdrawal.Report withdraw(Withdrawal withdrawal) {
        return ledger.apply(new WithdrawalAction(withdrawal));
    }

    /** Returns what {@link #deposit} would do, and writes nothing. */
    public Deposit.Report preview(Deposit deposit) {
        return ledger.preview(new DepositAction(deposit));
    }

    /** Records a deposit. The record is durable on return. */
    public Deposit.Report deposit(Deposit deposit) {
        return ledger.apply(new DepositAction(deposit));
    }

    /** Returns the rewards in the wallet whose blocks the ledger lacks. Blocks on the ledger. */
    public List<RecoveredReward> recoveredRewards() {
        return ledger.preview(new RecoveredRewardsQuery()).rewards();
    }

    /** Returns what {@link #share} would do, and writes nothing. */
    public RewardSharing.Report preview(RewardSharing sharing) {
        return ledger.preview(new RewardSharingAction(sharing));
    }

    /**
     * Shares recovered rewards, or writes them off. The records are durable on return. The scheme's parts may differ
     * slightly from those returned, since mining continues. Except for a write-off, it is rejected unless the wallet has the
     * coins, and while a regional server may still deliver the block.
     */
    public RewardSharing.Report share(RewardSharing sharing) {
        return ledger.apply(new RewardSharingAction(sharing));
    }

    /**
     * Confirms that this ledger is meant to be new, although a pool has used its wallet before.
     *
     * @return false if health did not ask for that
     */
    public boolean confirmNewLedger() {
        return ledger.apply(new ConfirmNewLedgerAction()).needed();
    }

    /** Returns the state of the restore from an old copy that has not been closed yet, if any, without blocking. */
    @Internal
    public CompletableFuture<Optional<OpenRestore>> openRestore() {
        return Callbacks.detached(ledger.openRestore());
    }

    /**
     * Returns the sheet that reconciles a restored ledger, with the operator's edits; empty if there is nothing to
     * reconcile. Writes nothing, and blocks on the wallet.
     */
    @Internal
    public Optional<Reconciliation> reconciliation(Reconciliation.Edits edits) {
        return Optional.ofNullable(
                ledger.preview(new ReconcileAction(edits, "")).sheet());
    }

    /**
     * Books exactly the amounts of a sheet, which closes the restore and ends the hold on payouts. It is rejected if the
     * wallet's transactions, the lost income or a restored balance has changed since the sheet was shown. The records are
     * durable on return, and a call that failed can be repeated.
     *
     * @param sheetId the {@link Reconciliation#id} that {@link #reconciliation} returned for the same edits
     */
    @Internal
    public void reconcile(String sheetId, Reconciliation.Edits edits) {
        ledger.apply(new ReconcileAction(edits, sheetId));
    }

    /**
     * Declares the restore from an old copy finished, which ends its health issue. It is rejected while the wallet has
     * transactions that the ledger lacks. The record is durable on return.
     *
     * @return false if no restore was open
     * @deprecated {@link #reconcile} closes a restore
     */
    @Deprecated
    @Internal
    public boolean closeRestore() {
        return ledger.apply(new CloseRestoreAction()).record() != null;
    }

    /** Returns what {@link #reverse} would do, and writes nothing. Replays the journal from before the block matured. */
    public Reversal.Report preview(Reversal reversal) {
        return ledger.preview(new ReversalAction(reversal));
    }

    /**
     * Takes back the unpaid credits of a lost block; the pool bears those that were paid. Older balances that its
     * coinbase paid are owed again. If the block returns to the chain, all of this is undone. Replays the journal from
     * before the block matured. The records are durable on return.
     */
    public Reversal.Report reverse(Reversal reversal) {
        return ledger.apply(new ReversalAction(reversal));
    }

    /** Returns what upstream pools have paid and what they have yet to pay for, without blocking. */
    public CompletableFuture<EarningsReport> earnings() {
        return Callbacks.detached(ledger.earnings());
    }

    /** Returns what {@link #assign} would do, and writes nothing. */
    public ReceiptStatement preview(Assignment assignment) {
        return ledger.preview(new AssignmentAction(assignment));
    }

    /**
     * Shares an unassigned upstream payment over a range of days, which are then settled. The record is durable on
     * return. If the range includes today, the parts may differ slightly from those returned, since mining continues.
     */
    public ReceiptStatement assign(Assignment assignment) {
        return ledger.apply(new AssignmentAction(assignment));
    }

    /** Returns what {@link #writeOff} would do, and writes nothing. */
    public WriteOff.Report preview(WriteOff writeOff) {
        return ledger.preview(new WriteOffAction(writeOff));
    }

    /**
     * Settles days of upstream work without money. The record is durable on return. Unassigned payments that match the
     * remaining days are shared by the next round of the payout service.
     */
    public WriteOff.Report writeOff(WriteOff writeOff) {
        return ledger.apply(new WriteOffAction(writeOff));
    }

    /**
     * Records a transaction with which you paid miners manually as a confirmed payment. The records are durable on
     * return. A transaction is booked at most once for each account, so a call that failed can be repeated. If the pool
     * has a wallet, {@linkplain io.otedama.payment.PayoutRun#hold hold} its payouts before you send the transaction.
     *
     * @param paid the base units that each account received
     * @param deductedFee the transaction fee if the miners bore it, otherwise 0; debited in proportion to those amounts
     */
    public void bookPayment(Hash256 txid, Map<String, Long> paid, long deductedFee) {
        ledger.apply(new HandPaymentAction(txid, paid, deductedFee));
    }

    /** Pauses this coin's payouts, with or without a wallet, and returns whether they were paused already. */
    public boolean holdPayouts(String reason) {
        return ledger.apply(new PayoutHoldAction(true, reason));
    }

    /** Ends your pause or the pool's own hold, with or without a wallet, and returns whether there was one. */
    public boolean releasePayouts() {
        return ledger.apply(new PayoutHoldAction(false, ""));
    }

    /** Like {@link io.otedama.payment.PayoutRun#ignoreSends} for one id, but accepts the loss of a block without a wallet too. */
    public void ignore(Hash256 blockOrTransaction, String reason) {
        ledger.apply(new IgnoreSendsAction(List.of(blockOrTransaction), reason));
    }

    /** Gives up the shares that a regional server has lost, so that its later ones are booked. Use the primary coin. */
    public void acceptRegionLoss(String server) {
        ledger.apply(new AcceptRegionLossAction(server));
    }

    /** Returns the ledger on which the admin routes and commands run their actions. */
    @Internal
    @SuppressWarnings("exports") // for Otedama's own modules, to which that package is exported
    public OperatorLedger operatorLedger() {
        return ledger;
    }
}
