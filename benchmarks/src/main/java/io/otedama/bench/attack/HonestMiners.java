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
    private record Party(LoadRun run, Pace pace) {}

    private final List<Party> parties = new ArrayList<>();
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
        String both = "--ramp=500 --depth=4 --connect-seconds=30 --premine=" + premine;
        join(victim.stratum(), plan.v1(), 0, perMiner, both + " --user=honest-v1.{n}");
        if (victim.sv2() != null && v2 > 0) {
            join(victim.sv2(), v2, plan.v1(), perMiner, both + " --user=honest-v2.{n} --sv2 --channel=extended");
        }
    }

    private void join(InetSocketAddress server, int miners, int first, double perMiner, String options) {
        String whom = " --server=" + server.getHostString() + ":" + server.getPort() + " --connections=" + miners;
        LoadRun run = new LoadRun(LoadPlan.parse(options + whom), miner -> AttackAddresses.honest(first + miner));
        parties.add(new Party(run, new Pace(perMiner * miners)));
    }

    /** Connects the miners, and returns when all have a job and premined shares. */
    void connect() {
        for (Party party : parties) {
            party.run().connect();
            party.run().premine();
        }
    }

    /** Mines for the given time. Returns when the last response has arrived or can no longer arrive. */
    HonestPhase mine(double seconds) {
        try (Hiccups hiccups = new Hiccups()) {
            long cpuBefore = pool.cpuNs();
            List<CompletableFuture<Measurement>> measuring = parties.stream()
                    .map(party -> CompletableFuture.supplyAsync(
                            () -> party.run().measure(party.pace(), seconds),
                            task -> Threads.of("honest", task).start()))
                    .toList();
            Tally tally = new Tally();
            double longest = 0;
            for (CompletableFuture<Measurement> one : measuring) {
                Measurement measured = one.join();
                tally.add(measured.tally());
                longest = Math.max(longest, measured.seconds());
            }
            Tally all = new Tally();
            all.add(tally);
            int unanswered =
                    parties.stream().mapToInt(party -> party.run().drain(all)).sum();
            double cores = pool.isKnown() ? (pool.cpuNs() - cpuBefore) / 1e9 / longest : Double.NaN;
            return new HonestPhase(longest, tally, all, unanswered, cores, hiccups.endAndTell());
        }
    }

    @Override
    public void close() {
        parties.forEach(party -> party.run().close());
    }

    /**
     * Measures the host's scheduling delay with a thread that repeatedly sleeps for a millisecond. Latency beyond that
     * delay is attributable to the pool. Opened and closed by one thread.
     */
    private static final class Hiccups implements AutoCloseable {
        private static final long SLEEP_NS = TimeUnit.MILLISECONDS.toNanos(1);

        private final LatencyHistogram lateness = new LatencyHistogram();
        private final Thread thread = Threads.of("hiccups", this::run);
        private volatile boolean ended;

        Hiccups() {
            thread.start();
        }

        private void run() {
            while (!ended) {
                long due = System.nanoTime() + SLEEP_NS;
                LockSupport.parkNanos(SLEEP_NS);
                lateness.add(System.nanoTime() - due, 1);
            }
        }

        /** Stops measuring and returns the p99 delay in milliseconds. */
        double endAndTell() {
            close();
            return lateness.micros(99) / 1e3;
        }

        @Override
        public void close() {
            ended = true;
            Threads.awaitEnd(thread);
        }
    }
}
