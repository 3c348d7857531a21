package io.otedama.block;

import io.otedama.annotation.Internal;
import io.otedama.chain.BlockHeader;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hash256;
import io.otedama.error.ErrorHandler;
import io.otedama.internal.RecentMap;
import io.otedama.job.Solution;
import io.otedama.job.SolutionSink;
import io.otedama.spi.BlockSubmitter;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.FoundBlock;
import io.otedama.spi.SubmitResult;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * Takes the solved blocks of the pool's own chain, one for each previous block ({@link CompetingBlocks}), and gives them to its
 * {@link BlockSender}. The caller (an event loop or a validator) only checks for a repeat and wakes the nodes' threads, one each.
 */
@Internal
public final class BlockSubmission implements SolutionSink, AutoCloseable {
    /** A repeat of one of this many last block hashes does nothing more. */
    public static final int REMEMBERED_HASHES = 1024;

    private static final Logger LOG = LoggerFactory.getLogger(BlockSubmission.class);

    private final BlockSender sender;
    private final int nodes;
    private final BlockArchive archive;
    private final ErrorHandler errors;
    private final BlockMeters meters;
    private final BlockListener listener;
    private final BlockAssembler bytes;
    private final CompetingBlocks siblings = new CompetingBlocks();
    private final UndecidedBlocks unanswered = new UndecidedBlocks();
    private volatile Consumer<FoundBlock> relay = block -> {};
    private final Set<Hash256> recent = RecentMap.sharedSet(REMEMBERED_HASHES);
    private final Set<Hash256> forwarded = RecentMap.sharedSet(REMEMBERED_HASHES);

    /** Keeps raw blocks in {@code directory}, unless that is null. */
    public BlockSubmission(
            List<BlockSubmitter> submitters,
            @Nullable Path directory,
            BlockListener listener,
            ErrorHandler errors,
            BlockMeters meters) {
        this(submitters, directory, listener, errors, meters, NodeSubmitter.GIVE_UP_NS, new BlockAssembler(errors));
    }

    BlockSubmission(
            List<BlockSubmitter> submitters,
            @Nullable Path directory,
            BlockListener listener,
            ErrorHandler errors,
            BlockMeters meters,
            long giveUpNs,
            BlockAssembler bytes) {
        List<NodeSubmitter> each = submitters.stream()
                .map(node -> new NodeSubmitter(node, giveUpNs, NodeSubmitter.MAX_WAITING))
                .toList();
        this.archive = new BlockArchive(directory, BlockArchive.Content.BLOCKS, errors);
        this.sender = new BlockSender(each, archive, errors, unanswered::keep);
        this.nodes = each.size();
        this.listener = listener;
        this.errors = errors;
        this.meters = meters;
        this.bytes = bytes;
    }

    /** The whole blocks in a directory that an earlier start found, and that no node has taken. */
    public static List<FoundBlock> leftIn(@Nullable Path directory, ErrorHandler errors) {
        return new BlockArchive(directory, BlockArchive.Content.BLOCKS, errors).pendingWhole();
    }

    /** Who else hears of each block when it goes to the nodes, and now of those of an earlier start; neither blocks nor throws. */
    public void relayTo(Consumer<FoundBlock> others) {
        relay = others;
        sender.onDisk(() -> archive.pendingWhole().forEach(others));
    }

    @Override
    public void onSolution(Solution solution) {
        if (!recent.add(solution.blockHash())) {
            return;
        }
        BlockMeters.Timing timing = meters.found(solution);
        // what a miner's own node sends may be in the chain whatever is sent from here: the books have to know of each
        if (solution.job().isSelectedByMiner() || siblings.mayGo(timing)) {
            queue(timing);
        }
    }

    @Override
    public void onJob(Solution unsolved) {
        BlockTemplate template = unsolved.job().template();
        if (template != null) {
            sender.onDisk(() -> bytes.prepare(BlockAssembler.assemble(unsolved), template));
        }
    }

