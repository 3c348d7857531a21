package io.otedama.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.spi.InMemoryJournal;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RecordListenerTest {
    @Test
    void everyListenerLearnsOfADurableRecord() throws Exception {
        List<Long> first = new CopyOnWriteArrayList<>();
        List<Long> second = new CopyOnWriteArrayList<>();
        try (PipelineRig rig =
                new PipelineRig(PipelineRig.config(), PipelineRig.SHA256D, new InMemoryJournal()).started()) {
            rig.pipeline.addRecordListener(first::add);
            rig.pipeline.addRecordListener(second::add);

            rig.issue(1);

            long job =
                    rig.pipeline.query(accounting -> accounting.lastSequence()).get(60, TimeUnit.SECONDS);
            assertThat(first).endsWith(job).isEqualTo(second);
        }
    }
}
