package io.otedama;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.otedama.chain.Address;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.chain.ShareTarget;
import io.otedama.chain.Target;
import io.otedama.spi.MiningJob;
import io.otedama.spi.SubmitResult;
import io.otedama.spi.SubmitResult.Outcome;
import io.otedama.testkit.FakeFrontEnd;
import io.otedama.testkit.FakeMergedNode;
import io.otedama.testkit.FakeMiner;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.PlainPool;
import io.otedama.testkit.Tags;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Tests the status reported for a merge-mined coin that has a problem. */
@Tag(Tags.SLOW)
class MergedStatusTest {
    private static final Network NAMECOIN = Network.named("namecoin").orElseThrow();
    private static final Target EASY = ShareTarget.of(Difficulty.MIN, 1).target();

    private final FakeMergedNode daemon = new FakeMergedNode(1, FakeNode.EASY_BITS);
    private final FakeFrontEnd frontEnd = new FakeFrontEnd();
    private final Pool pool = PlainPool.builder(new FakeNode(FakeNode.HARD_BITS), frontEnd)
            .merge(MergedCoin.of(
                    NAMECOIN,
                    daemon,
                    Address.ofScript(Hex.decode("0014" + "11".repeat(20)), NAMECOIN)
                            .orElseThrow()
                            .canonical()))
            .build();

    @BeforeEach
    void start() {
        pool.start();
        awaitCondition(() -> coin().height() == 1);
    }

    @AfterEach
    void close() {
        pool.close();
    }

    private static void awaitCondition(Callable<Boolean> condition) {
        await().atMost(Duration.ofMinutes(2)).until(condition);
    }

    private MergedCoinStatus coin() {
        return pool.merged().get(0);
    }

    @Test
    void unreachableDaemonReportsNoWorkAndAnError() {
        assertThat(coin().lastError()).isNull();
        daemon.setUnreachable(true);
        awaitCondition(() -> "fake merged node is away".equals(coin().lastError()));
        assertThat(coin().height()).isZero();
        assertThat(coin().workMillis()).as("of the last work").isPositive();
        daemon.setUnreachable(false);
        awaitCondition(() -> coin().height() == 1);
        assertThat(coin().lastError()).isNull();
    }

    @Test
    void rejectionIsReportedUntilABlockIsAccepted() {
        Logger logger = (Logger) LoggerFactory.getLogger("io.otedama.merged");
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        logger.addAppender(lines);
        FakeMiner miner = new FakeMiner(frontEnd, PlainPool.ADDRESS + ".rig", "x");
        daemon.submitResult = new SubmitResult(Outcome.REJECTED, "block hash unknown");
        mineUntil(miner, () -> coin().lastError() != null);
        assertThat(coin().lastError()).endsWith("was rejected: block hash unknown");
        logger.detachAppender(lines);
        assertThat(List.copyOf(lines.list))
                .filteredOn(line -> line.getLevel() == Level.WARN)
                .extracting(ILoggingEvent::getFormattedMessage)
                .singleElement()
                .asString()
                .matches(".*namecoin block [0-9a-f]{64} at height 1 was rejected: block hash unknown");
        daemon.submitResult = SubmitResult.ACCEPTED;
        daemon.advanceTip();
        mineUntil(miner, () -> coin().lastError() == null);
    }

    private void mineUntil(FakeMiner miner, Callable<Boolean> condition) {
        int[] shares = {0};
        awaitCondition(() -> {
            MiningJob job = frontEnd.ingress().currentJob();
            miner.session.assign(job);
            miner.submit(miner.solve(job, shares[0]++, EASY, job.networkTarget()));
            return condition.call();
        });
    }
}
