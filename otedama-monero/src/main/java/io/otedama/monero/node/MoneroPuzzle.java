package io.otedama.monero.node;

import io.otedama.chain.Hash256;
import io.otedama.chain.Puzzle;
import io.otedama.chain.Target;
import io.otedama.monero.chain.BlockBlob;
import io.otedama.monero.randomx.RandomXSeed;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.BooleanSupplier;

/**
 * A Monero block template as work for miners. The daemon returns identical templates for repeated requests, so the
 * reserved bytes make the work unique. Thread-safe.
 *
 * <pre>
 *   reserved bytes  boot 8 | job number 4 | extranonce 4
 *   answer          nonce 4 | RandomX hash 32
 * </pre>
 */
public final class MoneroPuzzle implements Puzzle {
    public static final int SOLUTION_BYTES = BlockBlob.NONCE_BYTES + RandomXSeed.HASH_BYTES;

    private final BlockBlob blob;
    private final Target target;
    private final RandomXSeed seed;
    private final BooleanSupplier withdrawn;
    private final long boot;
    private final long jobNumber;

    MoneroPuzzle(BlockBlob blob, Target target, RandomXSeed seed, BooleanSupplier withdrawn) {
        this(blob, target, seed, withdrawn, 0, 0);
    }

    private MoneroPuzzle(
            BlockBlob blob, Target target, RandomXSeed seed, BooleanSupplier withdrawn, long boot, long jobNumber) {
        this.blob = blob;
        this.target = target;
        this.seed = seed;
        this.withdrawn = withdrawn;
        this.boot = boot;
        this.jobNumber = jobNumber;
    }

    @Override
    public Target target() {
        return target;
    }

    @Override
    public Puzzle forJob(long start, long number) {
        return new MoneroPuzzle(blob, target, seed, withdrawn, start, number);
    }

    @Override
    public boolean isWithdrawn() {
        return withdrawn.getAsBoolean();
    }

    /** Returns the RandomX seed in hexadecimal. */
    public String seedHash() {
        return seed.hex();
    }

    /** Returns the hashing blob of one connection, with a zero nonce. */
    public byte[] hashingBlob(long extranonce) {
        return blob.hashingBlob(reserved(extranonce), new byte[BlockBlob.NONCE_BYTES]);
    }

    private byte[] reserved(long extranonce) {
        return ByteBuffer.allocate(BlockBlob.RESERVED_BYTES)
                .putLong(boot)
                .putInt((int) jobNumber)
                .putInt((int) extranonce)
                .array();
    }

    @Override
    public Attempt attempt(long extranonce, byte[] solution) {
        if (solution.length != SOLUTION_BYTES) {
            throw new IllegalArgumentException("an answer has " + SOLUTION_BYTES + " bytes, not " + solution.length);
        }
        return new MinerAttempt(
                reserved(extranonce),
                Arrays.copyOf(solution, BlockBlob.NONCE_BYTES),
                Hash256.ofInternal(solution, BlockBlob.NONCE_BYTES));
    }

    private final class MinerAttempt implements Attempt {
        private final byte[] reserved;
        private final byte[] nonce;
        private final Hash256 claimedProof;
        private final byte[] hashingBlob;
        private final Hash256 id;

        MinerAttempt(byte[] reserved, byte[] nonce, Hash256 claimedProof) {
            this.reserved = reserved;
            this.nonce = nonce;
            this.claimedProof = claimedProof;
            this.hashingBlob = blob.hashingBlob(reserved, nonce);
            this.id = BlockBlob.idOf(hashingBlob);
        }

        @Override
        public Hash256 id() {
            return id;
        }

        @Override
        public Hash256 claimedProof() {
            return claimedProof;
        }

        @Override
        public boolean verify() {
            return claimedProof.matches(seed.hash(hashingBlob), 0);
        }

        @Override
        public byte[] block() {
            return blob.block(reserved, nonce);
        }
    }
}
