package io.otedama.node.regtest;

import static io.otedama.node.regtest.RejectedException.invalidIf;
import static io.otedama.node.regtest.RejectedException.mutatedIf;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.MerkleTree;
import io.otedama.chain.Target;
import io.otedama.internal.Calls;
import io.otedama.merged.AuxPowRules;
import io.otedama.pow.PowHasher;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Validates a header and its block, first without context ({@link #check}) and then against the parent ({@link
 * #checkOnParent}). The checks run in Bitcoin Core's order, so a block with several faults gets the same rejection
 * reason.
 */
final class BlockRules {
    private static final int MIN_VERSION = 4;

    private final Consensus consensus;
    private final PowHasher hasher;

    BlockRules(Consensus consensus, PowHasher hasher) {
        this.consensus = consensus;
        this.hasher = hasher;
    }

    Consensus consensus() {
        return consensus;
    }

    /** Checks that the header meets the target in its bits, with its own proof of work or with an AuxPoW. */
    void checkWork(RegtestBlock block) throws RejectedException {
        BlockHeader header = block.header();
        Target target = Calls.parsed(() -> Target.ofCompact(header.bits()))
                .orElseThrow(() -> RejectedException.invalid("high-hash"));
        if (consensus.isMerged() && header.version() == consensus.mergedVersion()) {
            // Every invalid AuxPoW gets the same rejection reason.
            invalidIf(!auxPowProblem(block.proof(), block).isEmpty(), "high-hash");
            return;
        }
        byte[] hash = new byte[Hash256.BYTES];
        hasher.hash(header.toBytes(), 0, hash, 0);
        invalidIf(target.compareTo(Consensus.POW_LIMIT) > 0 || !target.isMetBy(hash, 0), "high-hash");
    }

    /** Returns why an AuxPoW does not solve this block; empty if it does. */
    String auxPowProblem(byte[] proof, RegtestBlock block) {
        return AuxPowRules.fault(
                proof, block.hash(), consensus.chainId(), block.header().target(), hasher);
    }

    /** Checks the header as a child of {@code parent} at the time {@code nowSeconds}. */
    void checkHeader(BlockHeader header, ChainEntry parent, long nowSeconds) throws RejectedException {
        invalidIf(header.bits() != consensus.bits(parent.height() + 1), "bad-diffbits");
        long time = Integer.toUnsignedLong(header.time());
        invalidIf(time <= parent.medianTimePast(), "time-too-old");
        invalidIf(time > nowSeconds + Consensus.MAX_FUTURE_SECONDS, "time-too-new");
        invalidIf(header.version() < MIN_VERSION, "bad-version(0x" + Hex.encode8(header.version()) + ")");
    }

    /** Performs Bitcoin Core's {@code CheckBlock}, without the header checks. */
    void check(RegtestBlock block) throws RejectedException {
        List<RegtestTransaction> all = block.transactions();
        checkMerkleRoot(block);
        invalidIf(
                all.isEmpty() || block.baseBytes() * RegtestTransaction.WITNESS_SCALE > Consensus.MAX_BLOCK_WEIGHT,
                "bad-blk-length");
        invalidIf(!block.coinbase().isCoinbase(), "bad-cb-missing");
        invalidIf(all.stream().skip(1).anyMatch(RegtestTransaction::isCoinbase), "bad-cb-multiple");
        long cost = 0;
        for (RegtestTransaction transaction : all) {
            new TransactionRules(consensus).check(transaction);
            cost += Scripts.signatureOperationCost(transaction);
        }
        invalidIf(cost > Consensus.MAX_SIGOP_COST, "bad-blk-sigops");
    }

    /**
     * Checks the merkle root, and rejects equal sibling nodes, with which a shorter transaction list has the same root
     * (CVE-2012-2459).
     */
    private static void checkMerkleRoot(RegtestBlock block) throws RejectedException {
        List<Hash256> level =
                block.transactions().stream().map(RegtestTransaction::txid).toList();
        boolean hasEqualSiblings = false;
        while (level.size() > 1) {
            List<Hash256> next = new ArrayList<>();
            for (int i = 0; i < level.size(); i += 2) {
                boolean paired = i + 1 < level.size();
                Hash256 right = level.get(paired ? i + 1 : i);
                hasEqualSiblings |= paired && level.get(i).equals(right);
                next.add(MerkleTree.root(List.of(level.get(i), right)));
            }
            level = next;
        }
        Hash256 root = level.isEmpty() ? Hash256.ZERO : level.get(0);
        mutatedIf(!root.equals(block.header().merkleRoot()), "bad-txnmrklroot");
        mutatedIf(hasEqualSiblings, "bad-txns-duplicate");
    }

    /** Performs Bitcoin Core's {@code ContextualCheckBlock}. */
    void checkOnParent(RegtestBlock block, ChainEntry parent) throws RejectedException {
        int height = parent.height() + 1;
        long medianTime = parent.medianTimePast();
        for (RegtestTransaction transaction : block.transactions()) {
            invalidIf(!TransactionRules.isFinal(transaction, height, medianTime), "bad-txns-nonfinal");
        }
        byte[] push = Scripts.heightPush(height);
        byte[] script = block.coinbase().inputs().get(0).script();
        invalidIf(
                script.length < push.length || !Arrays.equals(script, 0, push.length, push, 0, push.length),
                "bad-cb-height");
        WitnessCommitment.check(block, consensus.segwit());
        invalidIf(block.weight() > Consensus.MAX_BLOCK_WEIGHT, "bad-blk-weight");
    }
}
