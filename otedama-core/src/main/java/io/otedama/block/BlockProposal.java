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
import io.otedama.job.MergedCommitment;
import io.otedama.job.Solution;
import io.otedama.spi.ClientClass;
import io.otedama.spi.CoinbaseSplitSource.CoinbaseSplit;
import io.otedama.spi.FoundBlock;
import io.otedama.spi.JobVariant;
import io.otedama.spi.MiningJob.Purpose;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Builds an unmined block exactly as the pool would, so that a node can validate it as a proposal (BIP 23). */
@Internal
public final class BlockProposal {

    private BlockProposal() {}

    /**
     * What the pool's settings put into every coinbase.
     *
     * @param poolScript the script that receives the remainder of the reward
     * @param merged null without merged mining
     */
    @Internal
    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
    public record Coinbase(
            byte[] poolScript, String tag, @Nullable MergedCommitment merged) {}

    /** A block with its serialised form. */
    @Internal
    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
    public record Assembled(FoundBlock block, byte[] bytes) {}

    /**
     * Returns the serialised block.
     *
     * @param poolScript the script that receives the remainder of the reward
     * @throws IllegalArgumentException if no valid block can be built from the template
     */
    public static byte[] of(BlockTemplate template, byte[] poolScript, CoinbaseSplit split) {
        return of(template, new Coinbase(poolScript, "", null), split);
    }

    /** Like {@link #of(BlockTemplate, byte[], CoinbaseSplit)}, with a tag and a merged-mining commitment. */
    public static byte[] of(BlockTemplate template, Coinbase coinbase, CoinbaseSplit split) {
        JobFactory factory = new JobFactory(
                ExtranonceLayout.DEFAULT, coinbase.poolScript, coinbase.tag, (v, c, b) -> split, s -> {}, 0);
        factory.mergeWith(coinbase::merged);
        Job job = factory.make(template, Purpose.NEW_BLOCK, template.curTime());
        // Smaller client classes may have no room for the split.
        JobVariant variant = job.variant(ClientClass.STANDARD);
        return assemble(unmined(job, variant, ExtranonceLayout.DEFAULT.totalSize(), template.version())).bytes;
    }

    /** Returns the header and coinbase of a job as a miner receives them, with an extranonce and a nonce of zero. */
    public static Solution unmined(Job job, JobVariant variant, int extranonceBytes) {
        return unmined(job, variant, extranonceBytes, job.version());
    }

    private static Solution unmined(Job job, JobVariant variant, int extranonceBytes, int version) {
        byte[] coinbase =
                ByteArrays.concat(variant.coinbasePrefix(), new byte[extranonceBytes], variant.coinbaseSuffix());
        Hash256 root = MerkleTree.fold(Sha256d.of(coinbase), job.merkleBranch());
        BlockHeader header = new BlockHeader(version, job.previousBlock(), root, (int) job.curTime(), job.bits(), 0);
        return new Solution(job, variant, header.hash(), header.toBytes(), coinbase, 0);
    }

    /**
     * Assembles a block along the path of a found one, whose transactions are serialised ahead of its header. It has
     * its own buffer, because the one that is prepared for a found block serves only once.
     *
     * @param solution on a job that has a template
     */
    public static Assembled assemble(Solution solution) {
        BlockTemplate template = Objects.requireNonNull(solution.job().template());
        Solution placeholder = new Solution(
                solution.job(), solution.variant(), Hash256.ZERO, new byte[BlockHeader.BYTES], solution.coinbase(), 0);
        BlockAssembler assembler = new BlockAssembler((where, error, fatal) -> {});
        assembler.prepare(BlockAssembler.assemble(placeholder), template);
        FoundBlock block = BlockAssembler.assemble(solution);
        return new Assembled(block, assembler.serialize(block, template));
    }
}
