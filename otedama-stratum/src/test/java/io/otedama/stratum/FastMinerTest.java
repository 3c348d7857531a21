package io.otedama.stratum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.Pool;
import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.pow.ProofOfWork;
import io.otedama.pow.ProofOfWorks;
import io.otedama.stratum.client.MinerJob;
import io.otedama.stratum.client.MiningSource;
import io.otedama.stratum.client.StratumClient;
import io.otedama.stratum.client.SubmitOutcome;
import io.otedama.stratum.client.WorkUnit;
import io.otedama.stratum.client.sv2.Sv2Client;
import io.otedama.stratum.transport.StratumLimits;
import io.otedama.stratum.v2.noise.AuthorityKeyPair;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.PlainPool;
import io.otedama.testkit.Tags;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests a miner that far exceeds its connection's rate limit, as cpuminer does on regtest. The limit is one request per
 * second, so a pool that merely delayed these shares would need many times the test's timeout.
 */
@Tag(Tags.SLOW)
class FastMinerTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int BURST = 20;
    private static final int SHARES = 200;

    /** One hash in 65,536 is a block. */
    private static final int RARE_BLOCKS = 0x1f00ffff;

    private record Reply(long token, SubmitOutcome outcome, String message) {}

    private final List<AutoCloseable> resources = new ArrayList<>();
    private final Queue<Reply> replies = new ConcurrentLinkedQueue<>();
    private final byte[] hash = new byte[Hash256.BYTES];
    private FakeNode node;
    private ProofOfWork algorithm;
    private MiningSource miner;
    private int nonce;
    private int sent;

    private void start(boolean v2, int bits, String algorithmName) {
        node = new FakeNode(bits);
        algorithm = ProofOfWorks.byName(algorithmName);
        StratumServer server = new StratumServer(StratumConfig.builder()
                .listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .eventLoops(1)
                .limits(StratumLimits.builder()
                        .maxRequestsPerSecond(1)
                        .requestBurst(BURST)
                        .build())
                .sv2(Sv2Config.of(AuthorityKeyPair.generate(new SecureRandom())))
                .build());
        Pool pool = PlainPool.builder(node, server).algorithm(algorithm).build();
        resources.add(pool);
        pool.start();
        if (v2) {
            Sv2Client client = Sv2Client.builder()
                    .server(server.localAddress())
                    .authority(server.authorityKey())
                    .user("w")
                    .maxOutstanding(1024)
                    .build();
            resources.add(0, client);
            client.start().join();
            miner = client;
        } else {
            StratumClient client = StratumClient.builder()
                    .server(server.localAddress())
                    .user("w")
                    .maxOutstanding(1024)
                    .build();
            resources.add(0, client);
            client.start().join();
            miner = client;
        }
        await().atMost(TIMEOUT).until(() -> miner.currentJob() != null);
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable resource : resources) {
            resource.close();
        }
    }

    /** Finds and submits the next share that is, or is not, a block. */
    private Hash256 send(MinerJob job, boolean block) {
        WorkUnit work = new WorkUnit(job);
        var hasher = algorithm.newHasher();
        do {
            work.nonce(++nonce);
            hasher.hash(work.header(), 0, hash, 0);
        } while (job.networkTarget().isMetBy(hash, 0) != block);
        miner.submit(
                sent++,
                job,
                work.extranonce2(),
                work.time(),
                nonce,
                0,
                (token, outcome, code, message) -> replies.add(new Reply(token, outcome, message)));
        return BlockHeader.parse(work.header(), 0).hash();
    }

    private void assertOneResponseEach() {
        await().atMost(TIMEOUT).until(() -> replies.size() >= sent);
        assertThat(replies).extracting(Reply::token).hasSize(sent).doesNotHaveDuplicates();
        assertThat(replies).extracting(Reply::outcome).isSubsetOf(SubmitOutcome.ACCEPTED, SubmitOutcome.REJECTED);
    }

    @ParameterizedTest
    @CsvSource({"false, sha256d", "true, sha256d", "false, scrypt"})
    void regtestBlockIsNotDelayedByStaleShares(boolean v2, String algorithmName) {
        start(v2, FakeNode.EASY_BITS, algorithmName);
        for (int height = 2; height <= 3; height++) {
            MinerJob old = Objects.requireNonNull(miner.currentJob());
            Hash256 tip = node.pushBlock(height, 0).previousBlock();
            await().atMost(TIMEOUT)
                    .until(() -> miner.currentJob().previousBlock().equals(tip));
            for (int i = 0; i < SHARES; i++) {
                send(old, false);
            }
            Hash256 block = send(miner.currentJob(), true);
            await().atMost(TIMEOUT).until(() -> node.submittedHashes().contains(block));
        }
        assertOneResponseEach();
        assertThat(replies)
                .filteredOn(reply -> reply.outcome() == SubmitOutcome.ACCEPTED)
                .hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void sharesAboveRateLimitAreRejectedAtOnceButBlockAmongThemCounts(boolean v2) {
        start(v2, RARE_BLOCKS, "sha256d");
        MinerJob job = Objects.requireNonNull(miner.currentJob());
        for (int i = 0; i < SHARES; i++) {
            send(job, false);
        }
        Hash256 block = send(job, true);
        await().atMost(TIMEOUT).until(() -> node.submittedHashes().contains(block));
        assertOneResponseEach();
        assertThat(replies).contains(new Reply(SHARES, SubmitOutcome.ACCEPTED, ""));
        assertThat(replies)
                .filteredOn(reply -> reply.outcome() == SubmitOutcome.REJECTED)
                .hasSizeGreaterThanOrEqualTo(SHARES - BURST - (int) TIMEOUT.toSeconds())
                .extracting(Reply::message)
                .containsOnly(v2 ? "overloaded" : "too many shares per second");
    }
}
