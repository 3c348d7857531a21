package io.otedama.bench.cases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class CaseCommandTest {
    @Test
    void childPoolInheritsJvmFlags() {
        List<String> flags = CommandLine.populateCommand(new RestartCase(), "--heap=1g")
                .flags(List.of("-XX:+UseParallelGC", "-Xmx4g", "-agentlib:jdwp=server=y"));
        assertThat(flags).containsExactly("-XX:+UseParallelGC", "-Xmx4g", "-Xmx1g");
    }

    @Test
    void rejectsSecondsOutsideAllowedRange() {
        StringWriter err = new StringWriter();
        int exit = new CommandLine(new AllocationCase())
                .setErr(new PrintWriter(err, true))
                .execute("--seconds", "384");
        assertThat(exit).isEqualTo(2);
        assertThat(err.toString()).contains("--seconds: 384 is outside the range 1 to 383");
    }
}
