package io.otedama.history;

import io.otedama.accounting.Accounting;
import io.otedama.ledger.AccountTable;
import io.otedama.spi.CorrectionRecord;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import io.otedama.spi.StoredTransfer;
import io.otedama.spi.TransferRecord;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Finds the amounts that a record moved between named accounts and their payout addresses. */
public final class TransferRows {
    private TransferRows() {}

    /** Returns the rows of the record that the ledger has just applied. */
    public static List<StoredTransfer> of(RecordView record, Accounting accounting) {
        if (accounting.isRefused(record.sequence())) {
            return List.of();
        }
        if (record.type() == RecordType.TRANSFER) {
            TransferRecord transfer = (TransferRecord) new TransferRecord().wrap(record);
            return rows(record, transfer.account(), transfer.amounts(), accounting);
        }
        if (record.type() == RecordType.CORRECTION) {
            CorrectionRecord correction = (CorrectionRecord) new CorrectionRecord().wrap(record);
            if (mayReturnTransfer(correction, accounting)) {
                return rows(record, correction.to(), Map.of(correction.from(), -correction.amount()), accounting);
            }
        }
        return List.of();
    }

    private static boolean mayReturnTransfer(CorrectionRecord correction, Accounting accounting) {
        return accounting.customers().isRegisteredName(correction.to())
                && !accounting.customers().isRegisteredName(correction.from())
                && !AccountTable.isOwn(correction.from());
    }

    private static List<StoredTransfer> rows(
            RecordView record, String account, Map<String, Long> amounts, Accounting accounting) {
        AccountTable accounts = accounting.accounts();
        Map<String, Long> byOwner = new TreeMap<>();
        amounts.forEach((address, amount) -> {
            if (amount != 0) {
                byOwner.merge(accounts.name(accounting.ledger().owner(accounts.find(address))), amount, Math::addExact);
            }
        });
        long lastPayment = accounting.payments().lastId();
        return byOwner.entrySet().stream()
                .map(part ->
                        new StoredTransfer(record.sequence(), account, part.getKey(), part.getValue(), lastPayment))
                .toList();
    }
}
