package io.otedama.accounting.restore;

import io.otedama.account.AccountDirectory;
import io.otedama.account.AddressChange;
import io.otedama.account.Payout;
import io.otedama.account.RegisteredAccount;
import io.otedama.internal.Apportionment;
import io.otedama.internal.RecentMap;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.Ledger;
import io.otedama.ledger.PostingCause;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.spi.OverpaymentRecord;
import io.otedama.spi.OverpaymentRecord.Timing;
import io.otedama.spi.PaymentIntentRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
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
 * <p>If the backup lacks some of the work that an upstream payment was for, that payment is now divided among other
 * miners than before. The excess that the payees' own shares do not cover is then offset against everybody's shares, so
 * that the pool never pays out more than it received.
 */
public final class Overpayments {
    /** More than a year of hourly payments; the oldest are dropped. */
    static final int MAX_PAYMENTS = 10_000;

    public static final Predicate<Timing> ANY_PAYMENT = timing -> true;

    private static final int NO_PAYEE = -1;

    /**
     * An amount to take from an account's new credit.
     *
     * @param payee the account whose excess it covers, or {@link #NO_PAYEE}
     */
    private record Offset(Overpayment overpayment, int account, long amount, int payee) {}

    private final AccountTable accounts;
    private final Ledger ledger;
    private final IntSupplier maturity;
    private final Map<Long, Overpayment> byPayment = RecentMap.byAge(MAX_PAYMENTS);

    private final LateOffsets lateOffsets = new LateOffsets();
    private final DoubledCredits doubledCredits = new DoubledCredits();

    /** An overpayment that is journaled while its payment is not yet. */
    private @Nullable Overpayment announced;

