package io.otedama.bench.load;

import io.otedama.bench.load.FanoutLog.Wave;
import io.otedama.bench.miner.MinerLoops;
import io.otedama.bench.run.ServerProcess;
import io.otedama.bench.run.Waits;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * One run against one server, from the first connection to the last. Used by one thread, which waits while the event loops
 * work.
 *
 * <pre>
 *   connect -> (warmUp or premine) -> measure (any number of times) -> storm (any number of times) -> close
 * </pre>
 */
public final class LoadRun implements AutoCloseable {
    private static final long DRAIN_SECONDS = 10;
    private static final int SEED_BITS = 16;

    private final LoadPlan plan;
    private final ServerProcess server;
    private final IntFunction<@Nullable SocketAddress> addresses;
    private final MinerLoops group;
    private final List<LoadLoop> loops = new ArrayList<>();
    private final LoadLoop stormLoop;
    private final List<LoadMiner> miners = new ArrayList<>();
    private volatile Arrivals arrivals = new Arrivals(0);
    private volatile String trouble = "";
    private final long seed = System.nanoTime();

    public LoadRun(LoadPlan plan) {
        this(plan, new SourceAddresses(plan.sourceAddresses())::of);
    }

    /**
     * @param addresses where each miner comes from, instead of what the plan says; null: the system chooses
     */
    public LoadRun(LoadPlan plan, IntFunction<@Nullable SocketAddress> addresses) {
        this.plan = plan;
        this.server = new ServerProcess(plan.pids());
        this.addresses = addresses;
        this.group = new MinerLoops("load", plan.threads() + 1);
        for (int i = 0; i < plan.threads(); i++) {
            loops.add(newLoop(i));
        }
        stormLoop = newLoop(plan.threads());
    }

    private LoadLoop newLoop(int index) {
        return new LoadLoop(plan, group.next(), seed + index, miner -> arrivals.add(miner), this::onGone);
    }

    private void onGone(LoadMiner miner, String why) {
        trouble = why;
        if (!miner.isSettled()) {
            arrivals.giveUp();
        }
    }

    /** How one crowd of miners came to work. */
    public record Crowd(int connections, double seconds, Histogram connectLatency, long residentBytes) {}

    /**
     * Connects everybody, once the server's port is open.
     *
     * @throws IllegalStateException when not all have work in time, or the port is not the server's
     */
    public Crowd connect() {
        ServerPort.await(plan.server(), plan.connectSeconds());
        server.requirePort(plan.server());
        long resident = server.isKnown() ? server.residentBytes() : 0;
        Crowd crowd = gather(plan.connections(), plan.rampPerSecond(), miners, this::loopOf);
        for (LoadMiner miner : miners) {
            LoadLoop loop = loopOf(miner.index);
            loop.run(miner.index < plan.slowReaders() ? miner::stopReading : () -> loop.enlist(miner));
        }
        long grown = server.isKnown() ? server.residentBytes() - resident : 0;
        return new Crowd(crowd.connections(), crowd.seconds(), crowd.connectLatency(), grown);
    }

    private LoadLoop loopOf(int index) {
        return loops.get(index % loops.size());
    }

    /** Begins that many connections, at a rate or all at once; returns when all of them have work. */
    private Crowd gather(int count, int perSecond, List<LoadMiner> into, IntFunction<LoadLoop> placing) {
        Arrivals wanted = new Arrivals(count);
        arrivals = wanted;
        long start = System.nanoTime();
        for (int i = 0; i < count && !wanted.isGivenUp(); i++) {
            int index = into.size();
            LoadLoop loop = placing.apply(index);
            ShareSource source = loop.newSource(seed + ((long) index << SEED_BITS) & Long.MAX_VALUE);
            LoadMiner miner = new LoadMiner(index, loop, source, plan.depth());
            into.add(miner);
            loop.eventLoop().execute(() -> loop.connect(miner, addresses.apply(index)));
            Waits.untilNs(perSecond == 0 ? start : start + (long) ((i + 1) * 1e9 / perSecond));
        }
        if (!wanted.await(plan.connectSeconds())) {
            throw new IllegalStateException("only " + wanted.count() + " of " + count + " connections had work "
                    + (wanted.isGivenUp() ? "when one ended: " + trouble : "after " + plan.connectSeconds() + " s"));
        }
        return new Crowd(count, (wanted.lastNs() - start) / 1e9, wanted.latency(), 0);
    }

