package io.otedama.payment;

import io.otedama.spi.PaymentOutput;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Matches the amounts that are booked for one transaction with its outputs. An address takes its own outputs. A name takes
 * those of its payout addresses and then others, because it may have been paid elsewhere or have changed its addresses
 * since. Not thread-safe.
 */
final class OutputMatching {
    private final Map<ByteBuffer, Long> remaining;
    private final List<Row> names = new ArrayList<>();

    /** One booked amount, and the part of it that outputs cover. */
    static final class Row {
        private final int account;
        private final long booked;
        private long paid;

        private Row(int account, long booked) {
            this.account = account;
            this.booked = booked;
        }

        int account() {
            return account;
        }

        long paid() {
            return paid;
        }

        private long shortfall() {
            return booked - paid;
        }
    }

    /** @param paid base units by output script */
    OutputMatching(Map<ByteBuffer, Long> paid) {
        this.remaining = new LinkedHashMap<>(paid);
    }

    static Map<ByteBuffer, Long> byScript(List<PaymentOutput> outputs) {
        Map<ByteBuffer, Long> paid = new LinkedHashMap<>();
        outputs.forEach(output -> paid.merge(ByteBuffer.wrap(output.script()), output.amount(), Math::addExact));
        return paid;
    }

    /**
     * Adds a booked amount. An address is matched at once, and a name by {@link #matchNames}.
     *
     * @param script empty for a name
     */
    Row add(int account, byte[] script, long booked) {
        Row row = new Row(account, booked);
        if (script.length == 0) {
            names.add(row);
        } else {
            take(row, script);
        }
        return row;
    }

    boolean hasNames() {
        return !names.isEmpty();
    }

    /**
     * @param sent the outputs that have left the wallet. If it reports none, it cannot contradict the bookings
     * @param isFree selects those that a name may take without listing their address
     */
    void matchNames(List<PaymentOutput> sent, MinerScripts miners, Predicate<PaymentOutput> isFree) {
        if (sent.isEmpty()) {
            names.forEach(row -> row.paid = row.booked);
        }
        matchListed(sent, miners);
        List<PaymentOutput> free = sent.stream().filter(isFree).toList();
        List<Row> paidElsewhere = names.stream().filter(row -> row.paid == 0).toList();
        free.forEach(this::matchWhole);
        paidElsewhere.forEach(row -> free.forEach(output -> take(row, output.script())));
    }

    /** A shared address comes last, so that it covers only what each account's own addresses leave. */
    private void matchListed(List<PaymentOutput> sent, MinerScripts miners) {
        Map<Integer, List<Row>> byAccount = names.stream().collect(Collectors.groupingBy(Row::account));
        List<PaymentOutput> ownAddressesFirst = sent.stream()
                .sorted(Comparator.comparingInt(output -> miners.listing(output).size()))
                .toList();
        for (PaymentOutput output : ownAddressesFirst) {
            miners.listing(output).stream()
                    .flatMap(account -> byAccount.getOrDefault(account, List.of()).stream())
                    .forEach(row -> take(row, output.script()));
        }
    }

    /** An output that exceeds what is missing is something else, such as a withdrawal. */
    private void matchWhole(PaymentOutput output) {
        long amount = remaining.getOrDefault(ByteBuffer.wrap(output.script()), 0L);
        if (amount > 0 && amount <= names.stream().mapToLong(Row::shortfall).sum()) {
            names.forEach(row -> take(row, output.script()));
        }
    }

    private void take(Row row, byte[] script) {
        ByteBuffer key = ByteBuffer.wrap(script);
        long amount = Math.min(row.shortfall(), remaining.getOrDefault(key, 0L));
        remaining.merge(key, -amount, Math::addExact);
        row.paid += amount;
    }

    /** Returns the outputs, reduced to what no booked amount accounts for. */
    List<PaymentOutput> unmatched() {
        List<PaymentOutput> outputs = new ArrayList<>();
        remaining.forEach((key, amount) -> {
            if (amount > 0) {
                byte[] script = new byte[key.remaining()];
                key.get(0, script);
                outputs.add(new PaymentOutput(script, amount));
            }
        });
        return outputs;
    }
}
