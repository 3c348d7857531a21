package io.otedama.pool.demo;

import io.otedama.PoolSnapshot;
import io.otedama.PoolState;
import io.otedama.error.ConfigurationException;
import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.LiveLine;
import io.otedama.pool.console.PoolLogName;
import io.otedama.pool.console.StopSignal;
import io.otedama.pool.console.TextTable;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.spi.BlockRecord;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * The demo for {@code --pools}: several federated pools, each on its own copy of the chain, kept in sync only by block
 * relay.
 *
 * <pre>
 *   DemoMiners -- Pool 1 -- DemoChain        the chains are not connected
 *                   |  \\
 *                   |   federation, TLS      the pools relay each other's blocks
 *                   |  /
 *   DemoMiners -- Pool 2 -- DemoChain
 * </pre>
 */
final class DemoFederation extends DemoRun {
    /** The maximum number of pools. Each has its own dashboard, chain and threads. */
    static final int MAX_POOLS = 8;

    /** Twice the block interval of a single pool, so that the chains are in sync most of the time. */
    private static final long MILLIS_PER_BLOCK = 2_400;

    private static final Duration SETTLE_TIMEOUT = Duration.ofSeconds(3);

    private final int count;

    private final List<DemoPool> pools = new ArrayList<>();
    private final List<DemoMiners> miners = new ArrayList<>();

    DemoFederation(DemoSettings settings, int count, CommandOutput output, StopSignal stop) {
        super(settings, MILLIS_PER_BLOCK, output, stop);
        this.count = count;
    }

    /** Runs the demo and returns the exit code. */
    int run() {
        PoolLogName.install();
        Path data = settings.pool().data();
        return data == null ? inTemporaryDirectory(this::run) : run(data);
    }

    private int run(Path home) {
        try {
            DemoChainParameters common =
                    chainParameters(settings.forPool(0).pool().data(), settings.miners() * count);
            for (int i = 0; i < count; i++) {
                pools.add(new DemoPool(
                        settings.forPool(i),
                        parametersOf(i, common),
                        DataDirectory.demoPool(home, i),
                        gate,
                        output,
                        stop));
            }
            int startHeight = pools.get(0).chain.height();
            if (pools.stream().allMatch(pool -> pool.start(pools))) {
                mine(startHeight);
            }
        } finally {
            miners.forEach(DemoMiners::close);
            pools.forEach(DemoPool::close);
        }
        return pools.stream().mapToInt(pool -> pool.run().exitCode()).max().orElse(ExitCode.OK);
    }

    /**
     * Returns a pool's chain parameters. They must match the other pools', or its blocks would be invalid on their
     * chains.
     */
    private DemoChainParameters parametersOf(int index, DemoChainParameters common) {
        DemoChainParameters parameters =
                DemoChainParameters.of(settings.forPool(index).pool().data(), settings.maturity(), common::bits);
        if (parameters.bits() != common.bits()) {
            throw new ConfigurationException(
                    "--data",
                    "has chains of different difficulty for pool 1 and pool " + (index + 1),
                    "Name another directory");
        }
        return parameters;
    }

    private void mine(int startHeight) {
        pools.forEach(
                pool -> miners.add(new DemoMiners(gate, settings, "", pool.run().server())));
        miners.forEach(DemoMiners::start);
        CompletableFuture<?> end = CompletableFuture.anyOf(
                pools.stream().map(pool -> pool.run().shutdownTrigger()).toArray(CompletableFuture[]::new));
        while (!end.isDone()
                && !Thread.currentThread().isInterrupted()
                && !(hasEnoughBlocks(startHeight) && trySettle())) {
            pace.update(pools.get(0).chain.height());
            output.showStatusLine(pools.stream()
                    .map(pool -> pool.name() + " at block " + pool.chain.height())
                    .collect(Collectors.joining("   ")));
            DemoWaiting.await(REDRAW_INTERVAL, () -> end.isDone() || (hasEnoughBlocks(startHeight) && tipsMatch()));
        }
        output.endStatusLine();
        gate.close();
        miners.forEach(DemoMiners::finish);
        printSummary(startHeight);
    }

    private boolean hasEnoughBlocks(int startHeight) {
        return settings.blocks() > 0
                && pools.stream().allMatch(pool -> pool.chain.height() >= startHeight + settings.blocks());
    }

    /**
     * Pauses mining and returns whether the chains converge. Two blocks found at the same time leave them different
     * until the next block, so in that case mining resumes.
     */
    private boolean trySettle() {
        gate.close();
        boolean settled = DemoWaiting.await(
                SETTLE_TIMEOUT, () -> miners.stream().allMatch(DemoMiners::hasAllResponses) && tipsMatch());
        if (!settled) {
            gate.open();
        }
        return settled;
    }

    private boolean tipsMatch() {
        return pools.stream().map(DemoPool::tip).distinct().count() == 1;
    }

    private void printSummary(int startHeight) {
        TextTable table = new TextTable("", ">blocks found", ">height", ">newest block");
        long accepted = 0;
        long rejected = 0;
        for (DemoPool demoPool : pools) {
            if (demoPool.pool().state() != PoolState.RUNNING) {
                return;
            }
            PoolSnapshot pool = demoPool.pool().snapshot();
            accepted += LiveLine.accepted(pool);
            rejected += LiveLine.rejected(pool);
            table.row(
                    demoPool.name(),
                    pool.blocks().stream()
                            .filter(block -> block.status() != BlockRecord.Status.ORPHANED)
                            .count(),
                    demoPool.chain.height(),
                    "…" + demoPool.tip().toString().substring(48));
        }
        output.note("");
        table.lines().forEach(output::note);
        DemoChain chain = pools.get(0).chain;
        int height = chain.height();
        printResultLine(height - startHeight, accepted, rejected, chain.paidBetween(startHeight, height));
    }
}
