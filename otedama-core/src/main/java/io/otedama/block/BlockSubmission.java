package io.otedama.block;

import io.otedama.annotation.Internal;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.error.ErrorHandler;
import io.otedama.internal.Log;
import io.otedama.internal.RecentMap;
import io.otedama.job.Solution;
import io.otedama.job.SolutionSink;
import io.otedama.spi.BlockSubmitter;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.FoundBlock;
import io.otedama.spi.SubmitResult;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Receives solved blocks of the primary chain and passes them to the chain's {@link BlockSender}. Of several blocks
 * with the same parent, only one is passed on at a time (see {@link CompetingBlocks}). The calling event loop or
 * validator only checks for a duplicate and wakes each node's thread. Thread-safe.
 */
@Internal
public final class BlockSubmission implements SolutionSink, AutoCloseable {
    /** The number of recent block hashes remembered in order to ignore duplicates. */
    public static final int REMEMBERED_HASHES = 1024;

    private static final Log LOG = Log.of(BlockSubmission.class);

    private final BlockSender sender;
    private final int nodes;
    private final BlockArchive archive;
    private final ErrorHandler errors;
    private final BlockMeters meters;
    private final BlockListener listener;
    private final BlockAssembler assembler;
    private final CompetingBlocks siblings = new CompetingBlocks();
    private final UndecidedBlocks undecided = new UndecidedBlocks();
    private volatile Consumer<FoundBlock> relay = block -> {};
    private final Set<Hash256> recent = RecentMap.synchronizedSet(REMEMBERED_HASHES);
    private final Set<Hash256> forwarded = RecentMap.synchronizedSet(REMEMBERED_HASHES);

