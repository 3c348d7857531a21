package io.otedama.payment.repair;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.OpenBooking;
import io.otedama.accounting.OutsideSend;
import io.otedama.chain.CoinUnit;
import io.otedama.chain.Hash256;
import io.otedama.internal.Log;
import io.otedama.operation.Operation;
import io.otedama.payment.context.PaymentContext;
import io.otedama.payment.context.PaymentLedger;
import io.otedama.payment.repair.BookingMatcher.Match;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.TransactionState.Status;
import io.otedama.spi.TxOutPoint;
import io.otedama.spi.Wallet;
import io.otedama.spi.WalletReceipt;
import io.otedama.spi.WalletSend;
import io.otedama.spi.WalletSendRecord;
import io.otedama.spi.WalletSendRecord.Kind;
import io.otedama.spi.WalletTransaction;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * Journals each wallet transaction that is no payment as a transfer within the wallet or an outflow, and which of the operator's
 * bookings explain it. Everything else reads that from the ledger. Confined to the payment thread.
 */
final class OutsideSendRecorder {
    private static final Log LOG = Log.of(OutsideSendRecorder.class);

    private final Wallet wallet;
    private final PaymentLedger ledger;
    private final TransferLimits limits;
    private final long coldStorage;

    private boolean hasSeenWholeWallet;

    /** The amounts are those of the payout policy, in base units. */
    OutsideSendRecorder(PaymentContext context, long maxFee, long coldStorage) {
        this.coldStorage = coldStorage;

        this.wallet = context.wallet();
        this.ledger = context.ledger();
        this.limits = new TransferLimits(context, maxFee);
    }

    /** Notes that every transaction from before this start has been listed. */
    void onWholeWalletSeen() {
        hasSeenWholeWallet = true;
    }

    /** Journals the verdict on a transaction that pays no miner, or none beyond its manual bookings. */
    void record(WalletSend send) {
        if (!ledger.query(Accounting::tracksRoutine)) {
            logUntracked(send);
            return;
        }
        if (sends().stream().anyMatch(known -> known.txid().equals(send.txid()))) {
            return;
        }
        removeReplacedBy(send.txid());
        OutsideSend measured = measure(send);
        // An older transaction only uses up its booking, which could otherwise hide a new one.
        boolean isOld = predatesBook(send);
        if (isOld
                && bookings().stream()
                        .noneMatch(booking ->
                                BookingMatcher.names(booking, measured) || BookingMatcher.fits(booking, measured))) {
            if (measured.sent() > 0 || send.payeesUnknown()) {
                logOutflow(measured);
            }
            return;
        }
        if (measured.sent() == 0
                && !send.payeesUnknown()
                && wallet.find(send.txid()).isEmpty()) {
            LOG.warn(
                    "The wallet has sent transaction {} to itself, but cannot tell its fee. The funds check reports what the wallet lacks",
                    send.txid());
            return;
        }
        boolean isTransfer = !isOld && isTransfer(send, measured);
        record(isTransfer ? Kind.TRANSFER : Kind.OUTFLOW, measured);
        matchBookings();
        if (isTransfer && measured.total() == 0) {
            ledger.logLine(send.txid()).log("the wallet has sent a transaction that spends no coins of the pool");
        } else if (isTransfer) {
            ledger.logLine(send.txid()).log("transfer within the wallet, for a fee of {}", format(measured.fee()));
        } else if (isOld) {
            record(Kind.DISMISSED, send.txid());
        } else {
            sends().stream()
                    .filter(known -> known.txid().equals(send.txid()) && known.isUnexplained())
                    .forEach(this::logOutflow);
        }
    }

    private boolean isTransfer(WalletSend send, OutsideSend measured) {
        return measured.sent() == 0 && !send.payeesUnknown() && limits.hasOrdinaryFee(measured);
    }

    /** Frees the bookings of a transaction's earlier versions, and their part of the budget for fees. */
    private void removeReplacedBy(Hash256 txid) {
        List<OutsideSend> earlier = sends();
        List<Hash256> rivals = earlier.isEmpty() ? List.of() : wallet.conflicts(txid);
        for (OutsideSend send : earlier) {
            if (!send.isRemoved() && rivals.contains(send.txid())) {
                Status status = wallet.state(send.txid(), inputs(send.txid())).status();
                if (status != Status.CONFIRMED && status != Status.IN_MEMPOOL) {
                    record(Kind.REMOVED, send.txid());
                }
            }
        }
    }