    private void queue(BlockMeters.Timing timing) {
        Solution solution = timing.solution();
        try {
            if (sender.isClosed()) {
                throw new RejectedExecutionException("the pool has closed");
            } else if (solution.job().hasAllTransactions()) {
                sender.send(new Solved(timing));
            } else {
                sender.keep(new Solved(timing));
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
    void forward(Hash256 hash, FoundBlock block) {
        if (recent.contains(hash) || !forwarded.add(hash)) {
            return;
        }
        sender.forward(hash, block::toBytes);
    }

    /** A node gives work on this block now. Any thread. */
    public void onTip(Hash256 previousBlock) {
        siblings.onTip(previousBlock);
        if (!sender.isClosed()) {
            unanswered.take(previousBlock).forEach(Runnable::run);
        }
    }

    private void sendNext(Solution failed) {
        BlockMeters.Timing next = siblings.next(failed);
        if (next != null) {
            queue(next);
        }
    }

    private static LoggingEventBuilder logged(Solution solution) {
        return LOG.atInfo()
                .addKeyValue("block", solution.blockHash())
                .addKeyValue("height", solution.job().height());
    }

    /**
     * Takes up the blocks that an earlier start found and that no node took, or no journal: its process died, or every node was
     * away. Call once, when the nodes can be asked.
     */
    public void resume() {
        sender.resume(listener::onRecovered, recent::add);
    }

    /** Of the archive; null while there is nothing to say. */
    public @Nullable ComponentHealth health() {
        return sender.health();
    }

    /** Gives what is under way a moment to reach the nodes. */
    @Override
    public void close() {
        sender.close();
    }

    /** One block on its way. */
    private final class Solved implements BlockSender.Found {
        private final BlockMeters.Timing timing;
        private final Solution solution;
        private final FoundBlock block;
        private byte @Nullable [] rawBlock;

        private Solved(BlockMeters.Timing timing) {
            this.timing = timing;
            this.solution = timing.solution();
            this.block = BlockAssembler.assemble(solution);
        }

        @Override
        public Hash256 hash() {
            return block.hash();
        }

        @Override
        public int height() {
            return block.height();
        }

        /** Made by whoever asks first, once. */
        @Override
        public synchronized byte[] bytes() {
            if (rawBlock == null) {
                rawBlock = bytes.of(block, solution.job().template());
            }
            return rawBlock;
        }

        @Override
        public BlockClaim claim() {
            return listener.claim(solution);
        }

        @Override
        public CompletableFuture<?> record() {
            return listener.onFound(solution);
        }

        @Override
        public void onSent() {
            if (solution.job().template() != null) {
                relay.accept(block);
            }
            logged(solution)
                    .addKeyValue("bytes", bytes().length)
                    .addKeyValue("nodes", nodes)
                    .log("block found, on its way to the nodes");
        }

        @Override
        public void onAnswer(SubmitResult answer) {
            timing.answered();
            if (answer.outcome() == SubmitResult.Outcome.REJECTED) {
                sendNext(solution);
            } else {
                siblings.taken(solution);
                listener.onTaken(solution);
            }
        }

        @Override
        public void onEnd(SubmissionReport report) {
            timing.end(report);
            if (report.answers().isEmpty()) {
                sendNext(solution);
            }
        }

        @Override
        public void report(SubmissionReport report) {
            listener.onSubmitted(solution, report);
        }
    }

    /**
     * Blocks that no node has taken and not every node has refused. A node that gives work on the block before one of them shows that it
     * still counts: then it goes out again. Any thread.
     */
    private static final class UndecidedBlocks {
        /** Blocks that are kept, with all their bytes; the oldest leave. */
        private static final int MAX_KEPT = 16;

        private final Set<Kept> blocks = RecentMap.set(MAX_KEPT);

        private record Kept(Hash256 parent, Runnable sending) {}

        /**
         * @param sending gives it to the nodes again
         */
        synchronized void keep(byte[] rawBlock, Runnable sending) {
            if (rawBlock.length < BlockHeader.BYTES) {
                return; // damaged on the disk
            }
            blocks.add(new Kept(BlockHeader.parse(rawBlock, 0).previousBlock(), sending));
        }

        /** How to send those that follow this block; they are forgotten here. */
        synchronized List<Runnable> take(Hash256 parent) {
            List<Kept> found = blocks.stream()
                    .filter(block -> block.parent().equals(parent))
                    .toList();
            found.forEach(blocks::remove);
            return found.stream().map(Kept::sending).toList();
        }
    }
}
