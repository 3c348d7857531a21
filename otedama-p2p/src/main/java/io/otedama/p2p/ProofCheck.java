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
    /** A quarter of the work of our next block is enough. */
    private static final int MAX_EASING_BITS = 2;

    private final PowHasher hasher;
    private final PowHasher names;
    private final boolean test;
    private final boolean decides;
    private final OptionalInt chainId;
    private final byte[] hash = new byte[32];
    private @Nullable Target now;

    ProofCheck(Network network) {
        ProofOfWork algorithm = ProofOfWorks.of(network);
        this.hasher = algorithm.newHasher();
        this.names = algorithm.blockNames().newHasher();
        this.test = network.test();
        this.chainId = network.rules().chainId();
        this.decides = chainId.isEmpty() && network.rules().algorithms().size() == 1;
    }

    /** What the pool's own node asks of the next block. */
    void onTarget(Target target) {
        now = target;
    }

    /**
     * Whether a header that is not proven is a fraud. It is none on chains where the work may be in the header of another chain, or
     * that of another algorithm: only daemons know there.
     */
    boolean decides() {
        return decides;
    }

    /** The name of the block that begins with this header. */
    Hash256 nameOf(byte[] header) {
        names.hash(header, 0, hash, 0);
        return Hash256.ofInternal(hash);
    }

    /**
     * Nothing else that a member sends is looked at before this.
     *
     * @param header with the AuxPoW behind it, if there is one
     */
    boolean isProven(byte[] header) {
        Target target;
        try {
            target = BlockHeader.parse(header, 0).target();
        } catch (IllegalArgumentException e) {
            return false;
        }
        if (header.length > BlockHeader.BYTES) {
            return isSolvedElsewhere(header, target);
        }
        hasher.hash(header, 0, hash, 0);
        return target.isMetBy(hash, 0);
    }

    private boolean isSolvedElsewhere(byte[] header, Target target) {
        byte[] proof = Arrays.copyOfRange(header, BlockHeader.BYTES, header.length);
        return chainId.isPresent()
                && Calls.falseIfInvalid(
                        () -> AuxPowRules.fault(proof, nameOf(header), chainId.getAsInt(), target, hasher)
                                .isEmpty());
    }

    /** Expected hashes of a header, if it is proven. */
    static BigInteger work(BlockHeader header) {
        return Work.of(header.target()).toBigInteger();
    }

    /** Whether so much work is more than a prank. On test networks difficulty may fall to nothing between two blocks. */
    boolean counts(BigInteger work) {
        return test
                || now == null
                || work.shiftLeft(MAX_EASING_BITS).compareTo(Work.of(now).toBigInteger()) >= 0;
    }
}
