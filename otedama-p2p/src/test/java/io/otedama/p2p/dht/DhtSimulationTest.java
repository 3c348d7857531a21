package io.otedama.p2p.dht;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.SeededRandom;
import io.otedama.p2p.dht.Neighbours.Tally;
import io.otedama.p2p.sim.Simulation;
import org.junit.jupiter.api.Test;

class DhtSimulationTest {
    private static final int POOLS = Integer.getInteger("sim.pools", SeededRandom.rounds(300, 1_000));
    private static final int SEARCHES = SeededRandom.rounds(300, 1_000);
    private static final double MOST_HOPS = Math.log(POOLS) / Math.log(2);

    private static Neighbours pools(Simulation world) {
        Neighbours pools = new Neighbours(world);
        for (int i = 0; i < POOLS; i++) {
            pools.join();
            world.run(50);
        }
        world.run(60_000);
        return pools;
    }

    /** All scenarios share one simulation, because joining takes the most time. */
    @Test
    void everyPoolIsFoundByItsKey() {
        Simulation.of(world -> {
            Neighbours pools = pools(world);
            expect("as it should be", pools.search(SEARCHES), 1);
            world.loss(0.2);
            expect("20 % of messages lost", pools.search(SEARCHES), 0.97);
            world.loss(0);
            Liar liar = new Liar(world.random());
            pools.turn(liar, POOLS / 10);
            expect("10 % hostile", pools.search(SEARCHES), 0.97);
            pools.turn(liar, POOLS / 5);
            expect("30 % hostile", pools.search(SEARCHES), 0.9);
        });
    }

    private static void expect(String world, Tally tally, double share) {
        System.out.println(POOLS + " pools, " + world + ": " + tally);
        assertThat(tally.share()).as(tally.toString()).isGreaterThanOrEqualTo(share);
        assertThat(tally.mostHops()).as(tally.toString()).isLessThanOrEqualTo((int) MOST_HOPS);
    }
}
