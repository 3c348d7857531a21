package io.otedama.storage.chronicle;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Difficulty;
import io.otedama.spi.WorkerState;
import io.otedama.storage.chronicle.ChronicleSessionStore.WorkerEntry;
import org.junit.jupiter.api.Test;

class WorkerEntryTest {
    private static WorkerState state(long count) {
        return new WorkerState(Difficulty.of(count), 1_000 + count, count, 2 * count);
    }

    @Test
    void newWorkerHasNoState() {
        assertThat(new WorkerEntry().newest()).isNull();
    }

    @Test
    void returnsMostRecentlySavedState() {
        byte[] value = new WorkerEntry().with(state(1));
        for (int i = 2; i < 10; i++) {
            value = new WorkerEntry(value).with(state(i));
            assertThat(new WorkerEntry(value).newest()).isEqualTo(state(i));
        }
    }

    @Test
    void saveTornAtAnyByteLeavesOldOrNewState() {
        byte[] old = new WorkerEntry(new WorkerEntry().with(state(1))).with(state(2));
        byte[] fresh = new WorkerEntry(old.clone()).with(state(3));
        for (int cut = 0; cut <= WorkerEntry.BYTES; cut++) {
            byte[] torn = old.clone();
            System.arraycopy(fresh, 0, torn, 0, cut);
            assertThat(new WorkerEntry(torn.clone()).newest()).isIn(state(2), state(3));
            assertThat(new WorkerEntry(new WorkerEntry(torn).with(state(4))).newest())
                    .isEqualTo(state(4));
        }
    }
}
