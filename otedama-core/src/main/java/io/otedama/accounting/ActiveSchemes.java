package io.otedama.accounting;

import io.otedama.chain.Hash256;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.Ledger;
import io.otedama.ledger.PostingCause;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.payout.BlockWeights;
import io.otedama.payout.CreditedShare;
import io.otedama.payout.DecayingScore;
import io.otedama.payout.JobTerms;
import io.otedama.payout.PayoutBook;
import io.otedama.payout.PayoutBook.DirectPayment;
import io.otedama.payout.PayoutSchemes;
import io.otedama.payout.PayoutTerms;
import io.otedama.payout.PerShareBook;
import io.otedama.payout.ReserveAccount;
import io.otedama.payout.SlidingWindow;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.ConfigRecord.Handover;
import io.otedama.spi.JobRecord;
import io.otedama.spi.JournalSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds the current payout scheme, and any replaced schemes that still have unpaid shares. Not thread-safe.
 *
 * <p>A CONFIG record in the journal changes the payout settings. A record of format 1, which older versions wrote,
 * always restarts the scheme with no shares. The effect of a record of format 2 depends on what changed:
 *
 * <ul>
 *   <li>If shares are counted as before, the scheme keeps its state, and the new fee, donation and payment mode apply
 *       from the next block.
 *   <li>If shares are counted differently, the new scheme starts empty, and the old one runs beside it as a
 *       {@link ReplacedScheme}.
 *   <li>If no scheme is set, the pool keeps its block rewards and all schemes are paused (see {@link PayoutPauses}).
 * </ul>
 *
 * <p>These rules end a scheme that bears the risk at any change, and a hybrid if shares are counted differently. A plug-in
 * may still have debts then, so the record can override them with a {@link Handover}, which {@link #forecast} chooses.
 * Debts that no book takes over become {@link SchemeDebts}.
 */
public final class ActiveSchemes implements ReserveAccount {
    /**
     * The maximum number of replaced schemes with unpaid shares. One more change evicts the oldest, so startup rejects
     * such a change.
     */
    public static final int MAX_REPLACED = 8;

    private final LedgerRules rules;
    private final AccountTable accounts;
    private final Ledger ledger;
    private final SchemeTails.Source source;
    private final BooleanSupplier openRounds;
    private final PayoutPauses pauses = new PayoutPauses();
    private final BackupDebts backupDebts = new BackupDebts();
    private final SchemeDebts debts;
    private final ShareRewards rewards;
    private final OwnFees ownFees;
    private final ShareCredits shareCredits;
    private final List<ReplacedScheme> replaced = new ArrayList<>();
    private @Nullable SchemeInstance current;
    private @Nullable JobTerms jobTerms;
    private Hash256 previousBlock = Hash256.ZERO;
    private long deposited;
    private boolean hasModernTerms;

    /** Whether the current scheme pays per share, and accounts may have their own fees. */
    private boolean convertsCredits;

    /** @param openRounds whether any block has a round that may still count towards another block */
    ActiveSchemes(
            LedgerRules rules,
            AccountTable accounts,
            Ledger ledger,
            JournalSource journal,
            ShareOwners owners,
            OwnFees ownFees,
            BooleanSupplier openRounds) {
        this.rules = rules;
        this.openRounds = openRounds;
        this.accounts = accounts;
        this.ledger = ledger;
        this.debts = new SchemeDebts(accounts);
        this.source = new SchemeTails.Source(journal, owners, pauses, new TailReader());
        this.rewards = new ShareRewards(rules, journal.isPoolPaid());
        this.ownFees = ownFees;
        this.shareCredits = new ShareCredits(this, ownFees);
    }

    ShareRewards rewards() {
        return rewards;
    }

    /** Returns the reader that prefetches the tails of payout windows. */
    TailReader reader() {
        return source.reader();
    }

    /** Returns the current payout terms, or null if the pool keeps all rewards. */
    @Nullable
    PayoutTerms terms() {
        return current == null || pauses.isPaused() ? null : current.terms();
    }

    @Nullable
    PayoutBook book() {
        return current == null || pauses.isPaused() ? null : current.book();
    }

    /**
     * Returns whether the latest terms were recorded in the format that preserves unpaid work, which older versions did
     * not write.
     */
    public boolean hasModernTerms() {
        return hasModernTerms;
    }

    /** Returns the replaced schemes that still have unpaid shares, oldest first. Callers must not modify the list. */
    List<ReplacedScheme> replaced() {
        return replaced;
    }

    /** Returns the number of replaced schemes, from 0 to {@link #MAX_REPLACED}. */
    public int replacedCount() {
        return replaced.size();
    }

    /**
     * Returns which miners a coinbase may pay directly. While a replaced scheme has unpaid shares, the coinbase pays by
     * weight instead of giving the whole reward to the finder.
     */
    public DirectPayment direct() {
        PayoutBook book = book();
        DirectPayment direct = book == null ? DirectPayment.NONE : book.direct();
        return direct == DirectPayment.OWNER && replacedCount() > 0 ? DirectPayment.BY_WEIGHT : direct;
    }

    /** Returns whether a share counts for a scheme. Shares submitted while the pool keeps all rewards do not. */
    public boolean isCounted(long sequence) {
        return pauses.endOfPause(sequence) == 0;
    }

    void onShare(CreditedShare share) {
        if (!pauses.isPaused()) {
            for (int i = 0; i < replaced.size(); i++) { // An indexed loop avoids allocating an iterator for each share.
                replaced.get(i).onLaterShare(share);
                if (rules.tracksRestores()) {
                    replaced.get(i)
                            .prepaid()
                            .onShare(share, current != null && current.book().bearsRisk());
                }
            }
            if (current != null) {
                current.book().onShare(share);
            }
            if (convertsCredits) {
                shareCredits.onShare(share.account());
            }
        }
    }

    /**
     * Reports a block to the schemes that it concerns, even if they have been paused since it was found.
     *
     * @param foundAt the journal sequence at which it was weighed, which lies in the past if it is recorded late
     */
    void afterBlock(int finder, long foundAt, PastScores scores) {
        changeAsOf(
                foundAt,
                scores,
                (book, wasCurrent) -> book.afterBlock(wasCurrent ? finder : ReplacedScheme.LATER_SHARES_ACCOUNT));
    }

    /** Lets a restored backup's scores decay by the blocks' worth of work that it lacks. */
    void decayScores(int blocks, long restoredAt, PastScores scores) {
        changeAsOf(
                restoredAt,
                scores,
                (book, wasCurrent) -> book.decayingScores().forEach(score -> score.onLostWork(blocks)));
    }

    /** @param change receives each book that has shares up to that sequence, and whether it was the current one then */
    private void changeAsOf(long sequence, PastScores scores, BiConsumer<PayoutBook, Boolean> change) {
        for (Map.Entry<Long, PayoutBook> scheme : booksByLastShare().entrySet()) {
            boolean wasCurrent = sequence < scheme.getKey();
            if (scheme.getValue().firstShare() <= sequence) {
                scores.backdated(
                        wasCurrent ? SchemePart.CURRENT : scheme.getKey(),
                        scheme.getValue(),
                        () -> change.accept(scheme.getValue(), wasCurrent));
            }
            if (wasCurrent) {
                return; // The remaining schemes began later.
            }
        }
    }

    /** Moves the windows of all schemes past the work that a restore has lost. */
    void onLostWork(long afterSequence, int blocks) {
        replaced.forEach(scheme -> scheme.tails().onLostWork(afterSequence, blocks));
        if (current != null) {
            current.tails().onLostWork(afterSequence, blocks);
        }
        publishTerms();
    }

    BackupDebts backupDebts() {
        return backupDebts;
    }

    /** Returns what earlier schemes have left unpaid. */
    public SchemeDebts debts() {
        return debts;
    }

    boolean mayHoldCredits() {
        return current != null && current.book().bearsRisk() && !(current.book() instanceof PerShareBook);
    }

    /** Returns the credits that the current scheme holds back until the reserve can pay them, by account number. */
    Map<Integer, Long> heldCredits() {
        HandoverTrial trial = mayHoldCredits() ? trial() : null;
        Map<Integer, Long> held = new TreeMap<>();
        if (trial != null) {
            trial.debts().forEach((name, debt) -> held.merge(ledger.owner(accounts.find(name)), debt, Math::addExact));
        }
        return held;
    }

    /** Saves the decaying scores of all schemes, for a ledger that is further ahead. */
    PastScores scores() {
        Map<Long, List<byte[]>> scores = new TreeMap<>();
        booksByLastShare()
                .forEach((lastShare, book) -> scores.put(
                        lastShare,
                        book.decayingScores().stream().map(ActiveSchemes::state).toList()));
        scores.values().removeIf(List::isEmpty);
        return new PastScores(scores);
    }

    /** Returns all books, even if they are paused, by {@link SchemePart#lastShare} and oldest first. */
    private Map<Long, PayoutBook> booksByLastShare() {
        Map<Long, PayoutBook> books = new TreeMap<>();
        replaced.forEach(scheme -> books.put(scheme.lastShare(), scheme.book()));
        if (current != null) {
            books.put(SchemePart.CURRENT, current.book());
        }
        return books;
    }

    private boolean needsConversion(PayoutBook book) {
        return rules.supportsAccounts() && hasModernTerms && book.bearsRisk();
    }

    /** Returns whether the current scheme pays per share, and also gives miners a part of each block. */
    boolean isHybrid() {
        return current != null
                && rules.tracksFunds()
                && current.book().bearsRisk()
                && current.book().isHybrid();
    }

    /** Returns the current scheme, even if it is paused; null if there is none or it pays in full per share. */
    private @Nullable SchemeInstance payingFromBlocks() {
        return current != null && (!current.book().bearsRisk() || isHybrid()) ? current : null;
    }

    /** Lets a hybrid credit its shares at the fee of their time, while it keeps its window. */
    private void settleHybrid() {
        if (current != null && isHybrid()) {
            current.book().end(currentReserve());
        }
    }

    private ReserveAccount currentReserve() {
        return convertsCredits ? shareCredits : this;
    }

    /** Prepares a running per-share scheme for own fees, when the journal starts to allow them. */
    void onAccountsSupported() {
        convertsCredits = current != null && needsConversion(current.book());
        if (current == null || !convertsCredits) {
            return;
        }
        PayoutTerms terms = current.terms();
        if (FeeRates.of(terms).takesAll()) { // It has priced every share at 0, so nothing is lost.
            endCurrent();
            open(terms);
            publishTerms();
        }
        IntStream.range(0, accounts.size()).forEach(shareCredits::onShare);
    }

    /**
     * Changes an account's own fee. Its earlier shares are credited at the old fee first.
     *
     * @param account its number, or -1 if the ledger does not know it yet
     */
    void changeOwnFee(int account, Runnable change) {
        if (convertsCredits && account >= 0 && hasUncreditedShares(account)) {
            publishTerms();
        }
        int highestKept = shareCredits.highestKept();
        change.run();
        if (convertsCredits && shareCredits.highestKept() != highestKept) {
            publishTerms(); // The reserve now covers a different amount of work.
        }
    }

    private boolean hasUncreditedShares(int owner) {
        return ledger.joins() == 0
                ? shareCredits.uncredited().get(owner)
                : shareCredits.uncredited().stream().anyMatch(account -> ledger.owner(account) == owner);
    }

    /**
     * Returns the base units that the reserve owes for shares that have not been credited yet. If accounts have their
     * own fees, it is an upper bound.
     */
    public long unsettled() {
        PayoutBook book = book();
        long unsettled = book == null ? 0 : book.unsettled();
        return convertsCredits ? shareCredits.maxCost(unsettled) : unsettled;
    }

    void onConfig(ConfigRecord record) {
        hasModernTerms = false;
        endCurrent();
        open(termsOf(record));
        deposit();
        publishTerms();
    }

    void onTerms(ConfigRecord record) {
        hasModernTerms = true;
        if (current != null && record.handover() == Handover.KEEP_WINDOW) {
            keepWindow(current);
        }
        SchemeInstance carried = record.handover() == Handover.STANDARD ? null : current;
        if (carried != null) {
            settle(carried.book(), record.handover(), jobTerms, currentReserve());
        }
        if (record.scheme().isEmpty()) {
            if (carried == null && payingFromBlocks() == null) {
                endCurrent();
            }
            settleHybrid();
            pauses.start(ledger.sequence());
        } else {
            pauses.end(ledger.sequence(), firstNeeded());
            if (carried == null) {
                changeTerms(termsOf(record));
            } else {
                carryOver(carried, termsOf(record));
            }
        }
        debts.onChange(ledger.sequence());
        deposit();
        publishTerms();
    }

    /** Ends a hybrid, except for its window. */
    private void keepWindow(SchemeInstance hybrid) {
        endCurrent();
        // A snapshot restores a replaced scheme without its fee, and the book must price later shares as that one
        // would.
        SchemeInstance kept = SchemeInstance.open(hybrid.terms(), 0, source);
        kept.book().read(new StateReader(state(hybrid.book())));
        replaced.add(new ReplacedScheme(kept, ledger.sequence()));
    }

    /** Lets a book credit what it can under its own settings, before its state is carried over. */
    static void settle(PayoutBook book, Handover handover, @Nullable JobTerms job, ReserveAccount reserve) {
        if (handover == Handover.END_AND_CONTINUE) {
            book.end(reserve);
        } else if (job != null) {
            book.onTerms(job, reserve);
        }
    }

    private void carryOver(SchemeInstance previous, PayoutTerms next) {
        previous.close();
        open(next).read(new StateReader(state(previous.book())));
    }

    /** Returns whether every reader of the journal supports each {@link Handover}. */
    public boolean supportsHandovers() {
        return rules.supportsHandovers();
    }

    /**
     * Decides how to record a change of the settings, and returns its effect. Changes nothing.
     *
     * @param next null if the pool is to keep all rewards
     */
    public ChangeForecast forecast(@Nullable PayoutTerms next) {
        if (current == null) {
            return ChangeForecast.of(UnpaidWork.NONE);
        }
        PayoutTerms later = next == null ? current.terms() : next; // A pause keeps what the same settings would keep.
        UnpaidWork work = unpaidWork(later);
        HandoverTrial trial = work == UnpaidWork.GOES_ON ? null : trial();
        if (trial == null) {
            return ChangeForecast.of(work);
        }
        if (work == UnpaidWork.NONE) {
            return trial.forecast(later);
        }
        if (work == UnpaidWork.DISCARDED) {
            return new ChangeForecast(UnpaidWork.PAID_BESIDE, Handover.KEEP_WINDOW, trial.lostAtEnd());
        }
        return new ChangeForecast(
                work, Handover.STANDARD, work == UnpaidWork.PAID_BESIDE ? trial.unfunded() : trial.lostAtEnd());
    }

    /** Returns a trial of the current scheme; null if it has had no job, or the engine knows all that its book can owe. */
    private @Nullable HandoverTrial trial() {
        return current == null
                        || jobTerms == null
                        || current.book() instanceof PerShareBook
                        || current.book() instanceof SlidingWindow
                        || current.book() instanceof DecayingScore
                        || PayoutSchemes.builtIn().contains(current.terms().scheme())
                ? null
                : new HandoverTrial(this, accounts, current, jobTerms, ledger.sequence() + 1);
    }

    /** Returns a trial's reserve as this scheme would see it. */
    ReserveAccount withOwnFees(ReserveAccount reserve, SchemeInstance scheme) {
        if (!needsConversion(scheme.book())) {
            return reserve;
        }
        ShareCredits credits = new ShareCredits(reserve, ownFees);
        credits.reset(FeeRates.of(scheme.terms()), null);
        return credits;
    }

    static PayoutTerms termsOf(ConfigRecord record) {
        return new PayoutTerms(
                record.scheme(),
                PayoutTerms.parametersOf(record.parameters()),
                record.feeBasisPoints(),
                record.donationBasisPoints(),
                record.donationAccount());
    }

    /** Returns what would happen to unpaid shares if these terms were recorded now with the standard handover. */
    public UnpaidWork unpaidWork(PayoutTerms next) {
        SchemeInstance scheme = payingFromBlocks();
        if (scheme == null) {
            return UnpaidWork.NONE;
        }
        if (next.countsLike(scheme.terms())) {
            return UnpaidWork.GOES_ON;
        }
        if (!hasUnpaid(scheme)) {
            return UnpaidWork.NONE;
        }
        return isHybrid() ? UnpaidWork.DISCARDED : UnpaidWork.PAID_BESIDE;
    }

    /** Returns whether any scheme, in force, replaced or paused, has shares that a future block would pay for. */
    public boolean hasUnpaidWork() {
        SchemeInstance scheme = payingFromBlocks();
        if (!replaced.isEmpty() || (scheme != null && hasUnpaid(scheme))) {
            return true;
        }
        HandoverTrial trial = trial();
        return trial != null && !(pauses.isPaused() ? trial.debts() : trial.lostAtEnd()).isEmpty();
    }

    /** Returns how the last scheme with unpaid shares would divide a block if payouts resumed. Changes nothing. */
    BlockWeights pausedWeights() {
        SchemeInstance last = current;
        ReplacedScheme scheme = last != null && last.book().weighsShares() && hasUnpaid(last)
                ? new ReplacedScheme(last, SchemePart.CURRENT)
                : replaced.isEmpty() ? null : replaced.get(replaced.size() - 1);
        if (scheme == null) {
            return BlockWeights.reserve();
        }
        if (!scheme.book().isRoundBased()) {
            return scheme.book().weigh(AccountTable.POOL);
        }
        StateWriter copy = new StateWriter(); // Weighing ends the round, so weigh a copy.
        scheme.write(copy);
        return weigh(copy.toBytes(), AccountTable.POOL);
    }

    private boolean hasUnpaid(SchemeInstance scheme) {
        if (scheme.book().firstShare() != 0 || !scheme.book().isRoundBased()) {
            return scheme.book().firstShare() != 0;
        }
        // A round may contain shares even if it reports no first share.
        byte[] empty = state(SchemeInstance.open(scheme.terms(), 0, source).book());
        return openRounds.getAsBoolean() || !Arrays.equals(state(scheme.book()), empty);
    }

    static byte[] state(PayoutBook book) {
        StateWriter out = new StateWriter();
        book.write(out);
        return out.toBytes();
    }

    /**
     * Returns the serialised state of every round-based scheme, keyed by {@link SchemePart#lastShare}, as input for
     * {@link #weigh}.
     */
    Map<Long, byte[]> rounds() {
        Map<Long, byte[]> rounds = new TreeMap<>();
        Consumer<ReplacedScheme> addRound = scheme -> {
            if (scheme.book().isRoundBased()) {
                StateWriter out = new StateWriter();
                scheme.write(out);
                rounds.put(scheme.lastShare(), out.toBytes());
            }
        };
        replaced.forEach(addRound);
        if (current != null) {
            addRound.accept(new ReplacedScheme(current, SchemePart.CURRENT));
        }
        return rounds;
    }

    /** Returns the weights that a serialised round-based scheme would give a block of this finder. */
    BlockWeights weigh(byte[] round, int finder) {
        ReplacedScheme scheme = ReplacedScheme.read(new StateReader(round), source);
        try {
            return scheme.book().weigh(finder);
        } finally {
            scheme.close();
        }
    }

    private void changeTerms(PayoutTerms next) {
        SchemeInstance previous = current;
        UnpaidWork work = unpaidWork(next);
        if (previous == null || work == UnpaidWork.NONE || work == UnpaidWork.DISCARDED) {
            endCurrent();
            open(next);
        } else if (work == UnpaidWork.GOES_ON) {
            settleHybrid();
            carryOver(previous, next);
        } else {
            replaced.add(new ReplacedScheme(previous, ledger.sequence()));
            if (replaced.size() > MAX_REPLACED) {
                replaced.remove(0).close();
            }
            open(next);
        }
    }

    private void endCurrent() {
        if (current != null) {
            current.book().end(currentReserve());
            current.close();
            debts.reduceAnnounced((account, debt) -> backupDebts.deductFrom(ledger.owner(account), debt));
            backupDebts.clear();
            current = null;
            convertsCredits = false;
        }
    }

    private PayoutBook open(PayoutTerms next) {
        if (!next.donationAccount().isEmpty()) {
            accounts.acquire(next.donationAccount());
        }
        SchemeInstance opened = newInstance(next);
        convertsCredits = needsConversion(opened.book());
        // A scheme that prices shares by itself may deduct anything, so its fee is unknown.
        shareCredits.reset(FeeRates.of(next), opened.book().perShare() == null ? null : ledger.feeListener());
        current = opened;
        return opened.book();
    }

    /** Opens an empty scheme, without putting it in force. The caller closes it. */
    SchemeInstance newInstance(PayoutTerms terms) {
        FeeRates rates = FeeRates.of(terms);
        SchemeInstance opened =
                SchemeInstance.open(terms, rates.poolFee() + (hasModernTerms ? rates.donation() : 0), source);
        if (needsConversion(opened.book()) && rates.takesAll()) {
            opened.close();
            return SchemeInstance.open(terms, rates.donation(), source);
        }
        return opened;
    }

    private void deposit() {
        long required = current == null ? 0 : current.book().deposit();
        ledger.post(AccountTable.RESERVE, Bucket.PAYABLE, required - deposited);
        ledger.post(AccountTable.CHAIN, Bucket.PAYABLE, deposited - required);
        deposited = required;
    }

    void onJob(JobRecord job) {
        rewards.onJob(job);
        JobTerms newTerms = new JobTerms(job.bits(), job.networkWork(), job.subsidy());
        boolean changed = !newTerms.equals(jobTerms) || !job.ownTip().equals(previousBlock);
        jobTerms = newTerms;
        previousBlock = job.ownTip();
        if (changed) {
            publishTerms();
        }
    }

    /** Passes the current job terms to every scheme, after an event that may affect them. */
    void publishTerms() {
        if (jobTerms != null && !pauses.isPaused()) {
            for (ReplacedScheme scheme : replaced) {
                scheme.onTerms(jobTerms, this);
            }
            removeReplaced(ReplacedScheme::isPaid);
            if (current != null) {
                current.book().onTerms(jobTerms, currentReserve());
                shareCredits.onSettled();
            }
        }
    }

    /**
     * Removes the replaced schemes that end with a matured block.
     *
     * @param block null if the block had already matured
     */
    void onMature(@Nullable UnsettledBlock block) {
        removeReplaced(scheme -> block != null && scheme.endsWith(block));
    }

    private void removeReplaced(Predicate<ReplacedScheme> isFinished) {
        replaced.stream().filter(isFinished).forEach(ReplacedScheme::close);
        replaced.removeIf(isFinished);
    }

    @Override
    public long balance() {
        return Math.addExact(
                ledger.balance(AccountTable.RESERVE, Bucket.PAYABLE),
                ledger.balance(AccountTable.RESERVE, Bucket.IMMATURE));
    }

    @Override
    public void credit(int account, long amount) {
        long due = backupDebts.deductFrom(ledger.owner(account), amount);
        ledger.post(PostingCause.SHARES, AccountTable.RESERVE, Bucket.PAYABLE, -due);
        ledger.post(PostingCause.SHARES, account, Bucket.PAYABLE, due);
    }

    /** Returns the first journal sequence that a scheme may re-read, or {@link Long#MAX_VALUE} if there is none. */
    long retainFrom() {
        return payoutBooks(current == null ? null : current.book())
                .mapToLong(PayoutBook::retainFrom)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /**
     * Returns the first share that a replaced scheme or {@code newest} would count; 0 if there is none or no scheme
     * weighs shares.
     */
    long firstShare(@Nullable PayoutBook newest) {
        return payoutBooks(newest)
                .mapToLong(PayoutBook::firstShare)
                .filter(first -> first != 0)
                .min()
                .orElse(0);
    }

    /** Returns the states of the replaced schemes, followed by {@code newest} unless it is null. */
    Stream<PayoutBook> payoutBooks(@Nullable PayoutBook newest) {
        return Stream.concat(replaced.stream().map(ReplacedScheme::book), Stream.ofNullable(newest));
    }

    private long firstNeeded() {
        long first = firstShare(current == null ? null : current.book());
        return first == 0 ? retainFrom() : Math.min(first, retainFrom());
    }

    void close() {
        replaced.forEach(ReplacedScheme::close);
        if (current != null) {
            current.close();
        }
    }

    void write(StateWriter out, boolean hasKeepWorkFormat) {
        SchemeInstance current = this.current;
        rewards.write(out);
        out.putHash(previousBlock).putLong(deposited).putBoolean(jobTerms != null);
        if (jobTerms != null) {
            out.putInt(jobTerms.bits()).putWork(jobTerms.networkWork()).putLong(jobTerms.subsidy());
        }
        if (hasKeepWorkFormat) {
            out.putBoolean(hasModernTerms);
            pauses.write(out);
            out.putAll(replaced, scheme -> scheme.write(out));
        }
        if (rules.tracksRestores()) {
            replaced.forEach(scheme -> scheme.prepaid().write(out));
        }
        out.putBoolean(current != null);
        if (current != null) {
            PayoutTerms terms = current.terms();
            out.putText(terms.scheme()).putText(terms.parameterText()).putInt(terms.feeBasisPoints());
            out.putInt(terms.donationBasisPoints()).putText(terms.donationAccount());
            current.book().write(out);
        }
        if (convertsCredits) {
            shareCredits.write(out);
        }
    }

    void read(StateReader in, boolean hasKeepWorkFormat) {
        rewards.read(in);
        previousBlock = in.getHash();
        deposited = in.getLong();
        if (in.getBoolean()) {
            jobTerms = new JobTerms(in.getInt(), in.getWork(), in.getLong());
        }
        if (hasKeepWorkFormat) {
            hasModernTerms = in.getBoolean();
            pauses.read(in);
            replaced.addAll(in.getList(() -> ReplacedScheme.read(in, source)));
        }
        if (rules.tracksRestores()) {
            replaced.forEach(scheme -> scheme.prepaid().read(in));
        }
        if (in.getBoolean()) {
            String scheme = in.getText();
            String parameters = in.getText();
            PayoutTerms terms = new PayoutTerms(
                    scheme, PayoutTerms.parametersOf(parameters), in.getInt(), in.getInt(), in.getText());
            open(terms).read(in);
        }
        if (convertsCredits) {
            shareCredits.read(in);
        }
    }
}
