package io.otedama.pipeline;

import io.otedama.chain.Hash256;
import io.otedama.internal.LittleEndian;
import io.otedama.internal.Threads;
import io.otedama.job.Job;
import io.otedama.job.Solution;
import io.otedama.share.ShareCandidate;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.ClientClass;
import io.otedama.spi.PoolClock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Verifies the shares of a coin that is not derived from Bitcoin (a coin family) on dedicated threads, and then puts
 * them into the ring buffer with their verdict. Such a hash can take tens of milliseconds; inside the ring buffer it
 * would delay jobs, payments and ledger queries. Thread-safe.
 */
final class PuzzleVerifier implements AutoCloseable {
    private static final long FULL_RING_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long JOIN_TIMEOUT_MS = TimeUnit.SECONDS.toMillis(5);

    private final SharePipeline pipeline;
    private final VerifierLoad load;
    private final PoolClock clock;
    private final VerificationQueue<PuzzleShare> queue;
    private final List<Thread> threads = new ArrayList<>();
    private final AtomicInteger unfinished = new AtomicInteger();

    /** Starts the threads. */
    PuzzleVerifier(SharePipeline pipeline, PoolClock clock, int threadCount) {
        this.pipeline = pipeline;
        this.load = pipeline.verifierLoad;
        this.clock = clock;
        this.queue = new VerificationQueue<>(threadCount);
        ThreadFactory factory = Threads.named("otedama-verify");
        for (int i = 0; i < threadCount; i++) {
            threads.add(factory.newThread(this::run));
        }
        threads.forEach(Thread::start);
    }

    /** Queues a share on its session's event loop, or returns false if too many are waiting. */
    boolean offer(PuzzleShare share) {
        PuzzleShare.Origin origin = share.origin();
        // Retain the worker until the last stage has counted the share, even if the miner disconnects.
        origin.worker().retain();
        unfinished.incrementAndGet();
        boolean proven = origin.proven().get();
        boolean queued = queue.offer(share, proven, share.claimsBlock());
        if (proven && queue.isHalfFull()) {
            load.onOverload(share.receivedNs());
        }
        if (!queued) {
            load.onRejected(proven, share.receivedNs());
            unfinished.decrementAndGet();
            origin.worker().release();
        }
        return queued;
    }

    /** Returns the number of shares that have not reached the ring buffer yet. */
    int unfinished() {
        return unfinished.get();
    }

    private void run() {
        try {
            for (PuzzleShare share = queue.take(); share != null; share = queue.take()) {
                finish(share, verify(share));
                unfinished.decrementAndGet();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Outcome verify(PuzzleShare share) {
        long startNs = clock.nanoTime();
        try {
            boolean correct = share.attempt().verify();
            long endNs = clock.nanoTime();
            queue.onHashed(endNs - startNs);
            if (correct) { // Forgeries must not raise the difficulty of honest miners.
                load.onVerified(1, startNs, endNs);
            }
            share.origin().proven().set(correct);
            return correct
                    ? new Outcome(share.ifValid(), share.claimsBlock())
                    : new Outcome(ShareVerdict.WRONG_RESULT, false);
        } catch (RuntimeException | Error e) {
            pipeline.errors.onError("share verification", e, false);
            load.onRejected(false, startNs);
            // The miner is not at fault, but a share is never credited unverified.
            return new Outcome(ShareVerdict.OVERLOADED, false);
        }
    }

    private record Outcome(ShareVerdict verdict, boolean isBlock) {}

    /**
     * Publishes a verified share and submits its block, if it solves one. The ledger should see a share before its
     * block, but a block never waits for a free slot in the ring buffer.
     */
    private void finish(PuzzleShare share, Outcome outcome) {
        boolean published = tryPublish(share, outcome);
        if (outcome.isBlock()) {
            pipeline.errors.guard("block submission", () -> submitBlock(share));
        }
        while (!published && !pipeline.isStopped()) {
            LockSupport.parkNanos(FULL_RING_PAUSE_NS);
            published = tryPublish(share, outcome);
        }
    }

    private void submitBlock(PuzzleShare share) {
        pipeline.finders.add(share.origin().worker());
        Job job = share.job();
        job.solutions()
                .onSolution(new Solution(
                        job,
                        job.variant(ClientClass.STANDARD),
                        share.attempt().id(),
                        share.attempt().block(),
                        new byte[0],
                        share.origin().worker().id()));
    }

    private boolean tryPublish(PuzzleShare share, Outcome outcome) {
        Hash256 id = share.attempt().id();
        byte[] proof = share.attempt().claimedProof().toBytes();
        long sequence = pipeline.tryNextForShare(outcome.isBlock());
        if (sequence < 0) {
            return false;
        }
        PuzzleShare.Origin origin = share.origin();
        ShareEvent event = pipeline.ring.get(sequence);
        event.fill(origin.session(), origin.worker(), origin.replies(), false);
        event.verdict = outcome.verdict();
        event.token = origin.token();
        event.receivedNs = share.receivedNs();
        ShareCandidate candidate = event.candidate;
        candidate.use(share.job(), null, share.target());
        candidate.workerId = origin.worker().id();
        candidate.isBlock = outcome.isBlock();
        candidate.proofHigh = (long) LittleEndian.LONGS.get(proof, 24);
        candidate.proofLow = (long) LittleEndian.LONGS.get(proof, 16);
        id.writeTo(candidate.headerHash, 0);
        pipeline.ring.publish(sequence);
        return true;
    }

    /** Stops the threads. Shares that are still queued get no verdict. */
    @Override
    public void close() {
        queue.close();
        Threads.joinAll(threads, JOIN_TIMEOUT_MS);
    }
}
