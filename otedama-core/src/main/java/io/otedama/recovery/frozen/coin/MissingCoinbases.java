package io.otedama.recovery.frozen.coin;

import static io.otedama.operation.Operation.PAYOUT_PAID;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.CoinbaseClaims.Payment;
import io.otedama.accounting.LastJob;
import io.otedama.block.ChainCoinbase;
import io.otedama.block.ChainCoinbase.Tip;
import io.otedama.chain.Hash256;
import io.otedama.error.PoolException;
import io.otedama.health.HealthCode;
import io.otedama.internal.Log;
import io.otedama.internal.Threads;
import io.otedama.ledger.BlockBook;
import io.otedama.recovery.frozen.coin.BackupBalances.CoinbaseBreakdown;
import io.otedama.spi.CoinbaseSplitSource;
import io.otedama.spi.ComponentHealth;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Records the coinbases that a restored backup lacks, so that the balances they paid are not paid again. Until that is
 * done, new coinbases pay no older balances. Thread-safe; it runs on its own thread.
 *
 * <p>It reads the chain back to the backup's last job, and recognises the pool's blocks by the boot number in their
 * coinbase. One that paid an older balance is journaled as a found block, and is then tracked like any other. It is
 * unknown who earned the part of its reward that went to the pool's output, so that goes to {@code pool:rounding}.
 */
public final class MissingCoinbases implements AutoCloseable {
    private static final String NAME = "restore";
    private static final long RETRY_MS = 5_000;
    private static final long CLOSE_WAIT_MS = 3_000;

    /** The tolerance for boot numbers, which are start times taken on a host whose clock may have been ahead. */
    private static final long CLOCK_SLACK_MS = TimeUnit.DAYS.toMillis(1);

    private static final Log LOG = Log.of(MissingCoinbases.class);

    private final CoinAccess coin;
    private final byte[] poolScript;
    private final ScheduledExecutorService scheduler = Threads.scheduler("otedama-restore");
    private volatile @Nullable Tip tip;
    private volatile @Nullable ComponentHealth health;
    private volatile boolean closed;

    public MissingCoinbases(CoinAccess coin, byte[] poolScript) {
        this.coin = coin;
        this.poolScript = poolScript;
    }

    public void onTip(Hash256 hash, int height) {
        tip = new Tip(hash, height);
    }

    /**
     * Call this after the blocks of the data directory have been recovered, since their claims are exact, and once it is known
     * whether the backup is an old copy.
     */
    public void start() {
        var unused = scheduler.scheduleWithFixedDelay(this::attempt, 0, RETRY_MS, TimeUnit.MILLISECONDS);
    }

    private void attempt() {
        Tip currentTip = tip;
        if (currentTip == null) {
            return;
        }
        try {
            long since = coin.uncheckedSince();
            if (since != 0) {
                LastJob.upTo(coin.journal(), since)
                        .filter(job -> !job.tip().equals(Hash256.ZERO))
                        .ifPresent(job -> recordAll(since, job, currentTip));
                coin.recordCoinbasesChecked();
            }
            health = null;
            scheduler.shutdown();
        } catch (RuntimeException | Error e) { // Either would cancel the scheduled retries.
            if (!closed) {
                report(e);
            }
        }
    }

    private void recordAll(long since, LastJob lastJob, Tip currentTip) {
        Set<Long> boots = new HashSet<>();
        try (Accounting backup = replay(since, boots)) {
            long latest = coin.clock().epochMillis() + CLOCK_SLACK_MS;
            LongPredicate isBootNumber =
                    boot -> boots.contains(boot) || (boot > lastJob.epochMillis() && boot < latest);
            BackupBalances balances = new BackupBalances(backup, coin, poolScript);
            Deque<ChainCoinbase> coinbases = search(currentTip, lastJob, isBootNumber, !balances.isEmpty());
            long thisBoot = coin.bootNumber();
            coinbases.removeIf(
                    candidate -> candidate.boot() == thisBoot || backup.blocks().find(candidate.block()) != null);
            List<Integer> heights = new ArrayList<>();
            for (ChainCoinbase coinbase : coinbases) {
                // The boot number of a start that the backup lacks could also be another pool's.
                if (boots.contains(coinbase.boot()) || balances.paysThisPool(coinbase)) {
                    List<Payment> payees = recordCoinbase(coinbase, balances.divide(coinbase));
                    balances.onPaid(payees);
                    heights.add(coinbase.height());
                    if (!balances.isExact(coinbase)) {
                        coin.recordEstimate(coinbase.block(), payees);
                    }
                }
            }
            coin.recordLostBlocks(heights, currentTip.height());
        }
    }

