package io.otedama.bench.cases;

import io.otedama.bench.load.LoadPlan;
import io.otedama.bench.load.LoadRun;
import io.otedama.bench.load.Measurement;
import io.otedama.bench.load.Pace;
import io.otedama.bench.run.BenchResult;
import io.otedama.bench.run.Machine;
import io.otedama.bench.run.ScratchDirectory;
import io.otedama.bench.run.Waits;
import io.otedama.payout.PayoutTerms;
import io.otedama.region.MainPoolLink;
import io.otedama.region.SampleRegion;
import io.otedama.region.ServerConfig;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.RecordType;
import io.otedama.spi.ShareJournal;
import io.otedama.stratum.StratumServer;
import io.otedama.stratum.transport.StratumLimits;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures what exporting adds to a regional server's CPU time, and the time until the main pool's ledger has a share.
 * That time starts when the share is durable in the server's journal, which is when it is acknowledged. Both pools and
 * the Stratum V1 miners run in one process.
 */
@Command(name = "region-export", description = "CPU time and delay of a regional server's export to its main pool.")
public final class RegionExportCase extends RegionCase {
    private static final int UNLIMITED = 1_000_000_000;
    private static final int MAX_CONNECTIONS = 10_000;
    private static final long SAMPLE_MILLIS = 5;

    @Option(names = "--connections", description = "miners, each with up to 8 shares in flight")
    private int connections = 500;

    @Option(names = "--rate", description = "shares per second; 0 for as many as the server accepts")
    private int rate = 5_000;

    @Option(names = "--seconds", description = "seconds to measure")
    private int seconds = 20;

    @Option(names = "--warm-up", paramLabel = "SECONDS", description = "seconds of shares before the measurement")
    private int warmUpSeconds = 20;

    /** The link's thread and those of its transport. */
    private final ThreadMeter exportThreads = new ThreadMeter();

    private final ThreadMeter miningThreads = new ThreadMeter();

    @Override
    @SuppressWarnings("try") // The regional server only needs to be running.
    BenchResult run() throws IOException, InterruptedException {
        output.require("--connections", connections, 1, MAX_CONNECTIONS);
        output.require("--rate", rate, 0, LoadPlan.MAX_RATE);
        output.require("--seconds", seconds, 1, LoadPlan.MAX_SECONDS);
        output.require("--warm-up", warmUpSeconds, 0, LoadPlan.MAX_SECONDS);
        Machine.checkOpenFiles("--connections", 2 * connections, output.usageErrorHandler());
        PayoutTerms terms = terms();
        List<ServerConfig> configs = servers(newTransport(), 1);
        StratumServer server = new StratumServer(MeasuredPool.server()
                .limits(StratumLimits.builder()
                        .maxRequestsPerSecond(UNLIMITED)
                        .requestBurst(UNLIMITED)
                        .build())
                .build());
        try (ScratchDirectory mainData = newDirectory();
                ScratchDirectory data = newDirectory();
                MeasuredPool main = startMain(configs, terms, mainData.path(), mainData::configure);
                MainPoolLink link = exportThreads.start(() -> SampleRegion.connect(configs.get(0)))) {
            ShareJournal journal = miningThreads.start(data::journal); // The pool closes it.
            try (MeasuredPool region = miningThreads.start(() -> new MeasuredPool(
                            CHAIN,
                            server,
                            MeasuredPool.EVERY_HASH,
                            pool -> pool.journal(journal)
                                    .dataDirectory(data.path())
                                    .region(link)));
                    JournalCursor records = journal.readFrom(1);
                    LoadRun load = new LoadRun(LoadPlan.parse("--depth=8 --connections=" + connections + " --user="
                            + MeasuredPool.ADDRESS + ".rig{n} --server=127.0.0.1:"
                            + server.localAddress().getPort()))) {
                load.connect();
                return measure(load, records, main);
            }
        }
    }

    private BenchResult measure(LoadRun load, JournalCursor records, MeasuredPool main) {
        Pace pace = rate == 0 ? Pace.MAX : new Pace(rate);
        load.warmUp(pace, warmUpSeconds);
        BookingLag lag = new BookingLag(newShares(records));
        Map<String, Long> exportBefore = exportThreads.nanos();
        Map<String, Long> miningBefore = miningThreads.nanos();
        Measurement measured = load.measure(pace, () -> sample(records, main, lag));
        Map<String, Double> export = exportThreads.microsPerShare(exportBefore, measured.accepted());
        Map<String, Double> mining = miningThreads.microsPerShare(miningBefore, measured.accepted());
        long endNs = System.nanoTime();
        load.drain();
        lag.onShares(newShares(records), endNs);
        lag.awaitAll(() -> bookedShares(main));
        return newResult("region-export")
                .parameter("connections", connections)
                .parameter("rate", rate)
                .parameter("seconds", seconds)
                .parameter("warmUpSeconds", warmUpSeconds)
                .number("acceptedPerSecond", Math.round(measured.acceptedPerSecond()))
                .number("bookedShares", bookedShares(main))
                .number("lagMicros", lag.toJson())
                .number("miningCpuMicrosPerShare", sum(mining))
                .number("exportCpuMicrosPerShare", sum(export))
                .number("exportPercent", BenchResult.round(100 * sum(export) / sum(mining)))
                .number("threadCpuMicrosPerShare", Map.of("mining", mining, "export", export));
    }

    /** Dates each share at the previous sample, so that a late sample can only lengthen its lag. */
    private void sample(JournalCursor records, MeasuredPool main, BookingLag lag) {
        long previousNs = System.nanoTime();
        long endNs = previousNs + TimeUnit.SECONDS.toNanos(seconds);
        while (previousNs - endNs < 0) {
            Waits.millis(SAMPLE_MILLIS);
            long nowNs = System.nanoTime();
            lag.onShares(newShares(records), previousNs);
            lag.onBooked(bookedShares(main));
            previousNs = nowNs;
        }
    }

    private static long newShares(JournalCursor records) {
        long shares = 0;
        while (records.next()) {
            if (records.record().type() == RecordType.SHARE) {
                shares++;
            }
        }
        return shares;
    }

    private static double sum(Map<String, Double> micros) {
        return BenchResult.round(
                micros.values().stream().mapToDouble(Double::doubleValue).sum());
    }
}
