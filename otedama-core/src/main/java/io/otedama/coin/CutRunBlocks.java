package io.otedama.coin;

import static io.otedama.operation.Operation.LEDGER_CORRECT;
import static io.otedama.operation.Operation.LEDGER_DEPOSIT;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.LastJob;
import io.otedama.accounting.PendingWeights;
import io.otedama.block.BlockClaim;
import io.otedama.block.BlockClaim.Finding;
import io.otedama.block.BlockListener.TrackedBlock;
import io.otedama.block.ChainCoinbase;
import io.otedama.block.ChainCoinbase.Tip;
import io.otedama.chain.Hash256;
import io.otedama.error.PoolException;
import io.otedama.health.HealthCode;
import io.otedama.internal.FutureResults;
import io.otedama.internal.Log;
import io.otedama.internal.Threads;
import io.otedama.ledger.BlockBook;
import io.otedama.payment.PayoutRun;
import io.otedama.payment.WalletAccess;
import io.otedama.payment.context.Obstacle;
import io.otedama.payout.PayoutTerms;
import io.otedama.pipeline.BooksGate;
import io.otedama.registry.BackupStatus.CutRun;
import io.otedama.spi.CoinbaseSplitSource;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.FundsRecord;
import io.otedama.spi.WalletReceipt;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * After a restore from the continuous backup, searches the chain for the blocks that the pool found after its last upload.
 * If all are from the last seconds, each is recorded as a late block from the end of its run. Any other proves a {@link
 * BackupGap}, and then none is divided. The funds check recovers such rewards; without a wallet, health names their blocks.
 * Thread-safe; it runs on its own thread.
 *
 * <p>A block is from the last seconds if it is at most one height above the backup's last job, and either solves a job
 * that the backup has, or is dated within 20 seconds of the last record.
 */
final class CutRunBlocks implements AutoCloseable {
    private static final Log LOG = Log.of(CutRunBlocks.class);
    private static final String NAME = "restored blocks";
    private static final long RETRY_MS = 5_000;
    private static final long CLOSE_WAIT_MS = 3_000;

    /** How far miners may roll a job's time, together with the difference between the clocks of pool and node. */
    private static final long ROLLED_TIME_MS = TimeUnit.MINUTES.toMillis(10);

    /** A new tip brings a coinbase-only job, and then a full one. */
    private static final int JOBS_PER_TIP = 2;

    private final CoinContext context;
    private final BooksGate gate;
    private final BackupGap gap;
    private final List<CutRun> runs;
    private final Supplier<List<WalletReceipt>> lackedRewards;
    private final LateBlocks lateBlocks;
    private final @Nullable PayoutRun payouts;
    private final ScheduledExecutorService scheduler = Threads.scheduler("otedama-restored-blocks");
    private final UncreditedBlocks uncredited;
    /** The blocks that the backup had. */
    private final Set<Hash256> restoredBlocks;

    /** Null if the coin's blocks cannot be searched. Set before the start. */
    private byte @Nullable [] poolScript;

    private volatile @Nullable Tip tip;
    private volatile @Nullable String failure;
    private volatile boolean closed;

    /** @param lackedRewards lists the wallet's recent rewards that the ledger lacks */
    CutRunBlocks(
            CoinContext context,
            BackupGap gap,
            LateBlocks lateBlocks,
            UncreditedBlocks uncredited,
            @Nullable PayoutRun payouts,
            Supplier<List<WalletReceipt>> lackedRewards) {
        this.context = context;
        this.gate = context.gate();
        this.gap = gap;
        this.uncredited = uncredited;
        this.runs = gate.ask(ledger -> ledger.registry().backupStatus().uncheckedRuns());
        this.lackedRewards = lackedRewards;
        this.lateBlocks = lateBlocks;
        this.payouts = payouts;
        this.restoredBlocks = gate.ask(ledger ->
                ledger.blocks().list().stream().map(BlockBook.Entry::hash).collect(Collectors.toSet()));
    }

    void searchChain(byte[] script) {
        poolScript = script;
    }

    void onTip(Hash256 hash, int height) {
        tip = new Tip(hash, height);
    }

    /** @param onChecked runs once it is known whether the backup is an old copy */
    void start(Runnable onChecked) {
        var unused = scheduler.scheduleWithFixedDelay(() -> attempt(onChecked), 0, RETRY_MS, TimeUnit.MILLISECONDS);
    }

