package io.otedama.payment;

import io.otedama.account.RegisteredAccount;
import io.otedama.accounting.Accounting;
import io.otedama.accounting.Customers;
import io.otedama.accounting.SplitTotals;
import io.otedama.accounting.WaitingTransfer;
import io.otedama.chain.CoinUnit;
import io.otedama.chain.Hash256;
import io.otedama.error.JournalException;
import io.otedama.error.PoolException;
import io.otedama.internal.Log;
import io.otedama.ledger.Bucket;
import io.otedama.payment.PayoutPlan.Batch;
import io.otedama.payment.PayoutPlan.Transfer;
import io.otedama.payment.context.PaymentLedger;
import io.otedama.payment.context.PaymentLedger.WriteResult;
import io.otedama.spi.CorrectionRecord;
import io.otedama.spi.RecordView;
import io.otedama.spi.TransferRecord;
import io.otedama.spi.WalletSend;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/** Journals the transfers of a payout run or of a booking, and the returns of stopped ones. Methods block. */
final class TransferWriter {
    private static final Log LOG = Log.of(TransferWriter.class);

    private static final String RETURN_REASON = "unpaid transfer returned: account on hold or payout addresses changed";
    private static final String WITHHELD_REASON = "unpaid transfer returned: the wallet lacks transaction fees";

    private final PaymentLedger ledger;
    private final String ticker;
    private volatile LongSupplier secondClock = () -> Long.MAX_VALUE;

    TransferWriter(PaymentLedger ledger) {
        this.ledger = ledger;
        this.ticker = ledger.network().rules().ticker();
    }

    /** See {@link PayoutHolds#confirmDelaysBy}. */
    void confirmDelaysBy(LongSupplier clock) {
        secondClock = clock;
    }

    /**
     * Journals a run's transfers. One whose account has changed since it was planned, or may still be in its address delay, is
     * left to the next run.
     *
     * @throws JournalException if one may not have been stored
     */
    void write(List<Transfer> transfers) {
        Customers customers = ledger.query(Accounting::customers);
        long now = ledger.clock().epochMillis();
        List<Transfer> allowed = transfers.stream()
                .filter(transfer -> !isStillDelayed(transfer, customers))
                .toList();
        for (Transfer unwritten : write(allowed, transfer -> recordOf(transfer, customers, now))) {
            if (ledger.query(accounting -> isCurrent(accounting, unwritten))) {
                throw new JournalException("the journal did not store the transfer of " + unwritten.account()
                        + "; check the journal's health");
            }
        }
    }

    private boolean isStillDelayed(Transfer transfer, Customers customers) {
        RegisteredAccount account = Objects.requireNonNull(customers.find(transfer.account()));
        boolean isDelayed =
                account.pendingChange(ticker, secondClock.getAsLong()).isPresent();
        if (isDelayed) {
            LOG.warn(
                    "{} is not paid yet: its address delay has ended by this host's clock, but not by the node's",
                    account.name());
        }
        return isDelayed;
    }

    /**
     * Journals the transfers that a wallet transaction has already paid, after the returns that fund them.
     *
     * @param amounts base units by named account, and then by address
     * @throws PoolException if one may not have been stored
     */
    void charge(WalletSend send, List<WaitingTransfer> returns, Map<String, Map<String, Long>> amounts) {
        List<WaitingTransfer> unreturned = write(returns, this::returnOf);
        if (!unreturned.isEmpty()) {
            throw notBooked(send.txid(), unreturned.get(0).source().name());
        }
        Customers customers = ledger.query(Accounting::customers);
        List<Transfer> transfers = new ArrayList<>();
        amounts.forEach((name, byAddress) -> transfers.add(
                new Transfer(name, Objects.requireNonNull(customers.find(name)).version(), byAddress)));
        charge(transfers, send.txid(), send.epochMillis());
    }

    /** Like {@link #charge(WalletSend, List, Map)}, for transfers that need no returns. */
    void charge(List<Transfer> transfers, Hash256 txid, long sentMillis) {
        Customers customers = ledger.query(Accounting::customers);
        List<Transfer> unwritten = write(
                transfers, transfer -> recordOf(transfer, customers, sentMillis).asCharge(txid, sentMillis));
        if (!unwritten.isEmpty()) {
            throw notBooked(txid, unwritten.get(0).account());
        }
    }

