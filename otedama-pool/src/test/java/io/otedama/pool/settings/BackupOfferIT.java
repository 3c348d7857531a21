package io.otedama.pool.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import io.otedama.Pool;
import io.otedama.error.ConfigurationException;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.p2p.Federation;
import io.otedama.pool.input.EnvironmentText;
import io.otedama.pool.input.Problems;
import io.otedama.pool.input.Section;
import io.otedama.pool.input.YamlFile;
import io.otedama.pool.run.PoolAssembly;
import io.otedama.spi.BackupPool;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows a backup offer from the settings of one pool to what a peer pool shows its miners, over a real link. */
class BackupOfferIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    @TempDir
    Path directory;

    private PoolSettings settings(String name, String node, String federation) throws IOException {
        Path file = Files.writeString(
                directory.resolve(name + ".yaml"), """
                    nodes: %s
                    address: bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080
                    listen: 127.0.0.1:0
                    ports: [ { listen: "127.0.0.1:0" } ]
                    http: "off"
                    data: %s
                    payout: "solo:fee=150"
                    federation:
                    """.formatted(node, directory.resolve(name)) + federation.indent(2));
        Problems problems = new Problems(key -> key);
        Section root = new Section("", YamlFile.read(file), problems, new EnvironmentText(key -> null));
        return new SettingsReader(root, problems).read();
    }

    private String key(String name) throws IOException {
        return Federation.keyOf(DataDirectory.FEDERATION_KEY.in(directory.resolve(name)));
    }

    @Test
    @Tag(Tags.SLOW)
    void poolIsOfferedAsBackupToMinersOfPeersUntilItStops() throws IOException {
        try (RegtestChain chain = RegtestChain.builder().build();
                RegtestServer node = RegtestServer.start(chain)) {
            PoolAssembly offered = PoolAssembly.of(settings(
                    "a", node.url(), "listen: 127.0.0.1:0\npublicHost: 127.0.0.1\nmembers: [\"" + key("b") + "\"]"));
            Pool first = offered.pool();
            try {
                first.start();
                Federation federation =
                        Objects.requireNonNull(offered.federation()).federation();
                String at = "@127.0.0.1:" + federation.address().orElseThrow().getPort();
                try (var second = PoolAssembly.of(settings("b", node.url(), "members: [\"" + key("a") + at + "\"]"))
                        .pool()) {
                    second.start();
                    await().atMost(TIMEOUT)
                            .until(() -> second.backupPools().stream().anyMatch(BackupPool::ready));
                    BackupPool shown = second.backupPools().get(0);
                    assertThat(shown.addresses())
                            .containsExactlyElementsOf(offered.server().localAddresses().stream()
                                    .map(open -> "stratum+tcp://127.0.0.1:" + open.getPort())
                                    .toList());
                    assertThat(shown.payout()).isEqualTo("solo");
                    assertThat(shown.feeBasisPoints()).isEqualTo(150);
                    assertThat(first.backupPools())
                            .as("the other has no publicHost")
                            .isEmpty();
                    first.close();
                    await().atMost(TIMEOUT)
                            .until(() -> second.backupPools().stream().noneMatch(BackupPool::ready));
                    assertThat(second.backupPools()).hasSize(1);
                }
            } finally {
                first.close();
            }
        }
    }

    @Test
    void relayAndWatchAreEnabledByDefault() throws IOException {
        String members = "members: [\"" + "a1".repeat(32) + "\"]\n";
        assertThat(settings("a", "http://u:p@127.0.0.1:1", members).federation())
                .extracting(FederationSettings::relay, FederationSettings::watch)
                .containsExactly(true, true);
        assertThat(settings("b", "http://u:p@127.0.0.1:1", members + "relay: off\nwatch: false")
                        .federation())
                .extracting(FederationSettings::relay, FederationSettings::watch)
                .containsExactly(false, false);
    }

    @Test
    void publicHostMustBeBareHostName() {
        ConfigurationException rejected = catchThrowableOfType(
                ConfigurationException.class,
                () -> settings(
                        "a",
                        "http://u:p@127.0.0.1:1",
                        "publicHost: \"pool.example:3333\"\nmembers: [\"" + "a1".repeat(32) + "\"]"));
        assertThat(rejected.problems()).singleElement().satisfies(problem -> {
            assertThat(problem.key()).isEqualTo("federation.publicHost");
            assertThat(problem.remedy()).contains("the name alone");
        });
        assertThat(List.of(
                        "pool.example",
                        "2001:db8::1",
                        "a-pool-behind-a-balancer-0123456789abcdef.elb.ap-southeast-1.example"))
                .allSatisfy(host -> assertThat(settings(
                                        "a",
                                        "http://u:p@127.0.0.1:1",
                                        "publicHost: \"" + host + "\"\nmembers: [\"" + "a1".repeat(32) + "\"]")
                                .federation())
                        .extracting(FederationSettings::publicHost)
                        .isEqualTo(host));
    }
}
