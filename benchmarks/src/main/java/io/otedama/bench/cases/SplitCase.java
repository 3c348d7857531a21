package io.otedama.bench.cases;

import io.otedama.PoolBuilder;
import io.otedama.bench.load.LoadPlan;
import io.otedama.bench.load.LoadRun;
import io.otedama.bench.load.Pace;
import io.otedama.bench.node.MockNodeConfig;
import io.otedama.bench.run.BenchResult;
import io.otedama.bench.run.ScratchDirectory;
import io.otedama.bench.run.Waits;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.chain.ShareTarget;
import io.otedama.chain.Target;
import io.otedama.chain.Work;
import io.otedama.event.PoolEvent;
import io.otedama.internal.LittleEndian;
import io.otedama.ledger.Bucket;
import io.otedama.payout.PayoutTerms;
import io.otedama.spi.BootRecord;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.ShareJournal;
import io.otedama.spi.ShareRecord;
import io.otedama.spi.WorkerRecord;
import io.otedama.stratum.StratumServer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures the longest time that a share waits for its response while a block's reward is split among many miners. A
 * pool with a file journal, a mock node and 50 miners that submit at a steady rate run in one process, over loopback.
 *
 * <p>Each round has three phases: {@code baseline}, in which another pool finds a block; {@code booking}, from the
 * submit of the pool's own block until its credits are immature balances; and {@code maturing}, until they are
 * payable. There is no warm-up block, because a real pool runs this code too rarely for it to be compiled.
 */
@Command(name = "split", description = "Longest wait of a share while a block is split among many miners.")
public final class SplitCase extends CaseCommand {
    private static final int MAX_MINERS = 1_000_000;
    private static final int MAX_BLOCKS = 100;
    private static final PayoutTerms TERMS = PayoutTerms.parse("pplns:underfull=scale,fee=100");
    private static final Pace PACE = new Pace(2_000);
    private static final int MATURITY = 2;

    /** A block takes 2^20 hashes: quick to search for, and too rare for the steady miners to find one by chance. */
    private static final int BITS = 0x1e0fffff;

    /** The shares in the window were mined at a real network difficulty, so that all of them fit. */
    private static final int WINDOW_BITS = 0x17034219;

    /** The maximum work of one miner in the window. */
    private static final long MAX_WORK = 1L << 58;

    /** A phase lasts this much longer than its event, so that it sees the responses to the shares that were delayed. */
    private static final long TAIL_MILLIS = 200;

    private static final int RECORD_BYTES = 512;
    private static final int RECORDS_PER_FLUSH = 1_000;

    @Option(names = "--miners", description = "accounts with shares in the PPLNS window")
    private int miners = 100_000;

    @Option(names = "--blocks", description = "blocks to measure")
    private int blocks = 7;

    @Option(names = "--warm-up", paramLabel = "SECONDS", description = "seconds of shares before the first block")
    private int warmUpSeconds = 20;

    private final AtomicInteger inChain = new AtomicInteger();
    private final AtomicInteger mature = new AtomicInteger();

    @Override
    BenchResult run() throws IOException {
        output.require("--miners", miners, 1, MAX_MINERS);
        output.require("--blocks", blocks, 1, MAX_BLOCKS);
        output.require("--warm-up", warmUpSeconds, 0, LoadPlan.MAX_SECONDS);
        StratumServer server = new StratumServer(MeasuredPool.server().build());
        MockNodeConfig chain = MockNodeConfig.of(Network.BITCOIN_REGTEST, 0, BITS, 0);
        try (ScratchDirectory data = new ScratchDirectory(null)) {
            try (ShareJournal journal = data.journal()) {
                fillWindow(journal);
            }
            try (MeasuredPool pool = new MeasuredPool(
                            chain, server, MeasuredPool.EVERY_HASH, builder -> configure(data.configure(builder)));
                    BlockFinder finder = new BlockFinder(server.localAddress());
                    LoadRun load = new LoadRun(
                            LoadPlan.parse("--depth=8 --user=" + MeasuredPool.ADDRESS + ".rig{n} --server=127.0.0.1:"
                                    + server.localAddress().getPort()))) {
                load.connect();
                load.warmUp(PACE, warmUpSeconds);
                return measure(pool, finder, load);
            }
        }
    }

