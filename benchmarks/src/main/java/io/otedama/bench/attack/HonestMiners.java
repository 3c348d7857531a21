package io.otedama.bench.attack;

import io.otedama.bench.load.LoadPlan;
import io.otedama.bench.load.LoadRun;
import io.otedama.bench.load.Measurement;
import io.otedama.bench.load.Pace;
import io.otedama.bench.load.Tally;
import io.otedama.bench.run.LatencyHistogram;
import io.otedama.bench.run.ServerProcess;
import io.otedama.internal.Threads;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Well-behaved Stratum V1 and V2 miners that submit at a fixed rate. Each share has a scheduled time, whether or not
 * the pool keeps up. Used by one thread, which blocks during a measurement.
 */
final class HonestMiners implements AutoCloseable {
    /** The load run of one protocol, with its share of the total rate. */
    private record MinerGroup(LoadRun run, Pace pace) {}

    private final List<MinerGroup> groups = new ArrayList<>();
    private final ServerProcess pool;

    /**
     * Creates the miners.
     *
     * @param seconds how long they will mine, which determines how many shares are premined
     */
    HonestMiners(Victim victim, HonestPlan plan, double seconds) {
        pool = victim.process();
        int v2 = victim.sv2() == null ? 0 : plan.v2();
        double perMiner = (double) plan.sharesPerSecond() / (plan.v1() + v2);
        int premine = (int) Math.ceil(perMiner * seconds);
        String commonOptions = "--ramp=500 --depth=4 --connect-seconds=30 --premine=" + premine;
        addGroup(victim.stratum(), plan.v1(), 0, perMiner, commonOptions + " --user=honest-v1.{n}");
        if (victim.sv2() != null && v2 > 0) {
            addGroup(
                    victim.sv2(),
                    v2,
                    plan.v1(),
                    perMiner,
                    commonOptions + " --user=honest-v2.{n} --sv2 --channel=extended");
        }
    }

    private void addGroup(InetSocketAddress server, int miners, int first, double perMiner, String options) {
        String targetOptions =
                " --server=" + server.getHostString() + ":" + server.getPort() + " --connections=" + miners;
        LoadRun run =
                new LoadRun(LoadPlan.parse(options + targetOptions), miner -> AttackAddresses.honest(first + miner));
        groups.add(new MinerGroup(run, new Pace(perMiner * miners)));
    }

    /** Connects the miners, and returns when all have a job and premined shares. */
    void connect() {
        for (MinerGroup group : groups) {
            group.run().connect();
            group.run().premine();
        }
    }

    /** Mines for the given time. Returns when the last response has arrived or can no longer arrive. */
    HonestPhase mine(double seconds) {
        try (Hiccups hiccups = new Hiccups()) {
            long cpuBefore = pool.cpuNs();
            List<CompletableFuture<Measurement>> measuring = groups.stream()
                    .map(group -> CompletableFuture.supplyAsync(
                            () -> group.run().measure(group.pace(), seconds),
                            task -> Threads.of("honest", task).start()))
                    .toList();
            Tally tally = new Tally();
            double longest = 0;
            for (CompletableFuture<Measurement> future : measuring) {
                Measurement measured = future.join();
                tally.add(measured.tally());
                longest = Math.max(longest, measured.seconds());
            }
            Tally all = new Tally();
            all.add(tally);
            int unanswered =
                    groups.stream().mapToInt(group -> group.run().drain(all)).sum();
            double cores = pool.isKnown() ? (pool.cpuNs() - cpuBefore) / 1e9 / longest : Double.NaN;
            return new HonestPhase(longest, tally, all, unanswered, cores, hiccups.stopAndGetP99Millis());
        }
    }

    @Override
    public void close() {
        groups.forEach(group -> group.run().close());
    }

    /**
     * Measures the host's scheduling delay with a thread that repeatedly sleeps for a millisecond. Latency beyond that
     * delay is attributable to the pool. Opened and closed by one thread.
     */
    private static final class Hiccups implements AutoCloseable {
        private static final long SLEEP_NS = TimeUnit.MILLISECONDS.toNanos(1);

        private final LatencyHistogram delays = new LatencyHistogram();
        private final Thread thread = Threads.of("hiccups", this::run);
        private volatile boolean stopped;

        Hiccups() {
            thread.start();
        }

        private void run() {
            while (!stopped) {
                long due = System.nanoTime() + SLEEP_NS;
                LockSupport.parkNanos(SLEEP_NS);
                delays.add(System.nanoTime() - due, 1);
            }
        }

        /** Stops measuring and returns the p99 delay in milliseconds. */
        double stopAndGetP99Millis() {
            close();
            return delays.micros(99) / 1e3;
        }

        @Override
        public void close() {
            stopped = true;
            Threads.joinUninterruptibly(thread);
        }
    }
}
