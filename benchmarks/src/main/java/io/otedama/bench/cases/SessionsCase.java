package io.otedama.bench.cases;

import io.netty.buffer.PooledByteBufAllocator;
import io.otedama.bench.node.MockNodeConfig;
import io.otedama.bench.run.BenchResult;
import io.otedama.bench.run.Machine;
import io.otedama.bench.run.ScratchDirectory;
import io.otedama.chain.Network;
import io.otedama.stratum.transport.StratumLimits;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;
import javax.management.ObjectName;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * What sessions cost in memory: a whole pool with a file journal and a mock node, and miners over Netty's local transport, all
 * in this process. Each miner has a worker and an address of its own and a few accepted shares. The miners' half of each
 * channel is counted, too: the numbers are an upper bound.
 */
@Command(
        name = "sessions",
        description = "Memory of many Stratum V1 sessions in one process, over Netty's local transport.",
        footer = {"", "Give the heap yourself: java -Xmx1g -jar benchmarks/target/otedama-bench.jar sessions"})
public final class SessionsCase extends CaseCommand {
    private static final int MAX_SESSIONS = 1_000_000;
    private static final int MAX_SHARES = 9;

    private static final int TRANSACTIONS = 2_000;
    private static final long IDLE_HOURS = 2;
    private static final double MIB = 1 << 20;

    @Option(names = "--sessions", description = "to open")
    private int sessions = 100_000;

    @Option(names = "--shares", description = "accepted of each, 1 to 9")
    private int sharesEach = 3;

    @Option(names = "--histogram", paramLabel = "LINES", description = "classes that take most memory")
    private int histogramLines = 0;

    @Override
    @SuppressWarnings("try") // the pool need only run
    BenchResult run() throws IOException, InterruptedException {
        output.require("--sessions", sessions, 1, MAX_SESSIONS);
        output.require("--shares", sharesEach, 1, MAX_SHARES);
        StratumLimits limits = StratumLimits.builder()
                .maxConnections(Math.max(sessions, LocalMiners.AT_ONCE))
                .idleMillis((int) TimeUnit.HOURS.toMillis(IDLE_HOURS))
                .build();
        LocalV1FrontEnd frontEnd =
                new LocalV1FrontEnd(limits, Runtime.getRuntime().availableProcessors());
        MockNodeConfig chain = MockNodeConfig.of(Network.BITCOIN, TRANSACTIONS);
        try (ScratchDirectory data = new ScratchDirectory(null);
                LocalMiners miners = new LocalMiners(frontEnd, sharesEach);
                MeasuredPool pool = new MeasuredPool(
                        chain, frontEnd, MeasuredPool.EVERY_HASH, settings -> settings.journal(data.journal()))) {
            return measure(frontEnd, miners);
        }
    }

    private BenchResult measure(LocalV1FrontEnd frontEnd, LocalMiners miners) throws InterruptedException {
        miners.open(0, 1); // loads the classes
        long heapBefore = heapAfterCollection();
        long residentBefore = Machine.residentBytes();
        long begin = System.nanoTime();
        miners.open(1, sessions);
        double seconds = (System.nanoTime() - begin) / 1e9;
        long residentPeak = Machine.residentBytes();
        long heap = heapAfterCollection();
        printHistogram();
        int opened = Math.max(1, sessions - 1);
        return new BenchResult("sessions")
                .parameter("sessions", sessions)
                .parameter("sharesEach", sharesEach)
                .parameter("maxHeapMiB", Math.round(Runtime.getRuntime().maxMemory() / MIB))
                .number("connections", frontEnd.connections())
                .number("openedPerSecond", Math.round(opened / seconds))
                .number("residentMiB", Math.round(Machine.residentBytes() / MIB))
                .number("residentBeforeCollectionMiB", Math.round(residentPeak / MIB))
                .number("residentWithoutSessionsMiB", Math.round(residentBefore / MIB))
                .number("heapMiB", Math.round(heap / MIB))
                .number("heapWithoutSessionsMiB", Math.round(heapBefore / MIB))
                .number("heapBytesPerSession", (heap - heapBefore) / opened)
                .number("residentBytesPerSession", (Machine.residentBytes() - residentBefore) / opened)
                .number(
                        "nettyDirectMiB",
                        Math.round(PooledByteBufAllocator.DEFAULT.metric().usedDirectMemory() / MIB));
    }

    /** What ends elsewhere in the process lets go of its memory little by little: collected until nothing more goes. */
    private static long heapAfterCollection() {
        long before;
        long now = Long.MAX_VALUE;
        do {
            before = now;
            System.gc();
            now = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
        } while (now < before - before / 1_000);
        return now;
    }

    /** Classes by the memory of their instances, as the JVM counts them. */
    private void printHistogram() {
        if (histogramLines == 0) {
            return;
        }
        try {
            Object text = ManagementFactory.getPlatformMBeanServer()
                    .invoke(
                            new ObjectName("com.sun.management:type=DiagnosticCommand"),
                            "gcClassHistogram",
                            new Object[] {new String[0]},
                            new String[] {String[].class.getName()});
            PrintWriter out = output.out();
            String.valueOf(text).lines().limit(histogramLines + 2L).forEach(out::println);
        } catch (javax.management.JMException e) {
            throw new IllegalStateException("this JVM makes no class histogram", e);
        }
    }
}
