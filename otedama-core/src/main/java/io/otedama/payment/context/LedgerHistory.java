package io.otedama.payment.context;

import io.otedama.accounting.AccountAmounts;
import io.otedama.accounting.Accounting;
import io.otedama.accounting.LastJobSearch;
import io.otedama.accounting.LedgerReplay;
import io.otedama.accounting.MinerScripts;
import io.otedama.accounting.RewardCredits;
import io.otedama.accounting.RewardCredits.Income;
import io.otedama.chain.Hash256;
import io.otedama.ledger.BlockBook;
import io.otedama.ledger.HistoryGap;
import io.otedama.ledger.PostingListener;
import io.otedama.payment.context.PaymentJournal.KnownBlock;
import io.otedama.payment.context.PaymentJournal.KnownTransactions;
import io.otedama.pipeline.BooksGate;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.JournalSource;
import io.otedama.spi.ReversalRecord.CoinbasePayment;
import io.otedama.spi.TxOutPoint;
import io.otedama.spi.WalletSend;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Answers the payment code's questions about the past of one coin's ledger, by combining its state with searches and
 * replays of the journal. The journal may be pruned, and has no jobs of a merge-mined coin. Thread-safe; methods block.
 */
public final class LedgerHistory {
    /**
     * The allowed difference between the clocks of wallet and pool, for a wallet that does not report block heights.
     */
    private static final Duration CLOCK_SLACK = Duration.ofHours(1);

    /**
     * The allowed clock difference when a transaction is compared with the time at which the pool first owed anything.
     */
    private static final Duration FIRST_DEBT_SLACK = Duration.ofSeconds(30);

    private final PaymentLedger ledger;
    private final BooksGate pipeline;
    private final Supplier<Optional<byte[]>> oldestState;
    private final LastJobSearch lastJob = new LastJobSearch();
    private volatile Function<Predicate<Accounting>, Optional<byte[]>> stateBefore = event -> Optional.empty();

    /** @param oldestState loads the oldest ledger state from which a pruned journal can be replayed */
    LedgerHistory(PaymentLedger ledger, BooksGate pipeline, Supplier<Optional<byte[]>> oldestState) {
        this.ledger = ledger;
        this.pipeline = pipeline;
        this.oldestState = oldestState;
    }

    /** Matches sends made before this ledger could owe anything, or before its journal begins. Scans the journal. */
    public Predicate<WalletSend> isOlderThanDebts() {
        long firstMillis = isPruned()
                ? journal().firstRecordMillis() + CLOCK_SLACK.toMillis()
                : firstDebtMillis() - FIRST_DEBT_SLACK.toMillis();
        int firstHeight = hasJobs() ? journal().firstDebtHeight() : firstBlockHeight();
        boolean hasNoBlock = !hasJobs() && firstHeight == 0;
        Predicate<WalletSend> byTime = send -> send.epochMillis() < firstMillis;
        Predicate<WalletSend> byHeight = send -> send.height() > 0 && send.height() < firstHeight;
        // The first block in a pruned journal may be much later than the journal's start, and later than payments that
        // a restored backup lacks.
        Predicate<WalletSend> inBlock = !hasJobs() && isPruned() ? byHeight.and(byTime) : byHeight;
        return send -> (send.height() == WalletSend.UNTOLD || hasNoBlock) ? byTime.test(send) : inBlock.test(send);
    }

    private long firstDebtMillis() {
        long firstDebt = journal().firstDebtMillis();
        return !hasJobs() && ledger.lastPaymentId() == 0 ? Math.max(firstDebt, ledger.lastPaymentMillis()) : firstDebt;
    }

    /**
     * Returns the height before which a merge-mined coin owed nothing. Its jobs are not journaled, so this is derived
     * from its first block.
     */
    private int firstBlockHeight() {
        if (isPruned()) {
            return journal().firstTipHeight();
        }
        return blocks().mapToInt(BlockBook.Entry::height).min().orElse(0);
    }

    /**
     * Matches sends made after the backup that this journal was restored from, as far as the clocks show it. A backup that
     * was taken during an open restore still lacks that restore's period, so the earlier backup counts.
     */
    public Predicate<WalletSend> isNewerThanBackup() {
        long backupMillis = Math.min(
                journal().backupMillis(),
                ledger.query(accounting -> accounting
                        .restores()
                        .openGap()
                        .map(HistoryGap::fromMillis)
                        .orElse(Long.MAX_VALUE)));
        return send -> send.epochMillis() / 1_000 >= backupMillis / 1_000; // Wallets report whole seconds.
    }

    /** Returns the newest block of the chain that the ledger or the journal mentions, excluding orphans. */
    public KnownBlock newestBlock() {
        KnownBlock found = blocks().filter(block ->
                        block.status() == BlockRecord.Status.IN_CHAIN || block.status() == BlockRecord.Status.MATURE)
                .map(block -> new KnownBlock(block.hash(), block.height()))
                .reduce(KnownBlock.NONE, KnownBlock::higher);
        return hasJobs() ? found.higher(newestTip()) : found;
    }

    /** Runs a task that calls {@link #newestBlock} many times, as the payments of one run do. */
    public void followingJobs(Runnable task) {
        lastJob.keepingCursor(task);
    }

    /** Returns the chain tip on which the last job was built. */
    private KnownBlock newestTip() {
        return lastJob.upTo(pipeline.journal(), ledger.lastSequence())
                .map(job -> new KnownBlock(job.tip(), job.tipHeight()))
                .orElse(KnownBlock.NONE);
    }

