package io.otedama.accounting;

import io.otedama.accounting.RestoreOffsets.SharedReceipt;
import io.otedama.accounting.WaitingReceipts.Match;
import io.otedama.chain.Hash256;
import io.otedama.internal.StoredTimes;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.FeeListener;
import io.otedama.ledger.Ledger;
import io.otedama.ledger.PostingCause;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.payout.BlockWeights;
import io.otedama.payout.EarningsRule;
import io.otedama.payout.PayoutTerms;
import io.otedama.spi.AssignmentRecord;
import io.otedama.spi.EarningsRecord;
import io.otedama.spi.JobRecord;
import io.otedama.spi.PaidDays;
import io.otedama.spi.ShareRecord;
import io.otedama.spi.WalletReceipt;
import io.otedama.spi.WriteOffRecord;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The part of the ledger that distributes payments from upstream pools (receipts) among miners. Work for an upstream
 * only accrues expected value in its {@link EarningsAccount}; miners are owed nothing until a receipt arrives. Not
 * thread-safe.
 *
 * <p>Every receipt is debited to the ledger's chain account. If it matches recorded work, it is credited to the pool
 * fee, the donation and the miners' payable balances. Otherwise it is credited to {@code pool:unassigned}. When the
 * operator assigns it, or it matches later, it is moved from there and divided in the same way.
 *
 * <p>Work from before the node's first template is valued by that template, and still counts for its own day if the
 * template comes within 30 days. The wallet's own transactions and the pool's own coinbases are not receipts.
 */
public final class Earnings {
    /** An unassigned payment may be a short one if it is at least a tenth of the oldest unpaid day. */
    private static final int SHORTEST_PAYMENT_DIVISOR = 10;

    /**
     * A payment from an upstream pool that the ledger has recorded.
     *
     * @param sharedAt the sequence of the journal record that distributed it among miners; 0 while it is unassigned
     */
    public record Receipt(WalletReceipt paid, long sharedAt) {}

    private record Key(Hash256 txid, String address) {}

    /** See {@link SharedReceipt}. */
    private static final long CHOSEN_BY_OPERATOR = Long.MAX_VALUE;

    private final LedgerRules rules;
    private final AccountTable accounts;
    private final Ledger ledger;
    private final ActiveSchemes schemes;
    private final OwnFees ownFees;
    private final RestoreOffsets restoreOffsets;
    private final RecoveredRewards recovered;

    private final EarningsAccounts index;
    private final @Nullable EarningsAccount[] bySlot = new EarningsAccount[ShareRecord.MAX_EARNINGS_SLOT + 1];
    private final Map<Key, Receipt> receipts = new LinkedHashMap<>();

    /** Empty under older rules, which match every receipt on its own and only once. */
    private final WaitingReceipts waiting;

    /** The division of the latest distributed receipt. Not part of the snapshot. */
    private @Nullable ReceiptShares lastShared;

    Earnings(
            LedgerRules rules,
            AccountTable accounts,
            Ledger ledger,
            ActiveSchemes schemes,
            OwnFees ownFees,
            RestoreOffsets restoreOffsets,
            RecoveredRewards recovered) {
        this.recovered = recovered;
        this.rules = rules;
        this.index = new EarningsAccounts(rules);
        this.waiting = new WaitingReceipts(index, rules);
        this.accounts = accounts;
        this.ledger = ledger;
        this.schemes = schemes;
        this.ownFees = ownFees;
        this.restoreOffsets = restoreOffsets;
    }

    /** @param isUpgrade whether this start activates the {@link LedgerRules#RESTORES} rules */
    void onBoot(boolean isUpgrade) {
        Arrays.fill(bySlot, null);
        if (isUpgrade) {
            List<WalletReceipt> undistributed = receipts.values().stream()
                    .filter(receipt -> receipt.sharedAt() == 0)
                    .map(Receipt::paid)
                    .toList();
            waiting.inherit(undistributed, unassigned(), this::followsUnsettledWork);
        }
    }

    private boolean followsUnsettledWork(WalletReceipt paid) {
        long blockHour = EarningsPeriod.hourOf(paid.blockMillis());
        return accountOf(paid).periods().stream()
                .anyMatch(period -> !period.settled() && period.startHour() <= blockHour);
    }

    void onAccount(EarningsRecord record) {
        EarningsAccount account = index.apply(record);
        account.configure(EarningsRule.parse(record.rule()), record.maturity());
        bySlot[record.slot()] = account;
    }

