package io.otedama.block;

import io.otedama.annotation.Internal;
import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.error.NodeException;
import io.otedama.job.DeclaredBlocks;
import io.otedama.pow.ProofOfWork;
import io.otedama.spi.BlockSubmitter;
import io.otedama.spi.FoundBlock;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Validates miner-declared blocks as proposals (BIP 23) at the pool's nodes, and submits them once solved. Thread-safe.
 */
@Internal
public final class ProposedBlocks implements DeclaredBlocks {
    private final List<BlockSubmitter> nodes;
    private final BlockSubmission submission;
    private final ProofOfWork algorithm;

    private ProposedBlocks(List<BlockSubmitter> nodes, BlockSubmission submission, ProofOfWork algorithm) {
        this.nodes = List.copyOf(nodes);
        this.submission = submission;
        this.algorithm = algorithm;
    }

    /** Returns null if there is no node to validate blocks. */
    public static @Nullable DeclaredBlocks at(
            List<BlockSubmitter> nodes, BlockSubmission submission, ProofOfWork algorithm) {
        return nodes.isEmpty() ? null : new ProposedBlocks(nodes, submission, algorithm);
    }

    /**
     * Returns the reason why the nodes reject a block, if any. Ignores "inconclusive" responses, which only mean that
     * the node is on a different tip.
     */
    @Override
    public Optional<String> refusalOf(FoundBlock block) {
        return refusalOf(nodes, block.toBytes()).filter(reason -> !reason.startsWith("inconclusive"));
    }

    /**
     * Validates an unmined block and returns the rejection reason of the first node that responds, if any.
     *
     * @throws NodeException if no node responds
     */
    static Optional<String> refusalOf(List<BlockSubmitter> nodes, byte[] rawBlock) {
        NodeException lastFailure = new NodeException("no node is configured");
        for (BlockSubmitter node : nodes) {
            try {
                return node.refusalOf(rawBlock);
            } catch (NodeException e) {
                lastFailure = e;
            }
        }
        throw lastFailure;
    }

    @Override
    public boolean send(FoundBlock block) {
        byte[] header = block.header();
        boolean solved = BlockHeader.parse(header, 0)
                .target()
                .isMetBy(algorithm.hash(header).toBytes(), 0);
        if (solved) {
            Hash256 blockHash = algorithm.blockNames().hash(header);
            submission.forward(blockHash, block);
        }
        return solved;
    }
}
