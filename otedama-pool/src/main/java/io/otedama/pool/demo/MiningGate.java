package io.otedama.pool.demo;

import io.otedama.pow.PowHasher;
import io.otedama.pow.ProofOfWork;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Wraps a proof of work so that the demo can pause or slow down its miners instantly. While the gate is closed, no
 * hash meets any target. Thread-safe.
 */
final class MiningGate implements ProofOfWork {
    private static final long IDLE_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final int HASH_BYTES = 32;
    private static final int HASHES_PER_CHECK = 16;

    /** The cap on measured hashing time; a longer interval means that the miner was idle. */
    private static final long MAX_WORK_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private final ProofOfWork algorithm;
    private volatile boolean closed;
    private volatile double slowdown = 1;

    MiningGate(ProofOfWork algorithm) {
        this.algorithm = algorithm;
    }

    /** Pauses mining: every hash becomes the maximum value, which meets no target. */
    void close() {
        closed = true;
    }

    /** Resumes normal hashing. */
    void open() {
        closed = false;
    }

    /**
     * Slows hashing down by a factor.
     *
     * @param factor the factor, at least 1
     */
    void setSlowdown(double factor) {
        slowdown = factor;
    }

    double slowdown() {
        return slowdown;
    }

    @Override
    public String name() {
        return algorithm.name();
    }

    @Override
    public CostClass costClass() {
        return algorithm.costClass();
    }

    @Override
    public long shareMultiplier() {
        return algorithm.shareMultiplier();
    }

    @Override
    public PowHasher newHasher() {
        PowHasher hasher = algorithm.newHasher();
        Throttle throttle = new Throttle();
        return (header, headerOffset, out, outOffset) -> {
            if (closed) {
                LockSupport.parkNanos(IDLE_NS);
                Arrays.fill(out, outOffset, outOffset + HASH_BYTES, (byte) 0xff);
            } else {
                hasher.hash(header, headerOffset, out, outOffset);
                if (slowdown > 1) {
                    throttle.afterHash(slowdown);
                }
            }
        };
    }

    /**
     * The delay that is inserted between one miner's hashes to slow it down.
     */
    private static final class Throttle {
        private int hashes;
        private long sinceNs = System.nanoTime();

        private void afterHash(double slowdown) {
            if (++hashes % HASHES_PER_CHECK != 0) {
                return;
            }
            long workedNs = Math.min(System.nanoTime() - sinceNs, MAX_WORK_NS);
            if (workedNs >= IDLE_NS) {
                LockSupport.parkNanos((long) (workedNs * (slowdown - 1)));
                sinceNs = System.nanoTime();
            }
        }
    }
}
