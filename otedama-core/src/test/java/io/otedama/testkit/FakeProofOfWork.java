package io.otedama.testkit;

import io.otedama.chain.Sha256d;
import io.otedama.pow.PowHasher;
import io.otedama.pow.ProofOfWork;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** A fake expensive algorithm: always slow, slow only for single headers, or one whose every hash is a block. */
public final class FakeProofOfWork implements ProofOfWork {
    private final int rounds;
    private final int lanes;
    private final @Nullable FakeProofOfWork wide;
    private final LongAdder batchedHeaders = new LongAdder();

    private FakeProofOfWork(int rounds, int lanes, @Nullable FakeProofOfWork wide) {
        this.rounds = rounds;
        this.lanes = lanes;
        this.wide = wide;
    }

    /** Returns an algorithm that computes double SHA-256 the given number of times. */
    public static FakeProofOfWork slow(int rounds) {
        return new FakeProofOfWork(rounds, 1, null);
    }

    /** Returns an algorithm whose every hash is zero and so meets every target. */
    public static FakeProofOfWork alwaysBlock() {
        return new FakeProofOfWork(0, 1, null);
    }

    /** Returns an algorithm that is slow for a single header and fast for a batch. */
    public static FakeProofOfWork fasterInBatches() {
        return new FakeProofOfWork(50, 1, new FakeProofOfWork(1, 8, null));
    }

    /** Returns the number of share headers that were hashed in batches. */
    public long batchedHeaders() {
        return wide == null ? batchedHeaders.sum() : wide.batchedHeaders();
    }

    @Override
    public Optional<ProofOfWork> wide() {
        return Optional.ofNullable(wide);
    }

    @Override
    public String name() {
        return "fake";
    }

    @Override
    public CostClass costClass() {
        return CostClass.EXPENSIVE;
    }

    @Override
    public long shareMultiplier() {
        return 1;
    }

    @Override
    public PowHasher newHasher() {
        return new Hasher();
    }

    private final class Hasher implements PowHasher {
        private final Sha256d sha = new Sha256d();

        @Override
        public void hash(byte[] header, int headerOffset, byte[] out, int outOffset) {
            Arrays.fill(out, outOffset, outOffset + 32, (byte) 0);
            for (int i = 0; i < rounds; i++) {
                sha.hash(header, headerOffset, 80, out, outOffset);
            }
        }

        @Override
        public int lanes() {
            return lanes;
        }

        @Override
        public void hashAll(byte[][] headers, byte[][] out, int count) {
            boolean isTrial = Thread.currentThread().getName().endsWith("trial");
            batchedHeaders.add(count > 1 && !isTrial ? count : 0);
            PowHasher.super.hashAll(headers, out, count);
        }
    }
}
