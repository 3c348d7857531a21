package io.otedama.offline;

import io.otedama.accounting.Accounting;
import io.otedama.chain.Hash256;
import io.otedama.history.TransferRows;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.spi.PaymentIntentRecord;
import io.otedama.spi.PaymentStatusRecord;
import io.otedama.spi.RecordView;
import io.otedama.spi.StoredTransfer;
import io.otedama.spi.TransferLinks.Link;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/** Follows one named account's transfers to the payments that pay them, during a replay. Not thread-safe. */
final class ReplayedTransfers {
    private final String account;
    private final List<StoredTransfer> transfers = new ArrayList<>();

    /** The payments to each address that the account has used, except cancelled ones. */
    private final Map<String, NavigableSet<Long>> paymentsByAddress = new HashMap<>();

    private final Map<Long, Hash256> txids = new HashMap<>();
    private final Set<Long> openPayments = new HashSet<>();

    ReplayedTransfers(String account) {
        this.account = account;
    }

    void afterRecord(Accounting accounting, RecordView record) {
        switch (record.type()) {
            case TRANSFER, CORRECTION -> TransferRows.of(record, accounting).forEach(this::add);
            case PAYMENT_INTENT -> onIntent((PaymentIntentRecord) new PaymentIntentRecord().wrap(record), accounting);
            case PAYMENT_STATUS -> onStatus((PaymentStatusRecord) new PaymentStatusRecord().wrap(record), accounting);
            default -> {}
        }
    }

    private void add(StoredTransfer transfer) {
        if (transfer.account().equals(account)) {
            transfers.add(transfer);
            paymentsByAddress.putIfAbsent(transfer.address(), new TreeSet<>());
        }
    }

    private void onIntent(PaymentIntentRecord intent, Accounting accounting) {
        Payment payment = accounting.payments().find(intent.paymentId());
        if (payment == null || accounting.isRefused(intent.sequence())) {
            return;
        }
        for (PaymentIntentRecord.Output output : payment.outputs()) {
            String payee = accounting.accounts().name(accounting.ledger().owner(output.account()));
            NavigableSet<Long> payments = paymentsByAddress.get(payee);
            if (payments != null) {
                payments.add(payment.id());
                txids.put(payment.id(), intent.txid());
                openPayments.add(payment.id());
            }
        }
    }

    private void onStatus(PaymentStatusRecord status, Accounting accounting) {
        long id = status.paymentId();
        boolean isOpen = accounting.payments().find(id) != null;
        boolean wasOpen = openPayments.remove(id);
        if (!txids.containsKey(id) || !(isOpen || wasOpen)) {
            return; // The ledger ignores the status of a payment that has ended.
        }
        txids.put(id, status.txid());
        if (isOpen) {
            openPayments.add(id);
        } else if (status.status() == PaymentStatusRecord.Status.CANCELLED) {
            paymentsByAddress.values().forEach(payments -> payments.remove(id));
        }
    }

    List<Link> links() {
        return transfers.stream().map(this::link).toList();
    }

    private Link link(StoredTransfer transfer) {
        Long id = Objects.requireNonNull(paymentsByAddress.get(transfer.address()))
                .higher(transfer.afterPayment());
        return id == null ? new Link(transfer, 0, "") : new Link(transfer, id, String.valueOf(txids.get(id)));
    }
}
