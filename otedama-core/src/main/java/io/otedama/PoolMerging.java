package io.otedama;

import io.otedama.block.BlockClaim;
import io.otedama.block.BlockListener.TrackedBlock;
import io.otedama.chain.Target;
import io.otedama.coin.CoinSummary;
import io.otedama.error.ErrorHandler;
import io.otedama.internal.SafeClose;
import io.otedama.job.JobFactory;
import io.otedama.job.TemplateFollower;
import io.otedama.ledger.Bucket;
import io.otedama.merged.MergedChain;
import io.otedama.merged.MergedListener;
import io.otedama.merged.MergedMining;
import io.otedama.pow.ProofOfWork;
import io.otedama.spi.CoinbaseSplitSource;
import io.otedama.spi.MergedWork;
import io.otedama.spi.MetricsSink;
import io.otedama.spi.PoolClock;
import io.otedama.spi.SubmitResult;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The chains that a pool mines along: what their daemons want worked on, and the blocks solved there, which go to the books of their coins. */
final class PoolMerging implements MergedListener, AutoCloseable {
    private final PoolSettings settings;
    private final PoolClock clock;
    private final List<Chain> chains;
    private final PoolRelay relay;
    private @Nullable MergedMining mining;

    /**
     * @param coins in the order of the settings
     */
    PoolMerging(PoolSettings settings, List<PoolCoin> coins, PoolRelay relay) {
        this.settings = settings;
        this.clock = settings.clock;
        this.relay = relay;
        this.chains = coins.stream().map(Chain::new).toList();
    }

    /** From here on jobs solve blocks of these chains too; call it before the first job. */
    void start(
            ProofOfWork pow,
            JobFactory factory,
            TemplateFollower jobs,
            PoolHealthCheck health,
            MetricsSink metrics,
            ErrorHandler errors) {
        if (chains.isEmpty()) {
            return;
        }
        List<MergedChain> along =
                settings.merged.stream().map(MergedCoin::chainToMine).toList();
        MergedMining started = new MergedMining(along, pow, this, settings.mergedDirectory(), clock, metrics, errors);
        mining = started;
        health.add(started::health);
        factory.mergeWith(started::commitment);
        started.start(jobs::onMergedChange);
    }

    @Override
    public void onWork(int chain, MergedWork work) {
        chains.get(chain).onWork(work, clock.epochMillis());
        relay.onMergedWork(settings.merged.get(chain), work);
    }

    @Override
    public void onLost(int chain, String why) {
        chains.get(chain).outage = why;
    }

    @Override
    public BlockClaim claim(int chain, MergedWork solved, long jobNumber, int workerId) {
        return chains.get(chain)
                .coin
                .books()
                .claim(new TrackedBlock(
                        solved.hash(),
                        solved.height(),
                        jobNumber,
                        workerId,
                        solved.coinbaseValue(),
                        CoinbaseSplitSource.POOL_SPLIT));
    }

    @Override
    public CompletableFuture<?> onFound(int chain, BlockClaim found) {
        return chains.get(chain).coin.books().onFound(found.block());
    }

    @Override
    public CompletableFuture<?> onRecovered(int chain, BlockClaim found) {
        return chains.get(chain).coin.books().onRecovered(found);
    }

    @Override
    public void onSubmitted(int chain, MergedWork solved, SubmitResult result) {
        chains.get(chain).refusal =
                result.isSuccess() ? null : "block " + solved.hash() + " was refused: " + result.reason();
        if (result.isSuccess()) {
            relay.onMergedFound(settings.merged.get(chain), solved);
        }
    }

    /** In the order of the settings. */
    List<MergedCoinStatus> status() {
        return chains.stream().map(Chain::status).toList();
    }

    /** In the order of the settings. */
    Stream<CoinOutlook> outlooks() {
        return chains.stream().map(Chain::outlook);
    }

    @Override
    public void close() {
        SafeClose.close(mining);
    }

    /** What the daemon of one chain has said. */
    private static final class Chain {
        private final PoolCoin coin;
        private volatile @Nullable MergedWork work;
        private volatile long workMillis;
        private volatile @Nullable String refusal; // of the newest block
        private volatile @Nullable String outage; // while there is no work

        private Chain(PoolCoin coin) {
            this.coin = coin;
        }

        private void onWork(MergedWork next, long now) {
            MergedWork before = work;
            boolean wentBack = before != null
                    && next.height() <= before.height()
                    && !before.previousBlock().equals(next.previousBlock());
            work = next;
            workMillis = now;
            outage = null;
            coin.books().onTip(next.height() - 1, wentBack);
            coin.books().onTarget(next.bits());
        }

        private CoinOutlook outlook() {
            MergedWork now = outage == null ? work : null;
            return now == null
                    ? coin.outlook(null, 0, 0)
                    : coin.outlook(Target.ofCompact(now.bits()), now.coinbaseValue(), now.coinbaseValue());
        }

        private MergedCoinStatus status() {
            String away = outage;
            MergedWork now = away == null ? work : null;
            CoinSummary books = coin.summary();
            return new MergedCoinStatus(
                    coin.chain().name(),
                    coin.ticker(),
                    now == null ? 0 : now.height(),
                    workMillis,
                    books.blocks(),
                    books.miners(Bucket.IMMATURE),
                    books.miners(Bucket.PAYABLE),
                    books.miners(Bucket.PAYING),
                    books.miners(Bucket.PAID),
                    away == null ? refusal : away);
        }
    }
}
