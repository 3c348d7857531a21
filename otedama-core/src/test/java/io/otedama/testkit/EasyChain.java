package io.otedama.testkit;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.spi.BlockSubmitter;
import io.otedama.spi.ChainView;
import io.otedama.spi.CoinNode;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.SubmitResult;
import io.otedama.spi.TemplateListener;
import io.otedama.spi.TemplateSource;
import io.otedama.spi.TemplateUpdate;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;

/**
 * A fake node whose chain grows with the blocks that the pool finds. Like a real node under its main lock, it does one
 * thing at a time: template requests wait while it validates a block.
 */
public final class EasyChain implements CoinNode, TemplateSource, BlockSubmitter, ChainView {
    private final long nanosPerBlock;
    private final List<TemplateListener> listeners = new CopyOnWriteArrayList<>();
    private final ExecutorService feed = Executors.newSingleThreadExecutor();
    private final List<Hash256> chain = new ArrayList<>(List.of(Network.BITCOIN_REGTEST.genesis()));
    private int submissions;

    public EasyChain(long nanosPerBlock) {
        this.nanosPerBlock = nanosPerBlock;
    }

    public synchronized int height() {
        return chain.size() - 1;
    }

    /** Returns the number of blocks that the pool has submitted, including siblings. */
    public synchronized int submissions() {
        return submissions;
    }

    /** Removes the newest block, like {@code invalidateblock}, and pushes a template on its parent. */
    public void invalidateTip() {
        synchronized (this) {
            chain.remove(chain.size() - 1);
        }
        push(true);
    }

    private void push(boolean reorg) {
        feed.execute(() -> {
            TemplateUpdate update = new TemplateUpdate(template(), reorg, "easy");
            listeners.forEach(listener -> listener.onTemplate(update));
        });
    }

    private synchronized BlockTemplate template() {
        return BlockTemplate.builder()
                .height(chain.size())
                .previousBlock(chain.get(chain.size() - 1))
                .bits(FakeNode.EASY_BITS)
                .minTime(1_700_000_000)
                .curTime(1_700_000_100)
                .coinbaseValue(5_000_000_000L)
                .transactions(List.of())
                .build();
    }

    @Override
    public synchronized SubmitResult submit(byte[] rawBlock, Hash256 blockHash) {
        submissions++;
        long end = System.nanoTime() + nanosPerBlock;
        for (long remainingNs = nanosPerBlock; remainingNs > 0; remainingNs = end - System.nanoTime()) {
            LockSupport.parkNanos(remainingNs);
        }
        if (!BlockHeader.parse(rawBlock, 0).previousBlock().equals(chain.get(chain.size() - 1))) {
            return new SubmitResult(SubmitResult.Outcome.INCONCLUSIVE, "inconclusive");
        }
        chain.add(blockHash);
        return SubmitResult.ACCEPTED;
    }

    @Override
    public synchronized BlockPosition find(Hash256 blockHash) {
        int height = chain.lastIndexOf(blockHash);
        return height < 0 ? BlockPosition.UNKNOWN : BlockPosition.inChain(chain.size() - height);
    }

    @Override
    public Network network() {
        return Network.BITCOIN_REGTEST;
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
    public void subscribe(TemplateListener listener) {
        listeners.add(listener);
    }

    @Override
    public void refresh() {
        push(false);
    }

    @Override
    public String name() {
        return "easy";
    }

    @Override
    public void start() {
        push(false);
    }

    @Override
    public void close() {
        feed.shutdown();
    }

    @Override
    public ComponentHealth health() {
        return ComponentHealth.up(name(), "grows");
    }
}
