package io.otedama.bench.load;

import static io.otedama.bench.run.BenchResult.round;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.management.OperatingSystemMXBean;
import io.netty.util.concurrent.Future;
import io.otedama.bench.load.FanoutLog.Broadcast;
import io.otedama.bench.miner.Miner;
import io.otedama.bench.miner.MinerLoops;
import io.otedama.bench.miner.MinerSettings;
import io.otedama.bench.run.BenchResult;
import io.otedama.bench.run.LatencyHistogram;
import io.otedama.bench.run.ServerProcess;
import io.otedama.bench.run.Waits;
import io.otedama.internal.Threads;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * One load test against one server, from opening the connections to closing them. Used by one thread, which blocks
 * while the event loops work.
 *
 * <p>The caller first connects, and then either warms up or mines shares in advance ({@code premine}). It can then
 * run any number of measurements, followed by any number of connection storms, in which many more miners connect at
 * once. Finally it closes the run.
 */
public final class LoadRun implements AutoCloseable {
    private static final long DRAIN_SECONDS = 10;
    private static final OperatingSystemMXBean SYSTEM =
            ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    private static final int PROBE_TIMEOUT_MS = 1_000;
    private static final long PROBE_PAUSE_MS = 100;

    private final LoadPlan plan;
    private final ServerProcess server;
    private final IntFunction<@Nullable SocketAddress> addresses;
    private final MinerLoops group;
    private final List<LoadLoop> loops = new ArrayList<>();
    private final LoadLoop stormLoop;
    private volatile Arrivals arrivals = new Arrivals(0);

    /** Statistics on how a group of miners connected and received their first job. */
    public record ConnectStats(int connections, double seconds, LatencyHistogram connectLatency, long residentBytes) {
        public ObjectNode toJson() {
            ObjectNode node = BenchResult.object();
            node.put("connections", connections);
            node.put("untilAllHaveWorkSeconds", round(seconds));
            node.set("connectToFirstJobMicros", connectLatency.toJson());
            if (residentBytes != 0) {
                node.put("serverResidentBytes", residentBytes);
                node.put("serverResidentBytesPerConnection", residentBytes / Math.max(1, connections));
            }
            return node;
        }
    }

    /**
     * The results of a connection storm.
     *
     * @param crowd the new connections
     * @param established the existing connections during the storm
     */
    public record Storm(ConnectStats crowd, Measurement established) {}

    public LoadRun(LoadPlan plan) {
        this(plan, SourceAddresses.roundRobin(plan.sourceAddresses()));
    }

    /**
     * Creates a run.
     *
     * @param addresses the source address of each miner, overriding the plan; a null address lets the system choose
     */
    public LoadRun(LoadPlan plan, IntFunction<@Nullable SocketAddress> addresses) {
        this.plan = plan;
        this.server = new ServerProcess(plan.pids());
        this.addresses = addresses;
        this.group = new MinerLoops("load", plan.threads + 1);
        for (int i = 0; i < plan.threads; i++) {
            loops.add(new LoadLoop(plan, group.next(), () -> arrivals));
        }
        stormLoop = new LoadLoop(plan, group.next(), () -> arrivals);
    }

    /**
     * Connects all miners, once the server's port is open.
     *
     * @throws IllegalStateException if not all have a job in time, or the port belongs to another process
     */
    public ConnectStats connect() {
        awaitPort(plan.server(), plan.connectSeconds);
        server.requirePort(plan.server());
        long resident = server.residentBytes();
        List<Miner> miners = connectMiners(plan.connections, plan.ramp, loops);
        for (Miner miner : miners) {
            LoadLoop loop = loops.get(miner.number % loops.size());
            loop.eventLoop.execute(() -> {
                if (miner.number < plan.slowReaders) {
                    miner.stopReading();
                } else if (miner.isConnected()) {
                    loop.miners.add(miner);
                }
            });
        }
        return arrivals.toStats(server.residentBytes() - resident);
    }

    /** Opens the given number of connections, at a rate or all at once, and returns when all have a job. */
    private List<Miner> connectMiners(int count, int perSecond, List<LoadLoop> targetLoops) {
        MinerSettings settings = plan.miners();
        InetSocketAddress address = plan.server();
        List<Miner> miners = new ArrayList<>();
        arrivals = new Arrivals(count);
        for (int i = 0; i < count && !arrivals.hasFailed(); i++) {
            LoadLoop loop = targetLoops.get(i % targetLoops.size());
            Miner miner = new Miner(settings, i, loop);
            miners.add(miner);
            loop.eventLoop.execute(() -> miner.connect(loop.eventLoop, address, addresses.apply(miner.number)));
            Waits.untilNs(arrivals.startNs + (perSecond == 0 ? 0 : (long) ((i + 1) * 1e9 / perSecond)));
        }
        arrivals.await(plan.connectSeconds);
        return miners;
    }

    /** Mines shares for every connection before the measurement starts, and returns how many seconds that took. */
    public double premine() {
        long start = System.nanoTime();
        List<Future<?>> tasks = new ArrayList<>();
        loops.forEach(loop ->
                tasks.add(loop.eventLoop.submit(() -> loop.miners.forEach(miner -> miner.premine(plan.premine)))));
        tasks.forEach(MinerLoops::await);
        return (System.nanoTime() - start) / 1e9;
    }

