package io.otedama.stratum.client;

import io.otedama.annotation.Internal;
import io.otedama.error.ConfigurationException;
import io.otedama.internal.ConfigChecks;
import io.otedama.pow.ProofOfWork;

/** Configures and builds a {@link CpuMiner}. Not thread-safe. */
@Internal
public final class CpuMinerBuilder {
    private static final int MAX_THREADS = 1024;
    private static final long ALL_NONCES = 1L << 32;

    final MiningSource source;
    final ProofOfWork proofOfWork;
    int threads = 1;
    long hashesPerSecond;
    int maxOutstanding = 64;
    int maxAccepted;
    long nonceSpan = ALL_NONCES;

    CpuMinerBuilder(MiningSource source, ProofOfWork proofOfWork) {
        this.source = source;
        this.proofOfWork = proofOfWork;
    }

    /** Sets the number of mining threads. Default 1. */
    public CpuMinerBuilder threads(int count) {
        threads = count;
        return this;
    }

    /** Limits the total hashrate of all threads. Default 0: unlimited. */
    public CpuMinerBuilder hashesPerSecond(long limit) {
        hashesPerSecond = limit;
        return this;
    }

    /** Limits the submits that await a response. At the limit, a thread that finds another share waits. Default 64. */
    public CpuMinerBuilder maxOutstanding(int submits) {
        maxOutstanding = submits;
        return this;
    }

    /** Makes the miner submit no more once this many shares have been accepted. Default 0: unlimited. */
    public CpuMinerBuilder maxAccepted(int shares) {
        maxAccepted = shares;
        return this;
    }

    /**
     * Sets how many nonces, starting from 0, are tried before the version or extranonce2 changes. Default: all 2^32.
     */
    public CpuMinerBuilder nonceSpan(long nonces) {
        nonceSpan = nonces;
        return this;
    }

    /**
     * Builds the miner.
     *
     * @throws ConfigurationException listing every error
     */
    public CpuMiner build() {
        new ConfigChecks("")
                .range("threads", threads, 1, MAX_THREADS)
                .range("hashesPerSecond", hashesPerSecond, 0, Long.MAX_VALUE)
                .range("maxOutstanding", maxOutstanding, 1, Integer.MAX_VALUE)
                .range("maxAccepted", maxAccepted, 0, Integer.MAX_VALUE)
                .range("nonceSpan", nonceSpan, 1, ALL_NONCES)
                .require(
                        hashesPerSecond == 0 || hashesPerSecond >= threads,
                        "hashesPerSecond",
                        "is less than one per thread",
                        "Use fewer threads.")
                .throwIfAny();
        return new CpuMiner(this);
    }
}
