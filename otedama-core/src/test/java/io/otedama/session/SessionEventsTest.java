package io.otedama.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.event.PoolEvent;
import io.otedama.spi.PoolClock;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SessionEventsTest {
    @Test
    void rejectedLoginEventOmitsPasswordEmbeddedInUserName() {
        List<PoolEvent> events = new ArrayList<>();
        new SessionEvents(PoolClock.system(), events::add).rejected("bob.rig.password=hunter2", "192.0.2.1", "banned");
        assertThat(events).singleElement().asString().contains("bob.rig").doesNotContain("hunter2");
    }
}
