package io.otedama.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.pipeline.PipelineConfig.WaitMode;
import io.otedama.spi.InMemoryJournal;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/**
 * Waking a stage for shares may be deferred to the end of an event loop iteration; waking it for other ring buffer
 * entries may not.
 */
class HeldWakeUpTest {
    @Test
    void queriesAreProcessedWhileEventLoopDefersWakeUp() throws Exception {
        PipelineConfig config = PipelineConfig.forCores(2).withWaitMode(WaitMode.BLOCKING);
        try (PipelineRig rig = new PipelineRig(config, PipelineRig.SHA256D, new InMemoryJournal()).started()) {
            PatientWaitStrategy strategy = Objects.requireNonNull(rig.pipeline.blockingStrategy);
            strategy.hold();
            for (int i = 0; i < 200; i++) { // The stage is asleep before most of these queries.
                assertThat(rig.pipeline.query(accounting -> true).get(60, TimeUnit.SECONDS))
                        .isTrue();
            }
            strategy.release();
        }
    }
}