    /**
     * Submits at the given pace for the given time, then premines shares for the next measurement. Premining comes
     * last, or the warm-up would use up the shares.
     *
     * @return the seconds that premining took
     */
    public double warmUp(Pace pace, double seconds) {
        if (seconds > 0) {
            measure(pace, seconds);
            requireConnections();
        }
        if (plan.premine == 0) {
            return 0;
        }
        drain();
        return premine();
    }

    /**
     * Checks that some miners are still connected.
     *
     * @throws IllegalStateException if none is left to submit
     */
    public void requireConnections() {
        if (sum(loop -> loop.miners.size()) == 0) {
            throw new IllegalStateException("the server has closed all " + (plan.connections - plan.slowReaders)
                    + " connections; the last: " + arrivals.lastCloseReason);
        }
    }

    /** Measures while all miners submit at the given pace for the given time. Earlier counts are discarded. */
    public Measurement measure(Pace pace, double seconds) {
        return measure(pace, () -> Waits.untilNs(System.nanoTime() + (long) (seconds * 1e9)));
    }

    /** Like {@link #measure(Pace, double)}, for as long as {@code action} runs. */
    public Measurement measure(Pace pace, Runnable action) {
        startPhase(pace);
        long startNs = System.nanoTime();
        long serverNs = server.cpuNs();
        long generatorNs = SYSTEM.getProcessCpuTime();
        action.run();
        Tally tally = startPhase(pace);
        int remaining = sum(loop -> loop.miners.size());
        double seconds = (System.nanoTime() - startNs) / 1e9;
        serverNs = server.isKnown() ? server.cpuNs() - serverNs : -1;
        return new Measurement(pace, seconds, tally, remaining, serverNs, SYSTEM.getProcessCpuTime() - generatorNs);
    }

    /**
     * Connects the given number of new miners at once, on a separate loop, while the existing ones continue at their
     * pace. Returns when the server has seen all new miners disconnect, so that this does not affect the next storm.
     */
    public Storm storm(Pace pace, int newcomers) {
        List<Miner> newMiners = new ArrayList<>();
        Measurement established =
                measure(pace, () -> newMiners.addAll(connectMiners(newcomers, 0, List.of(stormLoop))));
        stormLoop.eventLoop.execute(() -> newMiners.forEach(Miner::shutdownOutput));
        Waits.await(
                () -> MinerLoops.callOn(
                        stormLoop.eventLoop, () -> newMiners.stream().noneMatch(Miner::isConnected)),
                DRAIN_SECONDS);
        stormLoop.eventLoop.execute(() -> newMiners.forEach(Miner::close));
        return new Storm(arrivals.toStats(0), established);
    }

    /** Returns the new-block jobs that have reached nearly all connections so far, keyed by previous block hash. */
    Map<String, Broadcast> fanouts() {
        return broadcasts(loop -> loop.fanout);
    }

    /** Like {@link #fanouts}, for the first job on each block that has transactions. */
    Map<String, Broadcast> fanoutsWithTransactions() {
        return broadcasts(loop -> loop.fanoutWithTransactions);
    }

    private Map<String, Broadcast> broadcasts(Function<LoadLoop, FanoutLog> log) {
        int minConnections = (plan.connections - plan.slowReaders) * 9 / 10;
        return FanoutLog.merge(queryLoops(loop -> log.apply(loop).broadcasts()), Math.max(1, minConnections));
    }

    /** Stops submitting and waits for the outstanding responses. Returns how many never arrived. */
    public int drain() {
        return drain(new Tally());
    }

    /**
     * Like {@link #drain()}, and adds the responses that arrived meanwhile to a tally. Together with the preceding
     * measurement, this accounts for every submit.
     */
    public int drain(Tally lateResponses) {
        lateResponses.add(startPhase(Pace.NONE));
        Waits.await(() -> sum(loop -> loop.outstanding) == 0, DRAIN_SECONDS);
        int remaining = sum(loop -> loop.outstanding);
        lateResponses.add(startPhase(Pace.NONE));
        return remaining;
    }

    private Tally startPhase(Pace pace) {
        Tally sum = new Tally();
        queryLoops(loop -> loop.start(pace, loops.size())).forEach(sum::add);
        return sum;
    }

    /** Runs a query on each loop's own thread. */
    private <T> List<T> queryLoops(Function<LoadLoop, T> query) {
        return loops.stream()
                .map(loop -> MinerLoops.callOn(loop.eventLoop, () -> query.apply(loop)))
                .toList();
    }

    private int sum(Function<LoadLoop, Integer> query) {
        return queryLoops(query).stream().mapToInt(Integer::intValue).sum();
    }

    @Override
    public void close() {
        group.close();
    }

    /**
     * Waits until the server, which may have only just started, accepts connections.
     *
     * @throws IllegalStateException if it does not do so in time
     */
    static void awaitPort(InetSocketAddress server, int seconds) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        while (true) {
            try (Socket probe = new Socket()) {
                probe.connect(server, PROBE_TIMEOUT_MS);
                return;
            } catch (IOException e) {
                if (System.nanoTime() - deadline > 0 || !Threads.sleep(PROBE_PAUSE_MS)) {
                    throw new IllegalStateException(
                            server + " accepts no connections after " + seconds + " s: " + e.getMessage(), e);
                }
            }
        }
    }
}