    private PoolBuilder configure(PoolBuilder pool) {
        return pool.payout(TERMS).maturity(MATURITY).on(PoolEvent.BlockStatusChanged.class, change -> {
            if (change.status() == PoolEvent.Status.IN_CHAIN) {
                inChain.incrementAndGet();
            } else if (change.status() == PoolEvent.Status.MATURE) {
                mature.incrementAndGet();
            }
        });
    }

    private void fillWindow(ShareJournal journal) {
        ByteBuffer bytes = LittleEndian.bytes(RECORD_BYTES);
        long now = System.currentTimeMillis();
        journal.append(new BootRecord().encode(bytes, now, 1, Network.BITCOIN_REGTEST.genesis(), "otedama"));
        journal.append(new ConfigRecord()
                .encode(bytes, now, TERMS.scheme(), TERMS.parameterText(), TERMS.feeBasisPoints(), 0, ""));
        SplittableRandom random = new SplittableRandom(1);
        byte[] hash = new byte[Hash256.BYTES];
        for (int worker = 1; worker <= miners; worker++) {
            String account = "miner" + worker;
            journal.append(new WorkerRecord().encode(bytes, now, worker, account + ".rig", account));
            random.nextBytes(hash);
            Work work = new Work(0, random.nextLong(1, MAX_WORK));
            ShareTarget target = new ShareTarget(Difficulty.ONE, Target.MAX, work);
            journal.append(new ShareRecord().encode(bytes, now, 0, worker, 0, hash, target, WINDOW_BITS));
            if (worker % RECORDS_PER_FLUSH == 0) {
                journal.flush();
            }
        }
        journal.flush();
    }

    private BenchResult measure(MeasuredPool pool, BlockFinder finder, LoadRun load) {
        Latencies baseline = new Latencies();
        Latencies booking = new Latencies();
        Latencies maturing = new Latencies();
        long firstNs = 0;
        for (int i = 0; i < blocks; i++) {
            finder.awaitWork(); // Record the current tip, so that the next call waits for the baseline's block.
            baseline.add(longestWaitNs(load, pool.node.chain()::newBlock));
            finder.awaitWork();
            long bookingNs = longestWaitNs(load, () -> awaitStatus(pool, inChain, finder::submit));
            firstNs = i == 0 ? bookingNs : firstNs;
            booking.add(bookingNs);
            maturing.add(longestWaitNs(load, () -> awaitStatus(pool, mature, pool.node.chain()::newBlock)));
        }
        load.drain();
        BenchResult result = new BenchResult("split")
                .parameter("miners", miners)
                .parameter("blocks", blocks)
                .parameter("warmUpSeconds", warmUpSeconds)
                .parameter("rate", PACE.perSecond());
        baseline.report(result, "baseline");
        booking.report(result, "booking");
        result.number("firstBookingMicros", TimeUnit.NANOSECONDS.toMicros(firstNs));
        maturing.report(result, "maturing");
        long payable =
                Objects.requireNonNull(pool.pool.coins().get(0).balances().get(Bucket.PAYABLE));
        return result.number("payableUnits", payable);
    }

    private static long longestWaitNs(LoadRun load, Runnable event) {
        Runnable phase = () -> {
            event.run();
            Waits.millis(TAIL_MILLIS);
        };
        return load.measure(PACE, phase).latency().getMaxValue();
    }

    /** Returns when one more block has reached the status and the ledger has applied it. */
    private static void awaitStatus(MeasuredPool pool, AtomicInteger count, Runnable cause) {
        int before = count.get();
        cause.run();
        Waits.require(() -> count.get() > before, BlocksCase.TIMEOUT_SECONDS, "the block's status has not changed");
        // This query is queued behind the status record.
        var unused = pool.pool.coins().get(0).balance(MeasuredPool.ADDRESS);
    }
}
