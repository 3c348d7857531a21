package io.otedama.bench.cases;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.management.OperatingSystemMXBean;
import io.otedama.PoolSnapshot;
import io.otedama.bench.jmh.SampleAccounts;
import io.otedama.bench.load.LoadPlan;
import io.otedama.bench.load.Pace;
import io.otedama.bench.run.BenchResult;
import io.otedama.bench.run.ScratchDirectory;
import io.otedama.bench.run.Waits;
import io.otedama.chain.Difficulty;
import io.otedama.chain.ShareTarget;
import io.otedama.payout.PayoutTerms;
import io.otedama.region.MainConfig;
import io.otedama.region.SampleRegion;
import io.otedama.region.ServerConfig;
import io.otedama.spi.InMemoryRegionTransport;
import io.otedama.spi.QueryStore;
import io.otedama.spi.RegionTransport;
import io.otedama.spi.ShareJournal;
import io.otedama.storage.jdbc.SqliteStore;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures how fast a main pool with a file journal and snapshots books remote shares. All batches are exported and
 * signed first. After a warm-up in which every worker appears, they are sent at a steady rate ({@code paced}), and then
 * as fast as the pool takes them ({@code peak}).
 */
@Command(name = "region-intake", description = "Shares of regional servers that a main pool books per second.")
public final class RegionIntakeCase extends RegionCase {
    private static final int MAX_WORKERS = 10_000_000;
    private static final int MAX_SHARES = 100_000_000;
    private static final int MAX_DIFFICULTIES = 200_000;
    private static final int BATCH = SampleRegion.BATCH_SHARES;

    /** Enough to keep the pool busy, and half of what the in-memory transport stores. */
    private static final int BATCHES_IN_FLIGHT = 16;

