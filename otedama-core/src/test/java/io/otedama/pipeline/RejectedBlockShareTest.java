package io.otedama.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.block.BlockListener.TrackedBlock;
import io.otedama.coin.BlockFinders;
import io.otedama.coin.CoinAccounting;
import io.otedama.job.Job;
import io.otedama.job.Solution;
import io.otedama.pow.ProofOfWorks;
import io.otedama.session.Worker;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.PoolClock;
import io.otedama.testkit.FaultyJournal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A block belongs to its finder, even if that worker never has a share accepted. */
class RejectedBlockShareTest {
    private final FaultyJournal journal = new FaultyJournal();

    @ParameterizedTest
    @CsvSource({"sha256d, login, append", "sha256d, rig, flush", "scrypt, login, flush", "scrypt, rig, append"})
    void finderOutlastsItsConnectionAndAJournalFailure(String algorithm, String worker, String failing) {
        try (PipelineRig rig =
                new PipelineRig(PipelineRig.config(), ProofOfWorks.byName(algorithm), journal).started()) {
            rig.bits = 0x207fffff;
            journal.failAppend = n -> failing.equals("append");
            journal.failFlush = n -> failing.equals("flush");
            TrackedBlock block = findBlockAndLeave(rig, worker);

            assertThat(new BlockFinders(rig.pipeline, rig.workers, PoolClock.system()).of(block))
                    .map(Worker::name)
                    .contains("alice." + worker);
            assertThat(rig.pipeline.publish(CoinAccounting.recordOf(0, block, Status.FOUND, 0)))
                    .failsWithin(Duration.ofMinutes(1));
            journal.failAppend = n -> false;
            journal.failFlush = n -> false;
            rig.issue(2);

            String finder = rig.pipeline.ask(ledger -> ledger.accounts()
                    .name(ledger.workers()
                            .account(ledger.blocks().find(block.hash()).workerId())));
            assertThat(finder).isEqualTo("alice");
        }
    }

    @ParameterizedTest
    @CsvSource({"sha256d, banned, bob.rig", "sha256d, unknown, alice.login", "scrypt, unknown, alice.login"})
    void blockOfABannedWorkerIsItsOwnAndThatOfAnUnknownNameIsTheFirstLogins(
            String algorithm, String worker, String finder) {
        try (PipelineRig rig =
                new PipelineRig(PipelineRig.config(), ProofOfWorks.byName(algorithm), journal).started()) {
            rig.bits = 0x207fffff;
            CompletableFuture<Solution> solution = new CompletableFuture<>();
            rig.solutions = solution::complete;
            Job job = rig.issue(1);
            PipelineRig.Miner miner = rig.loop().miner("alice.login");
            Worker second = miner.session.authorize("bob.rig", "x");
            miner.session.assign(job);
            miner.next.jobNumber = job.number();
            miner.next.ntime = (int) job.curTime();

            while (!solution.isDone()) {
                if (worker.equals("banned")) {
                    miner.next.worker = second;
                    miner.next.extranonce2++;
                    miner.loop.lane.tryAsBlock(miner.session, miner.next);
                } else {
                    miner.next.worker = null;
                    miner.submitAndUnpark(job, miner.tokens);
                    miner.awaitAll();
                }
            }

            TrackedBlock block = TrackedBlock.of(solution.join());
            rig.pipeline.write(CoinAccounting.recordOf(0, block, Status.FOUND, 0));
            String journaled = rig.pipeline.ask(ledger -> ledger.workers().name(block.workerId()));
            assertThat(journaled).isEqualTo(finder);
            assertThat(miner.count(ShareVerdict.ACCEPTED)).isZero();
        }
    }

    private static TrackedBlock findBlockAndLeave(PipelineRig rig, String worker) {
        CompletableFuture<Solution> solution = new CompletableFuture<>();
        rig.solutions = solution::complete;
        Job job = rig.issue(1);
        PipelineRig.Miner miner = rig.loop().miner("alice.login");
        miner.session.assign(job);
        miner.next.proxiedName = worker.equals("login") ? null : StandardCharsets.UTF_8.encode(worker);
        while (!solution.isDone()) {
            miner.submitAndUnpark(job, miner.tokens);
            miner.awaitAll();
        }
        assertThat(miner.count(ShareVerdict.ACCEPTED)).isZero();

        miner.loop.lane.disconnect(miner.session);
        await().until(() -> rig.workers.size() == 0);
        return TrackedBlock.of(solution.join());
    }
}
