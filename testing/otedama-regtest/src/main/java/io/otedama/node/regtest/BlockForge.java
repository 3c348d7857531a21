package io.otedama.node.regtest;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.chain.MerkleTree;
import io.otedama.chain.Target;
import io.otedama.internal.ByteArrays;
import io.otedama.internal.LittleEndian;
import io.otedama.pow.PowHasher;
import io.otedama.pow.ProofOfWork;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicLong;

/** The regtest chain's built-in miner: builds blocks and searches their nonce on the calling thread. Thread-safe. */
final class BlockForge {
    private static final int COUNTER_BITS = 40;
    private static final int SEQUENCE = 0xfffffffe;
    private static final int INTERRUPT_CHECK_MASK = 0xffff;

    private final ProofOfWork proofOfWork;

    private final Consensus consensus;
    private final AtomicLong extranonce;

    /**
     * @param previousStarts how many times this chain has been opened before; seeds the extranonce so that no two runs produce
     *     the same block
     */
    BlockForge(ProofOfWork proofOfWork, Consensus consensus, int previousStarts) {
        this.consensus = consensus;
        this.proofOfWork = proofOfWork;
        this.extranonce = new AtomicLong((long) previousStarts << COUNTER_BITS);
    }

    /** Builds and solves a block that pays {@code outputScript}. Every block is unique. */
    RegtestBlock mine(BlockPlan plan, byte[] outputScript) {
        RegtestBlock block = unsolved(plan, outputScript, consensus.version());
        return block(solve(block.header()), block.transactions());
    }

    /** Like {@link #mine}, but without proof of work. */
    RegtestBlock unsolved(BlockPlan plan, byte[] outputScript, int version) {
        RegtestTransaction coinbase = coinbase(plan, outputScript);
        List<RegtestTransaction> all = new ArrayList<>();
        all.add(coinbase);
        all.addAll(plan.transactions());
        Hash256 root =
                MerkleTree.root(all.stream().map(RegtestTransaction::txid).toList());
        BlockHeader header = new BlockHeader(version, plan.parent(), root, (int) plan.time(), plan.bits(), 0);
        return block(header, all);
    }

    private RegtestBlock block(BlockHeader header, List<RegtestTransaction> transactions) {
        return new RegtestBlock(header, proofOfWork.blockNames().hash(header.toBytes()), transactions);
    }

    private RegtestTransaction coinbase(BlockPlan plan, byte[] outputScript) {
        byte[] nonce = new ByteWriter().writeLong(extranonce.getAndIncrement()).toBytes();
        byte[] script = ByteArrays.concat(Scripts.heightPush(plan.height()), Scripts.withPush("", nonce, ""));
        TxInput input = new TxInput(OutPoint.NONE, script, SEQUENCE, List.of());
        TxOutput reward = new TxOutput(plan.coinbaseValue(), outputScript.clone());
        if (!consensus.segwit()) {
            return new RegtestTransaction(2, List.of(input), List.of(reward), plan.height() - 1);
        }
        input = input.withWitness(List.of(new byte[WitnessCommitment.RESERVED_BYTES]));
        TxOutput commitment = new TxOutput(0, WitnessCommitment.script(plan.transactions()));
        return new RegtestTransaction(2, List.of(input), List.of(reward, commitment), plan.height() - 1);
    }

    private BlockHeader solve(BlockHeader header) {
        PowHasher hasher = proofOfWork.newHasher();
        Target target = header.target();
        byte[] bytes = header.toBytes();
        byte[] hash = new byte[Hash256.BYTES];
        int nonce = 0;
        do {
            LittleEndian.INTS.set(bytes, BlockHeader.NONCE_OFFSET, nonce);
            hasher.hash(bytes, 0, hash, 0);
            if (target.isMetBy(hash, 0)) {
                return BlockHeader.parse(bytes, 0);
            }
            nonce++;
            if ((nonce & INTERRUPT_CHECK_MASK) == 0 && Thread.currentThread().isInterrupted()) {
                throw new CancellationException("interrupted while mining");
            }
        } while (nonce != 0);
        throw new IllegalStateException("no nonce meets " + target + "; choose easier bits");
    }
}