    private static final OperatingSystemMXBean SYSTEM =
            (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();

    @Option(names = "--workers", description = "workers, which submit in random order")
    private int workers = 200_000;

    @Option(names = "--accounts", description = "accounts that the workers belong to")
    private int accounts = 20_000;

    @Option(names = "--difficulties", description = "distinct share difficulties among the workers")
    private int difficulties = 64;

    @Option(names = "--servers", description = "regional servers that the workers are divided among")
    private int servers = 4;

    @Option(names = "--shares", description = "shares in each of the warm-up, the paced phase and the peak phase")
    private int shares = 2_000_000;

    @Option(names = "--rate", description = "shares per second in the paced phase")
    private int rate = 300_000;

    @Option(names = "--store", description = "give the pool a SQLite query store")
    private boolean hasStore;

    private final ThreadMeter threads = new ThreadMeter();

    @Override
    BenchResult run() throws IOException, InterruptedException {
        output.require("--servers", servers, 1, MainConfig.MAX_SERVERS);
        output.require("--workers", workers, servers, MAX_WORKERS);
        output.require("--accounts", accounts, 1, MAX_WORKERS);
        output.require("--difficulties", difficulties, 1, MAX_DIFFICULTIES);
        output.require("--shares", shares, workers, MAX_SHARES);
        output.require("--rate", rate, 1_000, LoadPlan.MAX_RATE);
        PayoutTerms terms = terms();
        RegionTransport transport = newTransport();
        List<ServerConfig> configs = servers(transport, servers);
        try (ScratchDirectory data = newDirectory();
                ScratchDirectory messages = newDirectory()) {
            // The pool closes both.
            ShareJournal journal = threads.start(data::journal);
            Optional<QueryStore> store =
                    hasStore ? Optional.of(SqliteStore.open(data.path().resolve("store.db"))) : Optional.empty();
            try (MeasuredPool main = threads.start(() -> startMain(
                            configs,
                            terms,
                            data.path(),
                            pool -> store.map(pool::store).orElse(pool).journal(journal)));
                    RegionTransport.Endpoint endpoint = transport.openServer("bench")) {
                Optional<LongSupplier> storeLag = store.map(behind ->
                        () -> journal.durableSequence() - behind.position().sequence());
                BenchResult result =
                        measure(new Feed(prepare(configs, messages.path()), endpoint, main, journal), storeLag);
                storeLag.ifPresent(lag -> result.number("storeLagRecords", lag.getAsLong()));
                if (transport instanceof InMemoryRegionTransport memory) {
                    memory.clear();
                }
                return result.number("liveHeapMiB", liveHeapBytes() >> 20)
                        .number("creditedShares", requireCredits(main));
            }
        }
    }

    /** Rounds up, so that every server sends equally many. */
    private int batchesPerPhase() {
        return ((shares - 1) / (BATCH * servers) + 1) * servers;
    }

    private BatchSpool prepare(List<ServerConfig> configs, Path directory) throws IOException {
        BatchSpool spool = new BatchSpool(directory);
        List<String> addresses = IntStream.range(0, Math.min(accounts, workers))
                .mapToObj(SampleAccounts::address)
                .toList();
        List<SampleRegion> regions = new ArrayList<>();
        try (ScratchDirectory journals = newDirectory()) {
            try {
                for (ServerConfig config : configs) {
                    regions.add(new SampleRegion(
                            config, journals.path().resolve(config.name()), workersOf(regions.size(), addresses)));
                }
                for (int i = 0; i < 3 * batchesPerPhase(); i++) {
                    spool.add(
                            configs.get(i % servers).name(),
                            regions.get(i % servers).mine());
                }
            } finally {
                regions.forEach(SampleRegion::close);
            }
        }
        return spool;
    }

    private List<SampleRegion.SampleWorker> workersOf(int server, List<String> addresses) {
        List<SampleRegion.SampleWorker> list = new ArrayList<>();
        for (int worker = server; worker < workers; worker += servers) {
            String account = addresses.get(worker % accounts);
            // One to three millionths of a block, so that a million shares fill a window of two blocks.
            long step = (long) (list.size() % difficulties) * MAX_DIFFICULTIES / difficulties;
            Difficulty difficulty = Difficulty.of(BigDecimal.valueOf(MAX_DIFFICULTIES / 2 + step, 11));
            list.add(new SampleRegion.SampleWorker(account + ".rig" + worker, account, ShareTarget.of(difficulty, 1)));
        }
        return list;
    }

    private BenchResult measure(Feed feed, Optional<LongSupplier> storeLag) throws IOException {
        // In steps, because the records of new workers make the journal overstate the pool's progress.
        for (int left = batchesPerPhase(); left > 0; left -= BATCHES_IN_FLIGHT) {
            feed.send(Math.min(left, BATCHES_IN_FLIGHT), Pace.MAX);
        }
        storeLag.ifPresent(lag -> Waits.require(
                () -> lag.getAsLong() == 0, TIMEOUT_SECONDS, "the query store has not caught up with the warm-up"));
        ObjectNode paced = phase(feed, new Pace(rate));
        storeLag.ifPresent(lag -> paced.put("storeLagRecords", lag.getAsLong()));
        return newResult("region-intake")
                .parameter("workers", workers)
                .parameter("accounts", Math.min(accounts, workers))
                .parameter("difficulties", difficulties)
                .parameter("servers", servers)
                .parameter("shares", shares)
                .parameter("rate", rate)
                .parameter("store", hasStore)
                .number("paced", paced)
                .number("peak", phase(feed, Pace.MAX))
                .number(
                        "messageBytesPerShare",
                        BenchResult.round((double) feed.spool().bytes() / bookedShares(feed.main())));
    }

    private ObjectNode phase(Feed feed, Pace pace) throws IOException {
        long count = (long) batchesPerPhase() * BATCH;
        Map<String, Long> before = threads.nanos();
        long cpuNs = SYSTEM.getProcessCpuTime();
        long startNs = System.nanoTime();
        BookingLag lag = feed.send(batchesPerPhase(), pace);
        ObjectNode numbers = BenchResult.object()
                .put("sharesPerSecond", Math.round(count * 1e9 / (System.nanoTime() - startNs)))
                .put("processCpuMicrosPerShare", BenchResult.round((SYSTEM.getProcessCpuTime() - cpuNs) / 1e3 / count))
                .putPOJO("threadCpuMicrosPerShare", threads.microsPerShare(before, count));
        return pace.equals(Pace.MAX) ? numbers : numbers.set("lagMicros", lag.toJson());
    }

    private static long liveHeapBytes() {
        ManagementFactory.getMemoryMXBean().gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    private long requireCredits(MeasuredPool main) {
        PoolSnapshot snapshot = main.pool.snapshot();
        if (snapshot.creditedShares() != bookedShares(main)
                || snapshot.workers().size() != workers) {
            throw new IllegalStateException("the main pool has credited " + snapshot.creditedShares() + " shares to "
                    + snapshot.workers().size() + " workers instead of " + bookedShares(main) + " to " + workers);
        }
        return snapshot.creditedShares();
    }

    private record Feed(BatchSpool spool, RegionTransport.Endpoint endpoint, MeasuredPool main, ShareJournal journal) {
        /** Sends batches and waits until they are booked. The lag of each counts from when it was due. */
        BookingLag send(int batches, Pace pace) throws IOException {
            BookingLag lag = new BookingLag(bookedShares(main));
            long startSequence = journal.durableSequence();
            long startNs = System.nanoTime();
            for (long i = 0; i < batches; i++) {
                long dueNs = startNs + Math.round(1e9 * i * BATCH / pace.perSecond());
                // A busy pool updates its booked count only twice a second, which is too rarely for flow control.
                long sequence = startSequence + (i - BATCHES_IN_FLIGHT) * BATCH;
                Waits.require(
                        () -> {
                            lag.onBooked(bookedShares(main));
                            return System.nanoTime() - dueNs >= 0 && journal.durableSequence() >= sequence;
                        },
                        TIMEOUT_SECONDS,
                        "the main pool has booked no further batch");
                lag.onShares(BATCH, dueNs);
                spool.sendNext(endpoint);
            }
            lag.awaitAll(() -> bookedShares(main));
            return lag;
        }
    }
}
