package io.otedama.pool.reference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.chain.Target;
import io.otedama.job.Job;
import io.otedama.ledger.BlockBook;
import io.otedama.pool.embed.Otedama;
import io.otedama.pool.testkit.PoolProcess;
import io.otedama.pool.testkit.SolvedShare;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.UpstreamVerdict;
import io.otedama.stratum.client.ClientListener;
import io.otedama.stratum.client.DisconnectReason;
import io.otedama.stratum.client.StratumClient;
import io.otedama.stratum.client.StratumClientBuilder;
import io.otedama.stratum.client.StratumJob;
import io.otedama.stratum.client.SubmitReply;
import io.otedama.testkit.FreePort;
import io.otedama.testkit.Tags;
import io.otedama.upstream.SourceStatus;
import io.otedama.upstream.WorkSource;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The Stratum V2 reference pool as the upstream of a farm that has its own node as a backup. */
@Tag(Tags.MANUAL)
@Tag(Tags.SV2_REFERENCE)
class ReferencePoolCheck extends ReferenceRig {
    private static final String REFERENCE = "reference";
    private static final int[] ROLLED_VERSION_BITS = {0, 0x2000, 0x1fffe000};

    /**
     * Requests 2^14 hashes per share. The upstream's lower difficulty caps this value, and vardiff does not change it.
     */
    private static final String PASSWORD = "d=0.000003814697265625";

    private final int referencePort = FreePort.find();
    private final List<String> disconnects = new CopyOnWriteArrayList<>();

    private ChainTemplateProvider provider;
    private PoolProcess reference;
    private Otedama farm;
    private StratumClient miner;
    private int submitted;

    @BeforeEach
    void startTheFarm() throws IOException, InterruptedException {
        provider = closeAfterTest(new ChainTemplateProvider(chain));
        reference = programs.startPool(referencePort, provider, FOREIGN_ADDRESS);
        reference.awaitLine(line -> line.contains("ready to accept connections"));
        farm = closeAfterTest(poolBuilder()
                .upstream(
                        REFERENCE,
                        upstream -> upstream.url("127.0.0.1:" + referencePort + "/" + programs.authority())
                                .user("farm")
                                .expect(FOREIGN_ADDRESS + ",100%"))
                .upstream(WorkSource.OWN, upstream -> upstream.priority(2))
                .start());
        miner = closeAfterTest(StratumClient.builder()
                .server(farm.stratumAddress())
                .user("alice.rig")
                .password(PASSWORD)
                .versionRolling(StratumClientBuilder.BIP320_MASK)
                .listener(new ClientListener() {
                    @Override
                    public void onDisconnected(DisconnectReason reason, String detail) {
                        disconnects.add(detail);
                    }
                })
                .build());
        miner.start().join();
    }

    @Test
    void sharesAndBlocksReachReferencePoolBeforeAndAfterFailover() throws Exception {
        mineShares(awaitWork(REFERENCE), ReferencePrograms.SHARE_BATCH);
        awaitAcceptedUpstream(submitted);

        int branchLength = awaitWork(REFERENCE).merkleBranch().size();
        provider.addTransactions(20);
        await().until(() -> awaitWork(REFERENCE).merkleBranch().size() > branchLength);
        mineShares(awaitWork(REFERENCE), ROLLED_VERSION_BITS.length);
        int transactions = chain.template().transactions().size();
        assertThat(awaitBlockPaying(FOREIGN_ADDRESS, mineBlock(REFERENCE)).transactions())
                .hasSize(1 + transactions);
        awaitAcceptedUpstream(submitted);
        awaitHealthy(farm);

        SolvedShare late = solve(awaitWork(REFERENCE), false, 0);
        reference.kill();
        awaitWork(WorkSource.OWN);
        assertThat(late.submit(miner).code()).isEqualTo(SubmitReply.JOB_NOT_FOUND);
        await().until(() -> status().state() == SourceStatus.State.DOWN);
        await().until(() -> farm.health().status() == ComponentHealth.Status.DEGRADED);
        Hash256 ownBlock = mineBlock(WorkSource.OWN);
        awaitBlockOf(farm, ownBlock);

        programs.startPool(referencePort, provider, FOREIGN_ADDRESS);
        mineShares(awaitWork(REFERENCE), ROLLED_VERSION_BITS.length);
        awaitBlockPaying(FOREIGN_ADDRESS, mineBlock(REFERENCE));
        awaitAcceptedUpstream(submitted - 1); // Every share except the farm's own block goes upstream.

        awaitCreditedShares(farm, submitted);
        assertThat(farm.snapshot().blocks()).extracting(BlockBook.Entry::hash).containsExactly(ownBlock);
        assertThat(disconnects).isEmpty();
        awaitHealthy(farm);
    }

    private void mineShares(StratumJob job, int count) {
        for (int i = 0; i < count; i++) {
            submit(solve(job, false, ROLLED_VERSION_BITS[i % ROLLED_VERSION_BITS.length]));
        }
    }

    private Hash256 mineBlock(String source) {
        SolvedShare block = solve(awaitWork(source), true, 0x4000);
        submit(block);
        return block.hash();
    }

    /** The miner's difficulty is the upstream's rounded down to a power of two, so twice the miner's meets both. */
    private SolvedShare solve(StratumJob job, boolean block, int versionBits) {
        byte[] extranonce = new byte[job.extranonceSize()];
        extranonce[extranonce.length - 1] = (byte) submitted;
        int time = job.time() + 1;
        Target target = Target.of(job.target().toBigInteger().shiftRight(1));
        BlockHeader header = solve(job.header(extranonce, time, 0, versionBits), target, block);
        return new SolvedShare(job, submitted, time, header.nonce(), versionBits);
    }

    private void submit(SolvedShare share) {
        SubmitReply reply = share.submit(miner);
        assertThat(reply.accepted()).as("%s", reply).isTrue();
        submitted++;
    }

    private void awaitAcceptedUpstream(long count) {
        await().untilAsserted(() -> assertThat(status().verdicts()).isEqualTo(Map.of(UpstreamVerdict.ACCEPTED, count)));
    }

    /** Returns the miner's job once it comes from this source and builds on the chain's tip. */
    private StratumJob awaitWork(String source) {
        return await("work from " + source).until(miner::currentJob, job -> {
            Job newest = (Job) farm.snapshot().job();
            return job != null
                    && job.id().equals(newest.id())
                    && job.previousBlock().equals(chain.tip().hash())
                    && source.equals(
                            newest.upstream() == null
                                    ? WorkSource.OWN
                                    : newest.upstream().source());
        });
    }

    private SourceStatus status() {
        return farm.pool().sources().stream()
                .filter(status -> status.name().equals(REFERENCE))
                .findFirst()
                .orElseThrow();
    }
}
