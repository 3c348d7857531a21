package io.otedama.offline;

import io.otedama.accounting.Accounting;
import io.otedama.history.PaymentRows;
import io.otedama.history.TransferRows;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.spi.RecordView;
import io.otedama.spi.StatementLine;
import io.otedama.spi.StoredEntry;
import io.otedama.spi.TransferLinks;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Follows one named account's transfers to the payments that pay them, during a replay. Not thread-safe. */
final class ReplayedTransfers {
    private final String account;
    private final TransferLinks links = new TransferLinks();

    /** The payments that were open before the current record. The ledger drops a payment once it has ended. */
    private final Map<Long, Payment> openPayments = new HashMap<>();

    ReplayedTransfers(String account) {
        this.account = account;
    }

    void afterRecord(Accounting accounting, RecordView record, List<StoredEntry> entries) {
        switch (record.type()) {
            case TRANSFER, CORRECTION ->
                TransferRows.of(record, accounting, entries).stream()
                        .filter(transfer -> transfer.account().equals(account))
                        .forEach(links::add);
            case PAYMENT_INTENT, PAYMENT_STATUS -> afterPaymentRecord(accounting, record);
            default -> {}
        }
    }

    private void afterPaymentRecord(Accounting accounting, RecordView record) {
        PaymentRows rows = new PaymentRows(accounting);
        rows.collect(record, openPayments::get);
        rows.rows().forEach(links::put);
        rows.cancellations().forEach(links::cancel);
        openPayments.clear();
        accounting.payments().open().forEach(payment -> openPayments.put(payment.id(), payment));
    }

    List<StatementLine> addPartsTo(List<StatementLine> lines) {
        return links.addPartsTo(lines);
    }
}