    /** @param job a job that carries a template of the pool's own node */
    void onJob(JobRecord job) {
        WorkPrice price = new WorkPrice(job.networkWork(), job.coinbaseValue());
        for (EarningsAccount account : index.list()) {
            if (rules.tracksRestores()) {
                account.onHeight(job.height());
            }
            account.onPrice(price);
        }
    }

    void onShare(ShareRecord share, int minerAccount) {
        EarningsAccount account = bySlot[share.earningsSlot()];
        if (account != null) {
            account.onShare(share.epochMillis(), minerAccount, share.workHi(), share.workLo());
        }
    }

    /**
     * Records a receipt. One that is already recorded, for example after a write whose outcome was unknown, is at most
     * matched again.
     */
    void onReceipt(WalletReceipt reported, long nowMillis) {
        if (index.find(reported.address()) == null || reported.amount() <= 0) {
            return;
        }
        Receipt existing = find(reported.txid(), reported.address());
        if (existing != null) {
            matchAgain(existing.paid(), nowMillis);
            return;
        }
        ledger.post(AccountTable.CHAIN, Bucket.PAYABLE, -reported.amount());
        if (!distributeIfMatched(reported, nowMillis)) {
            ledger.post(accounts.acquire(AccountTable.UNASSIGNED), Bucket.PAYABLE, reported.amount());
            put(new Receipt(reported, 0));
            if (rules.tracksRestores()) {
                waiting.add(reported);
            }
        }
    }

    private void matchAgain(WalletReceipt paid, long nowMillis) {
        if (waiting.contains(paid) && distributeIfMatched(paid, nowMillis)) {
            ledger.post(accounts.find(AccountTable.UNASSIGNED), Bucket.PAYABLE, -paid.amount());
        }
    }

    private boolean distributeIfMatched(WalletReceipt paid, long nowMillis) {
        EarningsAccount account = accountOf(paid);
        List<EarningsPeriod> periods = account.periods();
        Optional<Match> match = match(paid, periods, nowMillis);
        match.ifPresent(found -> offsetRepeatedCredits(
                distribute(paid, periods, found), found.work().endMillis(account.rule(), paid), nowMillis));
        return match.isPresent();
    }

    private Optional<Match> match(WalletReceipt paid, List<EarningsPeriod> periods, long nowMillis) {
        EarningsAccount account = accountOf(paid);
        int upstreams = Collections.frequency(Arrays.asList(bySlot), account);
        // The block's time keeps a clock that is behind from making all work look misdated.
        long latestMillis = Math.max(nowMillis, paid.blockMillis());
        Predicate<EarningsPeriod> isMisdated = period ->
                rules.paysMisdatedWork() && isInFuture(period.day(account.rule().cutoffHour()), latestMillis);
        return schemes.terms() == null
                ? Optional.empty()
                : waiting.match(paid, periods, isMisdated, account, upstreams, lastPaidMillis(account));
    }

    private long lastPaidMillis(EarningsAccount account) {
        return shared(account).mapToLong(WalletReceipt::blockMillis).max().orElse(0);
    }

    private Stream<WalletReceipt> shared(EarningsAccount account) {
        return receipts.values().stream()
                .filter(receipt ->
                        receipt.sharedAt() != 0 && accountOf(receipt.paid()).equals(account))
                .map(receipt -> receipt.paid());
    }

    /** Returns whether a day since 1970 has not begun, so that only a wrong clock can have dated work to it. */
    public static boolean isInFuture(long day, long nowMillis) {
        return StoredTimes.isInFuture(TimeUnit.DAYS.toMillis(day), nowMillis);
    }

    /** Returns the oldest unassigned receipt that now matches work. Journaling it again distributes it. */
    public Optional<WalletReceipt> nextMatchable(long nowMillis) {
        Map<String, List<EarningsPeriod>> periods = new HashMap<>();
        return waiting.list().stream()
                .filter(paid -> match(
                                paid,
                                periods.computeIfAbsent(
                                        paid.address(), any -> accountOf(paid).periods()),
                                nowMillis)
                        .isPresent())
                .findFirst();
    }

