package io.otedama.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hash256;
import io.otedama.event.PoolEvent;
import io.otedama.pool.embed.Otedama;
import io.otedama.test.PoolExtension;
import io.otedama.test.TestPool;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(PoolExtension.class)
class ListenerTest {
    @Test
    void listenerReceivesBlockFoundEvent(TestPool pool) {
        List<PoolEvent> received = new CopyOnWriteArrayList<>();
        pool.use(Otedama.builder()).listener(received::add);

        Hash256 block = pool.mineBlock();

        assertThat(received)
                .anyMatch(event -> event instanceof PoolEvent.BlockFound found
                        && found.hash().equals(block));
    }
}
