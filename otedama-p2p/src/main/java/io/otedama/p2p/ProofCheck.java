package io.otedama.p2p;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.chain.Target;
import io.otedama.chain.Work;
import io.otedama.internal.Calls;
import io.otedama.merged.AuxPowRules;
import io.otedama.pow.PowHasher;
import io.otedama.pow.ProofOfWork;
import io.otedama.pow.ProofOfWorks;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * Verifies the proof of work of a block header from a peer pool, and computes how much work it represents. Only a
 * chain's daemons know the required target, because difficulty rules vary and the difficulty falls on a branch with
 * little hashrate. A header is therefore checked against the target that it states itself. To rule out cheaply forged
 * headers, a branch is considered only if its total work is at least a quarter of that of this pool's next block. Not
 * thread-safe.
 */
final class ProofCheck {
    /** A branch needs at least a quarter (a shift by 2 bits) of the work of our next block. */
    private static final int MAX_EASING_BITS = 2;

    private final PowHasher hasher;
    private final PowHasher blockHasher;
    private final boolean testNetwork;
    private final boolean isConclusive;
    private final OptionalInt chainId;
    private final byte[] hash = new byte[32];
    private @Nullable Target nextTarget;

    ProofCheck(Network network) {
        ProofOfWork algorithm = ProofOfWorks.of(network);
        this.hasher = algorithm.newHasher();
        this.blockHasher = algorithm.blockNames().newHasher();
        this.testNetwork = network.test();
        this.chainId = network.rules().chainId();
        this.isConclusive = chainId.isEmpty() && network.rules().algorithms().size() == 1;
    }

    /** Sets the target that the pool's own daemon requires for the next block. */
    void onTarget(Target target) {
        nextTarget = target;
    }

    /**
     * Returns whether a header without valid proof of work is certainly invalid. That is not so on chains where the
     * work may be in another chain's header or use another algorithm, because only the daemons can verify it there.
     */
    boolean isConclusive() {
        return isConclusive;
    }

    /** Returns the hash of the block that starts with this header. */
    Hash256 blockHash(byte[] header) {
        blockHasher.hash(header, 0, hash, 0);
        return Hash256.ofInternal(hash);
    }

    /**
     * Returns whether a header meets its own target. Checked before anything else that a peer sends is processed.
     *
     * @param header the header, followed by its AuxPoW if it has one
     */
    boolean hasValidProofOfWork(byte[] header) {
        Target target;
        try {
            target = BlockHeader.parse(header, 0).target();
        } catch (IllegalArgumentException e) {
            return false;
        }
        if (header.length > BlockHeader.BYTES) {
            return hasValidAuxPow(header, target);
        }
        hasher.hash(header, 0, hash, 0);
        return target.isMetBy(hash, 0);
    }

    private boolean hasValidAuxPow(byte[] header, Target target) {
        byte[] proof = Arrays.copyOfRange(header, BlockHeader.BYTES, header.length);
        return chainId.isPresent()
                && Calls.falseIfInvalid(
                        () -> AuxPowRules.fault(proof, blockHash(header), chainId.getAsInt(), target, hasher)
                                .isEmpty());
    }

    /** Returns the work of a header in expected hashes, assuming that its proof of work is valid. */
    static BigInteger work(BlockHeader header) {
        return Work.of(header.target()).toBigInteger();
    }

    /**
     * Returns whether this much work is enough to be worth processing. Always true on test networks, where the
     * difficulty can drop to the minimum from one block to the next.
     */
    boolean isEnoughWork(BigInteger work) {
        return testNetwork
                || nextTarget == null
                || work.shiftLeft(MAX_EASING_BITS).compareTo(Work.of(nextTarget).toBigInteger()) >= 0;
    }
}
