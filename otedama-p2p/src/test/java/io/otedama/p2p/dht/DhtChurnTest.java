package io.otedama.p2p.dht;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.SeededRandom;
import io.otedama.p2p.dht.SimulatedDht.LookupStats;
import io.otedama.p2p.sim.SimulatedPool;
import io.otedama.p2p.sim.Simulation;
import io.otedama.testkit.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Simulates hours in which pools join and leave; a whole day with the {@code long-runs} profile. */
class DhtChurnTest {
    private static final int POOLS = 40;
    private static final int HOURS = SeededRandom.rounds(4, 24);
    private static final long HOUR_MS = 3_600_000;

    /**
     * Every two minutes one pool leaves permanently and a new one joins, so all are replaced a few times by the end.
     */
    @Test
    @Tag(Tags.SLOW)
    void churnKeepsLookupsWorkingAndTablesBounded() {
        Simulation.of(simulation -> {
            SimulatedDht pools = new SimulatedDht(simulation);
            for (int i = 0; i < POOLS; i++) {
                pools.join();
                simulation.run(100);
            }
            SimulatedPool constant = pools.running().get(0);
            int maxKept = 0;
            for (int hour = 0; hour < HOURS; hour++) {
                for (int i = 0; i < 30; i++) {
                    SimulatedPool leaving = pools.randomPool();
                    if (leaving != constant) {
                        pools.stop(leaving);
                        pools.join();
                    }
                    simulation.run(HOUR_MS / 30);
                }
                if (hour == HOURS / 2 - 1) {
                    maxKept = pools.of(constant).size();
                }
            }
            LookupStats tally = pools.search(200);
            System.out.println(HOURS + " hours of churn: " + tally + ", kept " + maxKept + " at half time, "
                    + pools.of(constant).size() + " at the end, " + simulation.messages() + " messages");
            assertThat(tally.successRate()).as(tally.toString()).isGreaterThanOrEqualTo(0.97);
            assertThat(pools.of(constant).size()).isLessThan(2 * maxKept);
        });
    }
}
