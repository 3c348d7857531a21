package io.otedama.payment;

import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.spi.PaymentIntentRecord.Output;
import io.otedama.spi.PaymentOutput;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Determines how much of each booked amount one transaction has really paid. An address takes its own outputs. A name
 * takes those of its payout addresses, and then any that are left, because its addresses may have changed since.
 */
final class OutputMatching {
    private final Map<ByteBuffer, Long> remaining;
    private final List<Row> rows = new ArrayList<>();

    private static final class Row {
        private final long paymentId;
        private final Output booked;
        private long paid;

        Row(long paymentId, Output booked) {
            this.paymentId = paymentId;
            this.booked = booked;
        }
    }

    /**
     * @param payments all payments of the transaction. The pool's own take their outputs first
     * @param paid base units by output script
     * @param sent supplies the outputs that have left the wallet
     */
    OutputMatching(
            PaymentLedger ledger,
            List<Payment> payments,
            Map<ByteBuffer, Long> paid,
            Supplier<List<PaymentOutput>> sent) {
        this.remaining = new HashMap<>(paid);
        List<Row> names = new ArrayList<>();
        for (Payment payment : payments.stream()
                .sorted(Comparator.comparing(Payment::isByHand))
                .toList()) {
            List<byte[]> scripts = ledger.scripts(payment);
            for (int i = 0; i < scripts.size(); i++) {
                Row row = new Row(payment.id(), payment.outputs().get(i));
                rows.add(row);
                if (scripts.get(i).length == 0) {
                    names.add(row);
                } else {
                    take(row, scripts.get(i));
                }
            }
        }
        if (!names.isEmpty()) {
            matchNames(names, sent.get(), ledger.minerScripts());
        }
    }

    private void matchNames(List<Row> names, List<PaymentOutput> sent, MinerScripts miners) {
        if (sent.isEmpty()) { // This wallet cannot tell payees from change, so it cannot contradict the ledger.
            names.forEach(row -> row.paid = row.booked.sent());
            return;
        }
        Map<Integer, List<Row>> byAccount = names.stream().collect(Collectors.groupingBy(row -> row.booked.account()));
        // A shared address comes last, so that it covers only what each account's own addresses leave.
        List<PaymentOutput> ownAddressesFirst = sent.stream()
                .sorted(Comparator.comparingInt(output -> miners.listing(output).size()))
                .toList();
        for (PaymentOutput output : ownAddressesFirst) {
            miners.listing(output).stream()
                    .flatMap(account -> byAccount.getOrDefault(account, List.of()).stream())
                    .forEach(row -> take(row, output.script()));
        }
        names.stream()
                .filter(row -> row.paid < row.booked.sent())
                .forEach(row -> sent.forEach(output -> take(row, output.script())));
    }

    private void take(Row row, byte[] script) {
        ByteBuffer key = ByteBuffer.wrap(script);
        long amount = Math.min(row.booked.sent() - row.paid, remaining.getOrDefault(key, 0L));
        remaining.merge(key, -amount, Math::addExact);
        row.paid += amount;
    }

    /** Returns a payment's outputs, reduced to what was paid. */
    List<Output> paidOutputs(Payment payment) {
        return rows.stream()
                .filter(row -> row.paymentId == payment.id() && row.paid > 0)
                .map(row -> new Output(row.booked.account(), row.paid, row.paid))
                .toList();
    }
}
