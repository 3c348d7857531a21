package io.otedama.block;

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
 * A block as the pool makes it that nobody has mined, for a node to judge (BIP 23). Pure.
 *
 * @deprecated public for the pool's own modules alone; a pool proposes its blocks to its node by itself
 */
@Deprecated(forRemoval = true)
public final class BlockProposal {
    private BlockProposal() {}

    /**
     * The whole serialised block.
     *
     * @param poolScript what gets the rest
     * @throws IllegalArgumentException when no legal block can be made of the template
     */
    public static byte[] of(BlockTemplate template, byte[] poolScript, CoinbaseSplit split) {
        Job job = new JobFactory(ExtranonceLayout.DEFAULT, poolScript, "", (v, c, b) -> split, s -> {}, 0)
                .make(template, Purpose.NEW_BLOCK, template.curTime());
        JobVariant variant = job.variant(ClientClass.STANDARD); // smaller ones may have no room for the split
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
