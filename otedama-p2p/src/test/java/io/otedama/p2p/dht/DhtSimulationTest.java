package io.otedama.p2p.dht;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.SeededRandom;
import io.otedama.p2p.dht.SimulatedDht.LookupStats;
import io.otedama.p2p.sim.Simulation;
import io.otedama.testkit.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Tags.SLOW)
class DhtSimulationTest {
    private static final int POOLS = Integer.getInteger("sim.pools", SeededRandom.rounds(300, 1_000));
    private static final int SEARCHES = SeededRandom.rounds(300, 1_000);
    private static final double MAX_HOPS = Math.log(POOLS) / Math.log(2);

    private static SimulatedDht pools(Simulation simulation) {
        SimulatedDht pools = new SimulatedDht(simulation);
        for (int i = 0; i < POOLS; i++) {
            pools.join();
            simulation.run(50);
        }
        simulation.run(60_000);
        return pools;
    }

    /** All scenarios share one simulation, because joining takes the most time. */
    @Test
    void lookupsSucceedDespiteMessageLossAndHostilePools() {
        Simulation.of(simulation -> {
            SimulatedDht pools = pools(simulation);
            assertSuccessRate("as it should be", pools.search(SEARCHES), 1);
            simulation.loss(0.2);
            assertSuccessRate("20 % of messages lost", pools.search(SEARCHES), 0.97);
            simulation.loss(0);
            HostilePools hostilePools = new HostilePools(simulation.random());
            pools.makeHostile(hostilePools, POOLS / 10);
            assertSuccessRate("10 % hostile", pools.search(SEARCHES), 0.97);
            pools.makeHostile(hostilePools, POOLS / 5);
            assertSuccessRate("30 % hostile", pools.search(SEARCHES), 0.9);
        });
    }

    private static void assertSuccessRate(String scenario, LookupStats tally, double minSuccessRate) {
        System.out.println(POOLS + " pools, " + scenario + ": " + tally);
        assertThat(tally.successRate()).as(tally.toString()).isGreaterThanOrEqualTo(minSuccessRate);
        assertThat(tally.maxHops()).as(tally.toString()).isLessThanOrEqualTo((int) MAX_HOPS);
    }
}
