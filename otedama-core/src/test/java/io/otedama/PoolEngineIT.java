package io.otedama;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.ShareTarget;
import io.otedama.chain.Target;
import io.otedama.chain.Work;
import io.otedama.session.ShareSubmission;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.ChainView.BlockPosition;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.MiningJob;
import io.otedama.spi.ShareJournal;
import io.otedama.testkit.FakeFrontEnd;
import io.otedama.testkit.FakeMiner;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.OwnThreads;
import io.otedama.testkit.PlainPool;
import io.otedama.testkit.Tags;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the whole engine without sockets, as a front end and a node see it. */
class PoolEngineIT {
    private static final Difficulty EASY = Difficulty.of("0.000001");
    private static final ShareTarget SHARE = ShareTarget.of(EASY, 1);

    private final FakeNode node = new FakeNode(FakeNode.HARD_BITS);
    private final FakeFrontEnd frontEnd = new FakeFrontEnd();
    private final ShareJournal journal = new InMemoryJournal();
    private Pool pool = builder().build();

    private PoolBuilder builder() {
        return PlainPool.builder(node, frontEnd).journal(journal).fixedDifficulty(EASY);
    }

    @AfterEach
    void close() {
        pool.close();
    }

    private FakeMiner miner(String user) {
        FakeMiner miner = new FakeMiner(frontEnd, user, "x");
        miner.session.assign(currentJob());
        return miner;
    }

    private MiningJob currentJob() {
        return frontEnd.ingress().currentJob();
    }

    private MiningJob awaitJob(Hash256 previous) {
        await().until(() -> currentJob().previousBlock().equals(previous));
        return currentJob();
    }

    @Test
    void shareIsCreditedItsDifficultyExactlyOnce() throws Exception {
        pool.start();
        FakeMiner miner = miner("alice.rig1");
        ShareSubmission share = miner.solve(currentJob(), 7, SHARE.target(), null);
        assertThat(miner.submit(share)).isEqualTo(ShareVerdict.ACCEPTED);
        assertThat(miner.submit(share)).isEqualTo(ShareVerdict.DUPLICATE);
        PoolSnapshot snapshot = pool.snapshot();
        assertThat(snapshot.creditedShares()).isEqualTo(1);
        assertThat(snapshot.creditedWork()).isEqualTo(SHARE.work());
        assertThat(snapshot.workers()).singleElement().satisfies(w -> {
            assertThat(w.name()).isEqualTo("alice.rig1");
            assertThat(w.acceptedShares()).isEqualTo(1);
            assertThat(w.rejectedShares()).isEqualTo(1);
        });
        assertThat(snapshot.connections()).isEqualTo(1);
    }

    @Test
    void rule06_shareIsValidatedAgainstTargetSentWithItsJob() throws Exception {
        pool.start();
        FakeMiner miner = miner("bob");
        MiningJob first = currentJob();
        miner.session.authorize("bob2", "d=0.000002");
        // The previous block is the same, so there is no new job yet.
        node.push(node.template(2, first.previousBlock()), true);
        MiningJob second = awaitJob(node.pushBlock(3, 1).previousBlock());
        assertThat(miner.session.assign(second)).isTrue();
        ShareTarget harder = ShareTarget.of(Difficulty.of("0.000002"), 1);
        // This share meets only the old difficulty.
        ShareSubmission easy = miner.solve(second, 1, SHARE.target(), harder.target());
        assertThat(miner.submit(easy)).isEqualTo(ShareVerdict.LOW_DIFFICULTY);
        // A much better hash is credited at the assigned difficulty, not at the achieved one.
        ShareSubmission good = miner.solve(
                second, 2, ShareTarget.of(Difficulty.of("0.000008"), 1).target(), null);
        assertThat(miner.submit(good)).isEqualTo(ShareVerdict.ACCEPTED);
        assertThat(pool.snapshot().creditedWork()).isEqualTo(harder.work());
    }

