package io.otedama.pool.testkit;

import io.otedama.pow.ProofOfWork;
import io.otedama.stratum.client.CpuMiner;
import io.otedama.stratum.client.StratumClient;

/** A CPU miner with its own connection. */
public final class TestMiner implements AutoCloseable {
    private final StratumClient client;
    private final CpuMiner miner;

    public TestMiner(int port, ProofOfWork algorithm) {
        this(port, algorithm, "anybody.at-all", "x");
    }

    public TestMiner(int port, ProofOfWork algorithm, String user, String password) {
        client = StratumClient.builder()
                .server("127.0.0.1", port)
                .user(user)
                .password(password)
                .proofOfWork(algorithm)
                .build();
        miner = CpuMiner.builder(client, algorithm).build();
    }

    public void start() {
        miner.start();
        client.start();
    }

    public long accepted() {
        return miner.counts().accepted();
    }

    /** Returns the number of hashes that solved a block. */
    public long solutions() {
        return miner.counts().blocks();
    }

    @Override
    public void close() {
        miner.close();
        client.close();
    }
}
