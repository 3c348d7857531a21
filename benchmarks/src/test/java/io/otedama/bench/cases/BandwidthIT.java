package io.otedama.bench.cases;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.testkit.Tags;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

@Tag(Tags.BENCHMARK)
class BandwidthIT {
    @Test
    void everyConnectionTypeCarriesSharesAndJobs() throws Exception {
        Map<String, Object> numbers = CommandLine.populateCommand(
                        new BandwidthCase(), "--transactions=50", "--seconds=3", "--seconds-per-share=1")
                .run()
                .numbers();
        for (BandwidthCase.Kind kind : BandwidthCase.Kind.values()) {
            String name = kind.name().toLowerCase(java.util.Locale.ROOT);
            assertThat((Long) numbers.get(name + ".shares")).as(name).isPositive();
            assertThat((Long) numbers.get(name + ".bytesPerJob")).as(name).isPositive();
        }
        // 22 + 24 + 16 bytes: an encrypted header and an encrypted SubmitSharesStandard.
        assertThat((Long) numbers.get("v2_standard.bytesPerShareUp")).isEqualTo(62);
        // Nine more bytes: the extranonce and its length.
        assertThat((Long) numbers.get("v2_extended.bytesPerShareUp")).isEqualTo(71);
    }
}
