package io.otedama.accounting;

import io.otedama.account.RegisteredAccount;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.Ledger;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.recovery.frozen.accounting.Overpayments;
import io.otedama.recovery.frozen.accounting.Overpayments.ReceiptCredits;
import io.otedama.recovery.frozen.accounting.Overpayments.RewardCredits;
import io.otedama.recovery.frozen.accounting.RepeatedTransfers;
import io.otedama.spi.CorrectionRecord;
import io.otedama.spi.OverpaymentRecord;
import io.otedama.spi.OverpaymentRecord.Timing;
import io.otedama.spi.PaymentIntentRecord;
import io.otedama.spi.TransferRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The only way into the frozen subpackage {@code restore}, which offsets credits that a payment booked after a restore has
 * paid already. The ledger reports its credits and payments here, which has no effect until it has an {@link
 * OverpaymentRecord}. The public methods change nothing. Amounts are in base units. Not thread-safe.
 */
public final class RestoreOffsets {
    /** See {@link ReceiptCredits}. */
    record SharedReceipt(
            Map<Integer, Long> amounts, Map<Integer, Long> earned, int spendableHeight, long workEndMillis) {
        private ReceiptCredits credits() {
            return new ReceiptCredits(amounts, earned, spendableHeight, workEndMillis);
        }
    }

    /** See {@link RewardCredits}. */
    record SharedReward(Map<Integer, Long> amounts, int spendableHeight) {
        private RewardCredits credits() {
            return new RewardCredits(amounts, spendableHeight);
        }
    }

    private final LedgerRules rules;
    private final AccountTable accounts;
    private final Ledger ledger;
    private final RegionBook regions;
    private final Transfers transfers;
    private Overpayments overpayments;
    private RepeatedTransfers repeatedTransfers;

    RestoreOffsets(LedgerRules rules, AccountTable accounts, Ledger ledger, RegionBook regions, Transfers transfers) {
        this.rules = rules;
        this.accounts = accounts;
        this.ledger = ledger;
        this.regions = regions;
        this.transfers = transfers;
        startEmpty();
    }

    /** Forgets every overpayment, so that nothing is offset from now on, and returns what was left of them. */
    EarlierRestore end() {
        List<Timing> timings = new ArrayList<>();
        overpayments.forEachExcess((timing, excess) -> timings.add(timing));
        EarlierRestore left = new EarlierRestore(
                timings.stream().mapToInt(Timing::newestPaidBlock).max().orElse(0),
                timings.stream()
                        .mapToInt(timing -> timing.newestPaidReward(regions.maturity()))
                        .max()
                        .orElse(0),
                0,
                List.of(),
                excess(Overpayments.ANY_PAYMENT));
        startEmpty();
        return left;
    }

    /** Returns whether a booked payment may have paid out income that the wallet could spend from this height. */
    public boolean mayHaveSpent(int spendableHeight) {
        return overpayments.hasAny(Overpayments.mayHaveSpent(spendableHeight));
    }

    /** Returns what {@linkplain #mayHaveSpent those payments} have paid beyond the balances and is not offset yet, by account. */
    public Map<String, Long> excessSince(int spendableHeight) {
        Map<String, Long> byName = new HashMap<>();
        excess(Overpayments.mayHaveSpent(spendableHeight))
                .forEach((account, amount) -> byName.put(accounts.name(account), amount));
        return byName;
    }

    private Map<Integer, Long> excess(Predicate<Timing> ofPayments) {
        Map<Integer, Long> sums = new HashMap<>();
        overpayments.forEachExcess((timing, excess) -> {
            if (ofPayments.test(timing)) {
                excess.forEach((account, amount) -> sums.merge(ledger.owner(account), amount, Math::addExact));
            }
        });
        return sums;
    }

    private void startEmpty() {
        overpayments = new Overpayments(accounts, ledger, regions::maturity, rules::tracksFunds);
        repeatedTransfers = new RepeatedTransfers(accounts, ledger, overpayments, transfers.unpaid()::onOffset);
    }

    /** Returns how much of a correction in favour of this account would be offset. */
    public long alreadyPaid(String name, long amount) {
        return overpayments.alreadyPaid(name, amount, transfers.customers());
    }

    /** Returns what {@code pool:fee} would refund after a correction in favour of this account, by account. */
    public Map<Integer, Long> refundsAfter(String name, long amount) {
        return overpayments.refundsAfter(name, amount, transfers.customers());
    }

    /** Returns what the last day's transfers have offset, by named account. */
    public Map<String, Long> lateOffsets(long nowMillis) {
        return overpayments.lateOffsets().at(nowMillis);
    }

    /** Returns what the last day's cancellations may have credited twice, by account. */
    public Map<String, Long> doubledCredits(long nowMillis) {
        return overpayments.doubledCredits().at(nowMillis);
    }

    /** Returns what was taken from unpaid miners in the last day and has not been returned, by account. */
    public Map<String, Long> recentReductions(long nowMillis) {
        return overpayments.recentReductions(nowMillis);
    }

    /** Returns how much of each credit would be offset, by account. */
    Map<Integer, Long> alreadyPaid(SharedReceipt receipt) {
        return overpayments.alreadyPaid(receipt.credits());
    }

    /** Returns how much would be offset if these rewards were shared in this order. */
    long alreadyPaid(List<SharedReward> rewards) {
        return overpayments.alreadyPaid(
                rewards.stream().map(SharedReward::credits).toList());
    }