    /** Returns false, and changes nothing, if the assignment is no longer possible. */
    boolean onAssignment(AssignmentRecord record) {
        Receipt receipt = find(record.txid(), record.address());
        PayoutTerms terms = schemes.terms();
        if (receipt == null || receipt.sharedAt() != 0 || receipt.paid().amount() > unassigned() || terms == null) {
            return false;
        }
        WalletReceipt paid = receipt.paid();
        EarningsAccount account = accountOf(paid);
        List<EarningsPeriod> periods = account.periods();
        Optional<EarningsMatch> match =
                EarningsMatch.days(periods, account.rule().cutoffHour(), record.firstDay(), record.lastDay());
        if (match.isPresent()) {
            ledger.post(accounts.find(AccountTable.UNASSIGNED), Bucket.PAYABLE, -paid.amount());
            ReceiptShares shares = distribute(paid, periods, new Match(match.get(), List.of()));
            if (!record.isAdditional()) {
                offsetRepeatedCredits(shares, CHOSEN_BY_OPERATOR, record.epochMillis());
            }
            waiting.limitTo(unassigned());
        }
        return match.isPresent();
    }

    /** Returns whether a sheet's receipts are unassigned, or not in the ledger at all. */
    boolean canShare(List<SheetApproval.Receipt> listed) {
        long recorded = 0;
        for (SheetApproval.Receipt receipt : listed) {
            WalletReceipt paid = receipt.paid();
            Receipt existing = find(paid.txid(), paid.address());
            if (index.find(paid.address()) == null
                    || (existing != null && (existing.sharedAt != 0 || !existing.paid.equals(paid)))) {
                return false;
            }
            recorded += existing == null ? 0 : paid.amount();
        }
        return recorded <= unassigned();
    }

    /** Debits a receipt whose credits are a sheet's lines, and settles the work that the sheet says it paid for. */
    void onSharedBySheet(SheetApproval.Receipt listed) {
        WalletReceipt paid = listed.paid();
        int source =
                find(paid.txid(), paid.address()) == null ? AccountTable.CHAIN : accounts.find(AccountTable.UNASSIGNED);
        ledger.post(PostingCause.LOST_INCOME, source, Bucket.PAYABLE, -paid.amount());
        EarningsAccount account = accountOf(paid);
        List<EarningsPeriod> periods = account.periods();
        List<EarningsPeriod> paidFor = periods.stream()
                .filter(period -> period.endHour() <= listed.settledUntilHour())
                .toList();
        EarningsMatch work = new EarningsMatch(BlockWeights.reserve(), 0, listed.settledUntilHour(), paidFor);
        account.settle(periods, work, paid.amount());
        waiting.onDistributed(paid, new Match(work, List.of()));
        put(new Receipt(paid, ledger.sequence()));
    }

    /** Returns the expected value of the work that no upstream has paid for yet, and of the last day's in any case. */
    BlockWeights newestWork() {
        List<EarningsPeriod> all = index.list().stream()
                .flatMap(account -> account.periods().stream())
                .toList();
        long newestHour = all.stream().mapToLong(EarningsPeriod::endHour).max().orElse(0);
        Map<Integer, BigInteger> values = new TreeMap<>();
        all.stream()
                .filter(period -> !period.settled() || period.endHour() > newestHour - EarningsPeriod.HOURS_PER_DAY)
                .forEach(period ->
                        period.values().forEach((value, account) -> values.merge(account, value, BigInteger::add)));
        return BlockWeights.of(values, BigInteger.ZERO);
    }

    /** Settles days without a payment. Returns false, and changes nothing, if they have no work. */
    boolean onWriteOff(WriteOffRecord record) {
        EarningsAccount account = index.find(record.address());
        if (account == null) {
            return false;
        }
        List<EarningsPeriod> periods = account.periods();
        Optional<EarningsMatch> days =
                EarningsMatch.days(periods, account.rule().cutoffHour(), record.firstDay(), record.lastDay());
        days.ifPresent(work -> {
            account.settle(periods, work, 0);
            waiting.onWriteOff(record.address());
        });
        return days.isPresent();
    }

    /** @param amount the amount that a correction has taken from {@code pool:unassigned} */
    void onMovedOut(long amount) {
        if (amount > 0) {
            waiting.onMovedOut(amount);
            waiting.limitTo(unassigned());
        }
    }

    /** Returns how a receipt would be distributed over these days; empty if they have no work. Changes nothing. */
    public Optional<ReceiptShares> preview(
            WalletReceipt paid, long firstDay, long lastDay, PayoutTerms terms, boolean isAdditional) {
        EarningsAccount account = accountOf(paid);
        return EarningsMatch.days(account.periods(), account.rule().cutoffHour(), firstDay, lastDay)
                .map(match -> ReceiptShares.of(paid, match, terms, ownFees, accounts))
                .map(shares -> isAdditional
                        ? shares
                        : shares.withAlreadyPaid(alreadyPaid(credits(shares, terms, CHOSEN_BY_OPERATOR))));
    }

