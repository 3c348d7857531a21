package io.otedama.block;

import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hash256;
import io.otedama.error.ErrorHandler;
import io.otedama.internal.BlockKeeping;
import io.otedama.internal.RecentSet;
import io.otedama.internal.Threads;
import io.otedama.job.Solution;
import io.otedama.job.SolutionSink;
import io.otedama.spi.BlockSubmitter;
import io.otedama.spi.FoundBlock;
import io.otedama.spi.SubmitResult;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * Takes solved blocks and gives them to every node at once, one for each previous block ({@link CompetingBlocks}). The caller (an event
 * loop or a validator) only checks for a repeat and wakes the nodes' threads, one each. What is not urgent follows on a thread of its own:
 * saving, other pools, and the listener, which may wait for the journal; the next block does not.
 */
public final class BlockSubmission implements SolutionSink, AutoCloseable {
    /** A repeat of one of this many last block hashes does nothing more. */
    public static final int REMEMBERED_HASHES = 1024;

    /** What is under way at the end has so long. */
    static final long CLOSE_WAIT_MS = 3_000;

    /** Head start of the journal before the archive, milliseconds; many times what a force of a small record takes. */
    private static final long JOURNAL_FIRST_NS = TimeUnit.MILLISECONDS.toNanos(5);

    private static final Logger LOG = LoggerFactory.getLogger(BlockSubmission.class);

    private final List<NodeSubmitter> nodes;
    private final BlockArchive archive;
    private final BlockNotices notices;
    private final ErrorHandler errors;
    private final BlockMeters meters;
    private final BlockListener listener;
    private final BlockBytes bytes;
    private final CompetingBlocks siblings = new CompetingBlocks();
    private final UndecidedBlocks unanswered = new UndecidedBlocks();
    private volatile Consumer<FoundBlock> relay = block -> {};
    private final RecentSet<Hash256> recent = new RecentSet<>(REMEMBERED_HASHES);
    private final RecentSet<Hash256> forwarded = new RecentSet<>(REMEMBERED_HASHES);
    private final ThreadPoolExecutor afterwards = Threads.ready("otedama-block-follow-up", NodeSubmitter.MAX_WAITING);
    private final ThreadPoolExecutor disk = Threads.ready("otedama-block-archive", NodeSubmitter.MAX_WAITING);

    /** Keeps raw blocks in {@code directory}, unless that is null. */
    public BlockSubmission(
            List<BlockSubmitter> submitters,
            @Nullable Path directory,
            BlockListener listener,
            ErrorHandler errors,
            BlockMeters meters) {
        this(submitters, directory, listener, errors, meters, NodeSubmitter.GIVE_UP_NS, new BlockBytes(errors));
    }

    BlockSubmission(
            List<BlockSubmitter> submitters,
            @Nullable Path directory,
            BlockListener listener,
            ErrorHandler errors,
            BlockMeters meters,
            long giveUpNs,
            BlockBytes bytes) {
        this.nodes = submitters.stream()
                .map(node -> new NodeSubmitter(node, giveUpNs))
                .toList();
        this.archive = new BlockArchive(directory, errors);
        this.listener = listener;
        this.notices = new BlockNotices(listener, errors);
        this.errors = errors;
        this.meters = meters;
        this.bytes = bytes;
    }

    /** The whole blocks in a directory that an earlier start found, and that no node has taken. */
    public static List<FoundBlock> leftIn(@Nullable Path directory, ErrorHandler errors) {
        return new BlockArchive(directory, errors).pendingWhole();
    }

    /** Who else hears of each block when it goes to the nodes, and now of those of an earlier start; neither blocks nor throws. */
    public void relayTo(Consumer<FoundBlock> others) {
        relay = others;
        onDisk(() -> archive.pendingWhole().forEach(others));
    }

    @Override
    public void onSolution(Solution solution) {
        if (!recent.add(solution.blockHash())) {
            return;
        }
        BlockMeters.Course course = meters.found(solution);
        // what a miner's own node sends may be in the chain whatever is sent from here: the books have to know of each
        if (solution.job().isSelectedByMiner() || siblings.mayGo(course)) {
            queue(course);
        }
    }

    @Override
    public void onJob(Solution unsolved) {
        BlockTemplate template = unsolved.job().template();
        if (template != null) {
            onDisk(() ->
                    bytes.prepare(BlockAssembler.assemble(unsolved), template)); // a thread that no new block waits for
        }
    }

