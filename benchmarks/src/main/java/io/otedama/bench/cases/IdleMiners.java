package io.otedama.bench.cases;

import io.otedama.bench.load.SourceAddresses;
import io.otedama.bench.miner.Miner;
import io.otedama.bench.miner.MinerLoops;
import io.otedama.bench.miner.ShareKind;
import io.otedama.bench.run.Waits;
import io.otedama.internal.FutureResults;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Miners that submit nothing unless asked to, and record when they receive work on a new block. Called from one thread;
 * the miners have their own event loop.
 */
final class IdleMiners implements AutoCloseable, Miner.Listener {
    private static final int MINERS_PER_ADDRESS = 100;

    private final MinerLoops group = new MinerLoops("idle-miners", 1);
    private final InetSocketAddress pool;
    private final List<Miner> miners = new ArrayList<>();
    private CompletableFuture<Long> response = new CompletableFuture<>();
    private CompletableFuture<Broadcast> broadcast = new CompletableFuture<>();
    private int minersOnNewBlock;
    private long firstOnNewBlockNs;

    /** When the first and the last miner received a job, as {@code System.nanoTime()}. */
    record Broadcast(long firstNs, long lastNs) {}

    /** When a share was sent and when it was accepted, as {@code System.nanoTime()}. */
    record Accepted(long sentNs, long acceptedNs) {}

    IdleMiners(InetSocketAddress pool) {
        this.pool = pool;
    }

    /** Connects miners until there are this many, and waits until all have work. */
    void growTo(int count) {
        onLoop(() -> {
            while (miners.size() < count) {
                Miner miner = new Miner(MeasuredPool.miners(1), miners.size(), this);
                miner.connect(
                        group.next(), pool, SourceAddresses.loopback(1, 0, 1 + miner.number / MINERS_PER_ADDRESS));
                miners.add(miner);
            }
            return count;
        });
        Waits.require(
                () -> onLoop(() -> miners.stream().allMatch(Miner::hasRoom)),
                BlocksCase.TIMEOUT_SECONDS,
                "not every miner has work");
    }

    /** Submits one share, and waits until it is accepted. */
    Accepted submit(ShareKind kind) {
        CompletableFuture<Long> accepted = new CompletableFuture<>();
        long sentNs = onLoop(() -> {
            response = accepted;
            long startNs = miners.get(0).submit(kind).sentNs;
            miners.get(0).flush();
            return startNs;
        });
        return new Accepted(sentNs, await(accepted, "the pool did not accept a share"));
    }

    /** Runs an action that causes a new block, and waits until every miner has work on that block. */
    Broadcast awaitBroadcast(Runnable cause) {
        CompletableFuture<Broadcast> next = onLoop(() -> {
            minersOnNewBlock = 0;
            broadcast = new CompletableFuture<>();
            return broadcast;
        });
        cause.run();
        return await(next, "not every miner received work on the new block");
    }

    @Override
    public void onNewBlock(Miner miner) {
        long nowNs = System.nanoTime();
        if (minersOnNewBlock++ == 0) {
            firstOnNewBlockNs = nowNs;
        }
        if (minersOnNewBlock == miners.size()) {
            broadcast.complete(new Broadcast(firstOnNewBlockNs, nowNs));
        }
    }

    @Override
    public void onReply(Miner miner, Miner.Submit submit, int code, String message) {
        if (code == 0) {
            response.complete(System.nanoTime());
        } else {
            response.completeExceptionally(new IllegalStateException("the pool rejected a share: " + message));
        }
    }

    private <T> T onLoop(Supplier<T> task) {
        return MinerLoops.callOn(group.next(), task::get);
    }

    private static <T> T await(CompletableFuture<T> result, String failure) {
        return FutureResults.await(result, TimeUnit.SECONDS.toMillis(BlocksCase.TIMEOUT_SECONDS), failure);
    }

    @Override
    public void close() {
        group.close();
    }
}
