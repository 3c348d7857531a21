package io.otedama.p2p.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.p2p.link.Contact;
import io.otedama.p2p.wire.LinkMessage.Ping;
import io.otedama.p2p.wire.LinkMessage.Pong;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SimulationTest {
    private static SimulatedPool echo(Simulation world) {
        SimulatedPool pool = world.pool();
        pool.start((from, message) -> pool.send(from, new Pong(1)));
        return pool;
    }

    @Test
    void messagesTakeTimeAndEndAtStopsMovesAndPartitions() {
        Simulation.of(world -> {
            world.latency(20, 20);
            SimulatedPool far = echo(world);
            SimulatedPool near = world.pool();
            List<Long> answers = new ArrayList<>();
            near.start((from, message) -> answers.add(world.nowMs()));
            near.send(far.contact(), new Ping(1));
            world.run(1_000);
            assertThat(answers).containsExactly(40L);
            Contact old = far.contact();
            far.move();
            near.send(old, new Ping(1));
            world.partition(pool -> pool == far ? 1 : 0);
            near.send(far.contact(), new Ping(1));
            world.run(1_000);
            world.partition(pool -> 0);
            far.stop();
            near.send(far.contact(), new Ping(1));
            world.run(1_000);
            assertThat(answers).hasSize(1);
            assertThat(world.messages()).isEqualTo(5);
        });
    }

    @Test
    void aFailureNamesItsSeed() {
        assertThatThrownBy(
                        () -> Simulation.of(world -> assertThat(world.nowMs()).isOne()))
                .hasMessageContaining("-Dsim.seed=");
    }
}
