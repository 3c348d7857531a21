package io.otedama.recovery.frozen.accounting;

import io.otedama.account.AccountDirectory;
import io.otedama.account.AddressChange;
import io.otedama.account.Payout;
import io.otedama.account.RegisteredAccount;
import io.otedama.internal.RecentMap;
import io.otedama.internal.StoredTimes;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.Ledger;
import io.otedama.ledger.PostingCause;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.spi.OverpaymentRecord;
import io.otedama.spi.OverpaymentRecord.Timing;
import io.otedama.spi.PaymentIntentRecord;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.collections.Long2LongCounterMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the ledger from crediting again what the wallet has already paid. Not thread-safe.
 *
 * <p>A payment that a restored backup lacks may have paid credits that the backup lacks too. Recording it charges that
 * excess to {@code pool:fee}. When such a credit is then made again, it is offset: the amount returns from the payee's
 * balance to {@code pool:fee}. These credits may be repeats:
 *
 * <ul>
 *   <li>a correction, unless the operator marks it as additional;
 *   <li>a share of an upstream payment that could be spent before the payment was made;
 *   <li>the reward of a block that is older than the payment and, with regional servers, was mature by then;
 *   <li>a share of a recovered reward that could be spent before the payment was made;
 *   <li>the per-share credit for a regional server's shares that are older than the payment.
 * </ul>
 *
 * <p>A booking may have attributed an excess to a named account or to its payout address, whichever of them the credit
 * was for. A correction for either is therefore offset against its own excess first, and then against the other's.
 *
 * <p>If the backup lacks some of the work behind an upstream payment or a reward, that income is now divided differently. So
 * that it is not paid out twice, the excess that the payees' own credits do not cover is taken from others:
 *
 * <ol>
 *   <li>from what is left of the payees' credits, because they have already received what they earned;
 *   <li>then from the miners whom the wallet has not paid, but never what their work in this ledger has earned. Such a
 *       <em>reduction</em> is an estimate, so it is reported, and is refunded if the payees' later credits cover their excess.
 * </ol>
 *
 * <p>The pool bears the rest.
 */
public final class Overpayments {
    /** More than a year of hourly payments; the oldest are dropped. */
    static final int MAX_PAYMENTS = 10_000;

    public static final Predicate<Timing> ANY_PAYMENT = timing -> true;

    /** How long health reports a reduction, a late offset or a doubled credit. */
    static final long REPORTED_MS = Duration.ofDays(1).toMillis();

    private final AccountTable accounts;
    private final Ledger ledger;
    private final IntSupplier maturity;
    private final BooleanSupplier sparesUnpaidMiners;
    private final StoredTimes storedTimes = new StoredTimes();
    private final Map<Long, Overpayment> byPayment = RecentMap.byAge(MAX_PAYMENTS);

    private final LateOffsets lateOffsets = new LateOffsets();
    private final DoubledCredits doubledCredits = new DoubledCredits();

    /** An overpayment that is journaled while its payment is not yet. */
    private @Nullable Overpayment announced;

    /** @param sparesUnpaidMiners false under the older rules, which take an excess from all miners' credits alike */
    public Overpayments(
            AccountTable accounts, Ledger ledger, IntSupplier maturity, BooleanSupplier sparesUnpaidMiners) {
        this.sparesUnpaidMiners = sparesUnpaidMiners;
        this.maturity = maturity;
        this.accounts = accounts;
        this.ledger = ledger;
    }

    /** Call after a start has activated its rules. The older ones keep a payee only while it has an excess. */
    public void onBoot() {
        if (sparesUnpaidMiners.getAsBoolean()) {
            byPayment.values().forEach(Overpayment::rememberPayees);
        }
    }

    public void onRecord(OverpaymentRecord record) {
        Map<Integer, Long> excess = new TreeMap<>();
        record.amounts().forEach((name, amount) -> excess.put(accounts.acquire(name), amount));
        excess.values().removeIf(amount -> amount <= 0);
        Overpayment overpayment = excess.isEmpty() ? null : new Overpayment(record.txid(), record.timing(), excess);
        if (!record.isCoinbase()) {
            announced = overpayment;
        } else if (overpayment != null
                && byPayment.values().stream()
                        .noneMatch(existing -> existing.txid().equals(record.txid()))) {
            add(-record.sequence(), overpayment); // No payment has a negative id.
        }
    }

    public void onPayment(PaymentIntentRecord payment) {
        if (announced != null && announced.txid().equals(payment.txid())) {
            add(payment.paymentId(), announced);
        }
        announced = null;
    }

    private void add(long paymentId, Overpayment overpayment) {
        if (sparesUnpaidMiners.getAsBoolean()) {
            overpayment.rememberPayees();
        }
        byPayment.put(paymentId, overpayment);
    }

