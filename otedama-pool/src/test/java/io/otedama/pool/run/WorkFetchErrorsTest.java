package io.otedama.pool.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.error.NodeException;
import io.otedama.pool.run.PoolAssembly.WorkFetchErrors;
import org.junit.jupiter.api.Test;

class WorkFetchErrorsTest {
    private final WorkFetchErrors errors = new WorkFetchErrors();

    private boolean isExhaustedAfter(int times, Throwable error) {
        for (int i = 0; i < times; i++) {
            errors.onError("node", error, false);
        }
        return errors.memoryExhausted().isDone();
    }

    @Test
    void repeatedOutOfMemoryWhileFetchingWorkStopsProcess() {
        assertThat(isExhaustedAfter(100, new NodeException("away"))).isFalse();
        assertThat(isExhaustedAfter(3, new OutOfMemoryError()))
                .as("a full moment")
                .isFalse();
        assertThat(isExhaustedAfter(10, new OutOfMemoryError())).isTrue();
    }
}
