package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.Pool;
import io.otedama.PoolSnapshot;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hash256;
import io.otedama.node.regtest.RegtestBlock;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pool.testkit.RegtestPool;
import io.otedama.stratum.StratumConfig;
import io.otedama.stratum.StratumServer;
import io.otedama.stratum.Sv2Config;
import io.otedama.stratum.client.SubmitOutcome;
import io.otedama.stratum.client.sv2.Sv2Client;
import io.otedama.stratum.client.sv2.Sv2Job;
import io.otedama.stratum.v2.message.DeclarationMessages.DeclareMiningJobError;
import io.otedama.stratum.v2.noise.AuthorityKeyPair;
import io.otedama.testkit.Tags;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A miner declares jobs from its own node, with all transactions. Blocks are not submitted to that node, so they reach
 * the chain only through the pool.
 */
@Tag(Tags.SLOW)
class DeclaredJobIT {
    private static final String ADDRESS = "bcrt1qdavt4j2sd7dlhqsavtnfxvzppw6k7qy97tmnu9";
    private static final int SHARED_TRANSACTIONS = 4;
    private static final int EXTRA_TRANSACTIONS = 3;

    /** Creates a chain. The pool's and the miner's chains start with the same transactions. */
    private static RegtestChain chain() {
        return RegtestChain.builder()
                .transactionsPerBlock(SHARED_TRANSACTIONS)
                .transactionInterval(Duration.ofHours(1))
                .build();
    }

    private final RegtestChain chain = chain();
    private final RegtestChain minersNode = chain();

    @Test
    void poolSubmitsBlocksFoundOnDeclaredJobs() throws Exception {
        minersNode.addTransactions(EXTRA_TRANSACTIONS);
        StratumServer stratum = new StratumServer(StratumConfig.builder()
                .listen(new InetSocketAddress("127.0.0.1", 0))
                .sv2(Sv2Config.of(AuthorityKeyPair.generate(new SecureRandom())))
                .build());
        try (RegtestServer node = RegtestServer.start(chain);
                Pool pool = RegtestPool.builder(node.url(), ADDRESS, stratum).build()) {
            pool.start();
            int port = stratum.localAddress().getPort();
            BlockTemplate first = minersNode.template();
            try (JobDeclarator declarator = new JobDeclarator(port, first);
                    Sv2Client miner = miner(port)) {
                declarator.declare(first, 1);
                assertThat(declarator.provideMissingTransactions())
                        .hasSize(EXTRA_TRANSACTIONS)
                        .allMatch(position -> position >= SHARED_TRANSACTIONS);
                Hash256 mined = mine(miner, declarator, declarator.expectSuccess());
                assertThat(blockAt(1).hash()).isEqualTo(mined);
                assertThat(blockAt(1).transactions()).hasSize(1 + SHARED_TRANSACTIONS + EXTRA_TRANSACTIONS);
                assertThat(minersNode.height()).isZero();
                await().until(() -> isOnNextBlock(pool));

                minersNode.submit(blockAt(1));
                declarator.declare(first, 2);
                assertThat(rejection(declarator)).startsWith("stale-chain-tip");

                declarator.declare(doubleSpendTemplate(first, minersNode.template()), 3);
                assertThat(rejection(declarator)).isEqualTo("stale-chain-tip: bad-txns-inputs-missingorspent");

                minersNode.addTransactions(EXTRA_TRANSACTIONS);
                declarator.declare(minersNode.template(), 4).provideMissingTransactions();
                declarator.expectSuccess();
                Hash256 pushed = declarator.pushSolution();
                assertThat(blockAt(2).hash()).isEqualTo(pushed);
            }
        }
    }

    /** Returns whether the pool has recorded its first block and is working on the next height. */
    private static boolean isOnNextBlock(Pool pool) {
        PoolSnapshot snapshot = pool.snapshot();
        return snapshot.blocks().size() == 1
                && Objects.requireNonNull(snapshot.job()).height() == 2;
    }

    private static Sv2Client miner(int port) throws Exception {
        Sv2Client miner = Sv2Client.builder()
                .server("127.0.0.1", port)
                .plaintext()
                .user("declarator.rig")
                .workSelection(16)
                .build();
        miner.start().get(60, TimeUnit.SECONDS);
        return miner;
    }

    private static Hash256 mine(Sv2Client miner, JobDeclarator declarator, byte[] token) throws Exception {
        Sv2Job job = miner.setCustomJob(token, declarator.work()).get(60, TimeUnit.SECONDS);
        byte[] extranonce = new byte[job.extranonceSize()];
        byte[] hash = new byte[Hash256.BYTES];
        int nonce = -1;
        do {
            nonce++;
            job.header(extranonce, job.time(), nonce, 0).hash().writeTo(hash, 0);
        } while (!job.networkTarget().isMetBy(hash, 0));
        assertThat(miner.submit(job, extranonce, job.time(), nonce, 0)
                        .get(60, TimeUnit.SECONDS)
                        .outcome())
                .isEqualTo(SubmitOutcome.ACCEPTED);
        return job.header(extranonce, job.time(), nonce, 0).hash();
    }

    private RegtestBlock blockAt(int height) throws InterruptedException {
        assertThat(chain.awaitHeight(height, Duration.ofSeconds(60))).isTrue();
        return chain.blockAt(height).orElseThrow();
    }

    /** Returns a template for the next block that repeats the previous block's transactions. */
    private static BlockTemplate doubleSpendTemplate(BlockTemplate spent, BlockTemplate next) {
        return BlockTemplate.builder()
                .previousBlock(next.previousBlock())
                .height(next.height())
                .bits(next.bits())
                .minTime(next.minTime())
                .curTime(next.curTime())
                .coinbaseValue(spent.coinbaseValue())
                .witnessCommitment(spent.witnessCommitment())
                .transactions(List.copyOf(spent.transactions()))
                .build();
    }

    private static String rejection(JobDeclarator declarator) throws Exception {
        DeclareMiningJobError error = declarator.peer().expect(DeclareMiningJobError.class);
        return error.errorCode() + ": " + new String(error.errorDetails(), StandardCharsets.UTF_8);
    }
}
