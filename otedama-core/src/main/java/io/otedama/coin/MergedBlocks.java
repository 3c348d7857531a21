package io.otedama.coin;

import io.otedama.block.BlockClaim;
import io.otedama.block.BlockListener.TrackedBlock;
import io.otedama.chain.Target;
import io.otedama.coin.CoinAccounting.NextBlock;
import io.otedama.merged.MergedListener;
import io.otedama.spi.BlockRelay;
import io.otedama.spi.CoinbaseSplitSource;
import io.otedama.spi.MergedWork;
import io.otedama.spi.PoolClock;
import io.otedama.spi.SubmitResult;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Routes new work and found blocks of merge-mined chains to the ledgers of their coins and to peer pools. {@link
 * PoolBlocks} does the same for the primary chain. Thread-safe.
 */
public final class MergedBlocks implements MergedListener {
    private final List<Chain> chains;
    private final @Nullable BlockRelay relay;
    private final PoolClock clock;

    /**
     * The latest status of one merge-mined chain's daemon.
     *
     * @param height the height of the block being mined; 0 while there is no work
     * @param workMillis when it last supplied work; 0 before the first time
     * @param error why there is no work, or why the latest block was rejected; null if there is no problem
     */
    public record Report(
            int height, long workMillis, @Nullable String error) {}

    /** @param coins the merge-mined coins, indexed by chain number */
    public MergedBlocks(List<CoinAccounting> coins, @Nullable BlockRelay relay, PoolClock clock) {
        this.chains = coins.stream().map(Chain::new).toList();
        this.relay = relay;
        this.clock = clock;
    }

    @Override
    public void onWork(int chainIndex, MergedWork next) {
        Chain chain = chains.get(chainIndex);
        MergedWork previous = chain.work;
        boolean isReorg = previous != null
                && next.height() <= previous.height()
                && !previous.previousBlock().equals(next.previousBlock());
        chain.accounting.onWork(
                new NextBlock(Target.ofCompact(next.bits()), next.coinbaseValue(), next.coinbaseValue()));
        chain.work = next;
        chain.workMillis = clock.epochMillis();
        chain.outage = null;
        chain.accounting.onTip(next.height() - 1, isReorg);
        chain.accounting.onTarget(next.bits());
        if (relay != null) {
            relay.onMergedWork(chain.accounting.coin().chain(), next);
        }
    }

    @Override
    public void onLost(int chainIndex, String reason) {
        chains.get(chainIndex).accounting.onWork(null);
        chains.get(chainIndex).outage = reason;
    }

    @Override
    public BlockClaim claim(int chainIndex, MergedWork solved, long jobNumber, int workerId) {
        TrackedBlock block = new TrackedBlock(
                solved.hash(),
                solved.height(),
                jobNumber,
                workerId,
                solved.coinbaseValue(),
                CoinbaseSplitSource.POOL_SPLIT);
        return chains.get(chainIndex).accounting.claim(block);
    }

    @Override
    public CompletableFuture<?> onFound(int chainIndex, BlockClaim found) {
        return chains.get(chainIndex).accounting.onFound(found.block());
    }

    @Override
    public CompletableFuture<?> onRecovered(int chainIndex, BlockClaim found) {
        return chains.get(chainIndex).accounting.onRecovered(found);
    }

    @Override
    public void onSubmitted(int chainIndex, MergedWork solved, SubmitResult result) {
        Chain chain = chains.get(chainIndex);
        chain.rejection = result.isSuccess() ? null : "block " + solved.hash() + " was rejected: " + result.reason();
        if (result.isSuccess() && relay != null) {
            relay.onMergedFound(chain.accounting.coin().chain(), solved.hash(), solved.height());
        }
    }

    public Report report(int chainIndex) {
        Chain chain = chains.get(chainIndex);
        String outage = chain.outage;
        MergedWork work = outage == null ? chain.work : null;
        return new Report(
                work == null ? 0 : work.height(), chain.workMillis, outage == null ? chain.rejection : outage);
    }

    private static final class Chain {
        private final CoinAccounting accounting;
        private volatile @Nullable MergedWork work;
        private volatile long workMillis;
        private volatile @Nullable String rejection; // Why the newest block was rejected.
        private volatile @Nullable String outage; // Why there is no work; null while there is.

        private Chain(CoinAccounting accounting) {
            this.accounting = accounting;
        }
    }
}
