package io.otedama.pool.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.SettingsProbe;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Settings that would keep a federation from working are reported before the pool starts. */
class FederationLimitsTest {
    private static List<String> pools(int count) {
        return IntStream.range(0, count).mapToObj("%064x"::formatted).toList();
    }

    @Test
    void rejectsValuesTooLargeToAnnounceToPeers() {
        assertThat(SettingsProbe.accepts("federation.members", pools(64))).isTrue();
        assertThat(SettingsProbe.accepts("federation.members", pools(65))).isFalse();
        assertThat(SettingsProbe.accepts("federation.name", "ä".repeat(127))).isTrue();
        assertThat(SettingsProbe.accepts("federation.name", "ä".repeat(128))).isFalse();
        assertThat(SettingsProbe.accepts("federation.publicHost", "a".repeat(64)))
                .isTrue();
        assertThat(SettingsProbe.accepts("federation.publicHost", "a".repeat(65)))
                .as("with the key of sv2")
                .isFalse();
    }

    @Test
    void rejectsKeyFileReadableByOthers(@TempDir Path data) throws Exception {
        Path file = DataDirectory.FEDERATION_KEY.in(data);
        assertThat(CommandRun.of("federation", "key", "--data", data.toString()).exitCode())
                .isZero();
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build())) {
            Path settings = Files.writeString(data.resolve("pool.yaml"), """
                nodes: %s
                address: bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080
                listen: 127.0.0.1:0
                http: off
                data: %s
                federation:
                  members: %s
                """.formatted(node.url(), data, pools(1)));
            for (String[] command : new String[][] {
                {"federation", "key", "--data", data.toString()},
                {"check", "--config", settings.toString()},
                {"run", "--config", settings.toString()}
            }) {
                CommandRun rejected = CommandRun.of(command);
                assertThat(rejected.exitCode()).as(command[0]).isEqualTo(ExitCode.CONFIGURATION);
                assertThat(rejected.err()).contains("chmod 600 " + file);
            }
        }
    }
}
