package io.otedama.stratum;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The shipped HAProxy configurations keep the connection of a Stratum V2 proxy that waits for its first miner. */
class LoadBalancerFilesTest {
    @ParameterizedTest
    @ValueSource(strings = {"haproxy.cfg", "kubernetes-members.yaml"})
    void idleStratumConnectionsStayOpen(String file) throws IOException {
        assertThat(Files.readString(Path.of("../examples/packaging", file)))
                .containsPattern("timeout client \\d+d")
                .containsPattern("timeout server \\d+d")
                .contains("option tcpka");
    }
}
