package io.otedama.pool.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.error.NodeException;
import io.otedama.pool.run.PoolAssembly.WorkFetchErrors;
import org.junit.jupiter.api.Test;

class WorkFetchErrorsTest {
    private final WorkFetchErrors errors = new WorkFetchErrors();

    private boolean isSpentAfter(int times, Throwable error) {
        for (int i = 0; i < times; i++) {
            errors.onError("node", error, false);
        }
        return errors.memoryExhausted().isDone();
    }

    @Test
    void workThatNeverFitsIntoTheMemoryEndsTheProcess() {
        assertThat(isSpentAfter(100, new NodeException("away"))).isFalse();
        assertThat(isSpentAfter(3, new OutOfMemoryError())).as("a full moment").isFalse();
        assertThat(isSpentAfter(10, new OutOfMemoryError())).isTrue();
    }
}
