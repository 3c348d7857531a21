package io.otedama.pool.drill;

import io.otedama.chain.Hash256;
import io.otedama.chain.Target;
import io.otedama.pow.PowHasher;
import io.otedama.pow.Sha256dProofOfWork;
import io.otedama.stratum.client.StratumClient;
import io.otedama.stratum.client.StratumJob;
import io.otedama.stratum.client.WorkUnit;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A test miner that submits shares continuously and records which ones the pool acknowledged, so that a drill can
 * check that none was lost. It mines at one pool at a time.
 */
public final class AckMiner {
    static final int MAX_IN_FLIGHT = 16;
    private static final long PERMIT_TIMEOUT_MS = 100;
    private static final long POLL_INTERVAL_MS = 2;

    private final Set<Hash256> acknowledged = ConcurrentHashMap.newKeySet();
    private final Set<Hash256> blocks = ConcurrentHashMap.newKeySet();
    private final AtomicReference<@Nullable BlockRequest> blockRequest = new AtomicReference<>();
    private final PowHasher hasher = new Sha256dProofOfWork().newHasher();
    private final long pauseNs;
    private long extranonce2;

    private record BlockRequest(Supplier<Hash256> tip, Runnable beforeSubmit, CompletableFuture<Hash256> block) {}

    /** @param pause the pause after each share */
    public AckMiner(Duration pause) {
        this.pauseNs = pause.toNanos();
    }

    /** Returns the header hashes of the shares that the pool accepted. */
    public Set<Hash256> acknowledged() {
        return acknowledged;
    }

    /** Returns the header hashes of the submitted shares that solve a block, whatever the pool responded. */
    Set<Hash256> blocks() {
        return blocks;
    }

    /**
     * Makes the next share on the chain's tip solve a block. Thread-safe.
     *
     * @param beforeSubmit runs just before that share is submitted
     * @return a future for the block's hash
     */
    CompletableFuture<Hash256> findBlock(Supplier<Hash256> tip, Runnable beforeSubmit) {
        BlockRequest request = new BlockRequest(tip, beforeSubmit, new CompletableFuture<>());
        blockRequest.set(request);
        return request.block;
    }

    /** Mines until {@code shouldStop} returns true. Up to {@value #MAX_IN_FLIGHT} shares may still be in flight then. */
    public void mine(int port, String account, BooleanSupplier shouldStop) throws InterruptedException {
        Semaphore permits = new Semaphore(MAX_IN_FLIGHT);
        StratumClient client = StratumClient.builder()
                .server("127.0.0.1", port)
                .user(account + ".rig")
                .build();
        try (client) {
            var unused = client.start();
            while (!shouldStop.getAsBoolean()) {
                StratumJob job = client.currentJob();
                if (job == null) {
                    TimeUnit.MILLISECONDS.sleep(POLL_INTERVAL_MS);
                } else if (permits.tryAcquire(PERMIT_TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
                    submit(client, job, permits);
                    LockSupport.parkNanos(pauseNs);
                }
            }
        }
    }

    private void submit(StratumClient client, StratumJob job, Semaphore permits) {
        WorkUnit unit = new WorkUnit(job);
        unit.extranonce2(++extranonce2);
        BlockRequest request = blockRequest.get();
        if (request != null && !request.tip.get().equals(job.previousBlock())) {
            request = null;
        }
        Target target = request == null ? job.shareTarget().target() : job.networkTarget();
        byte[] hash = new byte[Hash256.BYTES];
        do {
            unit.nonce(unit.nonce() + 1);
            hasher.hash(unit.header(), 0, hash, 0);
        } while (!target.isMetBy(hash, 0));
        Hash256 header = Hash256.ofInternal(hash);
        if (job.networkTarget().isMetBy(hash, 0)) {
            blocks.add(header);
        }
        if (request != null) {
            blockRequest.set(null);
            request.beforeSubmit.run();
            request.block.complete(header);
        }
        var unused = client.submit(job, unit.extranonce2(), unit.time(), unit.nonce(), 0)
                .whenComplete((reply, error) -> {
                    if (reply != null && reply.accepted()) {
                        acknowledged.add(header);
                    }
                    permits.release();
                });
    }
}