    /** Finds shares for every connection before the clock runs; returns the seconds it took. */
    public double premine() {
        long start = System.nanoTime();
        if (plan.premine() > 0) {
            List<Future<?>> all = new ArrayList<>();
            for (LoadLoop loop : loops) {
                all.add(loop.eventLoop().submit(() -> loop.premine(plan.premine())));
            }
            all.forEach(LoadLoop::await);
        }
        return (System.nanoTime() - start) / 1e9;
    }

    /**
     * Lets everybody submit at that pace for so long, then finds the shares for what is measured next: not before, or the
     * warm-up would use them.
     *
     * @return seconds that finding them took
     */
    public double warmUp(Pace pace, double seconds) {
        if (seconds > 0) {
            measure(pace, seconds);
            requireConnections();
        }
        if (plan.premine() == 0) {
            return 0;
        }
        drain();
        return premine();
    }

    /**
     * @throws IllegalStateException when nobody is left that could submit
     */
    public void requireConnections() {
        if (connections() == 0) {
            throw new IllegalStateException("the server has ended all " + (plan.connections() - plan.slowReaders())
                    + " connections; the last: " + trouble);
        }
    }

    private int connections() {
        return loops.stream().mapToInt(loop -> loop.ask(LoadLoop::connections)).sum();
    }

    /** Lets everybody submit at that pace for so long; what was counted before is forgotten. */
    public Measurement measure(Pace pace, double seconds) {
        PhaseClock start = start(pace);
        Waits.untilNs(start.startNs() + (long) (seconds * 1e9));
        return stop(pace, start);
    }

    private PhaseClock start(Pace pace) {
        begin(pace);
        return new PhaseClock(server);
    }

    private Measurement stop(Pace pace, PhaseClock clock) {
        Tally tally = begin(pace);
        return clock.stop(pace, tally, connections());
    }

    /**
     * What a storm did.
     *
     * @param crowd the newcomers
     * @param established those who were there, while it lasted
     */
    public record Storm(Crowd crowd, Measurement established) {}

    /** That many newcomers all at once, on a loop of their own, while those who are there go on at their pace; the newcomers leave afterwards. */
    public Storm storm(Pace pace, int newcomers) {
        PhaseClock start = start(pace);
        List<LoadMiner> crowd = new ArrayList<>();
        Crowd arrived = gather(newcomers, 0, crowd, index -> stormLoop);
        Measurement meanwhile = stop(pace, start);
        seeOff(crowd);
        return new Storm(arrived, meanwhile);
    }

    /** Returns when the server has seen all of them leave, so that the next storm is not charged for it. */
    private void seeOff(List<LoadMiner> crowd) {
        stormLoop.eventLoop().execute(() -> crowd.forEach(LoadMiner::leave));
        var unused = Waits.await(
                () -> stormLoop.ask(loop -> crowd.stream().noneMatch(LoadMiner::isConnected)), DRAIN_SECONDS);
        stormLoop.eventLoop().execute(() -> crowd.forEach(LoadMiner::close));
    }

    /** Jobs for new blocks that reached nearly all connections so far, by the block before. */
    Map<String, Wave> fanouts() {
        List<Map<String, Wave>> heard = new ArrayList<>();
        loops.forEach(loop -> heard.add(loop.ask(l -> l.fanout().waves())));
        int atLeast = (plan.connections() - plan.slowReaders()) * 9 / 10;
        return FanoutLog.merge(heard, Math.max(1, atLeast));
    }

    /** Stops submitting and waits for the answers; returns how many never came. */
    public int drain() {
        return drainCounted().unanswered();
    }

    /**
     * The end of a phase, to the last answer.
     *
     * @param tally what has been counted since the phase was measured
     * @param unanswered submits whose answers never came
     */
    public record Rest(Tally tally, int unanswered) {}

    /** As {@link #drain}, and tells what came meanwhile: with the measurement before, every submit is accounted for. */
    public Rest drainCounted() {
        Tally since = begin(Pace.NONE);
        var unused = Waits.await(() -> outstanding() == 0, DRAIN_SECONDS);
        int left = outstanding();
        since.add(begin(Pace.NONE));
        return new Rest(since, left);
    }

    private int outstanding() {
        return loops.stream().mapToInt(loop -> loop.ask(LoadLoop::outstanding)).sum();
    }

    private Tally begin(Pace pace) {
        Tally sum = new Tally();
        loops.forEach(loop -> sum.add(loop.ask(l -> l.begin(pace, loops.size()))));
        return sum;
    }

    @Override
    public void close() {
        loops.forEach(loop -> loop.run(loop::end));
        group.close();
    }
}