    /**
     * The operator may have booked what the wallet sent before an upgrade. A transaction that is older than the last payment and
     * appears only now is from the past of another wallet. A time in the future was taken from a wrong clock.
     */
    boolean predatesBook(WalletSend send) {
        long now = now();
        boolean isFirstListing = !hasSeenWholeWallet;
        return ledger.query(accounting -> (isFirstListing
                        && accounting.outsideSends().isFirstRunAfterUpgrade()
                        && send.epochMillis() <= accounting.outsideSends().sinceMillis())
                || Stream.of(
                                accounting.outsideSends().sinceMillis(),
                                accounting.payments().lastMillis())
                        .anyMatch(since ->
                                since <= now && send.epochMillis() < since - BookingMatcher.CLOCK_SLACK.toMillis()));
    }

    /** Returns the transaction as an outflow that nothing explains yet. */
    OutsideSend measure(WalletSend send) {
        Hash256 txid = send.txid();
        long paid = send.payeesUnknown()
                ? wallet.amountSent(txid).orElse(0)
                : send.outputs().stream().mapToLong(PaymentOutput::amount).sum() + wallet.sentWithoutAddress(txid);
        long sent = Math.max(0, paid - wallet.fundedByOthers(txid));
        long fee = Math.max(0, wallet.find(txid).map(WalletTransaction::fee).orElse(0L));
        return unexplained(txid, send.epochMillis(), sent, fee);
    }

    private OutsideSend unexplained(Hash256 txid, long sentMillis, long sent, long fee) {
        return new OutsideSend(txid, Math.min(sentMillis, now()), now(), sent, fee, OutsideSend.Kind.OUTFLOW, 0, false);
    }

    /** Journals that a removed transaction counts again. */
    void onReturned(OutsideSend send) {
        if (send.isTransfer()) {
            removeReplacedBy(send.txid());
            if (!limits.mayReturn(send)) {
                record(Kind.OUTFLOW, send);
            }
        }
        record(Kind.RETURNED, send.txid());
    }

    /** Journals a payment from the pool's former wallet as a transfer with this fee, and returns true, if that fee is ordinary. */
    boolean classifySweep(WalletReceipt sweep, long fee) {
        OutsideSend send = unexplained(sweep.txid(), sweep.blockMillis(), 0, fee);
        if (!limits.hasOrdinaryFee(send)) {
            return false;
        }
        record(Kind.TRANSFER, send);
        ledger.logLine(send.txid()).log("transfer from the former wallet, for a fee of {}", format(fee));
        return true;
    }

    /** Whether the operator has booked all that this transaction sent as a withdrawal, with its id as the reference. */
    boolean isBookedById(WalletSend send) {
        long booked = bookings().stream()
                .filter(booking -> booking.txid().equals(send.txid()))
                .mapToLong(OpenBooking::amount)
                .sum();
        return booked > 0 && booked >= measure(send).sent();
    }

    /** Whether a transaction has the amount of an open booking, or is a known outflow or its fee bump. */
    boolean isBookedByAmount(WalletSend send) {
        List<OpenBooking> bookings = bookings();
        List<OutsideSend> earlier = sends();
        if (bookings.isEmpty() && earlier.isEmpty()) {
            return false;
        }
        OutsideSend measured = measure(send);
        return bookings.stream()
                        .anyMatch(booking -> BookingMatcher.fits(booking, measured) && mayMean(booking, measured))
                || earlier.stream()
                        .filter(known -> known.sent() == measured.sent())
                        .anyMatch(known -> !Collections.disjoint(inputs(known.txid()), inputs(send.txid())));
    }

    /** Whether the open bookings add up to these transactions. */
    boolean areBookedTogether(List<WalletSend> unseen) {
        List<OpenBooking> bookings = bookings();
        return !bookings.isEmpty()
                && !unseen.isEmpty()
                && BookingMatcher.fitTogether(
                        bookings, unseen.stream().map(this::measure).toList());
    }

    /** Returns what these transactions have taken, less the open bookings that name one of them or have its amount. */
    long unbookedTotal(List<OutsideSend> measured) {
        long booked = bookings().stream()
                .filter(booking -> measured.stream()
                        .anyMatch(send -> BookingMatcher.names(booking, send) || BookingMatcher.fits(booking, send)))
                .mapToLong(OpenBooking::amount)
                .sum();
        return Math.max(0, measured.stream().mapToLong(OutsideSend::unbooked).sum() - booked);
    }