    /** Returns the earnings account that a recorded receipt was paid to. */
    public EarningsAccount accountOf(WalletReceipt paid) {
        return index.get(paid.address());
    }

    /** Returns the lowest chain height at which the pool could have distributed a recorded receipt and paid it out. */
    public int spendableHeight(WalletReceipt paid) {
        return paid.height() + (paid.coinbase() ? Math.max(0, accountOf(paid).maturity() - 1) : 0);
    }

    private ReceiptShares distribute(WalletReceipt paid, List<EarningsPeriod> periods, Match match) {
        PayoutTerms terms = Objects.requireNonNull(schemes.terms());
        accountOf(paid).settle(periods, match.work(), paid.amount());
        waiting.onDistributed(paid, match);
        ReceiptShares shares = ReceiptShares.of(paid, match.work(), terms, ownFees, accounts);
        String donee = terms.donationAccount();
        ledger.post(AccountTable.POOL, Bucket.PAYABLE, shares.fee());
        ledger.post(
                donee.isEmpty() ? AccountTable.ROUNDING : accounts.acquire(donee), Bucket.PAYABLE, shares.donation());
        shares.parts().forEach((account, amount) -> ledger.post(account, Bucket.PAYABLE, amount));
        FeeListener listener = ledger.feeListener();
        if (listener != null) {
            RewardFees.ofReceipt(shares, match.work().weights(), terms, ownFees, accounts)
                    .reportTo(listener);
        }
        put(new Receipt(paid, ledger.sequence()));
        lastShared = shares;
        return shares;
    }

    private void offsetRepeatedCredits(ReceiptShares shares, long workEndMillis, long nowMillis) {
        SharedReceipt credits = credits(shares, Objects.requireNonNull(schemes.terms()), workEndMillis);
        lastShared = shares.withAlreadyPaid(alreadyPaid(credits));
        restoreOffsets.onReceipt(credits, nowMillis);
    }

    private AccountAmounts alreadyPaid(SharedReceipt credits) {
        return AccountAmounts.of(restoreOffsets.alreadyPaid(credits));
    }

    private SharedReceipt credits(ReceiptShares shares, PayoutTerms terms, long workEndMillis) {
        Map<Integer, Long> amounts = new HashMap<>();
        shares.parts().forEach(amounts::put);
        int donee = accounts.find(terms.donationAccount());
        if (donee >= AccountTable.FIRST_MINER) {
            amounts.merge(donee, shares.donation(), Math::addExact);
        }
        // Lost shares would have displaced this ledger's from an upstream's window, so only the work of whole days is
        // sure to count.
        boolean paysForDays = workEndMillis == CHOSEN_BY_OPERATOR
                || accountOf(shares.receipt()).rule() instanceof EarningsRule.Daily;
        Map<Integer, Long> earned = paysForDays ? shares.limitedToExpectedValue(amounts) : Map.of();
        return new SharedReceipt(amounts, earned, spendableHeight(shares.receipt()), workEndMillis);
    }

    private void put(Receipt receipt) {
        receipts.put(new Key(receipt.paid().txid(), receipt.paid().address()), receipt);
    }

    /** Returns the recorded receipt, or null if there is none. */
    public @Nullable Receipt find(Hash256 txid, String address) {
        return receipts.get(new Key(txid, address));
    }

    /** Returns all receipts in the order in which they were recorded. */
    public List<Receipt> receipts() {
        return List.copyOf(receipts.values());
    }

    /** Returns every earnings account that was ever configured. They may be read on the ledger's thread only. */
    public List<EarningsAccount> accounts() {
        return index.list();
    }

    /** Returns every address at which an upstream's payment counts, including former ones. */
    public Set<String> addresses() {
        return index.addresses();
    }

    /** Returns the addresses in the settings of the latest start. */
    public Set<String> configuredAddresses() {
        return Arrays.stream(bySlot)
                .filter(Objects::nonNull)
                .map(EarningsAccount::address)
                .collect(Collectors.toSet());
    }

    public EarningsAccounts index() {
        return index;
    }