    private void queue(BlockMeters.Course course) {
        Solution solution = course.solution();
        try {
            if (afterwards.isShutdown()) {
                throw new RejectedExecutionException("the pool has closed");
            } else if (solution.job().hasAllTransactions()) {
                send(course);
            } else {
                notices.onFound(solution, new CompletableFuture<>());
                logged(solution).log("block found on a miner's own work: his node sends it");
            }
        } catch (RejectedExecutionException e) {
            recent.remove(solution.blockHash());
            errors.onError("block " + solution.blockHash() + " could not be queued for submission", e, false);
        } catch (RuntimeException | Error e) {
            errors.onError("block " + solution.blockHash(), e, false);
            sendNext(solution);
        }
    }

    /**
     * Sends a solved block that no share has brought, or not yet, once: the books hear of it from that share. Any thread.
     */
    void forward(FoundBlock block) {
        if (recent.contains(block.hash()) || !forwarded.add(block.hash())) {
            return;
        }
        handToAll(block.hash(), block::toBytes, () -> {}, answer -> {}, report -> {});
    }

    /** A node gives work on this block now. Any thread. */
    public void onTip(Hash256 previousBlock) {
        siblings.onTip(previousBlock);
        if (!afterwards.isShutdown()) {
            unanswered.take(previousBlock).forEach(Runnable::run);
        }
    }

    /** Wakes the nodes' threads before it does anything else. */
    private void send(BlockMeters.Course course) {
        Solution solution = course.solution();
        FoundBlock block = BlockAssembler.assemble(solution);
        Supplier<byte[]> rawBlock = bytes.later(block, solution.job().template());
        Keeping keeping = new Keeping();
        handToAll(block.hash(), rawBlock, keeping::await, answer -> judge(course, answer), report -> {
            course.end(report);
            notices.onSubmitted(solution, report);
            settle(block.height(), block.hash(), report, keeping.recorded);
            if (report.answers().isEmpty()) {
                sendNext(solution);
            }
        });
        Runnable rest = () -> followUp(solution, block, rawBlock, keeping);
        try {
            afterwards.execute(() -> errors.guard("block " + solution.blockHash(), rest));
        } catch (RejectedExecutionException e) {
            rest.run(); // the block is out already
        }
    }

    private void followUp(Solution solution, FoundBlock block, Supplier<byte[]> rawBlock, Keeping keeping) {
        try {
            notices.onFound(solution, keeping.recorded);
            save(solution, rawBlock, keeping);
        } finally {
            keeping.begun.complete(solution);
        }
        if (solution.job().template() != null) {
            relay.accept(block);
        }
        logged(solution)
                .addKeyValue("bytes", rawBlock.get().length)
                .addKeyValue("nodes", nodes.size())
                .log("block found, on its way to the nodes");
    }

    /** What has to happen to a found block here before a node may have its last bytes. The rest goes at once: it is no block. */
    private static final class Keeping {
        /** The listener's notice and the saving are queued: both precede what follows from the nodes' answers. */
        private final CompletableFuture<Object> begun = new CompletableFuture<>();

        private final CompletableFuture<Object> recorded = new CompletableFuture<>();
        private final CompletableFuture<Object> saved = new CompletableFuture<>();
        private final BlockKeeping safe = new BlockKeeping().by(recorded).by(saved);

        private void await() {
            BlockSubmission.await(begun, System.nanoTime() + NodeSubmitter.GIVE_UP_NS);
            safe.await();
        }
    }

    private void judge(BlockMeters.Course course, SubmitResult answer) {
        course.answered();
        Solution solution = course.solution();
        if (answer.outcome() == SubmitResult.Outcome.REJECTED) {
            sendNext(solution);
        } else {
            siblings.taken(solution);
            listener.onTaken(solution);
        }
    }

    private void sendNext(Solution failed) {
        BlockMeters.Course next = siblings.next(failed);
        if (next != null) {
            queue(next);
        }
    }

    private static LoggingEventBuilder logged(Solution solution) {
        return LOG.atInfo()
                .addKeyValue("block", solution.blockHash())
                .addKeyValue("height", solution.job().height());
    }

