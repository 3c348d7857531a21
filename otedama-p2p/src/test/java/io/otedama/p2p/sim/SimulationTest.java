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
    private static SimulatedPool echo(Simulation simulation) {
        SimulatedPool pool = simulation.pool();
        pool.start((from, message) -> pool.send(from, new Pong(1)));
        return pool;
    }

    @Test
    void messagesAreDelayedAndLostOnStopMoveOrPartition() {
        Simulation.of(simulation -> {
            simulation.latency(20, 20);
            SimulatedPool far = echo(simulation);
            SimulatedPool near = simulation.pool();
            List<Long> responses = new ArrayList<>();
            near.start((from, message) -> responses.add(simulation.nowMs()));
            near.send(far.contact(), new Ping(1));
            simulation.run(1_000);
            assertThat(responses).containsExactly(40L);
            Contact old = far.contact();
            far.move();
            near.send(old, new Ping(1));
            simulation.partition(pool -> pool == far ? 1 : 0);
            near.send(far.contact(), new Ping(1));
            simulation.run(1_000);
            simulation.partition(pool -> 0);
            far.stop();
            near.send(far.contact(), new Ping(1));
            simulation.run(1_000);
            assertThat(responses).hasSize(1);
            assertThat(simulation.messages()).isEqualTo(5);
        });
    }

    @Test
    void failureMessageIncludesSeed() {
        assertThatThrownBy(() -> Simulation.of(
                        simulation -> assertThat(simulation.nowMs()).isOne()))
                .hasMessageContaining("-Dsim.seed=");
    }
}
