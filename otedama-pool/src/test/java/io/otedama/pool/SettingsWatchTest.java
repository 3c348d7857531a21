package io.otedama.pool;

import static io.otedama.testkit.Issues.raised;
import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Network;
import io.otedama.health.HealthCode;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pool.embed.Otedama;
import io.otedama.pool.settings.PluginSettings;
import io.otedama.pool.settings.PoolOptions;
import io.otedama.spi.ComponentHealth;
import io.otedama.testkit.FreePort;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Health follows the settings file of a running pool, and the result of its reloads. */
class SettingsWatchTest {
    private static final String ADDRESS = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";
    private static final String INVALID = "SETTINGS_INVALID";

    private final RegtestServer node =
            RegtestServer.start(RegtestChain.builder().build());

    @TempDir
    private Path directory;

    private Path file;
    private String original;
    private SettingsWatch watch;
    private Optional<String> failure = Optional.empty();

    @BeforeEach
    void load() throws IOException {
        original = """
                nodes: %s
                address: %s
                listen: 127.0.0.1:%d
                http: off
                data: '%s'
                backup: {to: '%s'}
                """.formatted(
                        node.url(),
                        ADDRESS,
                        FreePort.find(),
                        directory.resolve("data"),
                        Files.createDirectory(directory.resolve("target")));
        file = Files.writeString(directory.resolve("pool.yaml"), original);
        watch(PoolOptions.ofFile(file));
    }

    private void watch(PoolOptions options) {
        watch = new SettingsWatch(new LoadedSettings(options), options, () -> failure);
    }

    @AfterEach
    void stopTheNode() {
        node.close();
    }

    private String codeAfter(int polls) {
        for (int i = 0; i < polls; i++) {
            watch.poll();
        }
        ComponentHealth health = watch.health();
        return health == null ? "" : health.code();
    }

    private String codeWith(String settings) throws IOException {
        Files.writeString(file, settings);
        return codeAfter(2);
    }

    @Test
    @Tag(Tags.SLOW)
    void reportsEditsThatWouldNotStartUntilTheyAreCorrected() throws IOException {
        Otedama pool = Otedama.builder(file).environment(Map.of()).start();
        try (pool) {
            for (String invalid : new String[] {
                "",
                original + "payuot: solo",
                original + "{",
                original.replace(ADDRESS, "ltc1qw508d6qejxtdg4y5r3zarvary0c5xw7kgmn4n9"),
                original.replace("@", "-mistyped@"),
                original.replaceFirst("backup:.*", "")
            }) {
                assertThat(codeWith(invalid)).as(invalid).isEqualTo(INVALID);
                var reported = raised(HealthCode.SETTINGS_INVALID, watch::health);
                assertThat(String.valueOf(watch.health())).doesNotContain("-mistyped");
                assertThat(codeWith(original + "coinbaseTag: a valid edit")).isEmpty();
                reported.assertEnded();
            }
            assertThat(codeWith(original.replace("target'", "unmounted'"))).isEmpty();
            Files.delete(file);
            assertThat(codeAfter(2)).isEqualTo(INVALID);
        }
    }

    @Test
    void portsOfAPoolWithoutADataDirectoryAreItsOwn() throws IOException {
        String inMemory = original.replaceAll("(data|backup):.*", "");
        watch(PoolOptions.ofFile(Files.writeString(file, inMemory)));
        Otedama pool = Otedama.builder(file).environment(Map.of()).start();
        try (pool) {
            assertThat(codeWith(inMemory + "# edited")).as("%s", watch.health()).isEmpty();
        }
    }

    @Test
    void pollingContinuesOnlyUntilTheFileIsValidAndUnchanged() throws IOException {
        assertThat(watch.poll()).isTrue();
        assertThat(watch.poll()).isFalse();

        Files.writeString(file, original + "{");
        assertThat(codeAfter(5)).isEqualTo(INVALID);
        assertThat(watch.poll()).isTrue();

        Files.writeString(file, original);
        assertThat(codeAfter(SettingsWatch.LATE_REPORT_POLLS)).isEmpty();
        assertThat(watch.poll()).isFalse();
    }

    @Test
    void fileThatAnEditorIsReplacingIsNotReported() throws IOException {
        Files.move(file, directory.resolve("pool.yaml~"));
        assertThat(codeAfter(1)).isEmpty();
        assertThat(codeWith(original + "# edited")).isEmpty();
    }

