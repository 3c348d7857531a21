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
    void hearsABlock(TestPool pool) {
        List<PoolEvent> heard = new CopyOnWriteArrayList<>();
        pool.use(Otedama.builder()).listener(heard::add);

        Hash256 block = pool.mineBlock();

        assertThat(heard)
                .anyMatch(event -> event instanceof PoolEvent.BlockFound found
                        && found.hash().equals(block));
    }
}
