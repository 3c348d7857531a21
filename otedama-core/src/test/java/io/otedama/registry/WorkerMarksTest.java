package io.otedama.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.spi.WorkerMark;
import io.otedama.spi.WorkerMarkRecord;
import org.junit.jupiter.api.Test;

class WorkerMarksTest {
    @Test
    void theOldestMarksOfEachKindMakeRoomAndTheRestSurviveASnapshot() {
        WorkerMarks marks = new WorkerMarks();
        for (int i = 0; i <= WorkerMarks.MAX_MARKS; i++) {
            marks.apply(WorkerMarkRecord.of(1, new WorkerMark("gone" + i, false, true, 2, 3, 4))
                    .mark());
        }
        for (int i = 0; i <= WorkerMarks.MAX_HEALTHY; i++) {
            marks.apply(new WorkerMark("fine" + i, false, false, 0, 0, 4));
        }
        StateWriter out = new StateWriter();
        marks.write(out);
        WorkerMarks restored = new WorkerMarks();
        restored.read(new StateReader(out.toBytes()));

        assertThat(restored.all())
                .isEqualTo(marks.all())
                .hasSize(WorkerMarks.MAX_MARKS + WorkerMarks.MAX_HEALTHY)
                .startsWith(new WorkerMark("gone1", false, true, 2, 3, 4));
    }
}
