package io.otedama.pool.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.pool.input.EnvironmentText;
import io.otedama.pool.testkit.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class ListenAddressesTest {
    private static final String FEDERATION = "\ndata: x\nfederation: { members: " + "a1".repeat(32) + ", listen: ";

    @TempDir
    Path directory;

    private PoolSettings read(String yaml) throws IOException {
        Path file = Files.writeString(
                directory.resolve("pool.yaml"),
                "nodes: http://u:p@127.0.0.1:1\naddress: bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080\n" + yaml);
        return CommandLine.populateCommand(new PoolOptions(), "--config=" + file)
                .load(new EnvironmentText(name -> null));
    }

    private List<String> problems(String yaml) {
        return catchThrowableOfType(ConfigurationException.class, () -> read(yaml)).problems().stream()
                .map(ConfigProblem::toString)
                .toList();
    }

    private int httpPort(String yaml) throws IOException {
        return Objects.requireNonNull(read(yaml).http()).listen().getPort();
    }

    @Test
    void defaultHttpPortYieldsToStratumAndFederationPorts() throws IOException {
        assertThat(httpPort("")).isEqualTo(8080);
        assertThat(httpPort("listen: 0.0.0.0:8080")).isZero();
        assertThat(httpPort("ports: { listen: 127.0.0.1:8080 }")).isZero();
        assertThat(httpPort("sv2: '[::]:8080'")).isZero();
        assertThat(httpPort(FEDERATION + "127.0.0.1:8080 }")).isZero();
        assertThat(CommandRun.of("demo", "--listen", "127.0.0.1:8080", "--http", "127.0.0.1:8080")
                        .err())
                .contains("--http: 127.0.0.1:8080 is taken by --listen");
    }

    @Test
    void rejectsPortConfiguredTwice() throws IOException {
        assertThat(problems("listen: 0.0.0.0:3334\nports: { listen: 127.0.0.1:3334 }"))
                .containsExactly(
                        "ports[0].listen: 127.0.0.1:3334 is taken by listen. Give one of the two another port");
        assertThat(problems("sv2: 0.0.0.0:3333")).singleElement().asString().contains("sv2: ", "taken by listen");
        assertThat(problems("http: 127.0.0.1:3333")).singleElement().asString().contains("http: ");
        assertThat(problems("http: 127.0.0.1:3340" + FEDERATION + "0.0.0.0:3340 }"))
                .singleElement()
                .asString()
                .contains("http: ", "taken by federation.listen");
        read("listen: 0.0.0.0:3333\nsv2: 0.0.0.0:3333");
        read("listen: 127.0.0.1:0\nsv2: 0.0.0.0:0\nhttp: 127.0.0.1:0");
        read("listen: 127.0.0.1:3333\nhttp: '[::1]:3333'\nsv2: 127.0.0.2:3333");
    }
}
