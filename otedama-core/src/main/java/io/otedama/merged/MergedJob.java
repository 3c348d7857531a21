package io.otedama.merged;

import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.Target;
import io.otedama.internal.LittleEndian;
import io.otedama.job.MergedCommitment;
import io.otedama.job.Solution;
import io.otedama.spi.MergedWork;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;

/**
 * The merge-mined blocks that one job commits to. A share can solve only these, not newer ones, so they are kept with
 * the job. Immutable.
 *
 * <p>The commitment in the coinbase consists of the marker {@code fabe6d6d}, the merkle root in reversed byte order,
 * the tree size, and a nonce that is always 0. Size and nonce are 4-byte little-endian integers.
 */
final class MergedJob implements MergedCommitment {
    /** The marker that precedes the merkle root. */
    static final byte[] MAGIC = {(byte) 0xfa, (byte) 0xbe, 'm', 'm'};

    static final int COMMITMENT_BYTES = MAGIC.length + Hash256.BYTES + 8;

    private final List<Child> children = new ArrayList<>();
    private final byte[] bytes;
    private final Target easiestTarget;
    private final IntFunction<String> chainNames;
    private final BiConsumer<MergedJob, Solution> solutionHandler;

    /**
     * @param chains the indexes of the chains, in ascending order
     * @param work their blocks, in the same order; at least one
     * @param chainNames maps a chain's index to its name
     * @param solutionHandler receives a solution that may solve one of the blocks; must not block
     */
    MergedJob(
            List<Integer> chains,
            List<MergedWork> work,
            IntFunction<String> chainNames,
            BiConsumer<MergedJob, Solution> solutionHandler) {
        this.chainNames = chainNames;
        MergedTree tree = MergedTree.of(
                work.stream().map(MergedWork::chainId).toList(),
                work.stream().map(MergedWork::hash).toList());
        for (int i = 0; i < work.size(); i++) {
            Target target = Target.ofCompact(work.get(i).bits());
            List<Hash256> branch = List.copyOf(tree.branches().get(i));
            children.add(new Child(chains.get(i), work.get(i), tree.slots().get(i), branch, target));
        }
        this.bytes = LittleEndian.bytes(COMMITMENT_BYTES)
                .put(MAGIC)
                .put(Hex.reversed(tree.root().toBytes()))
                .putInt(tree.size())
                .array();
        this.easiestTarget =
                Collections.max(children, Comparator.comparing(Child::target)).target();
        this.solutionHandler = solutionHandler;
    }

    @Override
    public byte[] bytes() {
        return bytes;
    }

    @Override
    public Target easiestTarget() {
        return easiestTarget;
    }

    @Override
    public void onSolution(Solution solution) {
        solutionHandler.accept(this, solution);
    }

    @Override
    public List<SolvedBlock> solvedBy(byte[] proofOfWork) {
        return children.stream()
                .filter(child -> child.target().isMetBy(proofOfWork, 0))
                .map(child -> new SolvedBlock(chainNames.apply(child.chain()), child.work()))
                .toList();
    }

    List<Child> children() {
        return children;
    }

    /**
     * One merge-mined block of a job, with its position in the commitment's merkle tree.
     *
     * @param chain the index of its chain
     * @param slot its leaf position in the tree
     * @param branch the merkle branch from that leaf to the root
     */
    record Child(int chain, MergedWork work, int slot, List<Hash256> branch, Target target) {}
}
