package io.otedama.payment.repair;

import io.otedama.account.RegisteredAccount;
import io.otedama.accounting.Accounting;
import io.otedama.accounting.SheetBooking;
import io.otedama.accounting.SheetBooking.Debit;
import io.otedama.accounting.SplitTotals;
import io.otedama.accounting.WaitingTransfer;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.error.JournalException;
import io.otedama.ledger.Bucket;
import io.otedama.payment.context.PaymentLedger;
import io.otedama.payment.context.PaymentLedger.WriteResult;
import io.otedama.payment.context.PaymentTransactions;
import io.otedama.pipeline.BooksGate;
import io.otedama.spi.PaymentIntentRecord.Output;
import io.otedama.spi.PaymentStatusRecord.Status;
import io.otedama.spi.PoolClock;
import io.otedama.spi.RecordView;
import io.otedama.spi.TransferRecord;
import io.otedama.spi.WithdrawalRecord;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Journals the payments and withdrawals of an approved reconciliation sheet. The ledger keeps those that are still to be
 * journaled, so this can be repeated after a crash at any point, and needs no wallet. No payout round may run meanwhile.
 * Not thread-safe; methods block.
 */
public final class ApprovedBookings {
    private static final String REASON = "approved on a reconciliation sheet";

    private final PaymentLedger ledger;

    public ApprovedBookings(BooksGate gate, Network chain, PoolClock clock) {
        this.ledger = new PaymentLedger(gate, chain, clock, PaymentLedger.TIMEOUT_MS);
    }

    /**
     * Journals all that remain, and returns their transactions.
     *
     * @throws JournalException if a record may not have been stored
     */
    public List<Hash256> book() {
        List<Hash256> booked = new ArrayList<>();
        for (Optional<SheetBooking> next = next(); next.isPresent(); next = next()) {
            SheetBooking booking = next.get();
            if (booking instanceof SheetBooking.Payment payment) {
                book(payment);
            } else if (booking instanceof SheetBooking.Withdrawal withdrawal) {
                ledger.writeDurably(
                        WithdrawalRecord.of(now(), withdrawal.amount(), withdrawal.account(), REASON)
                                .withReference(withdrawal.reference()),
                        "the withdrawal " + withdrawal.txid());
            } else {
                ledger.recordIgnored(booking.txid(), REASON);
            }
            booked.add(booking.txid());
        }
        return booked;
    }

    private Optional<SheetBooking> next() {
        return ledger.query(accounting -> accounting.reconciliations().nextBooking());
    }

    private void book(SheetBooking.Payment payment) {
        long id = ledger.open().stream()
                .filter(open -> open.isByHand() && PaymentTransactions.hasVersion(open, payment.txid()))
                .mapToLong(interrupted -> interrupted.id())
                .findFirst()
                .orElseGet(() -> debit(payment));
        if (payment.isManual()) {
            ledger.recordStatus(id, Status.CONFIRMED, 0, payment.txid());
        }
    }

    /**
     * Every unpaid transfer returns to its account first. The payment then takes exactly the approved accounts' money,
     * wherever the backup or an interrupted booking had left it. The next payout run transfers the rest again.
     */
    private long debit(SheetBooking.Payment payment) {
        writeAll(ledger.query(WaitingTransfer::all).stream()
                .map(transfer -> transfer.returnRecord(now(), "unpaid transfer returned by a reconciliation"))
                .toList());
        writeAll(ledger.query(accounting -> transfers(accounting, payment)));
        return ledger.recordExternalPayment(
                payment.sentMillis(), payment.transaction(), ledger.query(accounting -> outputs(accounting, payment)));
    }

    private List<TransferRecord> transfers(Accounting accounting, SheetBooking.Payment payment) {
        Map<String, Map<String, Long>> byAccount = new LinkedHashMap<>();
        for (Debit debit : payment.debits()) {
            if (!debit.account().equals(debit.payee())) {
                Map<String, Long> amounts = byAccount.computeIfAbsent(debit.account(), name -> new LinkedHashMap<>());
                long taken = amounts.values().stream().reduce(0L, Math::addExact);
                amounts.put(debit.payee(), Math.min(debit.debited(), payable(accounting, debit.account()) - taken));
            }
        }
        String ticker = ledger.network().rules().ticker();
        List<TransferRecord> transfers = new ArrayList<>();
        byAccount.forEach((name, amounts) -> {
            RegisteredAccount account =
                    Objects.requireNonNull(accounting.customers().find(name));
            transfers.add(TransferRecord.of(now(), name, account.version(), amounts)
                    .underSplit(SplitTotals.idAt(account, ticker, payment.sentMillis()))
                    .asCharge(payment.txid(), payment.sentMillis()));
        });
        return transfers;
    }

    /** The approval has credited enough. Only a correction since then can have left less, and the pool bears that. */
    private static List<Output> outputs(Accounting accounting, SheetBooking.Payment payment) {
        Map<String, Debit> byPayee = new LinkedHashMap<>();
        payment.debits()
                .forEach(debit -> byPayee.merge(
                        debit.payee(),
                        debit,
                        (a, b) -> new Debit(a.payee(), a.payee(), a.debited() + b.debited(), a.sent() + b.sent())));
        return byPayee.values().stream()
                .map(debit -> new Output(
                        accounting.accounts().find(debit.payee()),
                        Math.min(debit.debited(), payable(accounting, debit.payee())),
                        debit.sent()))
                .toList();
    }

    private static long payable(Accounting accounting, String name) {
        int account = accounting.ledger().owner(accounting.accounts().find(name));
        return accounting.ledger().balance(account, Bucket.PAYABLE);
    }

    private void writeAll(List<? extends RecordView> records) {
        for (int start = 0; start < records.size(); start += PaymentLedger.GROUP_SIZE) {
            List<CompletableFuture<Long>> group =
                    records.subList(start, Math.min(start + PaymentLedger.GROUP_SIZE, records.size())).stream()
                            .map(ledger::append)
                            .toList();
            if (!group.stream().allMatch(write -> ledger.await(write) == WriteResult.DURABLE)) {
                throw new JournalException("the journal did not store a transfer of the approved reconciliation sheet;"
                        + " check the journal's health, and repeat the approval");
            }
        }
    }

    private long now() {
        return ledger.clock().epochMillis();
    }
}