    /** Returns how much would be offset if a recovered reward were shared by this list. */
    long alreadyPaidByList(Map<String, Long> listed, int spendableHeight) {
        Predicate<Timing> mayHavePaid = Overpayments.mayHaveSpent(spendableHeight);
        return listed.entrySet().stream()
                .mapToLong(credit -> overpayments.alreadyPaid(
                        credit.getKey(), credit.getValue(), transfers.customers(), mayHavePaid))
                .sum();
    }

    /** Call after a start has activated its rules. */
    void onBoot() {
        overpayments.onBoot();
    }

    void onOverpayment(OverpaymentRecord record) {
        overpayments.onRecord(record);
    }

    void onPayment(PaymentIntentRecord payment) {
        overpayments.onPayment(payment);
    }

    void onCancelled(long paymentId, long nowMillis) {
        overpayments.onCancelled(paymentId, nowMillis);
        overpayments.doubledCredits().onCancelled(paymentId, nowMillis);
    }

    /** Call after the correction's own postings. */
    void onCorrection(CorrectionRecord correction) {
        long amount = correction.amount();
        overpayments.doubledCredits().onTakenBack(correction.from(), amount);
        if (correction.isAdditional()) {
            if (rules.tracksFunds()) {
                overpayments.onAdditional(correction.to(), amount);
            }
            overpayments.lateOffsets().onAdditional(correction.to(), amount);
        } else if (!correction.isReturn()) {
            offsetOperatorCredits(Map.of(correction.to(), amount), Overpayments.ANY_PAYMENT);
        }
    }

    void onReceipt(SharedReceipt receipt, long nowMillis) {
        overpayments.onReceipt(receipt.credits(), nowMillis);
    }

    void onReward(SharedReward reward, long nowMillis) {
        overpayments.onReward(reward.credits(), nowMillis);
    }

    /** Call after a recovered reward has been shared by the operator's list. */
    void onListedReward(Map<String, Long> listed, int spendableHeight) {
        offsetOperatorCredits(listed, Overpayments.mayHaveSpent(spendableHeight));
    }

    private void offsetOperatorCredits(Map<String, Long> credits, Predicate<Timing> mayHavePaid) {
        credits.forEach((name, amount) -> {
            long offset = overpayments.onCorrection(name, amount, transfers.customers(), mayHavePaid);
            int account = accounts.find(name);
            if (transfers.isNamed(account) && overpayments.hasAny(mayHavePaid)) {
                repeatedTransfers.onCredit(account, amount - offset);
            }
        });
        overpayments.refund();
    }

    /** Call before an account is stored, to notice that it adopts a balance. */
    void beforeAccount(RegisteredAccount account) {
        int adopted = accounts.find(account.name());
        if (adopted >= 0 && !account.isAddress() && !transfers.isNamed(adopted)) {
            repeatedTransfers.onCredit(adopted, ledger.balance(adopted, Bucket.PAYABLE));
        }
    }

    /** Call after the transfer's own postings. */
    void onTransfer(TransferRecord transfer) {
        repeatedTransfers.onTransfer(transfer);
    }

    /** Runs the postings of a block's reward, and offsets what was paid. */
    void creditBlock(int height, Runnable postings) {
        overpayments.creditBlock(height, postings);
    }

    /** Like {@link #creditBlock}, for a block of a regional server. */
    void creditRemoteBlock(int height, Runnable postings) {
        creditRemote(overpayments.mayHavePaidReward(height), postings);
    }

    /** Like {@link #creditBlock}, for a regional server's shares that were mined on the block at this height. */
    void creditRemoteShares(int height, Runnable postings) {
        creditRemote(Overpayments.mayHavePaidShares(height), postings);
    }

    /**
     * The payments to a named account that the backup lacks may have been booked on its addresses, so the rest of its
     * credit is offset when it is transferred there.
     */
    private void creditRemote(Predicate<Timing> mayHavePaid, Runnable postings) {
        Map<Integer, Long> before = new TreeMap<>();
        if (overpayments.hasAny(mayHavePaid)) {
            IntStream.range(regions.accountsAtRestore(), accounts.size())
                    .filter(transfers::isNamed)
                    .forEach(account -> before.put(account, payable(account)));
        }
        overpayments.credit(mayHavePaid, postings);
        before.forEach((account, balance) -> repeatedTransfers.onCredit(account, payable(account) - balance));
    }

    private long payable(int account) {
        return ledger.balance(account, Bucket.PAYABLE);
    }

    /** Writes the state that was added with {@link LedgerRules#RESTORES}. */
    void writeOverpayments(StateWriter out) {
        overpayments.write(out);
    }

    void readOverpayments(StateReader in) {
        overpayments.read(in);
    }

    /** Writes the state that was added with {@link LedgerRules#ACCOUNTS}. */
    void writeTransfers(StateWriter out) {
        repeatedTransfers.write(out);
    }

    void readTransfers(StateReader in) {
        repeatedTransfers.read(in);
    }

    /** Writes the state that was added with {@link LedgerRules#FUNDS}. */
    void writeReports(StateWriter out) {
        overpayments.doubledCredits().write(out);
        overpayments.writeReductions(out);
    }

    void readReports(StateReader in) {
        overpayments.doubledCredits().read(in);
        overpayments.readReductions(in);
    }
}
