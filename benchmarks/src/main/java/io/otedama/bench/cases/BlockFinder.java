package io.otedama.bench.cases;

import io.otedama.bench.miner.Miner;
import io.otedama.bench.miner.MinerLoops;
import io.otedama.bench.miner.MinerSettings;
import io.otedama.bench.miner.ShareKind;
import io.otedama.bench.run.Waits;
import io.otedama.chain.Hash256;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

/**
 * Makes one miner find a block on each tip, and records when each was sent. Called from one thread; the miner has its
 * own event loop.
 */
final class BlockFinder implements AutoCloseable, Miner.Listener {
    private final MinerLoops group = new MinerLoops("bench-miner", 1);
    private final Miner miner = new Miner(MinerSettings.plain(MeasuredPool.ADDRESS, 8), 0, this);
    private CompletableFuture<Boolean> accepted = new CompletableFuture<>();
    private Hash256 lastTip = Hash256.ZERO;

    /**
     * The timing of one submitted block.
     *
     * @param beginNs {@code System.nanoTime()} before the miner's submit
     * @param writtenNs when its line was handed to the socket
     * @param accepted the pool's response to the share
     */
    record Sent(long beginNs, long writtenNs, Future<Boolean> accepted) {}

    BlockFinder(InetSocketAddress pool) {
        group.next().execute(() -> miner.connect(group.next(), pool, null));
    }

    @Override
    public void onReply(Miner from, Miner.Submit submit, int code, String message) {
        accepted.complete(code == 0);
    }

    /** Waits for a job on a new tip, and returns that tip's hash. */
    Hash256 awaitWork() {
        Waits.require(
                () -> MinerLoops.callOn(
                        group.next(),
                        () -> miner.hasRoom() && !miner.previousBlock().equals(lastTip)),
                BlocksCase.TIMEOUT_SECONDS,
                "the miner received no job on a new block");
        lastTip = MinerLoops.callOn(group.next(), miner::previousBlock);
        return lastTip;
    }

    Sent submit() {
        return MinerLoops.callOn(group.next(), () -> {
            accepted = new CompletableFuture<>();
            return new Sent(miner.submit(ShareKind.BLOCK).sentNs, System.nanoTime(), accepted);
        });
    }

    @Override
    public void close() {
        group.close();
    }
}
