package io.otedama.testkit;

import io.otedama.chain.Hash256;
import io.otedama.error.NodeException;
import io.otedama.spi.ChainView;
import io.otedama.spi.ChainView.BlockPosition;
import io.otedama.spi.MergedNode;
import io.otedama.spi.MergedWork;
import io.otedama.spi.SubmitResult;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** An in-memory node of a merge-mined chain. The test controls its blocks, and it records every submitted proof. */
public final class FakeMergedNode implements MergedNode {
    /** A submitted proof. */
    public record Proof(Hash256 block, byte[] bytes) {}

    public final BlockingQueue<Proof> proofs = new LinkedBlockingQueue<>(100);
    public final List<String> addresses = new CopyOnWriteArrayList<>();
    public volatile SubmitResult submitResult = SubmitResult.ACCEPTED;

    /** Reports the positions of blocks. */
    public volatile ChainView chain = block -> BlockPosition.UNKNOWN;

    /** The block reward, in base units. */
    public volatile long value = 1_000;

    /** Called for each block as it is submitted. */
    public volatile Consumer<Hash256> onSubmit = block -> {};

    public volatile boolean closed;
    /** Whether the work is not on the tip that the daemon reports. */
    public volatile boolean servesStaleWork;

    private final int chainId;
    private final int bits;
    private int height;
    private boolean unreachable;

    public FakeMergedNode(int chainId, int bits) {
        this.chainId = chainId;
        this.bits = bits;
    }

    private static Hash256 hash(int chainId, int height) {
        byte[] bytes = new byte[Hash256.BYTES];
        bytes[0] = (byte) chainId;
        bytes[1] = (byte) height;
        bytes[31] = 1;
        return Hash256.ofInternal(bytes);
    }

    /** Advances the tip by one block. */
    public synchronized void advanceTip() {
        height++;
        notifyAll();
    }

    public synchronized void setUnreachable(boolean unreachable) {
        this.unreachable = unreachable;
        notifyAll();
    }

    private synchronized void requireReachable() {
        if (unreachable) {
            throw new NodeException("fake merged node is away");
        }
    }

    @Override
    public String name() {
        return "fake " + chainId;
    }

    @Override
    public synchronized MergedWork work(String address) {
        requireReachable();
        addresses.add(address);
        return new MergedWork(hash(chainId, height + 1), chainId, hash(chainId, height), height + 1, bits, value);
    }

    @Override
    public synchronized void awaitChange(Hash256 previousBlock, Duration timeout) throws InterruptedException {
        long endNs = System.nanoTime() + timeout.toNanos();
        while (!servesStaleWork
                && !unreachable
                && hash(chainId, height).equals(previousBlock)
                && System.nanoTime() - endNs < 0) {
            TimeUnit.NANOSECONDS.timedWait(this, Math.max(1_000_000, endNs - System.nanoTime()));
        }
        requireReachable();
    }

    @Override
    public SubmitResult submit(Hash256 block, byte[] proof) {
        requireReachable();
        onSubmit.accept(block);
        proofs.add(new Proof(block, proof));
        return submitResult;
    }

    @Override
    public ChainView chain() {
        return block -> chain.find(block);
    }

    @Override
    public void close() {
        closed = true;
        setUnreachable(true);
    }
}
