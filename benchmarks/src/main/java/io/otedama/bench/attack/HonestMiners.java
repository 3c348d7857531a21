package io.otedama.bench.attack;

import io.otedama.bench.load.LoadPlan;
import io.otedama.bench.load.LoadRun;
import io.otedama.bench.load.Measurement;
import io.otedama.bench.load.Pace;
import io.otedama.bench.load.Tally;
import io.otedama.internal.Threads;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Miners that keep to the rules, with V1 and V2, at a fixed rate: each share is due at a moment of its own, whether or not
 * the pool keeps up. Used by one thread, which waits meanwhile.
 */
final class HonestMiners implements AutoCloseable {
    /** One run for each protocol, with its part of the rate. */
    private record Party(LoadRun run, Pace pace) {}

    private final List<Party> parties = new ArrayList<>();

    /**
     * @param seconds that they will mine: shares are found beforehand
     */
    HonestMiners(Victim victim, HonestPlan plan, double seconds) {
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

    /** Returns when all have work and shares to send. */
    void connect() {
        for (Party party : parties) {
            party.run().connect();
            party.run().premine();
        }
    }

    /** Mines for so long; returns when the last answer has come, or will not come. */
    HonestPhase mine(double seconds) {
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
        int unanswered = 0;
        for (Party party : parties) {
            LoadRun.Rest end = party.run().drainCounted();
            all.add(end.tally());
            unanswered += end.unanswered();
        }
        return new HonestPhase(longest, tally, all, unanswered);
    }

    @Override
    public void close() {
        parties.forEach(party -> party.run().close());
    }
}
