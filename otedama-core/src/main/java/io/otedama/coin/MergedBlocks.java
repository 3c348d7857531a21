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
    public void onWork(int number, MergedWork next) {
        Chain chain = chains.get(number);
        MergedWork before = chain.work;
        boolean wentBack = before != null
                && next.height() <= before.height()
                && !before.previousBlock().equals(next.previousBlock());
        chain.books.onWork(new NextBlock(Target.ofCompact(next.bits()), next.coinbaseValue(), next.coinbaseValue()));
        chain.work = next;
        chain.workMillis = clock.epochMillis();
        chain.outage = null;
        chain.books.onTip(next.height() - 1, wentBack);
        chain.books.onTarget(next.bits());
        if (relay != null) {
            relay.onMergedWork(chain.books.coin().chain(), next);
        }
    }

    @Override
    public void onLost(int number, String why) {
        chains.get(number).books.onWork(null);
        chains.get(number).outage = why;
    }

    @Override
    public BlockClaim claim(int number, MergedWork solved, long jobNumber, int workerId) {
        TrackedBlock block = new TrackedBlock(
                solved.hash(),
                solved.height(),
                jobNumber,
                workerId,
                solved.coinbaseValue(),
                CoinbaseSplitSource.POOL_SPLIT);
        return chains.get(number).books.claim(block);
    }

    @Override
    public CompletableFuture<?> onFound(int number, BlockClaim found) {
        return chains.get(number).books.onFound(found.block());
    }

    @Override
    public CompletableFuture<?> onRecovered(int number, BlockClaim found) {
        return chains.get(number).books.onRecovered(found);
    }

    @Override
    public void onSubmitted(int number, MergedWork solved, SubmitResult result) {
        Chain chain = chains.get(number);
        chain.refusal = result.isSuccess() ? null : "block " + solved.hash() + " was rejected: " + result.reason();
        if (result.isSuccess() && relay != null) {
            relay.onMergedFound(chain.books.coin().chain(), solved.hash(), solved.height());
        }
    }

    public Report report(int number) {
        Chain chain = chains.get(number);
        String outage = chain.outage;
        MergedWork work = outage == null ? chain.work : null;
        return new Report(work == null ? 0 : work.height(), chain.workMillis, outage == null ? chain.refusal : outage);
    }

    private static final class Chain {
        private final CoinAccounting books;
        private volatile @Nullable MergedWork work;
        private volatile long workMillis;
        private volatile @Nullable String refusal; // Why the newest block was rejected.
        private volatile @Nullable String outage; // Why there is no work; null while there is.

        private Chain(CoinAccounting books) {
            this.books = books;
        }
    }
}
