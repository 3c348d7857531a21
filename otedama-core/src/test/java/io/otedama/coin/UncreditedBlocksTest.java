package io.otedama.coin;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.accounting.Accounting;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.internal.LittleEndian;
import io.otedama.metrics.InMemoryMetrics;
import io.otedama.payment.PaymentPolicy;
import io.otedama.pipeline.PipelineConfig;
import io.otedama.pipeline.SharePipeline;
import io.otedama.pow.Sha256dProofOfWork;
import io.otedama.session.WorkerTable;
import io.otedama.share.DuplicateFilter;
import io.otedama.spi.BootRecord;
import io.otedama.spi.ChainView.BlockPosition;
import io.otedama.spi.FundsRecord;
import io.otedama.testkit.FaultyJournal;
import io.otedama.testkit.VirtualClock;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class UncreditedBlocksTest {
    private static final Hash256 BLOCK = Hash256.ofDisplay("0b".repeat(Hash256.BYTES));

    private final VirtualClock clock = new VirtualClock(1_700_000_000);
    private final FaultyJournal journal = new FaultyJournal();
    private final SharePipeline ring = new SharePipeline(
            PipelineConfig.forCores(1).withRingSize(64).withDuplicates(64, 64),
            new Sha256dProofOfWork(),
            journal,
            new Accounting(journal),
            new DuplicateFilter(64, 64),
            clock,
            new InMemoryMetrics(),
            (where, error, fatal) -> {});

    @BeforeEach
    void boot() {
        ring.start();
        ring.write(new BootRecord()
                .encode(LittleEndian.bytes(512), clock.epochMillis(), 1, Hash256.ZERO, "test")
                .withNewestRules());
    }

    @AfterEach
    void close() {
        ring.close();
    }

    /** The operator would otherwise credit the reward twice: by the report's remedy, and by sharing it. */
    @Test
    void reportEndsWhenAWalletRecoversTheReward() {
        newReport(false).add(BLOCK);
        assertThat(listedAfterRestart(false)).containsExactly(BLOCK);

        ring.write(FundsRecord.rewardRecovered(clock.epochMillis(), BLOCK, 1, 50));

        assertThat(listedAfterRestart(false)).isEmpty();
    }

    /** The ledger of a merged coin does not know that it is a regional server's. */
    @Test
    void restartEndsTheReportOfARegionalServer() {
        UncreditedBlocks report = newReport(true);
        report.add(BLOCK);

        assertThat(report.list()).containsExactly(BLOCK);
        assertThat(listedAfterRestart(true)).isEmpty();
    }

    private List<Hash256> listedAfterRestart(boolean isRegionalServer) {
        UncreditedBlocks report = newReport(isRegionalServer);
        return ring.ask(ledger -> {
                    report.read(ledger);
                    return report;
                })
                .list();
    }

    private UncreditedBlocks newReport(boolean isRegionalServer) {
        MinedCoin coin = new MinedCoin(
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
        PastLedger history = new PastLedger(journal, null, journal::durableSequence);
        BlockFinders finders = new BlockFinders(ring, new WorkerTable(1), clock);
        return new UncreditedBlocks(new CoinContext(coin, ring, history, finders, clock, isRegionalServer), "test");
    }
}
