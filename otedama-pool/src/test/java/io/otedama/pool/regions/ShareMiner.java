package io.otedama.pool.regions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.chain.Target;
import io.otedama.internal.SafeClose;
import io.otedama.pow.PowHasher;
import io.otedama.pow.ProofOfWork;
import io.otedama.pow.ScryptProofOfWork;
import io.otedama.stratum.client.ClientListener;
import io.otedama.stratum.client.DisconnectReason;
import io.otedama.stratum.client.StratumClient;
import io.otedama.stratum.client.StratumJob;
import io.otedama.stratum.client.SubmitReply;
import io.otedama.stratum.client.WorkUnit;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** A Stratum connection that solves shares on request, with a few hashes each, by default of scrypt. Not thread-safe. */
public final class ShareMiner implements AutoCloseable {
    private final PowHasher hasher;
    private final AtomicInteger disconnects = new AtomicInteger();
    private final StratumClient client;
    private final Consumer<Hash256> acknowledged;
    private long extranonce2;

    public ShareMiner(int port, String account) {
        this(port, account, "x", new ScryptProofOfWork(), hash -> {});
    }

    ShareMiner(Site site, Customer customer, Consumer<Hash256> acknowledged) {
        this(site.port(), customer.account(), customer.password(), new ScryptProofOfWork(), acknowledged);
    }

    public ShareMiner(
            int port, String account, String password, ProofOfWork algorithm, Consumer<Hash256> acknowledged) {
        this.hasher = algorithm.newHasher();
        this.acknowledged = acknowledged;
        this.client = StratumClient.builder()
                .server("127.0.0.1", port)
                .user(account + ".rig")
                .password(password)
                .proofOfWork(algorithm)
                .listener(new ClientListener() {
                    @Override
                    public void onDisconnected(DisconnectReason reason, String detail) {
                        disconnects.incrementAndGet();
                    }
                })
                .build();
        SafeClose.onFailure(client, () -> client.start().join());
    }

    int disconnects() {
        return disconnects.get();
    }

    StratumJob awaitJob(String tip) {
        return await("a job on " + tip)
                .pollDelay(Duration.ZERO)
                .until(
                        client::currentJob,
                        job -> job != null && job.previousBlock().toString().equals(tip));
    }

    WorkUnit solve(StratumJob job, boolean isBlock) {
        WorkUnit unit = new WorkUnit(job);
        do {
            unit.extranonce2(++extranonce2);
        } while (!meets(unit.header(), job.target()) || meets(unit.header(), job.networkTarget()) != isBlock);
        return unit;
    }

    boolean meets(byte[] header, Target target) {
        byte[] hash = new byte[Hash256.BYTES];
        hasher.hash(header, 0, hash, 0);
        return target.isMetBy(hash, 0);
    }

    /** Submits a solution under a job, which need not be the one that it solves. */
    SubmitReply submit(StratumJob job, WorkUnit unit) {
        SubmitReply reply = client.submit(job, unit.extranonce2(), unit.time(), unit.nonce(), 0)
                .join();
        if (reply.accepted()) {
            acknowledged.accept(
                    job.header(unit.extranonce2(), unit.time(), unit.nonce(), 0).hash());
        }
        return reply;
    }

    /** Mines one share that must be accepted, and returns its hash. */
    public Hash256 mine(String tip, boolean isBlock) {
        while (true) {
            StratumJob job = awaitJob(tip);
            WorkUnit unit = solve(job, isBlock);
            SubmitReply reply = submit(job, unit);
            if (reply.code() != SubmitReply.JOB_NOT_FOUND) { // A merged chain's new tip may have replaced the job.
                assertThat(reply.accepted()).as("%s", reply).isTrue();
                return BlockHeader.parse(unit.header(), 0).hash();
            }
        }
    }

    /** Submits a share if the miner has a job, and tolerates a lost connection. */
    public void tryShare() {
        StratumJob job = client.currentJob();
        try {
            if (job != null) {
                submit(job, solve(job, false));
            }
        } catch (CompletionException e) {
            // The share is not acknowledged, and the client reconnects.
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
