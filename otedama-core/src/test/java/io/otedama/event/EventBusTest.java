package io.otedama.event;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.PoolState;
import io.otedama.chain.Hash256;
import io.otedama.security.detect.AlarmKind;
import io.otedama.spi.BlockRecord;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class EventBusTest {
    @Test
    void aWaveOfLoginsDisplacesNoBlockAndIsReportedOnce() throws Exception {
        List<String> errors = new CopyOnWriteArrayList<>();
        CompletableFuture<Void> unblocked = new CompletableFuture<>();
        CompletableFuture<PoolEvent.BlockFound> heard = new CompletableFuture<>();
        PoolEvent.BlockFound block = new PoolEvent.BlockFound(2, 9, Hash256.ZERO, "alice", 50);
        try (EventBus bus = new EventBus((where, error, fatal) -> errors.add(where))) {
            bus.add(PoolListener.of(PoolEvent.StateChanged.class, state -> unblocked.join()));
            bus.add(PoolListener.of(PoolEvent.BlockFound.class, heard::complete));
            bus.publish(new PoolEvent.StateChanged(0, "RUNNING"));
            for (int i = 0; i < EventBus.MAX_WAITING_OF_MINERS + EventBus.MAX_WAITING; i++) {
                bus.publish(new PoolEvent.MinerLoggedIn(1, "alice", "alice", "", ""));
            }
            bus.publish(block);
            unblocked.complete(null);

            assertThat(heard.get(1, TimeUnit.MINUTES)).isEqualTo(block);
            assertThat(errors).singleElement().asString().contains("logins");
        }
    }

    @Test
    void stringsOfEventsHaveEnumAccessors() {
        assertThat(new PoolEvent.StateChanged(0, "DRAINING").poolState()).isEqualTo(PoolState.DRAINING);
        assertThat(new PoolEvent.Alarm(0, "BLOCK_WITHHOLDING", "", "").alarmKind())
                .isEqualTo(AlarmKind.BLOCK_WITHHOLDING);
        assertThat(new PoolEvent.MergedBlock(0, "dogecoin", 1, Hash256.ZERO, "FOUND", 1).blockStatus())
                .isEqualTo(BlockRecord.Status.FOUND);
    }
}
