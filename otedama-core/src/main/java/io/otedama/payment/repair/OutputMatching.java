package io.otedama.payment.repair;

import io.otedama.accounting.MinerScripts;
import io.otedama.recovery.frozen.payment.StatedCharge;
import io.otedama.spi.PaymentOutput;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Matches the amounts that are booked for one transaction with its outputs. An address takes its own outputs. A name takes
 * those of its payout addresses. It may have been paid elsewhere or have changed its addresses since, so it also takes
 * others if they make up just what it lacks. Not thread-safe.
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
            take(row, script, Long.MAX_VALUE);
        }
        return row;
    }

    boolean hasNames() {
        return !names.isEmpty();
    }

    /**
     * What is known about the outputs that names may have received.
     *
     * @param sent the outputs that have left the wallet. If it reports none, it cannot contradict the bookings
     * @param isFree selects those that a name may take without listing their address
     * @param tolerance the base units by which such outputs may fall short of a booking and still count as its payment
     * @param charges the operator's statements of whose money an address received
     */
    record Evidence(
            List<PaymentOutput> sent, Predicate<PaymentOutput> isFree, long tolerance, List<StatedCharge> charges) {}

    /** Returns the addresses whose outputs only the operator can attribute; empty unless a name is short. */
    List<String> matchNames(Evidence evidence, MinerScripts miners) {
        if (evidence.sent.isEmpty()) {
            names.forEach(row -> row.paid = row.booked);
        }
        Map<String, List<StatedCharge>> charges =
                evidence.charges.stream().collect(Collectors.groupingBy(charge -> miners.canonical(charge.address())));
        Map<Integer, List<Row>> byAccount = names.stream().collect(Collectors.groupingBy(Row::account));
        List<PaymentOutput> doubtful = new ArrayList<>();
        // A shared or charged address comes last, so that it covers only what each account's own addresses leave.
        Comparator<PaymentOutput> order = Comparator.comparing(
                        (PaymentOutput output) -> charges.containsKey(miners.address(output)))
                .thenComparingInt(output -> miners.listing(output).size());
        for (PaymentOutput output : evidence.sent.stream().sorted(order).toList()) {
            charges.getOrDefault(miners.address(output), List.of()).stream()
                    .sorted(Comparator.comparing(charge -> charge.amount() == null))
                    .forEach(charge ->
                            apply(charge, output, byAccount.get(miners.named().get(charge.account()))));
            List<Row> claimants = miners.listing(output).stream()
                    .flatMap(account -> byAccount.getOrDefault(account, List.of()).stream())
                    .filter(row -> row.shortfall() > 0)
                    .toList();
            if (claimants.size() > 1 && left(output) > 0 && left(output) < shortfall(claimants)) {
                doubtful.add(output);
            }
            claimants.forEach(row -> take(row, output.script(), Long.MAX_VALUE));
        }
        List<PaymentOutput> free =
                evidence.sent.stream().filter(evidence.isFree).toList();
        matchByAmount(free, evidence.tolerance);
        if (!charges.containsKey(StatedCharge.OTHERS)) {
            free.stream().filter(output -> left(output) >= output.amount()).forEach(doubtful::add);
        }
        return shortfall(names) == 0
                ? List.of()
                : doubtful.stream().map(miners::address).distinct().toList();
    }

    /** @param rows those of the charged account; null if it has none */
    private void apply(StatedCharge charge, PaymentOutput output, @Nullable List<Row> rows) {
        long limit = Objects.requireNonNullElse(charge.amount(), Long.MAX_VALUE);
        if (charge.account().equals(StatedCharge.POOL)) {
            remaining.put(ByteBuffer.wrap(output.script()), Math.max(0, left(output) - limit));
        } else if (rows != null) {
            take(rows.get(0), output.script(), limit);
        }
    }

    /** Only its amount can show that an output to another address paid a name, and was not a withdrawal. */
    private void matchByAmount(List<PaymentOutput> free, long tolerance) {
        for (Row row : names.stream().filter(name -> name.shortfall() > 0).toList()) {
            free.stream()
                    .filter(output -> fits(left(output), row.shortfall(), tolerance))
                    .max(Comparator.comparingLong(this::left))
                    .ifPresent(output -> take(row, output.script(), Long.MAX_VALUE));
        }
        if (fits(free.stream().mapToLong(this::left).sum(), shortfall(names), tolerance)) {
            free.forEach(output -> names.forEach(row -> take(row, output.script(), Long.MAX_VALUE)));
        }
    }

    private static boolean fits(long amount, long shortfall, long tolerance) {
        return amount > 0 && amount <= shortfall && shortfall - amount <= tolerance;
    }

    private static long shortfall(List<Row> rows) {
        return rows.stream().mapToLong(Row::shortfall).sum();
    }

    private long left(PaymentOutput output) {
        return remaining.getOrDefault(ByteBuffer.wrap(output.script()), 0L);
    }

    private void take(Row row, byte[] script, long limit) {
        ByteBuffer key = ByteBuffer.wrap(script);
        long amount = Math.min(Math.min(row.shortfall(), limit), remaining.getOrDefault(key, 0L));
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
