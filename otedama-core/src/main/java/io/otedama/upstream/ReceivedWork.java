package io.otedama.upstream;

import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.MerkleTree;
import io.otedama.chain.Sha256d;
import io.otedama.chain.ShareTarget;
import io.otedama.chain.Target;
import io.otedama.chain.Work;
import io.otedama.internal.ByteArrays;
import io.otedama.spi.UpstreamJob;

/**
 * One validated job of an upstream, from which any number of the pool's jobs are issued. Thread-safe; immutable except
 * that it expires.
 */
final class ReceivedWork {

    /** How far a header's time may run ahead of the upstream's clock. Some pools allow no more. */
    private static final long MAX_ROLL_SECONDS = 600;

    private final UpstreamJob job;
    private final ForeignCoinbase coinbase;
    private final ShareTarget target;
    private final Threshold threshold;
    private final Difficulty difficultyCap;
    private final Hash256 fingerprint;
    private final long receivedSeconds;
    private volatile boolean live = true;

    /** @throws ArithmeticException if a target is so hard that its work cannot be counted */
    ReceivedWork(UpstreamJob job, ForeignCoinbase coinbase, long shareMultiplier, long nowSeconds) {
        this.job = job;
        this.coinbase = coinbase;
        this.target = new ShareTarget(
                Difficulty.of(Difficulty.exactly(job.target(), shareMultiplier)), job.target(), Work.of(job.target()));
        this.threshold = Threshold.of(job.target());
        this.difficultyCap = Difficulty.powerOfTwoFor(job.target(), shareMultiplier);
        this.fingerprint = fingerprint(job);
        this.receivedSeconds = nowSeconds;
        // Fail early, because the job's journal record needs this value.
        var unused = Work.of(Target.ofCompact(job.header().bits()));
    }

    /**
     * Computes a job's fingerprint. It omits the time and the version, which miners roll, so that jobs with overlapping
     * header spaces get the same one.
     */
    private static Hash256 fingerprint(UpstreamJob job) {
        byte[] coinbase = ByteArrays.concat(job.coinbasePrefix(), job.coinbaseSuffix());
        Hash256 root = MerkleTree.fold(Sha256d.of(coinbase), job.merkleBranch());
        return Sha256d.of(ByteArrays.concat(job.header().previousBlock().toBytes(), root.toBytes()));
    }

    UpstreamJob job() {
        return job;
    }

    Hash256 previousBlock() {
        return job.header().previousBlock();
    }

    ForeignCoinbase coinbase() {
        return coinbase;
    }

    int coinbaseBytes() {
        return job.coinbasePrefix().length + job.extranonceBytes() + job.coinbaseSuffix().length;
    }

    ShareTarget target() {
        return target;
    }

    Threshold threshold() {
        return threshold;
    }

    Difficulty difficultyCap() {
        return difficultyCap;
    }

    /** Returns a value that is equal for jobs with the same work, whatever their ids and difficulties. */
    Hash256 fingerprint() {
        return fingerprint;
    }

    long minTime() {
        return Integer.toUnsignedLong(job.header().time());
    }

    long maxTime(long nowSeconds) {
        return minTime() + Math.max(0, nowSeconds - receivedSeconds) + MAX_ROLL_SECONDS;
    }

    boolean isLive() {
        return live;
    }

    void expire() {
        live = false;
    }
}
