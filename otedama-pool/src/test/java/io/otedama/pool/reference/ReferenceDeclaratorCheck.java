package io.otedama.pool.reference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.WorkerSnapshot;
import io.otedama.chain.BlockHeader;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Target;
import io.otedama.node.regtest.RegtestBlock;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.pool.embed.Otedama;
import io.otedama.pool.reference.ReferencePrograms.DeclarationMode;
import io.otedama.stratum.client.sv2.Sv2Client;
import io.otedama.stratum.client.sv2.Sv2Job;
import io.otedama.testkit.FreePort;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.math.BigInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the Stratum V2 reference job declarator client between a miner and the pool. The client falls back to solo
 * mining after any unexpected error, so a block that pays the pool also proves that it did not fall back.
 */
@Tag(Tags.MANUAL)
@Tag(Tags.SV2_REFERENCE)
class ReferenceDeclaratorCheck extends ReferenceRig {
    private static final String USER = "bob.declarator";
    private static final int SHARES = 4;
    private static final int PRIVATE_TRANSACTIONS = 20;
    private static final float NOMINAL_HASHRATE = 100;

    /** Harder than the targets of the client and the pool, and easier than the network's. */
    private static final Target SHARE_TARGET = Target.ofExpectedHashes(BigInteger.valueOf(1 << 13));

    /** Keeps the pool's difficulty below that of {@link #SHARE_TARGET}: a share takes at most 2^11 hashes. */
    private static final Difficulty MAX_DIFFICULTY = Difficulty.of("0.000000476837158203125");

    /** The miner's node has no peers, so its blocks reach the pool's chain only through the pool or the test. */
    private final RegtestChain minersNode = newChain();

    private Otedama pool;
    private ChainTemplateProvider provider;
    private Sv2Client miner;
    private int submitted;

    @Test
    void inFullTemplateModeThePoolSubmitsBlocksWithTheMinersOwnTransactions() throws Exception {
        start(DeclarationMode.FULLTEMPLATE);
        mineShares(awaitWork());

        Sv2Job job = addTransactions();
        int declared = minersNode.template().transactions().size();
        assertThat(declared).isGreaterThan(chain.template().transactions().size());
        mineShares(job);
        assertThat(awaitBlockOf(pool, mineBlock(job).hash()).transactions()).hasSize(1 + declared);

        // This is another miner's block, which the pool's node sees after the miner's node.
        chain.submit(minersNode.mineBlock());
        job = awaitWork();
        mineShares(job);
        awaitBlockOf(pool, mineBlock(job).hash());

        assertOutcome();
    }

    @Test
    void inCoinbaseOnlyModeThePoolTracksTheBlocksThatTheMinersNodeRelays() throws Exception {
        start(DeclarationMode.COINBASEONLY);

        for (int height = 1; height <= 2; height++) {
            Sv2Job job = addTransactions(); // In this mode the client never sends the pool its first job on a tip.
            mineShares(job);
            RegtestBlock block = mineBlock(job);
            chain.submit(block);
            awaitBlockOf(pool, block.hash());
        }

        assertOutcome();
    }

    private void start(DeclarationMode mode) throws IOException {
        pool = closeAfterTest(poolBuilder()
                .vardiff(vardiff -> vardiff.max(MAX_DIFFICULTY))
                .sv2("127.0.0.1:0")
                .start());
        provider = closeAfterTest(new ChainTemplateProvider(minersNode));
        int port = FreePort.find();
        programs.startJobDeclarator(port, provider, mode, pool, USER, FOREIGN_ADDRESS);
        miner = closeAfterTest(Sv2Client.builder()
                .server("127.0.0.1", port)
                .authority(programs.authority())
                .user("rig")
                .extended(4)
                .nominalHashRate(NOMINAL_HASHRATE)
                .build());
        var unused = miner.start();
    }

    private Sv2Job awaitWork() {
        Hash256 tip = minersNode.tip().hash();
        return await("work on the tip")
                .until(
                        miner::currentJob,
                        job -> job != null && job.previousBlock().equals(tip));
    }

    /** Returns the job that contains the new transactions. */
    private Sv2Job addTransactions() {
        int branchLength = awaitWork().merkleBranch().size();
        provider.addTransactions(PRIVATE_TRANSACTIONS);
        return await("work with more transactions")
                .until(
                        miner::currentJob,
                        job -> job != null && job.merkleBranch().size() > branchLength);
    }

    private void mineShares(Sv2Job job) {
        for (int i = 0; i < SHARES; i++) {
            mine(job, false);
        }
        awaitCreditedShares(pool, submitted);
    }

    /** Returns the block once the pool has credited its share and the miner's node has accepted it. */
    private RegtestBlock mineBlock(Sv2Job job) {
        Hash256 hash = mine(job, true);
        awaitCreditedShares(pool, submitted);
        await("the block at the miner's node").until(() -> minersNode.confirmations(hash) > 0);
        return minersNode.block(hash).orElseThrow();
    }

    /** Submits a share that is a block, or one that is not, and returns its hash. */
    private Hash256 mine(Sv2Job job, boolean block) {
        byte[] extranonce = new byte[job.extranonceSize()];
        extranonce[0] = (byte) ++submitted;
        int versionBits = submitted << 13;
        BlockHeader header = solve(job.header(extranonce, job.time(), 0, versionBits), SHARE_TARGET, block);
        var unused = miner.submit(job, extranonce, job.time(), header.nonce(), versionBits);
        return header.hash();
    }

    private void assertOutcome() {
        WorkerSnapshot worker = pool.snapshot().workers().get(0);
        assertThat(worker.name()).isEqualTo(USER);
        assertThat(worker.connected()).isTrue();
        assertThat(worker.rejectedShares()).isZero();
        awaitCreditedShares(pool, submitted);
        awaitHealthy(pool);
    }
}
