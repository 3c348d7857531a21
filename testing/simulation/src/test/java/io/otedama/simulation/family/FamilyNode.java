package io.otedama.simulation.family;

import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.chain.Puzzle;
import io.otedama.error.NodeException;
import io.otedama.examples.toy.ToyInternals;
import io.otedama.health.HealthCode;
import io.otedama.internal.Threads;
import io.otedama.simulation.time.SimulatedTime;
import io.otedama.simulation.world.Headers;
import io.otedama.spi.BlockSubmitter;
import io.otedama.spi.ChainView;
import io.otedama.spi.CoinNode;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.SubmitResult;
import io.otedama.spi.TemplateListener;
import io.otedama.spi.TemplateSource;
import io.otedama.spi.TemplateUpdate;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** The pool's adapter for the daemon of a {@link FamilyCoin}. Thread-safe. */
final class FamilyNode implements CoinNode, TemplateSource, BlockSubmitter, ChainView {
    private static final Duration TEMPLATE_AGE = Duration.ofSeconds(10);

    private final FamilyCoin coin;
    private final Chain chain;
    private final Runnable poller = this::poll;
    private final ScheduledExecutorService timer = Threads.scheduler("family-node");
    private TemplateListener listener = update -> {};
    private Hash256 publishedTip = Hash256.ZERO;
    private long publishedNs;

    FamilyNode(FamilyCoin coin) {
        this.coin = coin;
        this.chain = coin.chain();
    }

    @Override
    public synchronized void subscribe(TemplateListener subscriber) {
        listener = subscriber;
    }

    @Override
    public void start() {
        requireDaemon();
        coin.tipListeners().add(poller);
        var unused = timer.scheduleWithFixedDelay(poller, 0, TEMPLATE_AGE.toNanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    public void refresh() {
        Threads.offer(timer, poller);
    }

    /** Like Monero's adapter, this one cannot tell a reorganisation to a longer chain from ordinary blocks. */
    private synchronized void poll() {
        BlockTemplate template = template();
        long nowNs = SimulatedTime.instance().nanoTime();
        boolean isDue = !template.previousBlock().equals(publishedTip) || nowNs - publishedNs >= TEMPLATE_AGE.toNanos();
        if (isDue && coin.isReachable()) {
            publishedTip = template.previousBlock();
            publishedNs = nowNs;
            listener.onTemplate(new TemplateUpdate(template, false, name()));
        }
    }

    private BlockTemplate template() {
        synchronized (chain) {
            Puzzle puzzle = ToyInternals.puzzle(chain.tip(), SimulatedFamily.BLOCK_TARGET);
            return BlockTemplate.builder()
                    .previousBlock(chain.tip())
                    .height(chain.height() + 1)
                    .coinbaseValue(coin.subsidy())
                    .puzzle(new CostlyPuzzle(puzzle, coin.verificationCost()))
                    .build();
        }
    }

    @Override
    public SubmitResult submit(byte[] block, Hash256 hash) {
        requireDaemon();
        if (chain.confirmations(hash) > 0) {
            return new SubmitResult(SubmitResult.Outcome.DUPLICATE, "duplicate");
        }
        if (!Hash256.ofInternal(Headers.sha256d(block)).equals(hash) || !SimulatedFamily.BLOCK_TARGET.isMetBy(hash)) {
            return new SubmitResult(SubmitResult.Outcome.REJECTED, "invalid proof of work");
        }
        // A block is the text PARENT/BOOT-JOB/EXTRANONCE/NONCE.
        long boot = Long.parseLong(new String(block, StandardCharsets.US_ASCII).split("[/-]", -1)[1]);
        return coin.submit(hash, new SimulatedFamily().parentOf(block).orElseThrow(), boot)
                ? SubmitResult.ACCEPTED
                : new SubmitResult(SubmitResult.Outcome.INCONCLUSIVE, "does not extend the tip");
    }

    @Override
    public BlockPosition find(Hash256 block) {
        requireDaemon();
        int confirmations = chain.confirmations(block);
        return confirmations > 0 ? BlockPosition.inChain(confirmations) : BlockPosition.UNKNOWN;
    }

    @Override
    public BlockPosition find(Hash256 block, int height) {
        BlockPosition position = find(block);
        return position.state() == State.UNKNOWN && chain.hasOtherBlockAt(height, block)
                ? BlockPosition.STALE
                : position;
    }

    private void requireDaemon() {
        if (!coin.isReachable()) {
            throw new NodeException("the daemon is unreachable");
        }
    }

    @Override
    public Network network() {
        return SimulatedFamily.NETWORK;
    }

    @Override
    public TemplateSource templates() {
        return this;
    }

    @Override
    public List<BlockSubmitter> submitters() {
        return List.of(this);
    }

    @Override
    public ChainView chain() {
        return this;
    }

    @Override
    public String name() {
        return "node";
    }

    @Override
    public ComponentHealth health() {
        return coin.isReachable()
                ? ComponentHealth.up(name(), "at height " + chain.height())
                : ComponentHealth.down(name(), coin.url() + " does not respond")
                        .dueTo(HealthCode.NODE_NO_TEMPLATES, "Start the coin daemon.");
    }

    @Override
    public void close() {
        coin.tipListeners().remove(poller);
        timer.shutdownNow();
    }
}
