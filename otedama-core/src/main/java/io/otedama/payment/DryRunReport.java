package io.otedama.payment;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.RestoreState.Procedure;
import io.otedama.chain.Hash256;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.Bucket;
import io.otedama.payment.BalancePreview.Change;
import io.otedama.payment.context.LedgerCopy;
import io.otedama.spi.OverpaymentRecord;
import io.otedama.spi.PaymentIntentRecord;
import io.otedama.spi.PaymentIntentRecord.Output;
import io.otedama.spi.PaymentStatusRecord;
import io.otedama.spi.RecordView;
import io.otedama.spi.TransferRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** Describes what a {@link DryRun} has done to its copy of the ledger. For a single use. */
final class DryRunReport {
    private final LedgerCopy copy;
    private final long[] before;
    private final boolean wasDeprecatedRestore;
    private final Set<Hash256> booked = new LinkedHashSet<>();
    private final List<Long> cancelled = new ArrayList<>();
    private final List<Charge> charges = new ArrayList<>();
    private final Map<String, Long> received = new HashMap<>();
    private final Map<String, Long> excess = new HashMap<>();

    /** The excess of the next payment by account, if the booking has recorded whose it is. */
    private Map<String, Long> recordedExcess = Map.of();

    /** Remembers the balances before the command. */
    DryRunReport(LedgerCopy copy) {
        this.copy = copy;
        this.before = copy.ask(DryRunReport::payable);
        this.wasDeprecatedRestore = isDeprecatedRestore();
    }

    private boolean isDeprecatedRestore() {
        return copy.ask(accounting -> accounting.restore().procedure() == Procedure.DEPRECATED);
    }

    private static long[] payable(Accounting accounting) {
        return IntStream.range(0, accounting.accounts().size())
                .mapToLong(account -> accounting.ledger().balance(account, Bucket.PAYABLE))
                .toArray();
    }

    /** @param selected the transactions that the command was given; it may have found more */
    BalancePreview finish(List<Hash256> selected) {
        AccountTable accounts = copy.ask(Accounting::accounts);
        booked.addAll(selected);
        copy.written().forEach(record -> read(record, accounts));
        long[] after = copy.ask(DryRunReport::payable);
        List<Change> changes = IntStream.range(0, after.length)
                .filter(account -> account != AccountTable.CHAIN)
                .mapToObj(account ->
                        change(accounts.name(account), account < before.length ? before[account] : 0, after[account]))
                .filter(change -> change.before() != change.after() || change.received() > 0 || change.excess() > 0)
                .sorted(Comparator.comparing(Change::account))
                .toList();
        return new BalancePreview(
                List.copyOf(booked), cancelled, changes, charges, !wasDeprecatedRestore && isDeprecatedRestore());
    }

    private Change change(String name, long from, long to) {
        return new Change(name, from, to, received.getOrDefault(name, 0L), excess.getOrDefault(name, 0L));
    }

    private void read(RecordView record, AccountTable accounts) {
        if (record instanceof TransferRecord transfer) {
            transfer.amounts()
                    .forEach((address, amount) -> charges.add(new Charge(address, transfer.account(), amount)));
        } else if (record instanceof OverpaymentRecord overpayment) {
            recordedExcess = overpayment.amounts();
        } else if (record instanceof PaymentIntentRecord payment) {
            onPayment(payment, accounts);
        } else if (record instanceof PaymentStatusRecord status
                && status.status() == PaymentStatusRecord.Status.CANCELLED) {
            cancelled.add(status.paymentId());
        }
    }

    private void onPayment(PaymentIntentRecord payment, AccountTable accounts) {
        booked.add(payment.txid());
        boolean isExcessRecorded = recordedExcess.values().stream().anyMatch(amount -> amount > 0);
        recordedExcess.forEach((name, amount) -> excess.merge(name, amount, Math::addExact));
        recordedExcess = Map.of();
        for (int i = 0; i < payment.outputs(); i++) {
            Output output = payment.output(i);
            String name = accounts.name(output.account());
            received.merge(name, output.sent(), Math::addExact);
            if (!isExcessRecorded && output.sent() > output.debited()) {
                excess.merge(name, output.sent() - output.debited(), Math::addExact);
            }
        }
    }
}