    /** A reference may name a version from before a fee bump, or only look like a txid. */
    private boolean mayMean(OpenBooking booking, OutsideSend send) {
        return booking.txid().equals(Hash256.ZERO)
                || BookingMatcher.names(booking, send)
                || wallet.conflicts(send.txid()).contains(booking.txid())
                || ((!send.isTransfer() || isFeeOfFormerWallet(booking, send))
                        && wallet.find(booking.txid()).isEmpty());
    }

    /** The fee of a {@linkplain #classifySweep sweep} is a gap until it is charged, and health may have printed its booking by then. */
    private boolean isFeeOfFormerWallet(OpenBooking booking, OutsideSend transfer) {
        return booking.amount() == transfer.fee()
                && wallet.find(transfer.txid()).filter(own -> own.fee() > 0).isEmpty();
    }

    private List<TxOutPoint> inputs(Hash256 txid) {
        return wallet.find(txid).map(WalletTransaction::inputs).orElse(List.of());
    }

    /** Journals a change of the declared cold storage, which explains the outflow that took the coins there. */
    void declareColdStorage() {
        long declared = ledger.query(accounting -> accounting.outsideSends().coldStorage());
        if (declared == coldStorage || !ledger.query(Accounting::tracksRoutine)) {
            return;
        }
        // A lower amount ends all that is unmatched of the earlier ones, so the part that stands is declared again.
        long matched =
                declared - ledger.query(accounting -> accounting.outsideSends().unmatchedColdStorage());
        if (coldStorage < declared && coldStorage > matched) {
            ledger.writeDurably(WalletSendRecord.coldStorage(now(), matched), "the declared cold storage");
        }
        ledger.writeDurably(WalletSendRecord.coldStorage(now(), coldStorage), "the declared cold storage");
    }

    /** Journals only an increase, because a command on a stopped pool may lack the settings. */
    void declareMoreColdStorage() {
        if (coldStorage > ledger.query(accounting -> accounting.outsideSends().coldStorage())) {
            declareColdStorage();
        }
    }

    /** Journals which transactions the open bookings stand for. An outflow that cold storage explains becomes a transfer. */
    void matchBookings() {
        for (Match match : BookingMatcher.match(sends(), bookings(), this::mayMean)) {
            OutsideSend send = match.send();
            write(WalletSendRecord.matched(
                    now(), send.txid(), match.amount(), match.booking().sequence()));
            long rest = send.unbooked() - match.amount();
            if (match.booking().isColdStorage() && rest > 0 && rest <= send.fee() && limits.hasOrdinaryFee(send)) {
                record(Kind.TRANSFER, send);
            }
        }
        ledger.query(accounting -> accounting.outsideSends().explainedByManualPayments())
                .forEach(txid -> record(Kind.DISMISSED, txid));
    }

    List<OutsideSend> sends() {
        return ledger.query(accounting -> accounting.outsideSends().sends());
    }

    private List<OpenBooking> bookings() {
        return ledger.query(accounting -> accounting.outsideSends().bookings());
    }

    void record(Kind kind, Hash256 txid) {
        write(WalletSendRecord.of(now(), kind, txid));
    }

    private void record(Kind kind, OutsideSend send) {
        write(WalletSendRecord.classified(now(), kind, send.txid(), send.sent(), send.fee(), send.sentMillis()));
    }

    private void write(WalletSendRecord record) {
        ledger.writeDurably(record, "the classification of transaction " + record.txid());
    }

    private void logUntracked(WalletSend send) {
        OutsideSend measured = measure(send);
        if (!isTransfer(send, measured)) {
            logOutflow(measured);
        } else if (measured.fee() > 0) {
            LOG.warn(
                    "Transaction {} is a transfer within the wallet. A cluster node runs an older version, so book its fee, unless you have: {}",
                    send.txid(),
                    Operation.LEDGER_WITHDRAW
                            .command()
                            .with("--amount", measured.fee())
                            .with("--reason", "transfer-fee")
                            .with("--reference", send.txid())
                            .coin(ledger.network()));
        }
    }

    private void logOutflow(OutsideSend send) {
        LOG.warn(
                "{} left the wallet in transaction {}, which the pool did not make. If you did not send it, secure the wallet",
                format(send.unbooked()),
                send.txid());
    }

    private String format(long amount) {
        return CoinUnit.of(ledger.network())
                .format(amount, ledger.network().rules().ticker());
    }

    private long now() {
        return ledger.clock().epochMillis();
    }
}
