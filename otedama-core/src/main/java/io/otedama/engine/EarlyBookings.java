package io.otedama.engine;

import io.otedama.chain.Hash256;
import io.otedama.coin.BackupGap;
import io.otedama.spi.FundsRecord;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import io.otedama.spi.OverpaymentRecord;
import io.otedama.spi.PaymentIntentRecord;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Finds the overpayments that {@code payout book} has journaled in a restored copy before its first start. In the format of an
 * older release, nothing else shows that this procedure has the restore.
 */
final class EarlyBookings {
    private EarlyBookings() {}

    /** Returns the records that the booking would have written in the current format. */
    static List<FundsRecord> unreported(JournalSource journal, long backupEnd, long nowMillis) {
        Map<Hash256, Long> excess = new LinkedHashMap<>();
        Map<Hash256, Long> paid = new HashMap<>();
        try (JournalCursor cursor = journal.readWithoutShares(Math.max(backupEnd + 1, journal.firstSequence()))) {
            while (cursor.next()) {
                RecordView record = cursor.record();
                if (record.type() == RecordType.OVERPAYMENT) {
                    OverpaymentRecord overpayment = OverpaymentRecord.of(record);
                    long amount = overpayment.amounts().values().stream().reduce(0L, Math::addExact);
                    if (amount > 0 && !overpayment.isCoinbase()) {
                        excess.put(overpayment.txid(), amount);
                    }
                } else if (record.type() == RecordType.PAYMENT_INTENT) {
                    PaymentIntentRecord payment = PaymentIntentRecord.of(record);
                    paid.put(payment.txid(), sentBy(payment));
                }
            }
        }
        long sinceMillis = BackupGap.timeOf(journal, backupEnd);
        return excess.entrySet().stream()
                .map(booked -> FundsRecord.lostPayment(
                        nowMillis,
                        booked.getKey(),
                        sinceMillis,
                        paid.getOrDefault(booked.getKey(), 0L),
                        booked.getValue()))
                .toList();
    }

    private static long sentBy(PaymentIntentRecord payment) {
        return IntStream.range(0, payment.outputs())
                .mapToLong(i -> payment.output(i).sent())
                .sum();
    }
}