    /** Recomputes the ledger as it was restored, and collects the boot numbers of its latest starts. */
    private Accounting replay(long since, Set<Long> boots) {
        Optional<Accounting> backup = coin.ledgerAt(since, accounting -> {
            if (accounting.bootNumber() != 0) {
                boots.add(accounting.bootNumber());
            }
            return closed;
        });
        return backup.orElseThrow(() -> new PoolException("the journal records of the backup were deleted"));
    }

    /**
     * Returns the coinbases with such a boot number, lowest first.
     *
     * @param needsEveryBlock if false, the search ends at the first block that the nodes have pruned
     */
    private Deque<ChainCoinbase> search(
            Tip currentTip, LastJob lastJob, LongPredicate isBootNumber, boolean needsEveryBlock) {
        return ChainCoinbase.since(
                new Tip(lastJob.tip(), lastJob.tipHeight()),
                currentTip,
                hash -> {
                    Optional<byte[]> block = fetchBlock(hash);
                    if (block.isEmpty() && needsEveryBlock) {
                        throw new PoolException("no node has block " + hash);
                    }
                    return block;
                },
                isBootNumber);
    }

    private Optional<byte[]> fetchBlock(Hash256 hash) {
        if (closed) {
            throw new PoolException("the pool has closed");
        }
        return coin.view().block(hash);
    }

    /** Journals a coinbase unless its block is already in the ledger, and returns its payees. */
    private List<Payment> recordCoinbase(ChainCoinbase coinbase, CoinbaseBreakdown breakdown) {
        Hash256 hash = coinbase.block();
        Optional<BlockBook.Entry> existing = coin.findBlock(hash);
        if (existing.isPresent()) {
            long splitId = existing.get().splitId();
            return splitId == CoinbaseSplitSource.POOL_SPLIT || splitId == CoinbaseSplitSource.OWNER_SPLIT
                    ? List.of()
                    : coin.splitPayments(splitId).orElse(breakdown.payees());
        }
        if (coin.isRecovering(hash)) {
            throw new PoolException("block " + hash + " is still being recorded");
        }
        long now = coin.clock().epochMillis();
        if (!breakdown.excess().isEmpty()) {
            coin.recordOverpayment(hash, breakdown.excess(), now);
        }
        long carried = breakdown.payees().stream().mapToLong(Payment::carried).sum();
        if (carried > 0) {
            coin.recordBlock(
                    hash, coinbase.height(), coinbase.epochMillis(), breakdown.value(), breakdown.payees(), now);
            LOG.info(
                    "Booked block {}, which the backup lacks: its coinbase paid {} base units of older balances",
                    hash,
                    carried);
        }
        return breakdown.payees();
    }

    private void report(Throwable failure) {
        ComponentHealth problem = ComponentHealth.degraded(
                        NAME,
                        "coinbases pay no older balances until the blocks since the restored backup have been checked: "
                                + failure.getMessage())
                .dueTo(
                        HealthCode.RESTORE_COINBASES_UNVERIFIED,
                        "Connect a synchronized node that has not pruned those blocks; the check is retried"
                                + " automatically. Setting a wallet skips the check, so first book what those coinbases paid with "
                                + PAYOUT_PAID.command().coin(coin.chain()) + ".");
        if (!problem.equals(health)) {
            coin.warn(LOG, problem.detail() + ". " + problem.remedy());
        }
        health = problem;
    }

    /** Returns the current problem, or null unless the check is failing. */
    public @Nullable ComponentHealth health() {
        return health;
    }

    /** Stops the search. An unfinished check is repeated at the next start. */
    @Override
    public void close() {
        closed = true;
        Threads.shutdownOrInterrupt(scheduler, CLOSE_WAIT_MS);
    }
}
