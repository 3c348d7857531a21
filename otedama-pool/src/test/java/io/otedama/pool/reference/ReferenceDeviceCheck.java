package io.otedama.pool.reference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.WorkerSnapshot;
import io.otedama.ledger.BlockBook;
import io.otedama.pool.embed.Otedama;
import io.otedama.pool.reference.ReferencePrograms.DeclarationMode;
import io.otedama.pool.testkit.PoolProcess;
import io.otedama.spi.BlockRecord;
import io.otedama.testkit.FreePort;
import io.otedama.testkit.Tags;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The Stratum V2 reference mining device, a CPU miner with one standard channel, mining at its own pace. */
@Tag(Tags.MANUAL)
@Tag(Tags.SV2_REFERENCE)
class ReferenceDeviceCheck extends ReferenceRig {
    private static final String USER = "carol.cpu";
    private static final int BLOCKS = 3;
    private static final int NON_BLOCK_SHARES = 10;
    private static final int MEDIAN_TIME_BLOCKS = 11;

    @Test
    void referenceDeviceMinesSharesAndBlocksAtPool() throws Exception {
        Otedama pool = startPool();

        PoolProcess device = programs.startMiningDevice(
                pool.sv2Address().orElseThrow().getPort(), pool.sv2PublicKey().orElseThrow(), USER);

        assertMines(pool, device);
        // The device restarts its old job whenever a target or a future job arrives, which can repeat a share.
        assertThat(pool.snapshot().counters().entrySet())
                .filteredOn(counter -> counter.getKey().startsWith("shares.") && counter.getValue() > 0)
                .extracting(Map.Entry::getKey)
                .isSubsetOf("shares.accepted", "shares.stale", "shares.duplicate");
    }

    @Test
    void referenceDeviceMinesSharesAndBlocksThroughJobDeclaratorClient() throws Exception {
        Otedama pool = startPool();
        int port = FreePort.find();
        ChainTemplateProvider provider = closeAfterTest(new ChainTemplateProvider(chain));
        programs.startJobDeclarator(port, provider, DeclarationMode.FULLTEMPLATE, pool, USER, FOREIGN_ADDRESS);

        PoolProcess device =
                programs.startMiningDevice(port, programs.authority().toString(), "rig");

        assertMines(pool, device);
    }

    private Otedama startPool() {
        // The device ignores min_ntime and uses its clock. On a new chain its first block would set the median time,
        // and a job that it starts in the same second would be too old.
        chain.mineBlocks(MEDIAN_TIME_BLOCKS);
        return closeAfterTest(poolBuilder().sv2("127.0.0.1:0").start());
    }

    private void assertMines(Otedama pool, PoolProcess device) throws InterruptedException {
        await().untilAsserted(() -> {
            List<BlockBook.Entry> blocks = blocksInChain(pool);
            assertThat(blocks).hasSizeGreaterThanOrEqualTo(BLOCKS);
            assertThat(pool.snapshot().creditedShares()).isGreaterThanOrEqualTo(blocks.size() + NON_BLOCK_SHARES);
        });
        assertThat(pool.snapshot().workers())
                .filteredOn(WorkerSnapshot::connected)
                .extracting(WorkerSnapshot::name)
                .containsExactly(USER);
        device.kill();

        for (BlockBook.Entry block : blocksInChain(pool)) {
            awaitBlockOf(pool, block.hash());
        }
        awaitHealthy(pool);
    }

    private static List<BlockBook.Entry> blocksInChain(Otedama pool) {
        return pool.snapshot().blocks().stream()
                .filter(block -> block.status() == BlockRecord.Status.IN_CHAIN)
                .toList();
    }
}
