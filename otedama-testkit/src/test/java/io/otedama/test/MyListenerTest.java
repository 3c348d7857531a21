package io.otedama.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.event.PoolEvent;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(PoolExtension.class)
class MyListenerTest {
    @Test
    void hearsABlock(TestPool pool) {
        List<PoolEvent> heard = new CopyOnWriteArrayList<>();
        pool.builder().listener(heard::add);
        pool.mineBlock();
        assertThat(heard).anyMatch(PoolEvent.BlockFound.class::isInstance);
    }
}
