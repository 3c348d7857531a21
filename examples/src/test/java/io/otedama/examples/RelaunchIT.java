package io.otedama.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pool.testkit.PoolProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The runnable jar started without any JVM option. */
@EnabledOnOs(OS.LINUX)
class RelaunchIT {
    @Test
    void theSameProcessRunsThePoolWithItsOwnOptions(@TempDir Path directory) throws Exception {
        boolean hasGlibc = Files.readString(Path.of("/proc/self/maps")).matches("(?s).*/libc(\\.so\\.6|-2\\.).*");
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build())) {
            Path settings = Files.writeString(
                    directory.resolve("my pool.yaml"), """
                    nodes: '%s'
                    address: bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080
                    listen: 127.0.0.1:0
                    http: off
                    data: '%s'
                    """.formatted(node.url(), directory.resolve("data")));
            try (PoolProcess run = PoolProcess.startProgram(List.of(
                    "env",
                    "JAVA_TOOL_OPTIONS=",
                    "JDK_JAVA_OPTIONS=",
                    "_JAVA_OPTIONS=",
                    PoolProcess.JAVA,
                    "-jar",
                    "target/otedama-pool.jar",
                    "run",
                    "--config",
                    settings.toString()))) {
                assertThat(run.awaitPort()).as(run.err()).isPositive();

                String command = Files.readString(Path.of("/proc/" + run.pid() + "/cmdline"));
                assertThat(command.contains("-XX:InitialHeapSize=")).as(command).isEqualTo(hasGlibc);
                assertThat(command).endsWith("\0" + settings + "\0");
                assertThat(ProcessHandle.of(run.pid()).orElseThrow().children()).isEmpty();

                run.terminate();
                assertThat(run.awaitExit()).as(run.err()).isZero();
            }
        }
    }
}