    /** Creates an instance that archives raw blocks in {@code directory}, unless that is null. */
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
            long timeoutNs,
            BlockAssembler assembler) {
        List<NodeSubmitter> nodeSubmitters = submitters.stream()
                .map(node -> new NodeSubmitter(node, timeoutNs, NodeSubmitter.MAX_WAITING))
                .toList();
        this.archive = new BlockArchive(directory, BlockArchive.Content.BLOCKS, errors);
        this.sender = new BlockSender(nodeSubmitters, archive, errors, undecided::hold);
        this.nodes = nodeSubmitters.size();
        this.listener = listener;
        this.errors = errors;
        this.meters = meters;
        this.assembler = assembler;
    }

    /** Returns the complete blocks in a directory that a previous run found and that no node has accepted. */
    public static List<FoundBlock> leftIn(@Nullable Path directory, ErrorHandler errors) {
        return new BlockArchive(directory, BlockArchive.Content.BLOCKS, errors).pendingComplete();
    }

    /** Like {@link #leftIn}, but returns the serialised blocks of any coin family, oldest first. */
    @Internal
    public static Map<Hash256, byte[]> rawBlocksLeftIn(Path directory, ErrorHandler errors) {
        Map<Hash256, byte[]> blocks = new LinkedHashMap<>();
        new BlockArchive(directory, BlockArchive.Content.BLOCKS, errors)
                .pending()
                .forEach(block -> blocks.put(block.hash(), block.rawBlock()));
        return blocks;
    }

    /**
     * Sets the relay that receives each submitted block, starting with those left by a previous run. It must not block
     * or throw.
     */
    public void relayTo(Consumer<FoundBlock> newRelay) {
        relay = newRelay;
        sender.onArchiveThread(() -> archive.pendingComplete().forEach(newRelay));
    }

    /** Sets the chain whose block format applies. Call before the first block; the default is Bitcoin's. */
    public void useFormatOf(Network chain) {
        undecided.useFormatOf(chain);
    }

    @Override
    public void onSolution(Solution solution) {
        if (!recent.add(solution.blockHash())) {
            return;
        }
        BlockMeters.Timing timing = meters.found(solution);
        // A block that the miner's own node submits may enter the chain regardless of what the pool submits, so the
        // ledger must record each one.
        if (solution.job().isSelectedByMiner() || siblings.admit(timing)) {
            queue(timing);
        }
    }

    @Override
    public void onJob(Solution unsolved) {
        BlockTemplate template = unsolved.job().template();
        if (template != null && template.puzzle() == null) {
            sender.onArchiveThread(() -> assembler.prepare(BlockAssembler.assemble(unsolved), template));
        }
    }

    private void queue(BlockMeters.Timing timing) {
        Solution solution = timing.solution();
        try {
            if (sender.isClosed()) {
                throw new RejectedExecutionException("the pool has closed");
            } else if (solution.job().hasAllTransactions()) {
                sender.send(new SolvedBlock(timing));
            } else {
                sender.journalWithoutSubmitting(new SolvedBlock(timing));
                blockLogEvent(solution).log("Block found on a miner-selected job; the miner's node submits it");
            }
        } catch (RejectedExecutionException e) {
            recent.remove(solution.blockHash());
            errors.onError("block " + solution.blockHash() + " could not be queued for submission", e, false);
        } catch (RuntimeException | Error e) {
            sender.onUnsendable(solution.blockHash(), e.toString());
            errors.onError("block " + solution.blockHash(), e, false);
            sendNext(solution);
        }
    }

    /**
     * Submits, once, a solved block whose share has not arrived yet. The ledger learns of it from that share.
     * Thread-safe.
     */
    void forward(Hash256 hash, FoundBlock block) {
        if (recent.contains(hash) || !forwarded.add(hash)) {
            return;
        }
        sender.forward(hash, block::toBytes);
    }

    /** Returns whether a found block is on its way to this node. Thread-safe. */
    public boolean isSubmittingTo(BlockSubmitter node) {
        return sender.isSubmittingTo(node);
    }

    /** Reports that a node now serves templates on top of this block. Thread-safe. */
    public void onTip(Hash256 previousBlock) {
        siblings.onTip(previousBlock);
        sender.onInChain(previousBlock);
        if (!sender.isClosed()) {
            undecided.take(previousBlock).forEach(Runnable::run);
        }
    }

    private void sendNext(Solution failed) {
        BlockMeters.Timing next = siblings.next(failed);
        if (next != null) {
            queue(next);
        }
    }

    private static Log.Line blockLogEvent(Solution solution) {
        return LOG.atInfo()
                .addKeyValue("block", solution.blockHash())
                .addKeyValue("height", solution.job().height());
    }

    /**
     * Resubmits and journals the blocks that a previous run left unfinished. Call once, when the nodes are reachable.
     */
    public void resume() {
        sender.resume(listener::onRecovered, recent::add);
    }

    /** Prepares the JVM for the first block, in the background. No node, file or record sees anything of it. */
    public void warmUp() {
        sender.onArchiveThread(() -> SubmissionWarmUp.run(errors));
    }

    /** Returns the problem of a submission or of the archive, or null if there is none. */
    public @Nullable ComponentHealth health() {
        return sender.health();
    }

    /** Waits briefly for pending submissions, then stops. */
    @Override
    public void close() {
        sender.close();
    }

    /** A solved block that is being submitted. */
    private final class SolvedBlock implements BlockSender.Found {
        private final BlockMeters.Timing timing;
        private final Solution solution;

        /** Null for a coin family's block, which the solution holds in full. */
        private final @Nullable FoundBlock block;

        private byte @Nullable [] rawBlock;

        private SolvedBlock(BlockMeters.Timing timing) {
            this.timing = timing;
            this.solution = timing.solution();
            this.block = solution.job().puzzle() == null ? BlockAssembler.assemble(solution) : null;
        }

        @Override
        public Hash256 hash() {
            return solution.blockHash();
        }

        @Override
        public int height() {
            return solution.job().height();
        }

        /** Returns the serialised block, which is computed once, by the first caller. */
        @Override
        public synchronized byte[] bytes() {
            if (rawBlock == null) {
                rawBlock = block == null
                        ? solution.header()
                        : assembler.serialize(block, solution.job().template());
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
            if (block != null && solution.job().template() != null) {
                relay.accept(block);
            }
            blockLogEvent(solution)
                    .addKeyValue("bytes", bytes().length)
                    .addKeyValue("nodes", nodes)
                    .log("Block found; submitting it to the nodes");
        }

        @Override
        public void onAnswer(SubmitResult response) {
            timing.onResponse();
            if (response.outcome() == SubmitResult.Outcome.REJECTED) {
                sendNext(solution);
            } else {
                siblings.onAccepted(solution);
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
}
