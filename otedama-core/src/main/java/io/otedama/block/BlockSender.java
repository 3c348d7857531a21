package io.otedama.block;

import io.otedama.annotation.Internal;
import io.otedama.chain.Hash256;
import io.otedama.error.ErrorHandler;
import io.otedama.internal.Log;
import io.otedama.internal.Threads;
import io.otedama.internal.Timeouts;
import io.otedama.spi.BlockSubmitter;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.SubmitResult;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Submits one chain's found blocks to its nodes, and has them journaled and archived. The caller only wakes the nodes'
 * threads; journaling and archiving run on their own threads and never delay the next block. Thread-safe.
 *
 * <p>The last bytes of a block are held back until the journal or the archive has it, for at most {@value #MAX_WAIT_MS}
 * ms; if one of the two fails, the sender keeps waiting for the other. Without this delay, a crash could leave a block
 * in the chain that the pool has no record of.
 */
@Internal
public final class BlockSender implements AutoCloseable {
    /** An fsync takes a few milliseconds. A block delayed this long loses a race once in 24,000 times. */
    private static final long MAX_WAIT_MS = 25;

    /** How long closing waits for submissions in progress. */
    private static final long CLOSE_WAIT_MS = 3_000;

    /** The pause between single attempts, once a block's rapid retries have all failed. */
    private static final long RETRY_INTERVAL_MS = 15_000;

    private static final Log LOG = Log.of(BlockSender.class);

    private final List<NodeSubmitter> nodes;
    private final BlockArchive archive;
    private final ErrorHandler errors;
    private final Log responseLog;
    private final BiConsumer<byte[], Runnable> onUndecided;
    private final UnsubmittedBlocks unsubmitted = new UnsubmittedBlocks(System::nanoTime);
    private final Executor retryTimer;
    private final ThreadPoolExecutor followUpExecutor =
            Threads.prestarted("otedama-block-follow-up", NodeSubmitter.MAX_WAITING);
    private final ThreadPoolExecutor listenerExecutor =
            Threads.prestarted("otedama-block-notices", NodeSubmitter.MAX_WAITING);
    private final ThreadPoolExecutor archiveExecutor =
            Threads.prestarted("otedama-block-archive", NodeSubmitter.MAX_WAITING);

    /** A found block to submit, with callbacks for the progress of its submission. */
    public interface Found {
        Hash256 hash();

        int height();

        /** Returns the bytes to submit: the block, or its AuxPoW proof on a merge-mined chain. */
        byte[] bytes();

        /** Returns the claim that is archived next to the block. */
        BlockClaim claim();

        /** Journals the block; may block. The result completes when the record is durable. */
        CompletableFuture<?> record();

        /** Called after submission, journaling and archiving have started, for work that is not urgent. */
        default void onSent() {}

        /** Called with each node's response, on that node's thread. */
        default void onAnswer(SubmitResult response) {}

        /** Called when every node has responded or timed out, on the last one's thread. Must not block. */
        default void onEnd(SubmissionReport report) {}

        /** Like {@link #onEnd}, but called after {@link #record} and on its thread. */
        default void report(SubmissionReport report) {}
    }

    /**
     * @param onUndecided receives each block that a node may still accept after all nodes have responded or timed out,
     *     together with a task that resubmits it
     */
    BlockSender(
            List<NodeSubmitter> nodes,
            BlockArchive archive,
            ErrorHandler errors,
            BiConsumer<byte[], Runnable> onUndecided) {
        this(nodes, archive, errors, onUndecided, LOG, Timeouts.after(RETRY_INTERVAL_MS));
    }

    /**
     * @param responseLog receives each node's response to a block
     * @param retryTimer runs each task after the pause between two single attempts
     */
    BlockSender(
            List<NodeSubmitter> nodes,
            BlockArchive archive,
            ErrorHandler errors,
            BiConsumer<byte[], Runnable> onUndecided,
            Log responseLog,
            Executor retryTimer) {
        this.retryTimer = retryTimer;
        this.responseLog = responseLog;
        this.nodes = nodes;
        this.archive = archive;
        this.errors = errors;
        this.onUndecided = onUndecided;
    }

    /** Creates a sender for a merge-mined chain. Proofs are archived in {@code directory}, unless that is null. */
    public static BlockSender ofProofs(BlockSubmitter node, @Nullable Path directory, ErrorHandler errors) {
        BlockArchive archive = new BlockArchive(directory, BlockArchive.Content.PROOFS, errors);
        return new BlockSender(List.of(new NodeSubmitter(node)), archive, errors, (proof, resubmit) -> {});
    }

    /** Submits a block. Wakes the nodes' threads before doing anything else, and returns immediately. */
    public void send(Found block) {
        PersistenceGate gate = new PersistenceGate();
        submitToAll(block.hash(), block::bytes, gate::await, block::onAnswer, report -> {
            block.onEnd(report);
            notifyListener(block, () -> block.report(report));
            markDoneIfSettled(report, gate.recorded, () -> archive.markDone(block.height(), block.hash()));
        });
        Runnable followUp = () -> {
            try {
                record(block, gate.recorded);
                onArchiveThread(() -> save(block, gate));
            } finally {
                gate.queued.complete(block);
            }
            block.onSent();
        };
        if (!Threads.offer(followUpExecutor, () -> errors.guard("block " + block.hash(), followUp))) {
            followUp.run(); // Running it here is safe, because the block has already been handed to the nodes.
        }
    }

    /** Journals a block that only the miner can submit, and archives its claim until the record is durable. */
    void journalWithoutSubmitting(Found block) {
        CompletableFuture<Object> recorded = new CompletableFuture<>();
        record(block, recorded);
        onArchiveThread(() -> {
            if (archive.isEnabled()) {
                BlockClaim claim = block.claim();
                archive.save(claim, null);
                afterRecord(recorded, () -> archive.deleteClaim(claim));
            }
        });
    }

    /** Submits a block without archiving or journaling it. */
    void forward(Hash256 hash, Supplier<byte[]> bytes) {
        submitToAll(hash, bytes, () -> {}, response -> {}, report -> {});
    }

    private void record(Found block, CompletableFuture<Object> recorded) {
        notifyListener(block, () -> {
            var unused = block.record().thenRun(() -> recorded.complete(block));
        });
    }

    private void save(Found block, PersistenceGate gate) {
        if (archive.isEnabled()) {
            await(gate.recorded, System.nanoTime() + archive.journalHeadStartNs());
            if (archive.save(block.claim(), block.bytes())) {
                gate.persisted.complete(block);
            }
        }
    }

    /**
     * Resubmits and journals the blocks that a previous run left unfinished, because it crashed or every node was down.
     * Call once, when the nodes are reachable.
     *
     * @param recorder records a claim; its result completes when the record is durable
     * @param isNew called once per block; returns false if the current run is already submitting it
     */
    public void resume(Function<BlockClaim, CompletableFuture<?>> recorder, Predicate<Hash256> isNew) {
        onArchiveThread(() -> archive.claimsWithoutBlock()
                .forEach(claim -> afterRecord(recorder.apply(claim), () -> archive.deleteClaim(claim))));
        onArchiveThread(() -> archive.pending().stream()
                .filter(block -> isNew.test(block.hash()))
                .forEach(block -> resume(block, recorder)));
        onArchiveThread(archive::reserve);
    }

    private void resume(BlockArchive.StoredBlock block, Function<BlockClaim, CompletableFuture<?>> recorder) {
        BlockClaim claim = block.claim();
        CompletableFuture<?> recorded = claim == null ? CompletableFuture.completedFuture(null) : recorder.apply(claim);
        resend(block.hash(), block.rawBlock(), recorded, () -> archive.markDone(block.height(), block.hash()));
    }

    /**
     * Resubmits a block from a previous run.
     *
     * @param recorded completes when the block is journaled
     * @param settled runs once the block has reached both the nodes and the journal
     */
    public void resend(Hash256 hash, byte[] bytes, CompletableFuture<?> recorded, Runnable settled) {
        LOG.warn("Resubmitting block {}, which a previous run left unfinished", hash);
        submitToAll(hash, () -> bytes, () -> {}, response -> {}, report -> {
            LOG.warn("Node responses to block {} from a previous run: {}", hash, report.answers());
            markDoneIfSettled(report, recorded, settled);
        });
    }

    /** Reports an unreadable file from a previous run as a health problem until the file is removed. */
    public void onUnreadable(Path file, Exception cause) {
        archive.reportUnreadable(file, cause);
    }

    /** Marks a block as done once it has reached both the nodes and the journal, so that the next start skips it. */
    private void markDoneIfSettled(SubmissionReport report, CompletableFuture<?> recorded, Runnable settled) {
        if (report.isSettled()) {
            afterRecord(recorded, settled); // This is queued behind the saving of the same block.
        }
    }

    private void afterRecord(CompletableFuture<?> recorded, Runnable task) {
        var unused = recorded.thenRun(() -> {
            // If it is shut down, the next start discovers that there is nothing to do.
            if (!archiveExecutor.isShutdown()) {
                onArchiveThread(task);
            }
        });
    }

    /** Runs a task on the archive's thread, which never delays a new block. */
    void onArchiveThread(Runnable task) {
        try {
            archiveExecutor.execute(() -> errors.guard("block archive", task));
        } catch (RejectedExecutionException e) {
            errors.onError("block archive: the disk write queue is full", e, false);
        }
    }

    private void notifyListener(Found block, Runnable task) {
        try {
            listenerExecutor.execute(() -> errors.guard("listener of block " + block.hash(), task));
        } catch (RejectedExecutionException e) {
            errors.onError("block " + block.hash() + ": the listener queue is full", e, false);
        }
    }

    /**
     * Queues a block for every node.
     *
     * @param awaitPersisted blocks until the complete block may be sent to a node
     */
    private void submitToAll(
            Hash256 hash,
            Supplier<byte[]> bytes,
            Runnable awaitPersisted,
            Consumer<SubmitResult> onResponse,
            Consumer<SubmissionReport> done) {
        new Delivery(hash, bytes, awaitPersisted, onResponse, done).start();
    }

    /** Reports a found block that cannot be passed to {@link #send} as a health problem. */
    public void onUnsendable(Hash256 block, String cause) {
        unsubmitted.add(block, cause, false);
    }

    /** Ends the problem of a block that is in the chain, although no node's response said so. */
    void onInChain(Hash256 block) {
        unsubmitted.remove(block);
    }

    private static void await(Future<?> persisted, long deadlineNs) {
        try {
            persisted.get(deadlineNs - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException | ExecutionException e) {
            LOG.debug("Submitting a found block without waiting longer for it to be persisted: {}", e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns the problem of a submission or of the archive, or null if there is none. */
    public @Nullable ComponentHealth health() {
        ComponentHealth problem = archive.health();
        if (problem != null && archiveExecutor.getQueue().isEmpty() && !archiveExecutor.isShutdown()) {
            onArchiveThread(archive::recheck);
        }
        ComponentHealth submission = unsubmitted.health();
        return submission == null ? problem : submission;
    }

    boolean isSubmittingTo(BlockSubmitter submitter) {
        return nodes.stream().anyMatch(node -> node.isSubmittingTo(submitter));
    }

    boolean isClosed() {
        return followUpExecutor.isShutdown();
    }

    /**
     * Stops accepting blocks. With several senders, call this on all before closing any, so that their waits overlap.
     */
    public void shutdown() {
        Threads.shutdownOrInterrupt(followUpExecutor, CLOSE_WAIT_MS);
        nodes.forEach(NodeSubmitter::shutdown);
    }

    /** Waits up to {@value #CLOSE_WAIT_MS} ms for pending submissions, then stops. */
    @Override
    public void close() {
        shutdown();
        nodes.forEach(node -> node.close(CLOSE_WAIT_MS));
        Threads.shutdownOrInterrupt(listenerExecutor, CLOSE_WAIT_MS);
        Threads.shutdownOrInterrupt(archiveExecutor, CLOSE_WAIT_MS);
    }

    /**
     * Holds back the last bytes of a block until it is persisted locally. The earlier bytes are sent at once, since a
     * node cannot use an incomplete block.
     */
    private static final class PersistenceGate {
        private final long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(MAX_WAIT_MS);

        /**
         * Completes once journaling and archiving are queued, which must precede the handling of the nodes' responses.
         */
        private final CompletableFuture<Object> queued = new CompletableFuture<>();

        private final CompletableFuture<Object> recorded = new CompletableFuture<>();

        /** Completes when the block is journaled or archived. */
        private final CompletableFuture<Object> persisted = recorded.copy();

        private void await() {
            BlockSender.await(queued, System.nanoTime() + NodeSubmitter.GIVE_UP_NS);
            BlockSender.await(persisted, deadlineNs);
        }
    }

    /** One block on its way to the nodes, until one of them has it or all have rejected it. */
    private final class Delivery {
        private final Hash256 hash;
        private final Supplier<byte[]> bytes;
        private final Runnable awaitPersisted;
        private final Consumer<SubmitResult> onResponse;
        private final Consumer<SubmissionReport> done;
        private final AtomicBoolean settled = new AtomicBoolean();
        private volatile String lastFailure = "";

        private Delivery(
                Hash256 hash,
                Supplier<byte[]> bytes,
                Runnable awaitPersisted,
                Consumer<SubmitResult> onResponse,
                Consumer<SubmissionReport> done) {
            this.hash = hash;
            this.bytes = bytes;
            this.awaitPersisted = awaitPersisted;
            this.onResponse = onResponse;
            this.done = done;
        }

        private void start() {
            if (!settled.get()) {
                submit(true, this::giveUp);
            }
        }

        private void giveUp(SubmissionReport report) {
            if (!isClosed() && !settled.get() && unsubmitted.add(hash, lastFailure, true)) {
                LOG.error(
                        "Could not submit block {}; now retrying every {} s: {}",
                        hash,
                        RETRY_INTERVAL_MS / 1_000,
                        lastFailure);
                retryLater();
            }
            errors.guard("block " + hash, () -> onUndecided.accept(bytes.get(), this::start));
            done.accept(report);
        }

        /** Single attempts leave the nodes' threads free for the next block. */
        private void retryLater() {
            retryTimer.execute(() -> {
                if (!isClosed() && unsubmitted.contains(hash)) {
                    submit(false, report -> retryLater());
                }
            });
        }

        private void settle(SubmissionReport report) {
            unsubmitted.remove(hash);
            if (settled.compareAndSet(false, true)) {
                done.accept(report);
            }
        }

        private void submit(boolean retry, Consumer<SubmissionReport> onUnsettled) {
            ResponseCollector responses = new ResponseCollector(hash, nodes.size(), onResponse, report -> {
                if (report.isSettled()) {
                    settle(report);
                } else {
                    onUnsettled.accept(report);
                }
            });
            for (NodeSubmitter node : nodes) {
                Consumer<String> onFailure = cause -> {
                    lastFailure = cause;
                    responses.onNodeFinished();
                };
                try {
                    node.submit(
                            hash,
                            retry,
                            submitter -> submitter.submit(bytes.get(), hash, awaitPersisted),
                            response -> responses.add(node.name(), response),
                            onFailure);
                } catch (RejectedExecutionException e) {
                    String cause = "the submission queue is full for " + node.name();
                    errors.onError("block " + hash + ": " + cause, e, false);
                    onFailure.accept(cause);
                }
            }
        }
    }

    /** Collects the nodes' responses to a block, and reports once the last node has responded or timed out. */
    private final class ResponseCollector {
        private final Hash256 hash;
        private final int nodes;
        private final Consumer<SubmitResult> onResponse;
        private final Consumer<SubmissionReport> done;
        private final Map<String, SubmitResult> byNode = new LinkedHashMap<>();
        private int finishedNodes;

        private ResponseCollector(
                Hash256 hash, int nodes, Consumer<SubmitResult> onResponse, Consumer<SubmissionReport> done) {
            this.hash = hash;
            this.nodes = nodes;
            this.onResponse = onResponse;
            this.done = done;
        }

        private void add(String node, SubmitResult response) {
            responseLog
                    .atInfo()
                    .addKeyValue("block", hash)
                    .addKeyValue("node", node)
                    .addKeyValue("outcome", response.outcome())
                    .addKeyValue("reason", response.reason())
                    .log("Node responded to block submission");
            synchronized (this) {
                byNode.put(node, response);
            }
            try {
                onResponse.accept(response);
            } finally {
                onNodeFinished();
            }
        }

        private void onNodeFinished() {
            SubmissionReport report;
            synchronized (this) {
                if (++finishedNodes < nodes) {
                    return;
                }
                report = new SubmissionReport(byNode, nodes);
            }
            done.accept(report);
        }
    }
}
