package io.otedama.pool.demo;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.chain.Target;
import io.otedama.internal.Threads;
import io.otedama.pow.PowHasher;
import io.otedama.pow.ProofOfWork;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/** Measures this host's current CPU hashrate, so that the demo and {@code mine} can choose a suitable difficulty. */
public final class HashSpeed {
    /** Time for the JIT compiler to optimise the algorithm. */
    private static final Duration WARM_UP = Duration.ofMillis(600);

    private static final Duration MEASUREMENT_TIME = Duration.ofMillis(400);
    private static final int BATCH = 8;

    private HashSpeed() {}

    /** Returns the combined hashrate of this many threads, in hashes per second. */
    public static long measure(ProofOfWork algorithm, int threads) {
        AtomicLong hashes = new AtomicLong();
        Runnable work = () -> {
            PowHasher hasher = algorithm.newHasher();
            countHashes(hasher, WARM_UP);
            hashes.addAndGet(countHashes(hasher, MEASUREMENT_TIME));
        };
        List<Thread> workers = IntStream.range(0, threads)
                .mapToObj(i -> Threads.of("hash-speed-" + i, work))
                .toList();
        workers.forEach(Thread::start);
        workers.forEach(Threads::joinUninterruptibly);
        return Math.max(1, hashes.get() * 1_000 / MEASUREMENT_TIME.toMillis());
    }

    private static long countHashes(PowHasher hasher, Duration duration) {
        int batchSize = Math.max(BATCH, hasher.lanes());
        byte[][] headers = new byte[batchSize][BlockHeader.BYTES];
        byte[][] results = new byte[batchSize][Hash256.BYTES];
        long hashes = 0;
        long end = System.nanoTime() + duration.toNanos();
        while (System.nanoTime() - end < 0) {
            for (byte[] header : headers) {
                header[BlockHeader.BYTES - 1] = (byte) ++hashes;
            }
            hasher.hashAll(headers, results, batchSize);
        }
        return hashes;
    }

    /** Returns the compact target that takes about this many hashes to meet, but never easier than regtest allows. */
    public static int bitsFor(long hashes) {
        BigInteger target = BigInteger.ONE.shiftLeft(256).divide(BigInteger.valueOf(Math.max(2, hashes)));
        BigInteger easiest = BigInteger.valueOf(0x7fffff).shiftLeft(232);
        return Target.of(target.min(easiest)).toCompact();
    }
}