    /**
     * Reverts the offsets of a cancelled payment. It paid nothing, so the credits that were offset against it are owed
     * after all.
     */
    public void onCancelled(long paymentId, long nowMillis) {
        Overpayment cancelled = byPayment.remove(paymentId);
        if (cancelled != null) {
            cancelled.recovered().forEach((account, amount) -> post(account, -amount));
            lateOffsets.onCancelled(paymentId);
            if (sparesUnpaidMiners.getAsBoolean()) {
                Set<Integer> unpaid = payeesOf(List.of(cancelled));
                unpaid.removeAll(payeesOf(byPayment.values()));
                byPayment
                        .values()
                        .forEach(other -> other.onUnpaid(account -> unpaid.contains(ledger.owner(account)), nowMillis));
            }
        }
    }

    /** Returns the accounts that any of these payments has paid beyond their balances. */
    private Set<Integer> payeesOf(Collection<Overpayment> overpayments) {
        return overpayments.stream()
                .flatMap(Overpayment::payees)
                .map(ledger::owner)
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** Returns how much of a correction in favour of this account would be offset. Changes nothing. */
    public long alreadyPaid(String name, long amount, AccountDirectory customers) {
        return alreadyPaid(name, amount, customers, ANY_PAYMENT);
    }

    public long alreadyPaid(String name, long amount, AccountDirectory customers, Predicate<Timing> mayHavePaid) {
        return ofCorrection(name, amount, customers, mayHavePaid).total();
    }

    /** Returns what {@code pool:fee} would refund after a correction in favour of this account, by account. Changes nothing. */
    public Map<Integer, Long> refundsAfter(String name, long amount, AccountDirectory customers) {
        return ofCorrection(name, amount, customers, ANY_PAYMENT).refunds();
    }

    /**
     * Offsets a correction that may repeat a lost one, and returns the amount that was offset. Call {@link #refund} after the
     * last one of a record.
     */
    public long onCorrection(String name, long amount, AccountDirectory customers, Predicate<Timing> mayHavePaid) {
        OffsetPlan plan = ofCorrection(name, amount, customers, mayHavePaid);
        offset(plan);
        return plan.total();
    }

    /** Refunds the reductions that the offsets so far have made unnecessary. Each refund is a pass over all unpaid miners. */
    public void refund() {
        byPayment
                .values()
                .forEach(overpayment -> overpayment.refund().forEach((account, amount) -> post(account, -amount)));
    }

    /** Offsets transferred money that may repeat a lost credit, and returns the amounts that were offset by payment id. */
    Map<Long, Long> onTransfer(int address, long amount) {
        OffsetPlan plan = ofCredit(address, amount, ANY_PAYMENT);
        apply(plan);
        Map<Long, Long> amounts = new TreeMap<>();
        byPayment.forEach((id, overpayment) -> {
            Long offset = plan.amountsByOverpayment().get(overpayment);
            if (offset != null) {
                amounts.put(id, offset);
            }
        });
        return amounts;
    }

    public LateOffsets lateOffsets() {
        return lateOffsets;
    }

    public DoubledCredits doubledCredits() {
        return doubledCredits;
    }

    /** Notes which of an account's offsets an additional credit may have made up for. */
    public void onAdditional(String name, long amount) {
        int account = ledger.owner(accounts.find(name));
        Map<Long, Long> offsets = new TreeMap<>(lateOffsets.of(name));
        byPayment.forEach((id, overpayment) -> {
            Long recovered = overpayment.recovered().get(account);
            if (recovered != null) {
                offsets.merge(id, recovered, Math::addExact);
            }
        });
        doubledCredits.onAdditional(name, amount, offsets);
        doubledCredits.retainPayments(byPayment.keySet());
        makeUpForReductions(account, amount);
    }

    /** Keeps a reduction that the operator has credited again from being refunded too. */
    private void makeUpForReductions(int owner, long amount) {
        int[] owned = ledger.withMerged(owner).toArray();
        long left = amount;
        for (Overpayment overpayment : byPayment.values()) {
            for (int account : owned) {
                left -= overpayment.makeUp(account, left);
            }
        }
    }

    boolean isEmpty() {
        return byPayment.isEmpty();
    }

    /** Visits the excess of each payment that could still be offset, by account. Changes nothing. */
    public void forEachExcess(BiConsumer<Timing, Map<Integer, Long>> visitor) {
        byPayment.values().stream()
                .filter(overpayment -> overpayment.recoverable() > 0)
                .forEach(overpayment ->
                        visitor.accept(overpayment.timing(), Collections.unmodifiableMap(overpayment.excess())));
    }

    public boolean hasAny(Predicate<Timing> mayHavePaid) {
        return !matching(mayHavePaid).isEmpty();
    }

    /** Selects the payments that may have paid for shares that were mined on the block at this height. */
    public static Predicate<Timing> mayHavePaidShares(int height) {
        return timing -> height <= timing.newestPaidBlock();
    }

    /** Selects the payments that may have paid the reward of the block at this height. */
    public Predicate<Timing> mayHavePaidReward(int height) {
        return timing -> height <= timing.newestPaidReward(maturity.getAsInt());
    }

    /**
     * Selects the payments that may have paid a recovered reward, which the wallet could spend from this height. A payment
     * that was booked before it confirmed may have no chain height, but has the height of the newest block that it may have paid for.
     */
    public static Predicate<Timing> mayHaveSpent(int spendableHeight) {
        return timing -> spendableHeight <= Math.max(timing.chainHeight(), timing.newestPaidBlock());
    }

    private OffsetPlan ofCredit(int account, long amount, Predicate<Timing> mayHavePaid) {
        return plan(Map.of(account, amount), mayHavePaid).offsetOwnExcess(false);
    }

    private OffsetPlan ofCorrection(
            String name, long amount, AccountDirectory customers, Predicate<Timing> mayHavePaid) {
        int account = accounts.find(name);
        if (account < 0) { // An address that the ledger does not know is in no payment.
            return new OffsetPlan(ledger, List.of(), Map.of());
        }
        Predicate<String> isLinked = linkedTo(name, customers);
        return ofCredit(account, amount, mayHavePaid)
                .offsetExcessOf(payee -> isLinked.test(accounts.name(payee)), account);
    }

    /** Selects the payout addresses of a named account, or the named accounts that pay to an address. */
    private static Predicate<String> linkedTo(String name, AccountDirectory customers) {
        return customers.isRegisteredName(name)
                ? payoutAddresses(name, customers)::contains
                : payee -> payoutAddresses(payee, customers).contains(name);
    }

    /** Returns the current and the last replaced addresses of every coin. A ledger knows only those of its own. */
    private static Set<String> payoutAddresses(String name, AccountDirectory customers) {
        RegisteredAccount account = customers.find(name);
        if (account == null) {
            return Set.of();
        }
        return Stream.concat(
                        account.settings().payouts().values().stream().map(Payout::payTo),
                        account.addressChanges().values().stream().map(AddressChange::previous))
                .flatMap(List::stream)
                .map(Payout.Part::address)
                .collect(Collectors.toSet());
    }

    /** Runs the postings of a block's reward, and offsets those that a recorded payment may have paid. */
    public void creditBlock(int height, Runnable postings) {
        credit(mayHavePaidReward(height), postings);
    }

    /** Runs postings, and offsets them against the selected payments. */
    public void credit(Predicate<Timing> mayHavePaid, Runnable postings) {
        Map<Integer, Long> credits = new HashMap<>();
        matching(mayHavePaid).stream()
                .flatMap(overpayment -> overpayment.excess().keySet().stream())
                .map(ledger::owner)
                .forEach(account -> credits.put(account, ledger.balance(account, Bucket.PAYABLE)));
        postings.run();
        credits.replaceAll((account, before) -> Math.max(0, ledger.balance(account, Bucket.PAYABLE) - before));
        apply(plan(credits, mayHavePaid).offsetOwnExcess(true));
    }

    /**
     * The credits from one upstream payment.
     *
     * @param earned how much of each credit the work in this ledger has earned, whatever work a restore has lost
     * @param spendableHeight the chain height from which the wallet could spend it
     * @param workEndMillis the end of the time that it pays for; {@link Long#MAX_VALUE} if the operator chose the days,
     *     because other days may have been chosen before the restore
     */
    public record ReceiptCredits(
            Map<Integer, Long> amounts, Map<Integer, Long> earned, int spendableHeight, long workEndMillis) {}

    /** Returns how much of each credit would be offset, by account. Changes nothing. */
    public Map<Integer, Long> alreadyPaid(ReceiptCredits credits) {
        return ofReceipt(credits).amountsByAccount();
    }

    public void onReceipt(ReceiptCredits credits, long nowMillis) {
        applyAt(ofReceipt(credits), nowMillis);
    }

    private OffsetPlan ofReceipt(ReceiptCredits credits) {
        return ofDivision(
                credits.amounts,
                matching(timing -> credits.spendableHeight <= timing.chainHeight()),
                timing -> credits.workEndMillis > timing.completeUntilMillis(),
                credits.earned);
    }

    /** @param mayDiffer selects the payments that may have paid another division of the same income */
    private OffsetPlan ofDivision(
            Map<Integer, Long> credits,
            List<Overpayment> mayHavePaid,
            Predicate<Timing> mayDiffer,
            Map<Integer, Long> earned) {
        OffsetPlan plan = new OffsetPlan(ledger, mayHavePaid, credits).offsetOwnExcess(true);
        return sparesUnpaidMiners.getAsBoolean()
                ? plan.cover(mayDiffer, payeesOf(mayHavePaid)::contains).reduce(mayDiffer, earned)
                : plan.offsetProRata(mayDiffer);
    }

    /**
     * The miners' credits from a recovered reward that the scheme has divided.
     *
     * @param spendableHeight the chain height from which the wallet could spend it
     */
    public record RewardCredits(Map<Integer, Long> amounts, int spendableHeight) {}

    /** Returns how much would go to {@code pool:fee} in all if these rewards were shared in this order. Changes nothing. */
    public long alreadyPaid(List<RewardCredits> rewards) {
        List<Overpayment> copies =
                byPayment.values().stream().map(Overpayment::copy).toList();
        long total = 0;
        for (RewardCredits reward : rewards) {
            for (OffsetPlan.Posting posting : ofReward(reward, copies).record()) {
                total = Math.addExact(total, posting.amount());
            }
            for (Overpayment copy : copies) {
                total -= copy.refund().values().stream().reduce(0L, Math::addExact);
            }
        }
        return total;
    }

    public void onReward(RewardCredits credits, long nowMillis) {
        applyAt(ofReward(credits, byPayment.values()), nowMillis);
    }

    /** The scheme divides by today's work, so no miner is known to have earned any of the reward. */
    private OffsetPlan ofReward(RewardCredits reward, Collection<Overpayment> overpayments) {
        return ofDivision(
                reward.amounts, matching(overpayments, mayHaveSpent(reward.spendableHeight)), ANY_PAYMENT, Map.of());
    }

    /** Returns the reductions of the last day that are neither refunded nor made up for, by account. */
    public Map<String, Long> recentReductions(long nowMillis) {
        Long2LongCounterMap byOwner = new Long2LongCounterMap(0);
        for (Overpayment overpayment : byPayment.values()) {
            if (overpayment.hasReductions()
                    && nowMillis - storedTimes.corrected(overpayment.lastReductionMillis(), nowMillis) < REPORTED_MS) {
                overpayment.reductions().forEach((account, amount) -> byOwner.getAndAdd(ledger.owner(account), amount));
            }
        }
        Map<String, Long> amounts = new HashMap<>();
        byOwner.forEach((account, amount) -> amounts.put(accounts.name((int) account), amount));
        return amounts;
    }

    private OffsetPlan plan(Map<Integer, Long> credits, Predicate<Timing> mayHavePaid) {
        return new OffsetPlan(ledger, matching(mayHavePaid), credits);
    }

    private List<Overpayment> matching(Predicate<Timing> filter) {
        return matching(byPayment.values(), filter);
    }

    private static List<Overpayment> matching(Collection<Overpayment> overpayments, Predicate<Timing> filter) {
        return overpayments.stream()
                .filter(overpayment -> filter.test(overpayment.timing()))
                .toList();
    }

    private void applyAt(OffsetPlan plan, long nowMillis) {
        apply(plan);
        plan.withReductions().forEach(overpayment -> overpayment.setLastReductionMillis(nowMillis));
    }

    private void apply(OffsetPlan plan) {
        offset(plan);
        refund();
    }

    private void offset(OffsetPlan plan) {
        plan.record().forEach(posting -> post(posting.account(), posting.amount()));
    }

    private void post(int account, long amount) {
        ledger.post(PostingCause.OVERPAYMENT, account, Bucket.PAYABLE, -amount);
        ledger.post(PostingCause.OVERPAYMENT, AccountTable.POOL, Bucket.PAYABLE, amount);
    }

    public void write(StateWriter out) {
        out.putAll(byPayment, (id, overpayment) -> overpayment.write(out.putLong(id)));
        out.putBoolean(announced != null);
        if (announced != null) {
            announced.write(out);
        }
    }

    public void read(StateReader in) {
        for (int i = in.getInt(); i > 0; i--) {
            byPayment.put(in.getLong(), Overpayment.read(in));
        }
        announced = in.getBoolean() ? Overpayment.read(in) : null;
    }

    /** Writes what the older formats of {@link #write} lack. */
    public void writeReductions(StateWriter out) {
        byPayment.values().forEach(overpayment -> overpayment.writeReductions(out));
    }

    /** Call after {@link #read}. */
    public void readReductions(StateReader in) {
        byPayment.values().forEach(overpayment -> overpayment.readReductions(in));
    }
}
