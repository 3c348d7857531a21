package io.otedama.bench.cases;

import io.otedama.bench.run.Waits;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.p2p.Federation;
import io.otedama.spi.BlockRelay;
import io.otedama.spi.CoinNode;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.FoundBlock;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/** A federation, and when its pool told it of blocks and work. Any thread. */
final class NotedRelay implements BlockRelay {
    private static final int MAX_WAITING = 1_024;

    private final Federation federation;
    private final BlockingQueue<Long> found = new ArrayBlockingQueue<>(MAX_WAITING);
    private volatile Hash256 workOn = Hash256.ZERO;

    NotedRelay(Federation federation) {
        this.federation = federation;
    }

    /** {@code System.nanoTime()} when the pool told of its next found block. */
    long awaitFound(long seconds) throws InterruptedException {
        Long atNs = found.poll(seconds, TimeUnit.SECONDS);
        if (atNs == null) {
            throw new IllegalStateException("the pool has told of no block within " + seconds + " s");
        }
        return atNs;
    }

    /** Waits until the pool has work on a block, and with it the transactions of the next. */
    void awaitWorkOn(Hash256 block, long seconds) {
        Waits.require(() -> workOn.equals(block), seconds, "the member has no work on block " + block);
    }

    @Override
    public void attach(CoinNode node, Network network) {
        federation.attach(node, network);
    }

    @Override
    public void onFound(FoundBlock block) {
        found.add(System.nanoTime());
        federation.onFound(block);
    }

    @Override
    public void onTemplate(BlockTemplate template) {
        federation.onTemplate(template);
        workOn = template.previousBlock();
    }

    @Override
    public String name() {
        return federation.name();
    }

    @Override
    public void start() {
        federation.start();
    }

    @Override
    public void close() {
        federation.close();
    }

    @Override
    public ComponentHealth health() {
        return federation.health();
    }
}