    public Overpayments(AccountTable accounts, Ledger ledger, IntSupplier maturity) {
        this.maturity = maturity;
        this.accounts = accounts;
        this.ledger = ledger;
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
            byPayment.put(-record.sequence(), overpayment); // No payment has a negative id.
        }
    }

    public void onPayment(PaymentIntentRecord payment) {
        if (announced != null && announced.txid().equals(payment.txid())) {
            byPayment.put(payment.paymentId(), announced);
        }
        announced = null;
    }

    /**
     * Reverts the offsets of a cancelled payment. It paid nothing, so the credits that were offset against it are owed
     * after all.
     */
    public void onCancelled(long paymentId) {
        Overpayment cancelled = byPayment.remove(paymentId);
        if (cancelled != null) {
            cancelled.recovered().forEach((account, amount) -> post(account, -amount));
            lateOffsets.onCancelled(paymentId);
        }
    }

    /** Returns how much of a correction in favour of this account would be offset. Changes nothing. */
    public long alreadyPaid(String name, long amount, AccountDirectory customers) {
        return alreadyPaid(name, amount, customers, ANY_PAYMENT);
    }

    public long alreadyPaid(String name, long amount, AccountDirectory customers, Predicate<Timing> mayHavePaid) {
        return sum(ofCorrection(name, amount, customers, mayHavePaid));
    }

    /** Offsets a correction that may repeat a lost one, and returns the amount that was offset. */
    public long onCorrection(String name, long amount, AccountDirectory customers, Predicate<Timing> mayHavePaid) {
        return apply(ofCorrection(name, amount, customers, mayHavePaid));
    }

    /** Offsets transferred money that may repeat a lost credit, and returns the amounts that were offset by payment id. */
    Map<Long, Long> onTransfer(int address, long amount) {
        Plan plan = ofCredit(address, amount, ANY_PAYMENT);
        apply(plan.offsets);
        return plan.amountsByPayment();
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
    }

    boolean isEmpty() {
        return byPayment.isEmpty();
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

    private Plan ofCredit(int account, long amount, Predicate<Timing> mayHavePaid) {
        return new Plan(Map.of(account, amount)).offsetOwnExcess(mayHavePaid, false);
    }

    private List<Offset> ofCorrection(
            String name, long amount, AccountDirectory customers, Predicate<Timing> mayHavePaid) {
        int account = accounts.find(name);
        // An address that the ledger does not know is in no payment.
        return account < 0
                ? List.of()
                : ofCredit(account, amount, mayHavePaid)
                        .offsetExcessOf(linkedTo(name, customers), account, mayHavePaid)
                        .offsets;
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
        apply(new Plan(credits).offsetOwnExcess(mayHavePaid, true).offsets);
    }

    /**
     * The credits from one upstream payment.
     *
     * @param spendableHeight the chain height from which the wallet could spend it
     * @param workEndMillis the end of the time that it pays for; {@link Long#MAX_VALUE} if the operator chose the days,
     *     because other days may have been chosen before the restore
     */
    public record ReceiptCredits(Map<Integer, Long> amounts, int spendableHeight, long workEndMillis) {}

    /** Returns how much of each credit would be offset, by account. Changes nothing. */
    public Map<Integer, Long> alreadyPaid(ReceiptCredits credits) {
        Map<Integer, Long> amounts = new TreeMap<>();
        ofReceipt(credits).forEach(offset -> amounts.merge(offset.account, offset.amount, Math::addExact));
        return amounts;
    }

    public void onReceipt(ReceiptCredits credits) {
        apply(ofReceipt(credits));
    }

    private List<Offset> ofReceipt(ReceiptCredits credits) {
        Predicate<Timing> mayHavePaid = timing -> credits.spendableHeight <= timing.chainHeight();
        return new Plan(credits.amounts)
                .offsetOwnExcess(mayHavePaid, true)
                .offsetProRata(mayHavePaid.and(timing -> credits.workEndMillis > timing.completeUntilMillis()))
                .offsets;
    }

    /**
     * The miners' credits from a recovered reward that the scheme has divided.
     *
     * @param spendableHeight the chain height from which the wallet could spend it
     */
    public record RewardCredits(Map<Integer, Long> amounts, int spendableHeight) {}

    /** Returns how much would be offset in all if these rewards were shared in this order. Changes nothing. */
    public long alreadyPaid(List<RewardCredits> rewards) {
        Plan plan = new Plan(Map.of());
        for (RewardCredits reward : rewards) {
            plan = plan.offsetReward(reward);
        }
        return sum(plan.offsets);
    }

    public void onReward(RewardCredits credits) {
        apply(new Plan(Map.of()).offsetReward(credits).offsets);
    }

    private List<Overpayment> matching(Predicate<Timing> filter) {
        return byPayment.values().stream()
                .filter(overpayment -> filter.test(overpayment.timing()))
                .toList();
    }

    private long apply(List<Offset> offsets) {
        for (Offset offset : offsets) {
            offset.overpayment.onRecovered(offset.account, offset.amount, offset.payee);
            post(offset.account, offset.amount);
        }
        return sum(offsets);
    }

    private static long sum(List<Offset> offsets) {
        return offsets.stream().mapToLong(Offset::amount).sum();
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

    /** Computes the offsets for some new credits, oldest payment first, without changing the ledger. */
    private final class Plan {
        private final Map<Integer, Long> credits = new TreeMap<>();
        private final Map<Overpayment, Long> planned = new HashMap<>();
        private final List<Offset> offsets = new ArrayList<>();

        Plan(Map<Integer, Long> amounts) {
            setCredits(amounts);
        }

        private void setCredits(Map<Integer, Long> amounts) {
            credits.clear();
            amounts.forEach((account, amount) -> credits.merge(ledger.owner(account), amount, Math::addExact));
        }

        /** A payment that the backup lacked may have paid this reward already, and to other miners than these. */
        Plan offsetReward(RewardCredits reward) {
            setCredits(reward.amounts);
            Predicate<Timing> mayHavePaid = mayHaveSpent(reward.spendableHeight);
            return offsetOwnExcess(mayHavePaid, true).offsetProRata(mayHavePaid);
        }

        /**
         * @param isCapped whether to stop at what the pool still bears. A correction is not capped, because its payee
         *     would get it twice even if other miners' credits have covered the pool's loss
         */
        Plan offsetOwnExcess(Predicate<Timing> mayHavePaid, boolean isCapped) {
            for (Overpayment overpayment : matching(mayHavePaid)) {
                overpayment.excess().forEach((account, excess) -> {
                    long credit = credits.getOrDefault(ledger.owner(account), 0L);
                    long limit = isCapped ? Math.min(excess, uncovered(overpayment)) : excess;
                    add(new Offset(overpayment, account, Math.min(limit, credit), account));
                });
            }
            return this;
        }

        /** Offsets what is left of one account's credit against the excess of other payees. */
        Plan offsetExcessOf(Predicate<String> payees, int account, Predicate<Timing> mayHavePaid) {
            for (Overpayment overpayment : matching(mayHavePaid)) {
                overpayment.excess().forEach((payee, excess) -> {
                    long credit = credits.getOrDefault(ledger.owner(account), 0L);
                    if (credit > 0 && payees.test(accounts.name(payee))) {
                        add(new Offset(overpayment, account, Math.min(excess, credit), payee));
                    }
                });
            }
            return this;
        }

        Plan offsetProRata(Predicate<Timing> mayHavePaid) {
            for (Overpayment overpayment : matching(mayHavePaid)) {
                List<Integer> payees = List.copyOf(credits.keySet());
                long[] weights = payees.stream().mapToLong(credits::get).toArray();
                long amount =
                        Math.min(uncovered(overpayment), LongStream.of(weights).sum());
                if (amount > 0) {
                    long[] parts = Apportionment.divide(amount, weights);
                    for (int i = 0; i < parts.length; i++) {
                        add(new Offset(overpayment, payees.get(i), parts[i], NO_PAYEE));
                    }
                }
            }
            return this;
        }

        Map<Long, Long> amountsByPayment() {
            Map<Long, Long> amounts = new TreeMap<>();
            byPayment.forEach((id, overpayment) -> {
                Long amount = planned.get(overpayment);
                if (amount != null) {
                    amounts.put(id, amount);
                }
            });
            return amounts;
        }

        private long uncovered(Overpayment overpayment) {
            return overpayment.outstanding() - planned.getOrDefault(overpayment, 0L);
        }

        private void add(Offset offset) {
            if (offset.amount > 0) {
                offsets.add(offset);
                credits.merge(ledger.owner(offset.account), -offset.amount, Math::addExact);
                planned.merge(offset.overpayment, offset.amount, Math::addExact);
            }
        }
    }
}
