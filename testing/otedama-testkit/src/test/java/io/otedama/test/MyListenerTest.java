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
    void receivesBlockFoundEvent(TestPool pool) {
        List<PoolEvent> events = new CopyOnWriteArrayList<>();
        pool.builder().listener(events::add);
        pool.mineBlock();
        assertThat(events).anyMatch(PoolEvent.BlockFound.class::isInstance);
    }
}
