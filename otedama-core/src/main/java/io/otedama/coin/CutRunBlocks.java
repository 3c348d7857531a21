package io.otedama.coin;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.BackupStatus.CutRun;
import io.otedama.accounting.LastJob;
import io.otedama.accounting.PendingWeights;
import io.otedama.block.BlockClaim;
import io.otedama.block.BlockClaim.Finding;
import io.otedama.block.BlockListener.TrackedBlock;
import io.otedama.block.ChainCoinbase;
import io.otedama.block.ChainCoinbase.Tip;
import io.otedama.chain.Hash256;
import io.otedama.error.PoolException;
import io.otedama.internal.FutureResults;
import io.otedama.internal.Threads;
import io.otedama.ledger.BlockBook;
import io.otedama.payment.PayoutRun;
import io.otedama.payment.WalletAccess;
import io.otedama.payout.PayoutTerms;
import io.otedama.pipeline.BooksGate;
import io.otedama.spi.CoinbaseSplitSource;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.FundsRecord;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * After a restore from the continuous backup, searches the chain for the blocks that the pool found after its last upload.
 * Each is recorded as a late block from the end of its run. The funds check recovers any reward that cannot be divided that
 * way; without a wallet, health names its block. Thread-safe; it runs on its own thread.
 */
final class CutRunBlocks implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CutRunBlocks.class);
    private static final String NAME = "restored blocks";
    private static final long RETRY_MS = 5_000;
    private static final long CLOSE_WAIT_MS = 3_000;

    private final CoinContext context;
    private final BooksGate gate;
    private final byte @Nullable [] poolScript;
    private final LateBlocks lateBlocks;
    private final @Nullable PayoutRun payouts;
    private final ScheduledExecutorService scheduler = Threads.scheduler("otedama-restored-blocks");
    private final Set<String> uncredited = new ConcurrentSkipListSet<>();
    /** The blocks that the backup had. The check of the coinbases adds others meanwhile, and credits nobody for them. */
    private final Set<Hash256> restoredBlocks;

    private volatile @Nullable Tip tip;
    private volatile @Nullable String failure;
    private volatile boolean closed;

    /** @param poolScript null if the coin's blocks cannot be searched; only its wallet is checked then, and no tip is needed */
    CutRunBlocks(
            CoinContext context, byte @Nullable [] poolScript, LateBlocks lateBlocks, @Nullable PayoutRun payouts) {
        this.context = context;
        this.gate = context.gate();
        this.poolScript = poolScript;
        this.lateBlocks = lateBlocks;
        this.payouts = payouts;
        this.restoredBlocks = gate.ask(ledger ->
                ledger.blocks().list().stream().map(BlockBook.Entry::hash).collect(Collectors.toSet()));
    }

    void onTip(Hash256 hash, int height) {
        tip = new Tip(hash, height);
    }

    void start() {
        var unused = scheduler.scheduleWithFixedDelay(this::attempt, 0, RETRY_MS, TimeUnit.MILLISECONDS);
    }

    private void attempt() {
        Tip currentTip = tip;
        if (currentTip == null && poolScript != null) {
            return;
        }
        try {
            if (payouts != null) {
                var unused = FutureResults.await(payouts.inspect(CutRunBlocks::checkEnd), "the wallet did not respond");
            }
            List<CutRun> runs = gate.ask(ledger -> ledger.backupStatus().uncheckedRuns());
            if (!runs.isEmpty()) {
                if (currentTip != null) {
                    recordAll(runs, currentTip);
                }
                gate.write(FundsRecord.cutRunsChecked(context.clock().epochMillis()));
            }
            failure = null;
            scheduler.shutdown();
        } catch (RuntimeException | Error e) { // Either would cancel the scheduled retries.
            failure = closed ? null : String.valueOf(e.getMessage());
        }
    }

    private static boolean checkEnd(WalletAccess wallet) {
        wallet.checkRestoredEnd();
        return true;
    }

    private void recordAll(List<CutRun> runs, Tip currentTip) {
        CutRun oldest = runs.get(0);
        LastJob lastJob = LastJob.upTo(gate.journal(), oldest.sequence()).orElse(null);
        if (lastJob == null || lastJob.tip().equals(Hash256.ZERO)) {
            return;
        }
        for (ChainCoinbase coinbase : search(currentTip, lastJob, oldest.boot())) {
            if (restoredBlocks.contains(coinbase.block())) {
                continue;
            }
            Optional<CutRun> run =
                    runs.stream().filter(cut -> cut.boot() == coinbase.boot()).findFirst();
            if (run.isPresent() && isAllForPool(coinbase) && gate.ask(CutRunBlocks::dividesWithoutFinder)) {
                recordLate(coinbase, run.get());
            } else if (payouts == null && paysPool(coinbase)) {
                uncredited.add(coinbase.block().toString());
                LOG.warn("Nobody is credited the pool's part of block {}, which the backup lacks", coinbase.block());
            }
        }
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
                    .because(
                            "RESTORE_BLOCKS_UNCHECKED",
                            "the chain cannot be searched for the blocks that the restored backup lacks",
                            "Connect the wallet, and a synchronized node that has not pruned those blocks; the search is"
                                    + " retried automatically.");
        }
        return uncredited.isEmpty()
                ? null
                : ComponentHealth.degraded(
                                NAME, "nobody is credited the pool's part of block " + String.join(", ", uncredited))
                        .because(
                                "RESTORE_BLOCK_UNCREDITED",
                                "a block that was found after the last upload of the backup is not credited",
                                "Once it is mature, credit what miners are owed of that part with ledger correct. If the pool lists"
                                        + " the block, the part is in pool:rounding; otherwise book it with ledger deposit first."
                                        + " A restart clears this notice.");
    }

    /** Stops the search. An unfinished one is repeated at the next start. */
    @Override
    public void close() {
        closed = true;
        Threads.shutdownOrInterrupt(scheduler, CLOSE_WAIT_MS);
    }
}