    @Test
    void rule05_oldJobsOnSameTipStayValidAndOthersAreStale() throws Exception {
        pool.start();
        FakeMiner miner = miner("carol");
        MiningJob first = currentJob();
        ShareSubmission late = miner.solve(first, 5, SHARE.target(), null);
        MiningJob second = awaitJob(node.pushBlock(2, 1).previousBlock());
        assertThat(second.purpose()).isEqualTo(MiningJob.Purpose.NEW_BLOCK);
        miner.session.assign(second);
        assertThat(miner.submit(late)).isEqualTo(ShareVerdict.STALE);
        // The tip returns to A: its jobs are current again, so shares that were not credited now can be.
        node.push(node.template(1, first.previousBlock()), true);
        awaitJob(first.previousBlock());
        assertThat(miner.submit(late)).isEqualTo(ShareVerdict.ACCEPTED);
        assertThat(miner.submit(late)).isEqualTo(ShareVerdict.DUPLICATE);
    }

    @Test
    void rule13_staleUnauthorizedBlockIsStillSubmittedOnce() throws Exception {
        node.bits = FakeNode.EASY_BITS;
        pool = builder().build();
        node.push(node.template(1, Hash256.ZERO), false);
        pool.start();
        node.pushBlock(2, 9);
        await().until(() -> currentJob().height() == 2);
        FakeMiner miner = miner("dave");
        MiningJob first = currentJob();
        ShareSubmission block = miner.solve(first, 1, first.networkTarget(), null);
        awaitJob(node.pushBlock(3, 2).previousBlock());
        block.worker = null;
        assertThat(miner.submit(block)).isEqualTo(ShareVerdict.UNAUTHORIZED);
        Hash256 hash = miner.header(first, block).hash();
        await().until(() -> node.submittedHashes().contains(hash));
        block.worker = miner.worker;
        assertThat(miner.submit(block)).isEqualTo(ShareVerdict.STALE);
        await().until(() -> pool.snapshot().blocks().size() == 1);
        assertThat(node.submittedHashes()).containsExactly(hash);
    }

    @Test
    void rule13_bannedWorkersBlockIsSubmittedButNotCredited() throws Exception {
        node.bits = FakeNode.EASY_BITS;
        pool = builder().build();
        pool.start();
        MiningJob job = awaitJob(node.pushBlock(2, 3).previousBlock());
        FakeMiner miner = miner("frank");
        ShareSubmission block = miner.solve(job, 1, job.networkTarget(), null);
        frontEnd.lane().tryAsBlock(miner.session, block);
        await().until(() ->
                node.submittedHashes().contains(miner.header(job, block).hash()));
        assertThat(miner.worker.statistics().acceptedShares()).isZero();
    }

    @Test
    @Tag(Tags.SLOW)
    void blockIsTrackedToMaturity() throws Exception {
        pool.start();
        node.bits = FakeNode.EASY_BITS;
        MiningJob job = awaitJob(node.pushBlock(2, 3).previousBlock());
        FakeMiner miner = miner("erin");
        ShareSubmission block = miner.solve(job, 1, job.networkTarget(), null);
        assertThat(miner.submit(block)).isIn(ShareVerdict.ACCEPTED, ShareVerdict.LOW_DIFFICULTY);
        Hash256 hash = miner.header(job, block).hash();
        node.setPosition(hash, BlockPosition.inChain(1));
        await().until(() -> status(hash) == BlockRecord.Status.IN_CHAIN);
        assertThat(pool.snapshot().earned()).isEqualTo(5_000_000_000L);
        node.pushBlock(103, 4);
        node.setPosition(hash, BlockPosition.inChain(101));
        await().until(() -> status(hash) == BlockRecord.Status.MATURE);
    }

    private BlockRecord.Status status(Hash256 hash) {
        return pool.snapshot().blocks().stream()
                .filter(b -> b.hash().equals(hash))
                .map(b -> b.status())
                .findFirst()
                .orElse(null);
    }

    @Test
    @Tag(Tags.SLOW)
    void orphanReconnectedAfterRestartIsInChainAgain() throws Exception {
        pool.start();
        node.bits = FakeNode.EASY_BITS;
        MiningJob job = awaitJob(node.pushBlock(2, 3).previousBlock());
        FakeMiner miner = miner("ivan");
        ShareSubmission block = miner.solve(job, 1, job.networkTarget(), null);
        miner.submit(block);
        Hash256 hash = miner.header(job, block).hash();
        node.pushBlock(5, 4);
        await().until(() -> status(hash) == BlockRecord.Status.ORPHANED);
        pool.close();

        FakeNode laterNode = new FakeNode(FakeNode.EASY_BITS);
        laterNode.setPosition(hash, BlockPosition.inChain(101));
        pool = PlainPool.builder(laterNode, new FakeFrontEnd()).journal(journal).build();
        pool.start();
        laterNode.pushBlock(103, 5);
        await().until(() -> status(hash) == BlockRecord.Status.MATURE);
    }

