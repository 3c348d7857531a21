package io.otedama;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.ledger.BlockBook;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.MiningJob;
import io.otedama.testkit.EasyChain;
import io.otedama.testkit.FakeFrontEnd;
import io.otedama.testkit.FakeMiner;
import io.otedama.testkit.PlainPool;
import io.otedama.testkit.Tags;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a miner far stronger than its chain, as is usual on a test network: every hash that it submits is a block. */
@Tag(Tags.SLOW)
class EasyChainIT {
    private static final int HEIGHTS = 150;

    private final EasyChain node = new EasyChain(TimeUnit.MILLISECONDS.toNanos(10));
    private final FakeFrontEnd frontEnd = new FakeFrontEnd();
    private final List<String> errors = new CopyOnWriteArrayList<>();

    @TempDir
    Path data;

    private Pool pool;
    private FakeMiner miner;
    private long solutions;

    @BeforeEach
    void start() {
        pool = PlainPool.builder(node, frontEnd)
                .dataDirectory(data)
                .maturity(HEIGHTS / 2)
                .errorHandler((where, error, fatal) -> errors.add(where + ": " + error))
                .build();
        pool.start();
        miner = new FakeMiner(frontEnd, "alice", "x");
    }

    @AfterEach
    void close() {
        pool.close();
    }

    private void mineTo(int height) throws InterruptedException {
        MiningJob job = null;
        while (node.height() < height) {
            MiningJob newest = frontEnd.ingress().currentJob();
            if (newest != job) {
                job = newest;
                miner.session.assign(job);
            }
            miner.submit(miner.solve(job, solutions++, job.networkTarget(), null));
        }
    }

    @Test
    void chainAndLedgerHaveExactlyOneBlockPerHeight() throws Exception {
        long startNanos = System.nanoTime();
        mineTo(HEIGHTS);
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        System.out.printf("%d solutions, %d blocks in %.1f s%n", solutions, HEIGHTS, seconds);

        assertThat(node.submissions()).as("at most a few siblings go out").isLessThan(HEIGHTS * 3 / 2);
        int height = node.height();
        await().atMost(Duration.ofMinutes(5))
                .untilAsserted(() -> assertThat(pool.snapshot().blocks())
                        .filteredOn(block -> block.status() == Status.IN_CHAIN || block.status() == Status.MATURE)
                        .extracting(BlockBook.Entry::height)
                        .containsExactlyInAnyOrderElementsOf(
                                IntStream.rangeClosed(1, height).boxed().toList()));
        try (Stream<Path> blockFiles = Files.list(data.resolve("blocks"))) {
            assertThat(blockFiles).hasSizeLessThan(100);
        }
        assertThat(errors).isEmpty();
    }

    @Test
    void miningContinuesAfterTipIsInvalidated() throws Exception {
        mineTo(5);
        node.invalidateTip();
        mineTo(9);
        assertThat(errors).isEmpty();
    }
}