    @Test
    void reportsNamedFilesThatWouldNotStartAlthoughTheSettingsAreUnchanged() throws IOException {
        Path secret = Files.writeString(directory.resolve("secret"), node.url());
        Path firmware = Files.writeString(directory.resolve("firmware.txt"), "# none");
        Files.writeString(file, original + "firmware: '" + firmware + "'");
        watch(PoolOptions.ofHost(
                file,
                Map.of(),
                Map.of("OTEDAMA_NODES_FILE", secret.toString()),
                new PluginSettings.HostObjects(null, List.of(), List.of())));
        node.forbid(Set.of("getblocktemplate")); // An outage is not the fault of a file that was renewed meanwhile.

        for (Path named : List.of(secret, firmware)) {
            String content = Files.readString(named);
            Files.delete(named);
            assertThat(codeAfter(2)).isEqualTo(INVALID);
            assertThat(String.valueOf(watch.health())).contains(named.toString());
            Files.writeString(named, "[ damaged");
            assertThat(codeAfter(2)).isEqualTo(INVALID);
            Files.writeString(named, content);
            assertThat(codeAfter(2)).as("%s", watch.health()).isEmpty();
        }
    }

    @Test
    void anOutageIsNotTheFaultOfAnEditAndOnlyPostponesItsCheck() throws IOException {
        original += "payout: pplns\nwallet: " + node.url() + "\n";
        watch(PoolOptions.ofFile(Files.writeString(file, original)));
        node.close();
        assertThat(codeWith(original + "# edited")).isEmpty();
        assertThat(codeWith(original + "coinbaseTag: a valid edit")).isEmpty();
        assertThat(codeWith(original + "payuot: solo")).isEqualTo(INVALID);
        assertThat(codeWith(original.replace("@", "-mistyped@"))).isEmpty();

        RegtestServer restarted = RegtestServer.start(node.chain(), node.user(), node.password(), node.port());
        try (restarted) {
            assertThat(codeAfter(SettingsWatch.RECHECK_POLLS)).isEqualTo(INVALID);
        }
    }

    @Test
    void aNewNodeThatFailsIsCheckedAgain() throws IOException {
        try (RegtestServer other = RegtestServer.start(node.chain())) {
            other.forbid(Set.of("getblocktemplate"));
            assertThat(codeWith(original.replace(node.url(), other.url()))).isEqualTo(INVALID);

            other.forbid(Set.of());
            assertThat(codeAfter(SettingsWatch.RECHECK_POLLS - 2)).isEqualTo(INVALID);
            assertThat(codeAfter(1)).isEmpty();
        }
    }

    @Test
    void correctingTheFileEndsOnlyAFailureThatTheFileHasCaused() throws IOException {
        failure = Optional.of("1 unknown key");
        assertThat(codeWith(original + "payuot: solo")).isEqualTo(INVALID);
        assertThat(codeWith(original)).isEmpty();
        assertThat(codeAfter(SettingsWatch.LATE_REPORT_POLLS)).isEmpty();

        failure = Optional.of("2 the program is damaged");
        assertThat(codeAfter(1)).isEqualTo("RELOAD_FAILED");
        assertThat(codeWith(original + "payuot: solo")).isEqualTo(INVALID);
        assertThat(codeWith(original)).isEqualTo("RELOAD_FAILED");

        var failed = raised(HealthCode.RELOAD_FAILED, watch::health);
        failure = Optional.empty();
        watch.poll();
        failed.assertEnded();
    }

    @Test
    @Tag(Tags.SLOW)
    void editRegistersNoChainInTheRunningPool() throws IOException {
        Path chains = Files.writeString(directory.resolve("chains.txt"), """
                name: edited-coin
                ticker: EDC
                genesis: %s
                algorithm: sha256d
                pubkeyAddress: 50
                scriptAddress: 5
                maturity: 100
                blockSeconds: 150
                subsidy: 50
                halving: 840000
                """.formatted("ed".repeat(32)));

        assertThat(codeWith(original + "chains: '" + chains + "'"))
                .as("%s", watch.health())
                .isEmpty();
        assertThat(Network.named("edited-coin")).isEmpty();
    }
}
