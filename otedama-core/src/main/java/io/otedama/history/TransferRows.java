package io.otedama.history;

import io.otedama.accounting.Accounting;
import io.otedama.ledger.AccountTable;
import io.otedama.spi.CorrectionRecord;
import io.otedama.spi.EntryKind;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import io.otedama.spi.StoredEntry;
import io.otedama.spi.StoredTransfer;
import io.otedama.spi.TransferRecord;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Finds the amounts that a record moved between a named account and its payout addresses. */
public final class TransferRows {
    private TransferRows() {}

    /**
     * Returns the rows of the record that the ledger has just applied.
     *
     * @param entries the statement entries of that record
     */
    public static List<StoredTransfer> of(RecordView record, Accounting accounting, List<StoredEntry> entries) {
        if (accounting.isRefused(record.sequence())) {
            return List.of();
        }
        long lastPayment = accounting.payments().lastId();
        if (record.type() == RecordType.TRANSFER) {
            TransferRecord transfer = TransferRecord.of(record);
            Map<String, Long> amounts = new TreeMap<>();
            transfer.amounts().forEach((to, amount) -> amounts.merge(owner(to, accounting), amount, Math::addExact));
            return amounts.entrySet().stream()
                    .filter(part -> part.getValue() > 0)
                    .map(part -> new StoredTransfer(
                            record.sequence(),
                            transfer.account(),
                            part.getKey(),
                            part.getValue(),
                            offset(part.getKey(), entries),
                            lastPayment))
                    .toList();
        }
        if (record.type() == RecordType.CORRECTION) {
            CorrectionRecord correction = CorrectionRecord.of(record);
            if (correction.isReturn()) {
                String address = owner(correction.from(), accounting);
                return List.of(new StoredTransfer(
                        record.sequence(), correction.to(), address, -correction.amount(), 0, lastPayment));
            }
        }
        return List.of();
    }

    /** The only correction that a transfer causes is an offset against an overpayment. */
    private static long offset(String address, List<StoredEntry> entries) {
        return -entries.stream()
                .filter(entry -> entry.event().kind() == EntryKind.CORRECTION)
                .mapToLong(entry -> entry.amounts().getOrDefault(address, 0L))
                .sum();
    }

    private static String owner(String address, Accounting accounting) {
        AccountTable accounts = accounting.accounts();
        return accounts.name(accounting.ledger().owner(accounts.find(address)));
    }
}