    private static void await(Future<?> safe, long latestNs) {
        try {
            safe.get(latestNs - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException | ExecutionException e) {
            LOG.debug("a found block does not wait longer to be safe: {}", e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Takes up the blocks that an earlier start found and that no node took, or no journal: its process died, or every node was
     * away. Call once, when the nodes can be asked.
     */
    public void resume() {
        onDisk(() -> archive.claimsAlone().forEach(claim -> {
            var unused = listener.onRecovered(claim).thenRun(() -> {
                if (!disk.isShutdown()) {
                    onDisk(() -> archive.forget(claim));
                }
            });
        }));
        onDisk(() -> archive.pending().forEach(block -> {
            if (recent.add(block.hash())) {
                BlockClaim claim = block.claim();
                CompletableFuture<?> recorded =
                        claim == null ? CompletableFuture.completedFuture(null) : listener.onRecovered(claim);
                LOG.warn(
                        "block {} at height {} is left from an earlier start: submitting it",
                        block.hash(),
                        block.height());
                handToAll(block.hash(), block::rawBlock, () -> {}, answer -> {}, report -> {
                    LOG.warn("block {} of an earlier start: {}", block.hash(), report.answers());
                    settle(block.height(), block.hash(), report, recorded);
                });
            }
        }));
        onDisk(archive::reserve);
    }

    /**
     * Lets the journal go first: a disk that is busy with megabytes of block would make the small record wait that the block
     * itself is waiting for.
     */
    private void save(Solution solution, Supplier<byte[]> rawBlock, Keeping keeping) {
        onDisk(() -> {
            if (archive.isKeeping()) {
                await(keeping.recorded, System.nanoTime() + JOURNAL_FIRST_NS);
                if (archive.save(listener.claim(solution), rawBlock.get())) {
                    keeping.saved.complete(solution);
                }
            }
        });
    }

    /** The next start has nothing to do with a block that nodes and journal have. */
    private void settle(int height, Hash256 hash, SubmissionReport report, CompletableFuture<?> recorded) {
        if (report.isSettled()) {
            var unused = recorded.thenRun(() -> {
                if (!disk.isShutdown()) { // else the next start finds out that there is nothing to do
                    onDisk(() -> archive.settle(height, hash)); // behind the saving of the same block
                }
            });
        }
    }

    private void onDisk(Runnable task) {
        try {
            disk.execute(() -> errors.guard("block archive", task));
        } catch (RejectedExecutionException e) {
            errors.onError("block archive: too many blocks wait for the disk", e, false);
        }
    }

    /** While some may still take the block, it goes out again as soon as one gives work on the block before it. */
    private void handToAll(
            Hash256 hash,
            Supplier<byte[]> rawBlock,
            Runnable awaitSafe,
            Consumer<SubmitResult> anAnswer,
            Consumer<SubmissionReport> done) {
        PendingBlock pending = new PendingBlock(hash, rawBlock, nodes.size(), awaitSafe, anAnswer, report -> {
            if (!report.isSettled()) {
                unanswered.keep(rawBlock.get(), () -> handToAll(hash, rawBlock, awaitSafe, anAnswer, done));
            }
            done.accept(report);
        });
        nodes.forEach(node -> hand(pending, node));
    }

    private void hand(PendingBlock pending, NodeSubmitter node) {
        try {
            node.submit(pending);
        } catch (RejectedExecutionException e) {
            errors.onError("block " + pending.hash() + ": too many blocks wait for " + node.name(), e, false);
            pending.gaveUp(node.name());
        }
    }

    /** Gives what is under way {@value #CLOSE_WAIT_MS} ms to reach the nodes. */
    @Override
    public void close() {
        Threads.end(afterwards, CLOSE_WAIT_MS);
        nodes.forEach(NodeSubmitter::shutdown); // together: the slow ones share one waiting time
        nodes.forEach(node -> node.close(CLOSE_WAIT_MS));
        notices.close();
        Threads.end(disk, CLOSE_WAIT_MS);
    }

    /** Passes what happens to blocks on to the listener, in order, on a thread of its own: it may wait, submission may not. */
    private static final class BlockNotices {
        private final BlockListener listener;
        private final ErrorHandler errors;
        private final ThreadPoolExecutor thread = Threads.ready("otedama-block-notices", NodeSubmitter.MAX_WAITING);

        BlockNotices(BlockListener listener, ErrorHandler errors) {
            this.listener = listener;
            this.errors = errors;
        }

        /**
         * @param recorded completed when the listener's journal has it
         */
        void onFound(Solution solution, CompletableFuture<Object> recorded) {
            pass(solution, () -> {
                var unused = listener.onFound(solution).thenRun(() -> recorded.complete(solution));
            });
        }

        void onSubmitted(Solution solution, SubmissionReport report) {
            pass(solution, () -> listener.onSubmitted(solution, report));
        }

        private void pass(Solution solution, Runnable notice) {
            try {
                thread.execute(() -> errors.guard("listener of block " + solution.blockHash(), notice));
            } catch (RejectedExecutionException e) {
                errors.onError("block " + solution.blockHash() + ": too many notices wait", e, false);
            }
        }

        void close() {
            Threads.end(thread, BlockSubmission.CLOSE_WAIT_MS);
        }
    }
}
