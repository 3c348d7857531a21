package io.otedama.recovery.frozen.accounting;

import io.otedama.internal.Apportionment;
import io.otedama.ledger.Ledger;
import io.otedama.spi.OverpaymentRecord.Timing;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Computes the {@linkplain Overpayments offsets} for some new credits, oldest payment first. Only {@link #record} changes the
 * overpayments, and nothing changes the ledger. Amounts are in base units. Not thread-safe.
 */
final class OffsetPlan {
    private static final int NO_PAYEE = -1;

    /**
     * An amount to take from an account's new credit.
     *
     * @param payee the account whose excess it covers, or {@link #NO_PAYEE}
     */
    private record Offset(Overpayment overpayment, int account, long amount, int payee) {}

    /** An amount that moves from an account to {@code pool:fee}. */
    record Posting(int account, long amount) {}

    private final Ledger ledger;
    private final List<Overpayment> overpayments;

    /** What is left of each credit, by the account that owns it. */
    private final Map<Integer, Long> credits;

    private final Map<Overpayment, Long> planned = new LinkedHashMap<>();
    private final List<Offset> offsets = new ArrayList<>();
    private final List<Offset> covers = new ArrayList<>();
    private final List<Offset> reductions = new ArrayList<>();

    /** @param overpayments those that may have paid these credits, oldest first */
    OffsetPlan(Ledger ledger, List<Overpayment> overpayments, Map<Integer, Long> credits) {
        this.ledger = ledger;
        this.overpayments = overpayments;
        this.credits = byOwner(credits);
    }

    private Map<Integer, Long> byOwner(Map<Integer, Long> amounts) {
        Map<Integer, Long> merged = new TreeMap<>();
        amounts.forEach((account, amount) -> merged.merge(ledger.owner(account), amount, Math::addExact));
        return merged;
    }

    /**
     * @param isCapped whether to stop at what is still {@linkplain Overpayment#recoverable recoverable}. A correction is not
     *     capped, because its payee would get it twice even if other payees' credits have covered the pool's loss
     */
    OffsetPlan offsetOwnExcess(boolean isCapped) {
        for (Overpayment overpayment : overpayments) {
            long recoverable = overpayment.recoverable();
            overpayment.excess().forEach((account, excess) -> {
                long limit = isCapped ? Math.min(excess, recoverable - planned(overpayment)) : excess;
                add(offsets, new Offset(overpayment, account, Math.min(limit, credit(account)), account));
            });
        }
        return this;
    }

    /** Offsets what is left of one account's credit against the excess of other payees. */
    OffsetPlan offsetExcessOf(IntPredicate payees, int account) {
        for (Overpayment overpayment : overpayments) {
            overpayment.excess().forEach((payee, excess) -> {
                if (credit(account) > 0 && payees.test(payee)) {
                    add(offsets, new Offset(overpayment, account, Math.min(excess, credit(account)), payee));
                }
            });
        }
        return this;
    }

    /** Offsets what is left of all credits, in proportion, against anybody's excess, as the older rules do. */
    OffsetPlan offsetProRata(Predicate<Timing> payments) {
        return takeProRata(offsets, payments, account -> true);
    }

    /** Covers anybody's excess with what is left of the payees' credits, in proportion. */
    OffsetPlan cover(Predicate<Timing> payments, IntPredicate payees) {
        return takeProRata(covers, payments, payees);
    }

    private OffsetPlan takeProRata(List<Offset> list, Predicate<Timing> payments, IntPredicate accounts) {
        for (Overpayment overpayment : selected(payments)) {
            Map<Integer, Long> available = new TreeMap<>(credits);
            available.keySet().removeIf(account -> !accounts.test(account));
            divide(overpayment.recoverable() - planned(overpayment), available)
                    .forEach((account, part) -> add(list, new Offset(overpayment, account, part, NO_PAYEE)));
        }
        return this;
    }

    /**
     * Takes what the pool would otherwise bear from the credits of miners whom the payments did not pay, in proportion.
     *
     * @param kept how much of its credit each account keeps in any case
     */
    OffsetPlan reduce(Predicate<Timing> payments, Map<Integer, Long> kept) {
        Map<Integer, Long> floors = byOwner(kept);
        for (Overpayment overpayment : selected(payments)) {
            Map<Integer, Long> available = new TreeMap<>(credits);
            available.replaceAll((account, credit) -> Math.max(0, credit - floors.getOrDefault(account, 0L)));
            divide(overpayment.outstanding() - planned(overpayment), available)
                    .forEach((account, part) -> add(reductions, new Offset(overpayment, account, part, NO_PAYEE)));
        }
        return this;
    }

    private List<Overpayment> selected(Predicate<Timing> payments) {
        return overpayments.stream()
                .filter(overpayment -> payments.test(overpayment.timing()))
                .toList();
    }

    /** Divides as much of an amount as the limits allow, in proportion to them. An amount below 1 has no parts. */
    static Map<Integer, Long> divide(long amount, Map<Integer, Long> limits) {
        if (amount <= 0) {
            return Map.of();
        }
        long[] weights = limits.values().stream().mapToLong(Long::longValue).toArray();
        long total = Math.min(amount, LongStream.of(weights).sum());
        Map<Integer, Long> parts = new TreeMap<>();
        if (total > 0) {
            long[] divided = Apportionment.divide(total, weights);
            int position = 0;
            for (int account : limits.keySet()) {
                parts.put(account, divided[position++]);
            }
        }
        return parts;
    }

    private long credit(int account) {
        return credits.getOrDefault(ledger.owner(account), 0L);
    }

    private long planned(Overpayment overpayment) {
        return planned.getOrDefault(overpayment, 0L);
    }

    private void add(List<Offset> list, Offset offset) {
        if (offset.amount > 0) {
            list.add(offset);
            credits.merge(ledger.owner(offset.account), -offset.amount, Math::addExact);
            planned.merge(offset.overpayment, offset.amount, Math::addExact);
        }
    }

    /** Returns how much is taken from the credits in all. */
    long total() {
        return planned.values().stream().reduce(0L, Math::addExact);
    }

    Map<Integer, Long> amountsByAccount() {
        Map<Integer, Long> amounts = new TreeMap<>();
        Stream.of(offsets, covers, reductions)
                .flatMap(Collection::stream)
                .forEach(offset -> amounts.merge(offset.account, offset.amount, Math::addExact));
        return amounts;
    }

    /** Returns how much is taken from the credits for each overpayment, leaving out those for which nothing is. */
    Map<Overpayment, Long> amountsByOverpayment() {
        return planned;
    }

    /** Returns the overpayments for which the credit of an unpaid miner is reduced. */
    Stream<Overpayment> withReductions() {
        return reductions.stream().map(Offset::overpayment).distinct();
    }

    /** Returns the {@linkplain Overpayment#refund refunds} that would follow, by the account that receives them. */
    Map<Integer, Long> refunds() {
        Map<Integer, Long> refunds = new TreeMap<>();
        planned.forEach((overpayment, amount) -> divide(overpayment.refundOf(amount), overpayment.reductions())
                .forEach((account, refund) -> refunds.merge(ledger.owner(account), refund, Math::addExact)));
        return refunds;
    }

    /** Notes the offsets in their overpayments, and returns the postings to make. */
    List<Posting> record() {
        List<Posting> postings = new ArrayList<>();
        for (Offset offset : offsets) {
            offset.overpayment.onRecovered(offset.account, offset.amount, offset.payee);
            postings.add(new Posting(offset.account, offset.amount));
        }
        for (Offset cover : covers) {
            cover.overpayment.onCovered(cover.account, cover.amount);
            postings.add(new Posting(cover.account, cover.amount));
        }
        for (Offset reduction : reductions) {
            reduction.overpayment.onReduced(reduction.account, reduction.amount);
            postings.add(new Posting(reduction.account, reduction.amount));
        }
        return postings;
    }
}