    @Test
    void rule14_duplicatesAreRememberedAcrossRestart() throws Exception {
        pool.start();
        FakeMiner miner = miner("frank");
        ShareSubmission share = miner.solve(currentJob(), 3, SHARE.target(), null);
        assertThat(miner.submit(share)).isEqualTo(ShareVerdict.ACCEPTED);
        Work before = pool.snapshot().creditedWork();
        pool.close();

        FakeFrontEnd second = new FakeFrontEnd();
        try (Pool restarted = PlainPool.builder(new FakeNode(FakeNode.HARD_BITS), second)
                .journal(journal)
                .fixedDifficulty(EASY)
                .build()) {
            restarted.start();
            PoolSnapshot snapshot = restarted.snapshot();
            assertThat(snapshot.creditedWork()).isEqualTo(before);
            assertThat(snapshot.workers()).extracting(WorkerSnapshot::name).containsExactly("frank");
            // The extranonce is the same, but the coinbase has another boot number, so the work differs.
            FakeMiner sameMiner = new FakeMiner(second, "frank", "x");
            sameMiner.session.assign(second.ingress().currentJob());
            assertThat(sameMiner.header(second.ingress().currentJob(), share).hash())
                    .isNotEqualTo(miner.header(frontEnd.jobs.get(0), share).hash());
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void rule13_unsubmittedBlockIsSubmittedAtNextStart(@TempDir Path data) throws Exception {
        node.bits = FakeNode.EASY_BITS;
        pool = builder().dataDirectory(data).build();
        pool.start();
        MiningJob job = awaitJob(node.pushBlock(2, 3).previousBlock());
        FakeMiner miner = miner("hank");
        node.unreachable = true;
        ShareSubmission block = miner.solve(job, 1, job.networkTarget(), null);
        miner.submit(block);
        Hash256 hash = miner.header(job, block).hash();
        Path saved = data.resolve("blocks").resolve("2-" + hash + ".block");
        await().until(() -> Files.exists(saved));
        pool.close();
        assertThat(node.submitted).isEmpty();

        FakeNode recoveredNode = new FakeNode(FakeNode.HARD_BITS);
        try (Pool restarted = PlainPool.builder(recoveredNode, new FakeFrontEnd())
                .dataDirectory(data)
                .build()) {
            restarted.start();
            await().until(() -> recoveredNode.submittedHashes().equals(List.of(hash)));
            await().until(() -> Files.exists(data.resolve("blocks").resolve("2-" + hash + ".block.done")));
            assertThat(saved).doesNotExist();
        }
    }

    @Test
    void closeLeavesNoThread() {
        OwnThreads threads = new OwnThreads();
        threads.run(() -> {
            pool = builder().build();
            pool.start();
            assertThat(threads.alive()).isNotEmpty();
            pool.close();
        });
        await().untilAsserted(() -> assertThat(threads.alive()).isEmpty());
        assertThat(pool.state()).isEqualTo(PoolState.STOPPED);
        assertThat(node.closed).isTrue();
        assertThat(frontEnd.closed).isTrue();
        pool.close();
    }

    @Test
    void blockSolvedDuringShutdownStillReachesNode() {
        node.bits = FakeNode.EASY_BITS;
        pool.start();
        MiningJob job = awaitJob(node.pushBlock(2, 6).previousBlock());
        FakeMiner miner = miner("hugo");
        ShareSubmission block = miner.solve(job, 1, job.networkTarget(), null);
        frontEnd.beforeClose = () -> frontEnd.lane().submit(miner.session, block);
        pool.close();
        assertThat(node.submittedHashes())
                .containsExactly(miner.header(job, block).hash());
    }

    @Test
    void targetIsNeverEasierThanTheNetwork() {
        node.bits = FakeNode.EASY_BITS;
        pool.start();
        awaitJob(node.pushBlock(2, 5).previousBlock());
        FakeMiner miner = miner("gina");
        Target network = currentJob().networkTarget();
        assertThat(miner.session.currentTarget().target()).isGreaterThanOrEqualTo(network);
    }
}
