package io.otedama.pool.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.Pool;
import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.pow.PowHasher;
import io.otedama.pow.ProofOfWork;
import io.otedama.stratum.client.ClientListener;
import io.otedama.stratum.client.StratumClient;
import io.otedama.stratum.client.StratumJob;
import io.otedama.stratum.client.SubmitReply;
import io.otedama.stratum.client.WorkUnit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Mines one block at a time over TCP and records its hash: solves the newest job once, submits, and waits for a job on
 * a new tip. Every block that it finds therefore extends the tip and must be accepted.
 */
public final class StepMiner implements AutoCloseable {
    private static final long TIMEOUT_SECONDS = 120;

    private final StratumClient client;
    private final PowHasher hasher;
    private final BlockingQueue<StratumJob> jobs = new LinkedBlockingQueue<>(10_000);
    private final List<Hash256> found = new ArrayList<>();
    private final byte[] hash = new byte[Hash256.BYTES];
    private long extranonce2;
    private Hash256 lastSolved = Hash256.ZERO;

    public StepMiner(int port, ProofOfWork algorithm) throws Exception {
        this(port, algorithm, "step.miner", "step/1.0");
    }

    public StepMiner(int port, ProofOfWork algorithm, String user, String userAgent) throws Exception {
        hasher = algorithm.newHasher();
        client = StratumClient.builder()
                .server("127.0.0.1", port)
                .user(user)
                .userAgent(userAgent)
                .proofOfWork(algorithm)
                .listener(new ClientListener() {
                    @Override
                    public void onJob(StratumJob job) {
                        jobs.offer(job);
                    }
                })
                .build();
        client.start().get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    /**
     * Waits until the pool's job builds on the block. A miner that connects earlier may start with a job on an older
     * one.
     */
    public static void awaitWorkOn(Pool pool, Hash256 block) {
        await().atMost(Duration.ofSeconds(TIMEOUT_SECONDS)).until(() -> block.equals(newestTip(pool)));
    }

    private static Hash256 newestTip(Pool pool) {
        return Objects.requireNonNull(pool.snapshot().job()).previousBlock();
    }

    /** Mines consecutive blocks and asserts that each is accepted. */
    public void mine(int blocks) throws Exception {
        for (int i = 0; i < blocks; i++) {
            mineOne();
        }
    }

    /** Like {@link #awaitWorkOn}, for this miner's last block and a pool that the test reaches only over Stratum. */
    public void awaitWorkOnLastBlock() {
        awaitWorkOn(found.get(found.size() - 1));
    }

    /** Waits until this miner has received a job that builds on the block. */
    public void awaitWorkOn(Hash256 block) {
        await().atMost(Duration.ofSeconds(TIMEOUT_SECONDS))
                .until(() -> jobs.stream().anyMatch(job -> job.previousBlock().equals(block)));
    }

    /** Returns the blocks found so far, in order. */
    public List<Hash256> found() {
        return found;
    }

    /** Submits a share that is no block on the newest job, asserts that it is accepted, and returns its header's hash. */
    public Hash256 mineShare() throws Exception {
        await().atMost(Duration.ofSeconds(TIMEOUT_SECONDS))
                .pollDelay(Duration.ZERO)
                .until(() -> !jobs.isEmpty());
        StratumJob job =
                List.copyOf(jobs).stream().reduce((older, newer) -> newer).orElseThrow();
        return solveAndSubmit(job, false);
    }

    private void mineOne() throws Exception {
        StratumJob job = jobs.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        while (job != null && (job.previousBlock().equals(lastSolved) || !jobs.isEmpty())) {
            StratumJob next = jobs.poll(jobs.isEmpty() ? TIMEOUT_SECONDS : 0, TimeUnit.SECONDS);
            job = next == null ? job : next;
        }
        assertThat(job).as("a job on a new block within %s s", TIMEOUT_SECONDS).isNotNull();
        found.add(solveAndSubmit(job, true));
        lastSolved = job.previousBlock();
    }

    private Hash256 solveAndSubmit(StratumJob job, boolean isBlock) throws Exception {
        WorkUnit unit = new WorkUnit(job);
        unit.extranonce2(++extranonce2);
        int nonce = 0;
        while (true) {
            unit.nonce(nonce);
            hasher.hash(unit.header(), 0, hash, 0);
            if (job.networkTarget().isMetBy(hash, 0) == isBlock
                    && (isBlock || job.target().isMetBy(hash, 0))) {
                break;
            }
            nonce++;
        }
        SubmitReply reply =
                client.submit(job, unit.extranonce2(), unit.time(), nonce, 0).get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        assertThat(reply.accepted()).as("reply %s on %s", reply, job).isTrue();
        return BlockHeader.parse(unit.header(), 0).hash();
    }

    @Override
    public void close() {
        client.close();
    }
}
