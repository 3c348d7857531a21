package io.otedama.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pool.testkit.FirstAccountScheme;
import io.otedama.pool.testkit.PluginJar;
import io.otedama.pool.testkit.PoolProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;

/**
 * Runs the contents of the container image and the Debian package as plain processes, isolated with bubblewrap. The
 * profile {@code package-test} builds both and runs this check.
 */
class PackagesCheck {
    private static final Path TARGET = Path.of("target").toAbsolutePath();
    private static final String DATA = "/var/lib/otedama";

    private static final int BITS = 0x1d00ffff;

    @TempDir
    Path directory;

    private Path root;
    private JsonNode image;

    @BeforeEach
    void unpackTheImage() throws Exception {
        Path parts = Files.createDirectory(directory.resolve("parts"));
        root = Files.createDirectory(directory.resolve("root"));
        run("tar", "-xf", TARGET.resolve("otedama-pool-image.tar").toString(), "-C", parts.toString());
        JsonNode manifest = new ObjectMapper()
                .readTree(parts.resolve("manifest.json").toFile())
                .get(0);
        for (JsonNode layer : manifest.get("Layers")) {
            run("tar", "-xf", parts.resolve(layer.asText()).toString(), "-C", root.toString());
        }
        image = new ObjectMapper()
                .readTree(parts.resolve(manifest.get("Config").asText()).toFile())
                .get("config");
    }

    private static void run(String... command) throws Exception {
        assertThat(new ProcessBuilder(command).inheritIO().start().waitFor())
                .as(String.join(" ", command))
                .isZero();
    }

    @Test
    void theImageServesMinersWithAPlugInAndDrains() throws Exception {
        assertThat(Files.getPosixFilePermissions(inRoot(DATA)))
                .as("a new volume gets the rights of this directory")
                .contains(PosixFilePermission.OTHERS_WRITE);
        PluginJar.write(inRoot(DATA + "/plugins/scheme.jar"));
        List<String> command = strings(image.get("Entrypoint"));
        assertThat(command)
                .as("the class path ends with plug-ins: their jars replace nothing of the pool")
                .anyMatch(word -> word.endsWith(":" + DATA + "/plugins/*"));
        command.addAll(strings(image.get("Cmd")));
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build());
                PoolProcess pool = start(command, settings(node))) {
            assertThat(pool.awaitPort()).isPositive();
            String http = pool.awaitLine(line -> line.startsWith("http: listening on "));
            try (PoolProcess check = start(healthCheck(http.replaceFirst(".*:", "")), Map.of())) {
                assertThat(check.awaitExit()).as(check.err()).isZero();
            }
            stop(pool);
        }
    }

    @Test
    void theDebianPackageHasAStartScript() throws Exception {
        run("dpkg-deb", "-x", TARGET.resolve("otedama-pool.deb").toString(), root.toString());
        List<String> command = List.of("otedama-pool", "run", "--config", "/etc/otedama/pool.yaml");
        try (PoolProcess pool = start(command, Map.of())) {
            assertThat(pool.awaitExit()).as(pool.err()).isEqualTo(2);
            assertThat(pool.err()).contains("address");
        }
        PluginJar.write(inRoot("/opt/otedama/plugins/scheme.jar"));
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build());
                PoolProcess pool = start(command, settings(node))) {
            assertThat(pool.awaitPort()).isPositive();
            stop(pool);
        }
    }

    @Test
    void serviceContinuesWithNewPoolAfterReload() throws Exception {
        run("dpkg-deb", "-x", TARGET.resolve("otedama-pool.deb").toString(), root.toString());
        String unit = Files.readString(inRoot("/usr/lib/systemd/system/otedama.service"));
        String command = unit.replaceFirst("(?s).*\nExecStart=(.*?)\n.*", "$1");
        try (RegtestServer node =
                RegtestServer.start(RegtestChain.builder().bits(BITS).build())) {
            Map<String, String> settings = new HashMap<>(settings(node));
            settings.put("OTEDAMA_PAYOUT", "pplns");
            try (PoolProcess pool = start(List.of(command.split(" ")), settings)) {
                pool.awaitPort();
                ProcessHandle service = ProcessHandle.of(pool.pid())
                        .orElseThrow()
                        .descendants()
                        .filter(process -> process.info()
                                .arguments()
                                .filter(strings -> strings[0].equals("/opt/otedama/serve"))
                                .isPresent())
                        .findFirst()
                        .orElseThrow();
                run("kill", "-HUP", String.valueOf(service.pid()));
                await().atMost(Duration.ofMinutes(5))
                        .until(() -> pool.out().stream()
                                        .filter(line -> line.startsWith("stratum: listening"))
                                        .count()
                                == 2);
                service.destroy(); // Only the main process is signalled, as systemd does.
                assertThat(pool.awaitExit()).as(pool.err()).isZero();
            }
        }
    }

    private static Map<String, String> settings(RegtestServer node) {
        return Map.of(
                "OTEDAMA_NODES", node.url(),
                "OTEDAMA_ADDRESS", "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080",
                "OTEDAMA_PAYOUT", FirstAccountScheme.NAME,
                "OTEDAMA_LISTEN", "127.0.0.1:0",
                "OTEDAMA_HTTP", "127.0.0.1:0");
    }

    /** Stops the pool as a container engine does: the signal goes to the first process inside. */
    private static void stop(PoolProcess pool) throws Exception {
        ProcessHandle.of(pool.pid()).orElseThrow().descendants().forEach(ProcessHandle::destroy);
        assertThat(pool.awaitExit()).as(pool.err()).isZero();
    }

    /** Returns the health check of the compose file, adapted to another port. */
    private static List<String> healthCheck(String port) throws Exception {
        Map<String, Map<String, Map<String, Map<String, List<String>>>>> compose =
                new Yaml().load(Files.readString(Path.of("packaging", "compose.yaml")));
        List<String> test =
                compose.get("services").get("pool").get("healthcheck").get("test");
        return test.stream()
                .skip(1)
                .map(word -> word.replace("$$", "$").replace("8080", port))
                .toList();
    }

    /**
     * Starts a process with the image's user and environment that may write only to its data directory and
     * {@code /tmp}.
     */
    private PoolProcess start(List<String> command, Map<String, String> settings) {
        String[] user = image.get("User").asText().split(":");
        List<String> all = new ArrayList<>(List.of("bwrap", "--unshare-user", "--unshare-pid", "--as-pid-1"));
        all.addAll(List.of("--die-with-parent", "--uid", user[0], "--gid", user[1], "--clearenv"));
        all.addAll(List.of("--ro-bind", root.toString(), "/", "--dev", "/dev", "--proc", "/proc", "--tmpfs", "/tmp"));
        all.addAll(List.of("--bind", inRoot(DATA).toString(), DATA, "--chdir", DATA));
        for (String variable : strings(image.get("Env"))) {
            all.add("--setenv");
            all.addAll(Arrays.asList(variable.split("=", 2)));
        }
        settings.forEach((name, value) -> all.addAll(List.of("--setenv", name, value)));
        all.addAll(command);
        return PoolProcess.startProgram(all);
    }

    private Path inRoot(String path) {
        return root.resolve(path.substring(1));
    }

    private static List<String> strings(JsonNode list) {
        List<String> strings = new ArrayList<>();
        list.forEach(word -> strings.add(word.asText()));
        return strings;
    }
}
