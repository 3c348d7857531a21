package io.otedama.bench.cases;

import io.netty.channel.EventLoop;
import io.otedama.bench.miner.MinerConnection;
import io.otedama.bench.miner.MinerEvents;
import io.otedama.bench.miner.MinerLoops;
import io.otedama.bench.miner.MinerProtocol;
import io.otedama.bench.run.Waits;
import io.otedama.chain.Hash256;
import io.otedama.chain.Sha256d;
import io.otedama.stratum.client.LoadConnections;
import io.otedama.stratum.client.MinerJob;
import io.otedama.stratum.client.WorkUnit;
import java.net.InetSocketAddress;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/** Finds blocks, one per tip, and notes when it sent each. One thread calls; a submit is written on the connection's own event loop. */
final class BlockMiner implements AutoCloseable, MinerEvents {
    private final MinerLoops group = new MinerLoops("bench-miner", 1);
    private final EventLoop loop = group.next();
    private final CompletableFuture<MinerConnection> connection = new CompletableFuture<>();
    private volatile @Nullable MinerJob job;
    private volatile CompletableFuture<Boolean> accepted = new CompletableFuture<>();
    private Hash256 lastSolved = Hash256.ZERO;

    /**
     * @param beginNs {@code System.nanoTime()} before the miner's submit
     * @param writtenNs the same, when its line was handed to the socket
     * @param accepted the pool's answer to the share
     */
    record Sent(long beginNs, long writtenNs, Future<Boolean> accepted) {}

    BlockMiner(InetSocketAddress pool) throws InterruptedException {
        MinerProtocol protocol = LoadConnections.plain(number -> MeasuredPool.ADDRESS);
        MinerLoops.dial(loop, channel -> connection.complete(protocol.join(channel, 0, this)))
                .connect(pool)
                .sync();
    }

    @Override
    public void onReadComplete() {
        job = connection.join().job();
    }

    @Override
    public void onReply(long id, int code, String message) {
        accepted.complete(code == 0);
    }

    /** Waits for a job on another block than the one solved last, and solves it. */
    WorkUnit solveNext() {
        Waits.require(
                () -> job != null && !job.previousBlock().equals(lastSolved),
                BlocksCase.WAIT_SECONDS,
                "no job on a new block");
        WorkUnit unit = new WorkUnit(Objects.requireNonNull(job));
        lastSolved = unit.job().previousBlock();
        while (!unit.job().networkTarget().isMetBy(Sha256d.of(unit.header()).toBytes(), 0)) {
            unit.nonce(unit.nonce() + 1);
        }
        return unit;
    }

    Sent submit(WorkUnit solved) throws InterruptedException {
        accepted = new CompletableFuture<>();
        return loop.submit(() -> {
                    long begin = System.nanoTime();
                    connection.join().submit(solved.job(), solved.extranonce2(), solved.nonce());
                    connection.join().flush();
                    return new Sent(begin, System.nanoTime(), accepted);
                })
                .sync()
                .getNow();
    }

    @Override
    public void close() {
        group.close();
    }
}
