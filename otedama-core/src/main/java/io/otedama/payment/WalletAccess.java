package io.otedama.payment;

import io.otedama.annotation.Internal;
import io.otedama.chain.Hash256;
import io.otedama.payment.context.PaymentContext;
import io.otedama.payment.repair.SendsNotInJournal;
import io.otedama.recovery.frozen.payment.Sighting;
import io.otedama.spi.TransactionPlan.FeePayer;
import io.otedama.spi.Wallet;
import io.otedama.spi.WalletReceipt;
import io.otedama.spi.WalletSend;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The wallet between two rounds of the payout service, when no payment is being made. Valid only during {@link
 * PayoutRun#inspect}.
 */
@Internal
public final class WalletAccess {
    private final PaymentContext context;
    private final SendsNotInJournal sends;
    private final FeePayer feePayer;

    WalletAccess(PaymentContext context, SendsNotInJournal sends, FeePayer feePayer) {
        this.context = context;
        this.sends = sends;
        this.feePayer = feePayer;
    }

    public Wallet wallet() {
        return context.wallet();
    }

    /** Returns the wallet's funds, including the change of payments that await broadcast. */
    public long funds() {
        return WalletFunds.of(context);
    }

    /** Returns {@link Wallet#unspendable}, and the inputs of the operator's transactions that the mempool has dropped. */
    public Map<String, Long> unspendable() {
        Map<String, Long> amounts = new LinkedHashMap<>(wallet().unspendable());
        amounts.putAll(EvictedSends.read(context));
        return amounts;
    }

    /** @throws io.otedama.error.PoolException if the wallet's daemon is still syncing or rescanning */
    public void requireSynced() {
        context.requireWalletSynced();
    }

    /** Returns whether the wallet has sent transactions that wait to be booked or ignored. Reads the wallet's history. */
    public boolean hasUnbookedTransactions() {
        return !sends.review().isEmpty();
    }

    /** Names the oldest of the {@linkplain #hasUnbookedTransactions unbooked transactions}, with its remedy; empty if there is none. */
    public Optional<String> explainUnbookedTransactions() {
        return sends.whyHeld(feePayer);
    }

    /** After a restore from the continuous backup, makes the ledger an old copy if it lacks one of the pool's payments. */
    public void checkRestoredEnd() {
        sends.checkRestoredEnd();
    }

    /** Returns whether the wallet has made payments to known payees that the journal lacks. Reads the wallet's history. */
    public boolean hasBookablePayments() {
        return sends.review().stream().anyMatch(send -> !send.payeesUnknown());
    }

    /** Returns whether the wallet has made payments to unknown payees that the journal lacks. Reads the wallet's history. */
    public boolean hasUnknownPayees() {
        return sends.review().stream().anyMatch(WalletSend::payeesUnknown);
    }

    /** Returns why the wallet's history may be incomplete or from another branch of the chain. */
    public Optional<String> whyNotComparable() {
        return context.otherBranch().map(PaymentContext::explainOtherBranch).or(context::lag);
    }

    /** Returns the transactions for a reconciliation sheet, oldest first. Reads the wallet's history. */
    public List<WalletSend> sendsOfRestore() {
        return sends.findForSheet();
    }

    /** Returns when one of the {@link #sendsOfRestore} was first seen; empty for a transfer that the wallet does not list. */
    @SuppressWarnings("exports") // Only this module calls it.
    public Optional<Sighting> firstSeen(WalletSend send) {
        return sends.findSighting(send);
    }

    /** Journals that one of the {@link #sendsOfRestore} was made after the restore, and so shows no old copy. */
    public void markLater(Hash256 txid) {
        sends.markWitnessed(txid);
    }

    /** Returns what each account has earned since each of these {@link #sendsOfRestore}, and was not paid by a record. Replays the journal. */
    public Map<Hash256, Map<String, Long>> unpaidEarningsSince(List<WalletSend> seen, long sequence) {
        return sends.unpaidEarningsSince(seen, sequence);
    }

    /** Returns whether one of the {@link #sendsOfRestore} is only what a manual booking has left of its transaction. */
    public boolean isPartlyRecorded(WalletSend send) {
        return sends.isPartlyRecorded(send);
    }

    /** Has the next comparison look for a transaction in the journal again. */
    public void onBooked(Hash256 txid) {
        sends.forget(txid);
    }

    /** Journals the verdict on each new transaction that is not a payment. Reads the wallet's history. */
    public void classifySends() {
        sends.classifyAll();
    }

    /** Charges {@code pool:fee} with the fee of a payment from the pool's former wallet, and returns true, if that fee is ordinary. */
    public boolean classifySweep(WalletReceipt sweep, long fee) {
        return sends.classifySweep(sweep, fee);
    }

    /** Returns whether the operator has paused payouts. */
    public boolean isPausedByOperator() {
        return context.isPausedByOperator();
    }

    /** Returns a transaction that waits to be booked or ignored, as of the last reading of the history. */
    public Optional<Hash256> anyUnbookedTransaction() {
        return sends.anyUnrecorded();
    }

    /** Returns the base units that have left in transactions which hold payouts. A ledger without miners has no such hold. */
    public long heldAmount() {
        return hasMiners() ? sends.unrecordedAmount() : 0;
    }

    /** Returns whether payouts are paused while the rewards go to another wallet, which may hold this one's coins too. */
    public boolean isBetweenWallets() {
        return context.nextWalletAddress().isPresent();
    }

    /** Returns whether the ledger has an account of a miner. */
    public boolean hasMiners() {
        return context.ledger().hasMiners();
    }
}
