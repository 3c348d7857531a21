package io.otedama.coin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.accounting.Accounting;
import io.otedama.block.BlockListener.TrackedBlock;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.metrics.InMemoryMetrics;
import io.otedama.payment.PaymentPolicy;
import io.otedama.pipeline.PipelineConfig;
import io.otedama.pipeline.SharePipeline;
import io.otedama.pow.Sha256dProofOfWork;
import io.otedama.session.WorkerTable;
import io.otedama.share.DuplicateFilter;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.ChainView.BlockPosition;
import io.otedama.testkit.FaultyJournal;
import io.otedama.testkit.VirtualClock;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class CoinAccountingTest {
    private final VirtualClock clock = new VirtualClock(1_700_000_000);
    private final FaultyJournal journal = new FaultyJournal();
    private final Accounting accounting = new Accounting(journal);
    private final SharePipeline ring = new SharePipeline(
            PipelineConfig.forCores(1).withRingSize(64).withDuplicates(64, 64),
            new Sha256dProofOfWork(),
            journal,
            accounting,
            new DuplicateFilter(64, 64),
            clock,
            new InMemoryMetrics(),
            (where, error, fatal) -> {});
    private final MinedCoin coin = new MinedCoin(
            Network.BITCOIN_REGTEST,
            MinedCoin.Label.NONE,
            block -> BlockPosition.inChain(1),
            100,
            null,
            true,
            null,
            PaymentPolicy.defaults(),
            false,
            false,
            null);
    private final CoinContext context = new CoinContext(
            coin,
            ring,
            new PastLedger(journal, null, journal::durableSequence),
            new BlockFinders(ring, new WorkerTable(1), clock),
            clock,
            false);
    private final CoinAccounting coinAccounting =
            new CoinAccounting(context, accounting, this::onBlockStatus, (where, error, fatal) -> {});
    private final List<String> received = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() {
        coinAccounting.close();
        ring.close();
    }

    /** Otherwise a listener that keeps a table of blocks would have no row for the status update. */
    @Test
    void foundEventPrecedesChainStatusEvents() {
        ring.start();

        find(1);

        assertThat(received).containsExactly("2 FOUND", "2 IN_CHAIN", "1 FOUND");
    }

    private void find(int height) {
        var unused = coinAccounting.onFound(
                new TrackedBlock(Hash256.ofDisplay("%064x".formatted(height)), height, 1, 1, 50, 0));
    }

    /** Blocks the first block's thread until the chain status of a second block has been reported. */
    private void onBlockStatus(long epochMillis, TrackedBlock block, Status status) {
        if (block.height() == 1 && status == Status.FOUND) {
            find(2);
            coinAccounting.onTip(2, false);
            await().until(() -> received.contains("2 IN_CHAIN"));
        }
        received.add(block.height() + " " + status);
    }
}