    /** Returns the height of the highest block that the pool found, whatever its status; 0 if there is none. */
    public int highestFoundHeight() {
        return blocks().mapToInt(BlockBook.Entry::height).max().orElse(0);
    }

    /**
     * Returns the transactions journaled since the given time, plus those that the ledger state retains. Merged
     * accounts are resolved. Scans the journal.
     */
    public KnownTransactions transactionsSince(long epochMillis) {
        return transactionsFrom(journal().sequenceBefore(epochMillis, ledger.lastSequence()));
    }

    /** Like {@link #transactionsSince}, from a record on. */
    public KnownTransactions transactionsFrom(long sequence) {
        KnownTransactions known = journal().transactionsFrom(sequence);
        return ledger.query(accounting -> {
            known.accounted().addAll(accounting.payments().explained());
            accounting.payments().paidByHand().forEach(known::addManual);
            known.manual().replaceAll((txid, paid) -> {
                Map<Integer, Long> byOwner = new HashMap<>();
                paid.forEach(
                        (account, units) -> byOwner.merge(accounting.ledger().owner(account), units, Math::addExact));
                return byOwner;
            });
            return known;
        });
    }

    /** See {@link PaymentJournal#lastPaymentTransaction}. Scans the journal. */
    public Optional<Hash256> lastPaymentTransaction() {
        long last = ledger.lastSequence();
        return journal().lastPaymentTransaction(ledger.lastPaymentMillis() - 1, last);
    }

    /** Replays the journal to find what a mature block's coinbase paid; empty if those records were deleted. */
    public Optional<List<CoinbasePayment>> coinbasePayments(Hash256 block) {
        try (LedgerReplay replay = LedgerReplay.fromOldest(pipeline.journal(), oldestState, PostingListener.NONE)) {
            if (replay.hasGap() || replay.accounting().blocks().hasMatured(block)) {
                return Optional.empty();
            }
            replay.advanceUntil(accounting -> accounting.blocks().hasMatured(block));
            return Optional.of(replay.accounting().coinbasePayments(block));
        }
    }

    /** Supplies the newest ledger state from before an event. Without one, {@link #credits} replays all history. */
    public void replayFrom(Function<Predicate<Accounting>, Optional<byte[]>> states) {
        stateBefore = states;
    }

    /** See {@link RewardCredits#replay}. */
    public Map<Income, Optional<AccountAmounts>> credits(Set<Income> wanted) {
        Optional<byte[]> start = stateBefore
                .apply(past -> wanted.stream().anyMatch(income -> income.isPayable(past)))
                .or(() -> isPruned() ? oldestState.get() : Optional.empty());
        return RewardCredits.replay(pipeline.journal(), start.orElse(null), wanted);
    }

    public JournalSource source() {
        return pipeline.journal();
    }

    /** Loads the oldest ledger state from which a pruned journal can be replayed. */
    public Optional<byte[]> oldestState() {
        return oldestState.get();
    }

    /** See {@link PaymentJournal#announcedLocks}. Scans the journal since the last payment. */
    public List<String> announcedLocks() {
        return journal().announcedLocks(ledger.lastPaymentMillis() - 1, ledger.lastSequence());
    }

    /** See {@link PaymentJournal#sentBy}. Scans the journal. */
    public long sentBy(Hash256 txid) {
        return journal().sentBy(txid);
    }

    /** See {@link PaymentJournal#showsLostInput}. Scans the journal. */
    public boolean showsLostInput(Hash256 txid, List<TxOutPoint> inputs) {
        return journal().showsLostInput(txid, inputs);
    }

    /** Returns the ids of ignored transactions and blocks. Scans the journal. */
    public Set<Hash256> ignoredIds() {
        return journal().ignoredIds();
    }

    /**
     * Returns {@link PaymentJournal#cancelledTransactions}. Scans the journal if any payment has ever been cancelled.
     */
    public Map<Hash256, List<TxOutPoint>> cancelledTransactions() {
        boolean hasCancelled = ledger.query(accounting -> accounting.payments().lastId()
                > accounting.payments().confirmed()
                        + accounting.payments().open().size());
        return hasCancelled ? journal().cancelledTransactions() : Map.of();
    }

    /**
     * Returns {@link PaymentJournal#firstPayableHeights} by output script; empty if the journal is pruned or has no
     * jobs of this chain.
     */
    public Map<ByteBuffer, Integer> firstPayableHeights() {
        Map<ByteBuffer, Integer> byScript = new HashMap<>();
        if (hasJobs() && !isPruned()) {
            journal()
                    .firstPayableHeights()
                    .forEach((name, height) -> byScript.merge(
                            ByteBuffer.wrap(MinerScripts.script(name, ledger.network())), height, Math::min));
        }
        return byScript;
    }

    /** Streams a copy of the found blocks, so that share processing does not wait for the caller. */
    private Stream<BlockBook.Entry> blocks() {
        return ledger.query(accounting -> accounting.blocks().list()).stream();
    }

    /** Whether the journal's jobs are of this chain. They are not for a merge-mined coin. */
    private boolean hasJobs() {
        return pipeline.journal().isPoolPaid();
    }

    private PaymentJournal journal() {
        return new PaymentJournal(pipeline.journal());
    }

    /** Whether the journal's oldest records have been pruned. */
    private boolean isPruned() {
        return pipeline.journal().firstSequence() > 1;
    }
}
