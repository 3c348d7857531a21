package io.otedama.job;

import io.otedama.annotation.Internal;
import io.otedama.chain.BlockHeader;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hash256;
import io.otedama.chain.MerkleTree;
import io.otedama.chain.Sha256d;
import io.otedama.chain.TemplateTransaction;
import io.otedama.spi.FoundBlock;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A Stratum V2 job whose transactions the miner has declared, so that the pool can assemble complete blocks from its
 * solutions. Thread-safe.
 *
 * <p>The transactions take megabytes, so the job's holder releases them with {@link #forget()}. After that, only the
 * miner can submit the job's blocks.
 */
@Internal
public final class DeclaredJob {
    private static final byte[] NO_EXTENSION_BLOCK = {};

    private final int version;
    private final DeclaredCoinbase coinbase;
    private final List<Hash256> merkleBranch;
    private volatile @Nullable List<TemplateTransaction> transactions;
    private volatile boolean verified;

    /** @param transactions all transactions except the coinbase, in order */
    public DeclaredJob(int version, DeclaredCoinbase coinbase, List<TemplateTransaction> transactions) {
        this.version = version;
        this.coinbase = coinbase;
        this.transactions = List.copyOf(transactions);
        this.merkleBranch = MerkleTree.coinbaseBranch(
                transactions.stream().map(TemplateTransaction::txid).toList());
    }

    /** Returns the height of this job's blocks. */
    public int height() {
        return coinbase.height();
    }

    /** Returns the size of its coinbase, which {@link #forget()} does not release. */
    public int coinbaseBytes() {
        return coinbase.size();
    }

    /** Records that the pool's node has accepted the job as a block proposal, which verifies its fees. */
    public void markVerified() {
        verified = true;
    }

    /** Returns whether the pool's node has verified this job with exactly these coinbase outputs. */
    boolean isVerifiedWith(byte[] coinbaseOutputs) {
        return verified && Arrays.equals(outputs(), coinbaseOutputs);
    }

    List<Hash256> merkleBranch() {
        return merkleBranch;
    }

    /** Returns the coinbase's output count as a CompactSize, followed by its outputs. */
    byte[] outputs() {
        return coinbase.outputs();
    }

    /** Returns the transactions, or an empty list after {@link #forget()}. */
    public List<TemplateTransaction> transactions() {
        List<TemplateTransaction> retained = transactions;
        return retained == null ? List.of() : retained;
    }

    /** Releases the transactions to free memory. */
    public void forget() {
        transactions = null;
    }

    /** Returns an unmined block on the template's tip, for validation as a block proposal. */
    public FoundBlock proposal(BlockTemplate template) {
        return block(
                transactions(),
                new byte[coinbase.extranonceBytes()],
                new BlockHeader(
                        version, template.previousBlock(), Hash256.ZERO, (int) template.curTime(), template.bits(), 0));
    }

    /**
     * Assembles the block for a solution.
     *
     * @param extranonce the complete extranonce
     * @param solved the header; its merkle root is not read
     * @return null if the transactions were released or the extranonce has the wrong length
     */
    public @Nullable FoundBlock solvedBy(byte[] extranonce, BlockHeader solved) {
        List<TemplateTransaction> retained = transactions;
        return retained == null || extranonce.length != coinbase.extranonceBytes()
                ? null
                : block(retained, extranonce, solved);
    }

    private FoundBlock block(List<TemplateTransaction> blockTransactions, byte[] extranonce, BlockHeader fields) {
        byte[] coinbaseBytes = coinbase.withExtranonce(extranonce);
        BlockHeader header = new BlockHeader(
                fields.version(),
                fields.previousBlock(),
                MerkleTree.fold(Sha256d.of(coinbaseBytes), merkleBranch),
                fields.time(),
                fields.bits(),
                fields.nonce());
        return new FoundBlock(
                height(),
                header.hash(),
                header.toBytes(),
                coinbaseBytes,
                WitnessCommitment.isIn(coinbaseBytes),
                blockTransactions,
                NO_EXTENSION_BLOCK);
    }

    /** Returns the solution with the declared transactions attached to its job; unchanged if they were released. */
    Solution complete(Solution solution) {
        List<TemplateTransaction> retained = transactions;
        if (retained == null) {
            return solution;
        }
        Job job = solution.job();
        BlockTemplate template = BlockTemplate.builder()
                .version(job.version())
                .previousBlock(job.previousBlock())
                .height(job.height())
                .bits(job.bits())
                .minTime(job.minTime())
                .curTime(job.curTime())
                .coinbaseValue(job.coinbaseValue())
                .transactions(retained)
                .build();
        Job fullJob = Job.builder()
                .template(template)
                .number(job.number())
                .purpose(job.purpose())
                .merkleBranch(job.merkleBranch())
                .variants(job.variants())
                .selectedByMiner()
                .solutions(job.solutions())
                .build();
        return new Solution(
                fullJob,
                solution.variant(),
                solution.blockHash(),
                solution.header(),
                solution.coinbase(),
                solution.workerId());
    }
}
