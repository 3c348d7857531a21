package io.otedama.bench.miner;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.chain.Target;
import io.otedama.chain.Work;
import io.otedama.internal.ByteArrays;
import io.otedama.pow.PowHasher;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.util.HashMap;
import java.util.Map;

/**
 * Mines the shares of one job. At a difficulty so low that nearly every hash qualifies it skips hashing, so one share
 * in tens of thousands is rejected by chance. Confined to the event loop.
 */
final class ShareSource {
    /** At this target or an easier one, shares are sent without hashing. */
    private static final Target TRIVIAL_TARGET =
            Target.of(BigInteger.ONE.shiftLeft(256).subtract(BigInteger.ONE.shiftLeft(241)));

    /** The number of hashes after which the search for a share that misses the target is abandoned. */
    private static final int MAX_LOW_TRIES = 1 << 20;

    /** A share that takes more hashes than this on average needs a real miner, not a load generator. */
    private static final BigInteger MAX_MEAN_HASHES = BigInteger.valueOf(1 << 22);

    /**
     * Odd, so that a job's nonces repeat only after 2^32 steps; large, so that the nonces of two runs do not collide
     * soon.
     */
    private static final int NONCE_STEP = 0x9e3779b9;

    private static final ThreadLocal<Map<String, PowHasher>> HASHERS = ThreadLocal.withInitial(HashMap::new);

    /** The extranonce2 of the current share. */
    final byte[] extranonce2;

    int nonce;

    private final AssignedJob job;
    private final MinerSettings settings;

    /** Starts at an arbitrary value, so that two runs on the same job do not send the same shares. */
    private long counter = System.nanoTime();

    /** The counter and nonce of each premined share. */
    private LongBuffer premined = LongBuffer.allocate(0);

    ShareSource(AssignedJob job, MinerSettings settings) {
        this.job = job;
        this.settings = settings;
        this.extranonce2 = new byte[job.extranonce2Size()];
        set(counter, Long.hashCode(counter * NONCE_STEP));
    }

    void premine(int shares) {
        if (!hasTrivialTarget()) {
            premined = LongBuffer.allocate(2 * shares);
            while (premined.hasRemaining()) {
                search(job.target(), true);
                premined.put(counter).put(nonce);
            }
            premined.flip();
        }
    }

    /** Advances to a share of the given kind. Returns true if that required hashing. */
    boolean next(ShareKind kind) {
        if (kind == ShareKind.RANDOM || (kind == ShareKind.GOOD && hasTrivialTarget())) {
            roll(NONCE_STEP);
            return false;
        }
        if (kind == ShareKind.GOOD && premined.hasRemaining()) {
            set(premined.get(), (int) premined.get());
            return false;
        }
        switch (kind) {
            case GOOD, LOW -> search(job.target(), kind == ShareKind.GOOD);
            case BLOCK -> search(Target.ofCompact(job.tip().bits()), true);
            default -> {
                return false;
            }
        }
        return true;
    }

    private boolean hasTrivialTarget() {
        return job.target().compareTo(TRIVIAL_TARGET) >= 0;
    }

    private void search(Target target, boolean shouldMeet) {
        BigInteger meanHashes = Work.of(target).toBigInteger();
        if (shouldMeet && meanHashes.compareTo(MAX_MEAN_HASHES) > 0) {
            throw new IllegalStateException(
                    "a share of this server takes " + meanHashes + " hashes on average, which is more than "
                            + MAX_MEAN_HASHES + ": lower its initial difficulty, or request one with --difficulty");
        }
        roll(0); // Resume the search where it stopped, because a jump could land on nonces that were already used.
        PowHasher hasher = HASHERS.get()
                .computeIfAbsent(
                        settings.algorithm().name(),
                        name -> settings.algorithm().newHasher());
        ByteBuffer header = ByteBuffer.wrap(job.header(extranonce2)).order(ByteOrder.LITTLE_ENDIAN);
        byte[] hash = new byte[Hash256.BYTES];
        for (int tries = 0; tries < MAX_LOW_TRIES || shouldMeet; tries++) {
            hasher.hash(header.putInt(BlockHeader.NONCE_OFFSET, ++nonce).array(), 0, hash, 0);
            if (target.isMetBy(hash, 0) == shouldMeet) {
                return;
            }
        }
        throw new IllegalStateException(
                "every hash meets the target: there are no shares of low difficulty to submit; raise the share difficulty");
    }

    private void roll(int nonceStep) {
        set(settings.rollNonce() ? counter : counter + 1, nonce + nonceStep);
    }

    private void set(long newCounter, int newNonce) {
        counter = newCounter;
        nonce = newNonce;
        int rolled = Math.min(Long.BYTES, extranonce2.length);
        ByteArrays.putBigEndian(extranonce2, extranonce2.length - rolled, rolled, counter);
    }
}
