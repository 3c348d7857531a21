package io.otedama.bench.cases;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.testkit.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

@Tag(Tags.BENCHMARK)
class LoginsCaseIT {
    @Test
    void everyLoginAndShareIsAccepted() throws Exception {
        LoginsCase run = CommandLine.populateCommand(
                new LoginsCase(), "--logins=20", "--quiet-millis=100", "--waves=1", "--warm-up=0");

        assertThat(run.run().numbers())
                .containsEntry("admitted", 20)
                .containsEntry("rejectedShares", 0)
                .containsKey("p99Ratio");
    }
}
