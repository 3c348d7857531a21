package io.otedama.bench.cases;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.testkit.Tags;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

@Tag(Tags.BENCHMARK)
class SessionsCaseIT {
    @Test
    void everySessionIsOpenWhenMemoryIsMeasured() throws Exception {
        Map<String, Object> numbers = CommandLine.populateCommand(new SessionsCase(), "--sessions=1200", "--shares=2")
                .run()
                .numbers();
        assertThat(numbers).containsEntry("connections", 1_200);
        assertThat((long) numbers.get("heapBytesPerSession")).isLessThan(50_000L);
    }
}