    private void attempt(Runnable onChecked) {
        Tip currentTip = tip;
        if (currentTip == null && poolScript != null) {
            return;
        }
        try {
            if (payouts != null) {
                var unused = FutureResults.await(payouts.inspect(CutRunBlocks::checkEnd), "the wallet did not respond");
            }
            if (!isOldCopy() || (payouts == null && hasScheme())) { // Without a wallet, nothing else names the blocks.
                check(currentTip);
            }
            failure = null;
            scheduler.shutdown();
            onChecked.run();
            if (payouts != null) {
                var unused = payouts.refresh(); // A run may be waiting.
            }
        } catch (RuntimeException | Error e) { // Either would cancel the scheduled retries.
            // The payments and the funds check report a wallet that is down or behind, with its own remedy.
            failure = closed || Obstacle.isWalletOutage(e) ? null : String.valueOf(e.getMessage());
        }
    }

    private static boolean checkEnd(WalletAccess wallet) {
        wallet.checkRestoredEnd();
        return true;
    }

    /** Until this check ends, only the note that makes the ledger an old copy clears its runs. */
    private boolean isOldCopy() {
        return gate.ask(
                ledger -> ledger.registry().backupStatus().uncheckedRuns().isEmpty());
    }

    private boolean hasScheme() {
        return gate.ask(ledger -> ledger.terms().isPresent());
    }

    private void check(@Nullable Tip currentTip) {
        CutRun oldest = runs.get(0);
        LastJob lastJob = currentTip == null ? null : lastJobOf(oldest).orElse(null);
        if (currentTip == null || lastJob == null) {
            checkWallet(oldest);
        } else {
            recordAll(search(currentTip, lastJob, oldest.boot()).stream()
                    .filter(coinbase -> !restoredBlocks.contains(coinbase.block()))
                    .filter(coinbase -> runOf(coinbase).isPresent() || paysPool(coinbase))
                    .toList());
        }
        if (!isOldCopy()) {
            gate.write(FundsRecord.cutRunsChecked(context.clock().epochMillis()));
        }
    }

    private Optional<LastJob> lastJobOf(CutRun run) {
        return LastJob.upTo(gate.journal(), run.sequence())
                .filter(job -> !job.tip().equals(Hash256.ZERO));
    }

    private Optional<CutRun> runOf(ChainCoinbase coinbase) {
        return runs.stream().filter(run -> run.boot() == coinbase.boot()).findFirst();
    }

    private void checkWallet(CutRun run) {
        if (gate.ask(ledger -> ledger.regions().hasServers())) {
            return; // They find blocks while the main pool is down, and report them later.
        }
        long latestMillis = gap.endOf(run) + BackupGap.LAST_SECONDS_MS;
        long startMillis = gate.ask(Accounting::bootNumber);
        lackedRewards.get().stream()
                .filter(reward -> reward.blockMillis() > latestMillis && reward.blockMillis() < startMillis)
                .findFirst()
                .ifPresent(reward -> onLaterBlock(reward.block()));
    }

    private void onLaterBlock(Hash256 block) {
        if (!isOldCopy()) {
            gap.open(runs.get(0), "the pool went on to find block " + block);
        }
    }

    private void recordAll(List<ChainCoinbase> lost) {
        lost.stream()
                .filter(coinbase -> runOf(coinbase)
                        .filter(run -> isFromLastSeconds(coinbase, run))
                        .isEmpty())
                .findFirst()
                .ifPresent(coinbase -> onLaterBlock(coinbase.block()));
        boolean divides = !(isOldCopy() && hasScheme()) && gate.ask(CutRunBlocks::dividesWithoutFinder);
        for (ChainCoinbase coinbase : lost) {
            Optional<CutRun> run = runOf(coinbase);
            if (divides && run.isPresent() && isAllForPool(coinbase)) {
                recordLate(coinbase, run.get());
            } else if (payouts == null && paysPool(coinbase)) {
                if (isOldCopy()) { // Its sheet names the lost blocks until the operator approves it.
                    uncredited.addUntilRestart(coinbase.block());
                } else {
                    uncredited.add(coinbase.block());
                }
                LOG.warn("Nobody is credited the pool's part of block {}, which the backup lacks", coinbase.block());
            }
        }
    }

    /** A header's time is loose, so the height and the job's number count first: they depend on no clock. */
    private boolean isFromLastSeconds(ChainCoinbase coinbase, CutRun run) {
        LastJob lastJob = lastJobOf(run).orElse(null);
        if (lastJob == null || coinbase.height() > lastJob.tipHeight() + 2) { // At most one new tip in between.
            return false;
        }
        boolean isOfThisRun = lastJob.epochMillis() >= run.boot(); // Each run numbers its own jobs.
        int lostJobs = isOfThisRun ? coinbase.job() - (int) lastJob.number() : Integer.MAX_VALUE;
        long laterMillis = coinbase.epochMillis() - gap.endOf(run);
        if (lostJobs <= 0) {
            return laterMillis <= ROLLED_TIME_MS;
        }
        // After a burst of blocks, the chain's minimum time is ahead of the clock.
        return Math.abs(laterMillis) <= BackupGap.LAST_SECONDS_MS
                || (lostJobs <= JOBS_PER_TIP && Math.abs(coinbase.epochMillis() - timeOf(lastJob.tip())) <= 1_000);
    }

