package io.otedama.pipeline;

import io.otedama.chain.Hash256;
import io.otedama.chain.Puzzle;
import io.otedama.chain.Target;
import io.otedama.internal.LittleEndian;
import io.otedama.pow.PowHasher;
import io.otedama.pow.ProofOfWork;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * An expensive algorithm, and a coin family's puzzle, whose hashes finish only when the test releases them. The nonce
 * determines the hash, so a miner can produce shares of any difficulty without hashing.
 */
final class SteppedVerifier implements ProofOfWork, Puzzle {
    /** A network target that no share of this class meets. */
    static final int NETWORK_BITS = 0x1800ffff;

    private static final int NONCE_SHIFT = 24;
    private static final int HEADER_NONCE = 76;
    private static final int TOP_BYTES = Hash256.BYTES - Long.BYTES;

    private final Semaphore started = new Semaphore(0);
    private final Semaphore finished = new Semaphore(0);

    /** Returns the bound below which nonces meet this target. */
    static long nonceBound(Target target) {
        byte[] bytes = new byte[Hash256.BYTES];
        target.writeLittleEndian(bytes, 0);
        return Math.min(1L << Integer.SIZE, (long) LittleEndian.LONGS.get(bytes, TOP_BYTES) >>> NONCE_SHIFT);
    }

    void awaitHash() throws InterruptedException {
        if (!started.tryAcquire(60, TimeUnit.SECONDS)) {
            throw new IllegalStateException("no hash has begun");
        }
    }

    void finishHash() {
        finished.release();
    }

    void finishAll() {
        finished.release(Integer.MAX_VALUE / 2);
    }

    private void step() {
        started.release();
        finished.acquireUninterruptibly();
    }

    private static void writeHash(int nonce, byte[] out, int offset) {
        Arrays.fill(out, offset, offset + Hash256.BYTES, (byte) 0);
        LittleEndian.LONGS.set(out, offset + TOP_BYTES, Integer.toUnsignedLong(nonce) << NONCE_SHIFT);
    }

    @Override
    public String name() {
        return "stepped";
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
        return (header, headerOffset, out, outOffset) -> {
            if (Thread.currentThread().getName().startsWith("otedama-pipeline")) {
                step();
            }
            writeHash((int) LittleEndian.INTS.get(header, headerOffset + HEADER_NONCE), out, outOffset);
        };
    }

    @Override
    public Target target() {
        return Target.ofCompact(NETWORK_BITS);
    }

    @Override
    public Puzzle forJob(long boot, long jobNumber) {
        return this;
    }

    /** The submitted solution is the attempt's ID, which starts with the nonce. */
    @Override
    public Attempt attempt(long extranonce, byte[] answer) {
        byte[] proof = new byte[Hash256.BYTES];
        writeHash(ByteBuffer.wrap(answer).getInt(), proof, 0);
        return new Attempt() {
            @Override
            public Hash256 id() {
                return Hash256.ofInternal(answer);
            }

            @Override
            public Hash256 claimedProof() {
                return Hash256.ofInternal(proof);
            }

            @Override
            public boolean verify() {
                step();
                return true;
            }

            @Override
            public byte[] block() {
                throw new UnsupportedOperationException("no share solves a block");
            }
        };
    }
}
