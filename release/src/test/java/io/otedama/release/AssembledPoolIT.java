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

/** Runs the manual's paying engine without the modules of the complete pool. */
@Tag(Tags.PROCESS)
class AssembledPoolIT {
    @Test
    void paysAfterARestart(@TempDir Path project) throws Exception {
        String source = Files.readString(
                Modules.CHECKOUT.resolve("examples/plain-java/src/main/java/io/otedama/examples/AssembledPool.java"));
        // Since Java 22, the path of a source file that is launched must end in its package.
        Path file =
                Files.createDirectories(project.resolve("io/otedama/examples")).resolve("AssembledPool.java");
        Files.writeString(
                file,
                source.replace("parseInt(args[2])", "parseInt(args[2].replace(\"127.0.0.1:\", \"\"))")
                        .replace("PaymentPolicy.defaults()", "PaymentPolicy.defaults().withSchedule(SECOND, SECOND)")
                        .replace("SECOND", "java.time.Duration.ofSeconds(1)"));
        String classPath = Stream.of(System.getProperty("java.class.path").split(":", -1))
                .filter(entry -> !entry.matches(".*/otedama-(pool|gateway|p2p|monero|signer|testkit|regtest)\\b.*"))
                .collect(Collectors.joining(":"));

        new FirstProgram(project, "-cp", classPath, file.toString()).assertPaysAfterRestartWithoutDashboard();

        assertThat(project.resolve("pool/snapshots")).isNotEmptyDirectory();
        assertThat(project.resolve("pool/sessions.dat")).isNotEmptyFile();
    }
}