    private long timeOf(Hash256 block) {
        return context.coin().view().block(block).map(ChainCoinbase::timeOf).orElse(0L);
    }

    /** Returns the coinbases from this boot on and before the current one, lowest first. */
    private Deque<ChainCoinbase> search(Tip currentTip, LastJob lastJob, long firstBoot) {
        long thisBoot = gate.ask(Accounting::bootNumber);
        return ChainCoinbase.since(
                new Tip(lastJob.tip(), lastJob.tipHeight()),
                currentTip,
                hash -> Optional.of(fetchBlock(hash)),
                boot -> boot >= firstBoot && boot < thisBoot);
    }

    private byte[] fetchBlock(Hash256 hash) {
        if (closed) {
            throw new PoolException("the pool has closed");
        }
        return context.coin().view().block(hash).orElseThrow(() -> new PoolException("no node has block " + hash));
    }

    private boolean isAllForPool(ChainCoinbase coinbase) {
        return coinbase.outputs().stream().allMatch(output -> Arrays.equals(output.script(), poolScript));
    }

    private boolean paysPool(ChainCoinbase coinbase) {
        return coinbase.outputs().stream().anyMatch(output -> Arrays.equals(output.script(), poolScript));
    }

    /** The finder was lost with the block's share, so a scheme that rewards only the finder has nobody to credit. */
    private static boolean dividesWithoutFinder(Accounting ledger) {
        return ledger.terms().map(PayoutTerms::bearsRisk).orElse(true)
                || !PendingWeights.of(ledger).miners().isEmpty();
    }

    private void recordLate(ChainCoinbase coinbase, CutRun run) {
        if (gate.ask(ledger -> ledger.blocks().find(coinbase.block()) != null)) {
            return;
        }
        TrackedBlock block = new TrackedBlock(
                coinbase.block(),
                coinbase.height(),
                0,
                BlockFinders.UNKNOWN_WORKER,
                coinbase.value(),
                CoinbaseSplitSource.POOL_SPLIT);
        Finding finding = new Finding(coinbase.epochMillis(), run.boot(), run.sequence(), List.of());
        FutureResults.await(
                lateBlocks.recover(new BlockClaim(block, "", "", finding)),
                "block " + coinbase.block() + " is still being recorded");
        LOG.info("Recorded block {}, which was found after the last upload of the backup", coinbase.block());
    }

    /** Returns the current problem, or null if there is none. */
    @Nullable
    ComponentHealth health() {
        String problem = failure;
        if (problem != null) {
            return ComponentHealth.degraded(NAME, "the search for the last blocks before the restore fails: " + problem)
                    .dueTo(
                            HealthCode.RESTORE_BLOCKS_UNCHECKED,
                            "Connect the wallet, and a synchronized node that has not pruned those blocks; the search is"
                                    + " retried automatically.");
        }
        return healthOf(uncredited, context);
    }

    /** Returns the report of the blocks that this or an earlier search has left uncredited, or null if there are none. */
    static @Nullable ComponentHealth healthOf(UncreditedBlocks uncredited, CoinContext context) {
        String blocks = uncredited.list().stream()
                .map(block -> block + " (reference " + UncreditedBlocks.reference(block) + ")")
                .collect(Collectors.joining(", "));
        return blocks.isEmpty()
                ? null
                : ComponentHealth.degraded(NAME, "nobody is credited the pool's part of block " + blocks)
                        .dueTo(
                                HealthCode.RESTORE_BLOCK_UNCREDITED,
                                "Once it is mature, credit what miners are owed of that part with "
                                        + LEDGER_CORRECT
                                                .command()
                                                .coin(context.coin().chain())
                                        + ". If the pool lists the block, the part is in pool:rounding; otherwise book it with "
                                        + LEDGER_DEPOSIT
                                                .command()
                                                .coin(context.coin().chain())
                                        + " first." + UncreditedBlocks.ENDING);
    }

    /** Stops the search. An unfinished one is repeated at the next start. */
    @Override
    public void close() {
        closed = true;
        Threads.shutdownOrInterrupt(scheduler, CLOSE_WAIT_MS);
    }
}