    /**
     * Returns when an account's payment becomes overdue. An upstream pays nothing below its minimum payout, which is taken to be
     * the pool's own unless it has paid less. A payment that matches no work counts too, because it may be a short one, unless it
     * is so small that any stranger could have sent it.
     */
    public OptionalLong overdueMillis(EarningsAccount account, long minimumPayout) {
        long oldestDay = account.unsettledDays().values().stream().findFirst().orElse(0L);
        Stream<WalletReceipt> unassigned = waiting.list().stream()
                .filter(paid -> accountOf(paid).equals(account)
                        && paid.amount() >= oldestDay / SHORTEST_PAYMENT_DIVISOR
                        && waiting.isCovered(paid, unassigned()));
        return account.overdueMillis(Stream.concat(shared(account), unassigned)
                .mapToLong(WalletReceipt::amount)
                .reduce(minimumPayout, Math::min));
    }

    /** Returns the accounts in the current settings whose payment is overdue, for reading on the ledger's thread. */
    List<EarningsAccount> overdueAccounts(long nowMillis, long minimumPayout) {
        return Arrays.stream(bySlot)
                .filter(Objects::nonNull)
                .distinct()
                .filter(account -> overdueMillis(account, minimumPayout).orElse(Long.MAX_VALUE) <= nowMillis)
                .toList();
    }

    /** Returns whether a correction has moved the money of an undistributed receipt out of {@code pool:unassigned}. */
    public boolean isMovedOut(Receipt receipt) {
        return receipt.sharedAt() == 0 && !waiting.isCovered(receipt.paid(), unassigned());
    }

    /** Returns the balance of {@code pool:unassigned} without the {@link RecoveredRewards} in it, in base units. */
    public long unassigned() {
        int account = accounts.find(AccountTable.UNASSIGNED);
        return account < 0 ? 0 : ledger.balance(account, Bucket.PAYABLE) - recovered.unassigned();
    }

    /** Returns how the latest receipt was divided, if this instance applied the record that distributed it. */
    public Optional<ReceiptShares> lastShared() {
        return Optional.ofNullable(lastShared);
    }

    /** Returns the days of work for which this record, the one just applied, has shared a receipt. */
    public Optional<PaidDays> daysPaidBy(long sequence) {
        return lastShared()
                .filter(shares -> Objects.requireNonNull(find(
                                        shares.receipt().txid(),
                                        shares.receipt().address()))
                                .sharedAt()
                        == sequence)
                .map(shares -> {
                    int cutoff = accountOf(shares.receipt()).rule().cutoffHour();
                    return new PaidDays(dayOf(shares.fromMillis(), cutoff), dayOf(shares.toMillis() - 1, cutoff));
                });
    }

    private static long dayOf(long epochMillis, int cutoffHour) {
        return Math.floorDiv(EarningsPeriod.hourOf(epochMillis) - cutoffHour, EarningsPeriod.HOURS_PER_DAY);
    }

    boolean isEmpty() {
        return index.list().isEmpty();
    }

    void write(StateWriter out) {
        index.write(out);
        for (EarningsAccount account : bySlot) {
            out.putText(account == null ? "" : account.address());
        }
        out.putAll(receipts.values(), receipt -> writePaid(out, receipt.paid()).putLong(receipt.sharedAt()));
        if (rules.tracksRestores()) {
            waiting.write(out, paid -> out.putHash(paid.txid()).putText(paid.address()));
        }
    }

    void read(StateReader in) {
        index.read(in);
        Arrays.setAll(bySlot, slot -> index.find(in.getText()));
        in.getList(() -> new Receipt(readPaid(in), in.getLong())).forEach(this::put);
        if (rules.tracksRestores()) {
            waiting.read(
                    in,
                    () -> Objects.requireNonNull(find(in.getHash(), in.getText()))
                            .paid());
        }
    }

    static StateWriter writePaid(StateWriter out, WalletReceipt paid) {
        out.putHash(paid.txid()).putText(paid.address()).putLong(paid.amount());
        out.putHash(paid.block()).putInt(paid.height()).putLong(paid.blockMillis());
        return out.putBoolean(paid.coinbase()).putInt(paid.confirmations());
    }

    static WalletReceipt readPaid(StateReader in) {
        return new WalletReceipt(
                in.getHash(),
                in.getText(),
                in.getLong(),
                in.getHash(),
                in.getInt(),
                in.getLong(),
                in.getBoolean(),
                in.getInt());
    }
}
