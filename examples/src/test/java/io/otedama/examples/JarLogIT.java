package io.otedama.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.pool.testkit.PoolProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The log of the runnable jar. */
class JarLogIT {
    private static final String STARTING = "pool is STARTING";

    @Test
    void linesBeginWithTheirTimeAndGoToStandardError() throws Exception {
        try (PoolProcess run = demo()) {
            run.awaitErr(STARTING);
            assertThat(run.err()).containsPattern("(?m)^\\d{4}-\\S+ INFO  Pool - " + STARTING + "$");
        }
    }

    @Test
    void anOperatorsOwnFileGoesBeforeIt(@TempDir Path directory) throws Exception {
        Path own = Files.writeString(directory.resolve("own.xml"), """
                <configuration>
                  <appender name="OWN" class="ch.qos.logback.core.ConsoleAppender">
                    <target>System.err</target>
                    <encoder><pattern>own: %msg%n</pattern></encoder>
                  </appender>
                  <root level="INFO"><appender-ref ref="OWN" /></root>
                </configuration>
                """);
        try (PoolProcess run = demo("-Dlogback.configurationFile=" + own)) {
            run.awaitErr(STARTING);
            assertThat(run.err()).contains("own: " + STARTING).doesNotContain("Pool - ");
        }
    }

    private static PoolProcess demo(String... javaOptions) {
        List<String> command = new ArrayList<>(List.of(PoolProcess.JAVA, "-XX:TieredStopAtLevel=1"));
        command.addAll(List.of(javaOptions));
        command.addAll(List.of("-jar", Path.of("target", "otedama-pool.jar").toString()));
        command.addAll(List.of("demo", "--miners", "0", "--http", "off", "--listen", "127.0.0.1:0"));
        return PoolProcess.startProgram(command);
    }
}
