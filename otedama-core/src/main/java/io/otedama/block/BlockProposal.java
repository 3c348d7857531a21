package io.otedama.block;

import io.otedama.annotation.Internal;
import io.otedama.chain.BlockHeader;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hash256;
import io.otedama.chain.MerkleTree;
import io.otedama.chain.Sha256d;
import io.otedama.internal.ByteArrays;
import io.otedama.job.ExtranonceLayout;
import io.otedama.job.Job;
import io.otedama.job.JobFactory;
import io.otedama.job.Solution;
import io.otedama.spi.ClientClass;
import io.otedama.spi.CoinbaseSplitSource.CoinbaseSplit;
import io.otedama.spi.JobVariant;
import io.otedama.spi.MiningJob.Purpose;

/**
 * Builds an unmined block exactly as the pool would, so that a node can validate it as a proposal (BIP 23).
 */
@Internal
public final class BlockProposal {
    private BlockProposal() {}

    /**
     * Returns the serialised block.
     *
     * @param poolScript the script that receives the remainder of the reward
     * @throws IllegalArgumentException if no valid block can be built from the template
     */
    public static byte[] of(BlockTemplate template, byte[] poolScript, CoinbaseSplit split) {
        Job job = new JobFactory(ExtranonceLayout.DEFAULT, poolScript, "", (v, c, b) -> split, s -> {}, 0)
                .make(template, Purpose.NEW_BLOCK, template.curTime());
        // Smaller client classes may have no room for the split.
        JobVariant variant = job.variant(ClientClass.STANDARD);
        byte[] extranonce = new byte[ExtranonceLayout.DEFAULT.totalSize()];
        byte[] coinbase = ByteArrays.concat(variant.coinbasePrefix(), extranonce, variant.coinbaseSuffix());
        Hash256 root = MerkleTree.fold(Sha256d.of(coinbase), job.merkleBranch());
        byte[] header = new BlockHeader(
                        template.version(), job.previousBlock(), root, (int) job.curTime(), job.bits(), 0)
                .toBytes();
        return BlockAssembler.assemble(new Solution(job, variant, Hash256.ZERO, header, coinbase, 0))
                .toBytes();
    }
}
