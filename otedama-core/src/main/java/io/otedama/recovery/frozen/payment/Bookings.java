package io.otedama.recovery.frozen.payment;

import io.otedama.accounting.MinerScripts;
import io.otedama.accounting.WaitingTransfer;
import io.otedama.chain.Hash256;
import io.otedama.error.PoolException;
import io.otedama.spi.PaymentIntentRecord.Output;
import io.otedama.spi.TransactionPlan.FeePayer;
import io.otedama.spi.Wallet.Origin;
import io.otedama.spi.WalletSend;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Works out whose money the wallet transactions of one {@code payout book} command were. First {@link #track} all of
 * them, then {@link #debit} each, oldest first. It replays the journal, so the caller must close it. Confined to the
 * payment thread.
 */
public final class Bookings implements AutoCloseable {
    /** Deals with the open payments that a transaction may have replaced, whose cancellation changes the balances. */
    public interface ReplacedPayments {
        /**
         * Cancels them, or throws to reject the booking.
         *
         * @param payees the accounts that the transaction may pay, both addresses and names
         * @param overpays whether it pays an address more than that was owed, at the current balances
         */
        void cancel(Set<Integer> payees, BooleanSupplier overpays);
    }

    /** Journals the transfers that a wallet transaction has already paid, after the returns that fund them. */
    public interface ChargeWriter {
        /** @param transfers base units by named account, and then by address */
        void charge(WalletSend send, List<WaitingTransfer> returns, Map<String, Map<String, Long>> transfers);
    }

    private final PayoutAccess payouts;
    private final ChargeWriter chargeWriter;
    private final FeePayer feePayer;

    private final OverpaymentRecorder overpayments;
    private final LaterEarnings laterEarnings;

    public Bookings(PayoutAccess payouts, ChargeWriter chargeWriter, FeePayer feePayer) {
        this.payouts = payouts;
        this.chargeWriter = chargeWriter;
        this.feePayer = feePayer;

        this.overpayments = new OverpaymentRecorder(payouts);
        this.laterEarnings = new LaterEarnings(payouts.journal(), payouts::oldestState);
    }

    /** Returns what each account had earned after each transaction and not been paid, as of a journal record. */
    public static Map<Hash256, Map<String, Long>> unpaidEarningsSince(
            PayoutAccess payouts, List<WalletSend> sends, Function<WalletSend, Sighting> firstSeen, long sequence) {
        OverpaymentRecorder heights = new OverpaymentRecorder(payouts);
        try (LaterEarnings earnings = new LaterEarnings(payouts.journal(), payouts::oldestState)) {
            sends.forEach(send -> earnings.track(send, firstSeen.apply(send), heights.chainHeight(send)));
            earnings.advanceTo(sequence);
            return sends.stream().collect(Collectors.toMap(WalletSend::txid, earnings::unpaidSince));
        }
    }

    public void track(WalletSend send, Sighting firstSeen) {
        // A pool journals its payments before it sends them, so one that a marked copy lacks is older than the mark.
        long backupEnd = payouts.journal().restoredSequence();
        boolean isLostPayout = backupEnd > 0
                && payouts.isUnreconciled()
                && !firstSeen.isWitnessed()
                && payouts.origin(send.txid()) == Origin.POOL;
        Sighting seen = isLostPayout
                ? new Sighting(Math.min(backupEnd, firstSeen.sequence()), firstSeen.height(), false)
                : firstSeen;
        laterEarnings.track(send, seen, overpayments.chainHeight(send));
    }

    /**
     * Journals what must precede a transaction's payment record: new accounts, the charges to named accounts, and any
     * overpayment.
     *
     * @param fee the part of its fee that the payees may have borne, in base units
     * @return the outputs of the payment, which the caller journals next
     * @throws PoolException if a charge is missing or wrong, or older earnings are not credited yet
     */
    public List<Output> debit(WalletSend send, long fee, Charges charges, ReplacedPayments replaced) {
        laterEarnings.advanceTo(payouts.lastSequence());
        boolean mayBeLost = mayBeLostByRestore(send);
        overpayments.openAccounts(
                send, laterEarnings.timing(send), (miners, output) -> mayBeLost || charges.concerns(miners, output));
        MinerScripts miners = payouts.minerScripts();
        replaced.cancel(charges.payees(send, miners), () -> overpays(send, miners));
        Booking booking = new Booking(
                send, miners, owedAtSendTime(send), payouts.waitingTransfers(), laterEarnings.charges(send));
        booking.shareFee(fee, feePayer);
        // Otherwise the operator would be asked about amounts that are still changing.
        requireOlderEarningsCredited(send, booking.underfundedAccounts());
        List<Output> outputs = booking.debit(charges, mayBeLost, laterEarnings::hasEarned);
        requireOlderEarningsCredited(send, booking.overpaid());
        chargeWriter.charge(send, booking.returns(), booking.transfers());
        if (mayBeLost && overpayments.showsOldCopy(send, laterEarnings)) {
            overpayments.noteLostPayment(send, laterEarnings, outputs, booking.excess());
            overpayments.record(send, laterEarnings.timing(send), booking.excess(), miners);
        }
        return outputs;
    }

    /**
     * Whether a restore may have removed this payment from the journal. If not, the ledger has lost no credits, and any
     * overpayment is at the operator's expense.
     */
    private boolean mayBeLostByRestore(WalletSend send) {
        Origin origin = payouts.origin(send.txid());
        return payouts.isUnreconciled()
                || origin == Origin.POOL
                || (!laterEarnings.isWitnessed(send) && (origin == Origin.UNKNOWN || payouts.hasHadPayoutAddresses()));
    }

    private void requireOlderEarningsCredited(WalletSend send, Set<Integer> accounts) {
        if (accounts.isEmpty()) {
            return;
        }
        if (payouts.mayOweMore(accounts, laterEarnings.newestPaidReward(send))) {
            throw new PoolException("transaction " + send.txid()
                    + " may have paid for blocks that are not mature in this ledger yet. Run the pool until they"
                    + " mature (payouts stay on hold), then book it");
        }
        if (laterEarnings.hasUncreditedShares(send)) {
            throw new PoolException(
                    "transaction " + send.txid() + " may have paid for shares that this ledger has not credited"
                            + " yet. Run the pool until the next block (payouts stay on hold), then book it");
        }
    }

    private boolean overpays(WalletSend send, MinerScripts miners) {
        Map<Integer, Long> owed = owedAtSendTime(send);
        return miners.paid(send.outputs()).entrySet().stream()
                .anyMatch(paid -> Booking.sum(owed, paid.getKey()) < paid.getValue());
    }

    /** Returns the payable balances without what was earned after the transaction was made. */
    private Map<Integer, Long> owedAtSendTime(WalletSend send) {
        PayoutAccess.Balances balances = payouts.balances();
        laterEarnings.advanceTo(balances.sequence());
        Map<Integer, Long> owed = new HashMap<>(balances.payable());
        laterEarnings
                .earnedSince(send)
                .forEach((account, units) ->
                        owed.computeIfPresent(account, (a, balance) -> Math.max(0, balance - Math.max(0, units))));
        return owed;
    }

    @Override
    public void close() {
        laterEarnings.close();
    }
}