    private static PoolException notBooked(Hash256 txid, String account) {
        return new PoolException("transaction " + txid + " was not booked, because the account " + account
                + " changed meanwhile or the journal failed. Repeat the same command");
    }

    /**
     * Journals the return of every {@linkplain WaitingTransfer#isStopped stopped} transfer. One that an operator's
     * correction has overtaken is left to the next call.
     *
     * @throws JournalException if one may not have been stored
     */
    void returnStopped() {
        List<WaitingTransfer> stopped = stopped(WaitingTransfer::all);
        Set<WaitingTransfer> rejected = new HashSet<>(write(stopped, this::returnOf));
        stopped.stream()
                .filter(transfer -> !rejected.contains(transfer))
                .forEach(transfer -> LOG.info(
                        "returned an unpaid transfer of {} {} from {} to {}, which is on hold or has changed its addresses",
                        CoinUnit.of(ledger.network()).format(transfer.amount()),
                        CoinUnit.symbolOf(ticker),
                        transfer.address(),
                        transfer.source().name()));
    }

    /** Journals the return of what a payment has left of its payees' transfers. A rejected return leaves its transfer due. */
    void returnRest(Batch paid) {
        var unused = write(
                ledger.query(accounting -> waitingAt(accounting, paid)),
                transfer -> transfer.returnRecord(ledger.clock().epochMillis(), WITHHELD_REASON));
    }

    private static List<WaitingTransfer> waitingAt(Accounting accounting, Batch batch) {
        return WaitingTransfer.at(
                accounting,
                batch.payees().stream().map(PayoutPlan.Payee::account).toList());
    }

    /** Returns whether a payment of this batch would take a stopped transfer. */
    boolean isAnyStopped(Batch batch) {
        return !stopped(accounting -> waitingAt(accounting, batch)).isEmpty();
    }

    private List<WaitingTransfer> stopped(Function<Accounting, List<WaitingTransfer>> candidates) {
        long now = ledger.clock().epochMillis();
        return ledger.query(candidates).stream()
                .filter(transfer -> transfer.isStopped(ticker, now))
                .toList();
    }

    private CorrectionRecord returnOf(WaitingTransfer transfer) {
        return transfer.returnRecord(ledger.clock().epochMillis(), RETURN_REASON);
    }

    /** @param payoutMillis when the money is or was paid */
    private TransferRecord recordOf(Transfer transfer, Customers customers, long payoutMillis) {
        RegisteredAccount account = Objects.requireNonNull(customers.find(transfer.account()));
        return TransferRecord.of(
                        ledger.clock().epochMillis(), transfer.account(), transfer.version(), transfer.amounts())
                .underSplit(SplitTotals.idAt(account, ticker, payoutMillis));
    }

    /** Journals a record for each item, and returns the items whose records were rejected. */
    private <T> List<T> write(List<T> items, Function<T, RecordView> encoder) {
        List<CompletableFuture<Long>> published = new ArrayList<>();
        for (int start = 0; start < items.size(); start += PaymentLedger.GROUP_SIZE) {
            List<RecordView> group =
                    items.subList(start, Math.min(start + PaymentLedger.GROUP_SIZE, items.size())).stream()
                            .map(encoder)
                            .toList();
            if (start > PaymentLedger.GROUP_SIZE) {
                // The ledger applies one group while the next is flushed. Records complete in order.
                requireKnown(published.get(start - PaymentLedger.GROUP_SIZE - 1));
            }
            group.forEach(record -> published.add(ledger.append(record)));
        }
        return IntStream.range(0, items.size())
                .filter(i -> requireKnown(published.get(i)) == WriteResult.REFUSED)
                .mapToObj(items::get)
                .toList();
    }

    private WriteResult requireKnown(CompletableFuture<Long> write) {
        WriteResult result = ledger.await(write);
        if (result == WriteResult.UNKNOWN) {
            throw new JournalException(
                    "the journal did not confirm that it stored a transfer; check the journal's health");
        }
        return result;
    }

    private static boolean isCurrent(Accounting accounting, Transfer transfer) {
        RegisteredAccount account =
                Objects.requireNonNull(accounting.customers().find(transfer.account()));
        long payable = accounting.ledger().balance(accounting.accounts().find(transfer.account()), Bucket.PAYABLE);
        return account.version() == transfer.version() && payable >= transfer.total();
    }
}
