package io.otedama.test;

import io.otedama.chain.Hash256;
import io.otedama.chain.Target;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.pow.PowHasher;
import io.otedama.pow.ProofOfWork;
import io.otedama.pow.ProofOfWorks;
import io.otedama.stratum.client.ClientListener;
import io.otedama.stratum.client.DisconnectReason;
import io.otedama.stratum.client.ReconnectPolicy;
import io.otedama.stratum.client.StratumClient;
import io.otedama.stratum.client.StratumJob;
import io.otedama.stratum.client.SubmitReply;
import io.otedama.stratum.client.WorkUnit;
import java.math.BigInteger;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * A Stratum V1 miner that mines only when called, and always on the current chain tip. It works with any pool on a
 * {@link RegtestChain}, including one that your application created. Not thread-safe.
 *
 * <pre>{@code
 * try (TestMiner miner = new TestMiner(chain, server.localAddress(), "alice.rig1", "secret")) {
 *     Hash256 block = miner.mineBlock();
 * }
 * }</pre>
 */
public final class TestMiner implements AutoCloseable {
    /** The most hashes that a share or block may take on average: a few seconds of SHA-256. */
    private static final long MAX_HASHES = 1L << 24;

    private final Arrivals jobArrivals = new Arrivals();
    private final RegtestChain chain;
    private final ProofOfWork algorithm;
    private final PowHasher hasher;
    private final StratumClient client;
    private volatile @Nullable String disconnectDetail;
    private long extranonce2;

    /**
     * Connects and logs in.
     *
     * @param chain the chain that the pool mines
     * @param pool the pool's Stratum address
     * @throws IllegalStateException with the pool's reason, if the login is rejected
     */
    public TestMiner(RegtestChain chain, InetSocketAddress pool, String user, String password) {
        this.chain = chain;
        algorithm = ProofOfWorks.of(chain.network());
        hasher = algorithm.newHasher();
        client = StratumClient.builder()
                .server(pool)
                .user(user)
                .password(password)
                .proofOfWork(algorithm)
                .reconnect(ReconnectPolicy.OFF)
                .listener(new ClientListener() {
                    @Override
                    public void onDisconnected(DisconnectReason reason, String detail) {
                        disconnectDetail = detail;
                        jobArrivals.signal();
                    }
                })
                .build();
        client.addWorkListener(job -> jobArrivals.signal());
        try {
            client.start().join();
        } catch (CompletionException e) {
            client.close();
            throw new IllegalStateException(user + " cannot mine at " + pool + ": " + disconnectDetail, e);
        }
    }

    /**
     * Submits this many shares, none of which solves a block, and returns once the pool has accepted them.
     *
     * @throws AssertionError if the pool rejects one
     * @throws IllegalStateException if nearly every share would solve a block, or the difficulty is too high for a test
     */
    public void mineShares(int count) {
        for (int i = 0; i < count; i++) {
            mine(awaitJob(), false);
        }
    }

    /**
     * Submits one share that solves a block. Returns the block's hash once it is in the chain and the pool has sent a
     * job on top of it.
     *
     * @throws AssertionError if the pool rejects the share, or the block does not enter the chain
     * @throws IllegalStateException if the network difficulty is too high for a test
     */
    public Hash256 mineBlock() {
        Hash256 block = mine(awaitJob(), true);
        jobArrivals.await(
                "block " + block + " to enter the chain",
                () -> jobOnTip().filter(job -> chain.confirmations(block) > 0));
        return block;
    }

    private StratumJob awaitJob() {
        return jobArrivals.await("a job on the chain tip", this::jobOnTip);
    }

    private Optional<StratumJob> jobOnTip() {
        if (disconnectDetail != null) {
            throw new AssertionError("The miner was disconnected: " + disconnectDetail);
        }
        return Optional.ofNullable(client.currentJob())
                .filter(job -> job.previousBlock().equals(chain.tip().hash()));
    }

    private Hash256 mine(StratumJob job, boolean solveBlock) {
        if (!algorithm.name().equals(ShiftedSha256d.NAME)) {
            requireLowDifficulty(job, solveBlock);
        } else if (!solveBlock && job.target().compareTo(job.networkTarget()) <= 0) {
            throw new IllegalStateException("Every share is a block: give the pool a difficulty below the chain's");
        }
        WorkUnit unit = new WorkUnit(job);
        byte[] hash = new byte[Hash256.BYTES];
        unit.extranonce2(extranonce2++);
        int nonce = 0;
        do {
            unit.nonce(nonce++);
            hasher.hash(unit.header(), 0, hash, 0);
        } while (!job.target().isMetBy(hash, 0) || job.networkTarget().isMetBy(hash, 0) != solveBlock);
        SubmitReply reply = client.submit(job, unit.extranonce2(), unit.time(), unit.nonce(), 0)
                .join();
        if (!reply.accepted()) {
            throw new AssertionError("The pool rejected a share: " + reply);
        }
        return algorithm.blockNames().hash(unit.header());
    }

    /** Fails fast where a test with the wrong settings would hash for hours. */
    private static void requireLowDifficulty(StratumJob job, boolean solveBlock) {
        BigInteger networkTarget = job.networkTarget().toBigInteger();
        BigInteger goodHashes =
                solveBlock ? networkTarget : job.target().toBigInteger().subtract(networkTarget);
        if (goodHashes.compareTo(Target.MAX.toBigInteger().divide(BigInteger.valueOf(MAX_HASHES))) < 0) {
            throw new IllegalStateException(
                    solveBlock
                            ? "A block takes more than " + MAX_HASHES + " hashes: give the chain easier bits"
                            : "A share that is not a block takes more than " + MAX_HASHES
                                    + " hashes: give the pool a difficulty far below the chain's");
        }
    }

    /** Stops mining and disconnects from the pool. */
    @Override
    public void close() {
        client.close();
    }
}
