package io.otedama.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.testkit.Tags;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a pool in an application that logs through Log4j 2, and exports its metrics through OpenTelemetry's Micrometer bridge. */
@Tag(Tags.PROCESS)
class ObservedHostIT {
    @Test
    void messagesHaveTheirFactsEveryCounterIsExportedAndNoThreadIsLeft(@TempDir Path directory) throws Exception {
        Files.writeString(directory.resolve("log4j2.properties"), """
                appender.out.type = Console
                appender.out.name = out
                appender.out.layout.type = PatternLayout
                appender.out.layout.pattern = %C{1}: %msg%n
                rootLogger = INFO, out
                """);
        String classPath = Stream.concat(
                        Stream.of(".", Path.of("target/observed").toAbsolutePath() + "/*"),
                        Stream.of(System.getProperty("java.class.path").split(":", -1))
                                .filter(jar -> !jar.contains("logback")))
                .collect(Collectors.joining(":"));
        String source = Path.of("src/test/resources/ObservedHost.java.txt")
                .toAbsolutePath()
                .toString();

        assertThat(Command.run(directory, Command.java("-cp", classPath, "--source", "17", source)))
                .containsPattern("BlockSender\\S*: Node responded .* outcome=\"ACCEPTED\"")
                .containsPattern("payment 1 sends .* txid=\"\\p{XDigit}{64}\"")
                .containsPattern("(?m)^exported: .*otedama.journal.failures")
                .contains("refused worker 'nobody'", "not exported: []", "threads left: []");
    }
}
