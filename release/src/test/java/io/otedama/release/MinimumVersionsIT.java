package io.otedama.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.error.ConfigurationException;
import io.otedama.internal.MinimumVersion;
import io.otedama.pool.embed.Otedama;
import io.otedama.pool.embed.OtedamaBuilder;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs and links Otedama with the oldest libraries that it accepts, which the build has copied, and with older ones. */
@Tag(Tags.PROCESS)
class MinimumVersionsIT {
    private static final List<String> CURRENT =
            List.of(System.getProperty("java.class.path").split(":", -1));

    /** The classes that may use something newer, each with the name of that. */
    private static final Map<String, String> NEWER_ALLOWED = Map.of(
            "io/otedama/internal/Log$Slf4j2", "org/slf4j", // not loaded with SLF4J 1.7
            "io/otedama/node/rpc/CallCircuit", " clock ", // has a fallback
            "io/otedama/pool/console/LogFields", "KeyValuePair"); // only in the runnable jar

    @TempDir
    Path directory;

    @Test
    void manualListsExactlyTheMinimums() throws IOException {
        String page = Files.readString(Modules.CHECKOUT.resolve("docs/reference/library-versions.md"));

        assertThat(Pattern.compile("(?m)^\\| `(\\S+)` \\| (\\S+) \\|")
                        .matcher(page)
                        .results()
                        .map(row -> row.group(1) + ":" + row.group(2)))
                .containsExactlyInAnyOrderElementsOf(Stream.of(MinimumVersion.values())
                        .map(library -> library.artifact() + ":" + library.version())
                        .toList());
    }

    @Test
    void testedJarsAreTheMinimums() throws IOException {
        List<String> tested = new ArrayList<>(classPathWith("minimum").stream()
                .map(MinimumVersionsIT::fileName)
                .toList());
        tested.add("ratis-server-" + Modules.ROOT.first("properties/ratis.version") + ".jar");

        assertThat(MinimumVersion.values())
                .allSatisfy(library -> assertThat(tested)
                        .contains(library.artifact().replaceFirst(".*:", "") + "-" + library.version() + ".jar"));
    }

    @Test
    void everyClassLinksWithTheMinimums() throws IOException {
        List<String> checked = new ArrayList<>();
        List<String> broken = new ArrayList<>();
        try (Linkage current = new Linkage(CURRENT);
                Linkage oldest = new Linkage(classPathWith("minimum"))) {
            for (String entry : CURRENT) {
                // Kotlin's minimum is for secp256k1.
                if (entry.matches(
                        ".*/((otedama|secp256k1)-[^/]*(?<!-tests)\\.jar|otedama-[^/]*/target/(\\w+/)?classes)")) {
                    checked.addAll(Linkage.classesIn(Path.of(entry)));
                }
            }
            for (String name : checked) {
                current.lostOn(oldest, name).stream()
                        .filter(link -> !NEWER_ALLOWED.containsKey(name) || !link.contains(NEWER_ALLOWED.get(name)))
                        .forEach(link -> broken.add(name + " " + link));
            }
            assertThat(NEWER_ALLOWED.keySet())
                    .allMatch(name -> !current.lostOn(oldest, name).isEmpty());
        }
        assertThat(checked).contains("io/otedama/Pool", "io/otedama/kafka/TopicReader", "io/otedama/s3/S3Target");
        assertThat(broken)
                .as("true only with newer libraries than those of MinimumVersion")
                .isEmpty();
    }

    @Test
    void poolMinesAndPaysWithTheMinimumsWhileTheHostThrows() throws Exception {
        Files.writeString(directory.resolve("pool.yaml"), "payout: 'prop:fee=0'\n");
        List<String> jars = classPathWith("minimum");
        jars.removeIf(jar -> fileName(jar).matches("logback-.*|netty-transport-native-epoll.*"));

        assertThat(run(FaultyHost.class, jars, "pool.yaml"))
                .containsPattern("paid [1-9]\\d+, pool RUNNING")
                .containsPattern("io.otedama.block.NodeSubmitter\\S*: Could not submit block \\p{XDigit}{64}")
                .containsPattern("io.otedama.block.BlockSender\\S*: Node responded .* outcome=\"ACCEPTED\"")
                .containsOnlyOnce("Otedama: logging failed");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void buildNamesEveryOutdatedLibraryOfTheFeaturesInUse(boolean shaded) throws Exception {
        List<String> jars = classPathWith("outdated");

        String output = run(Build.class, shaded ? anonymous(jars) : jars);

        assertThat(output.lines().filter(line -> line.startsWith("plain ")))
                .satisfiesExactly(
                        line -> assertThat(line).contains("disruptor:3.4.0", shaded ? "an older version" : "3.3.11"),
                        line -> assertThat(line).contains("jackson-databind:2.15.2", "version 2.14.3"),
                        line -> assertThat(line).contains("httpcore5:5.5", "version 5.3.6", "httpclient5 5."));
        assertThat(output.lines().filter(line -> line.startsWith("dashboard ")))
                .hasSize(4)
                .anySatisfy(
                        line -> assertThat(line).contains("micrometer-registry-prometheus:1.13.0", "version 1.12.0"));
        assertThat(directory.resolve("data")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void supportedVersionsAreAcceptedWithoutTheirFileNames(boolean oldest) throws IOException {
        try (URLClassLoader loader = Linkage.loaderOf(anonymous(oldest ? classPathWith("minimum") : CURRENT))) {
            assertThat(MinimumVersion.values())
                    .allSatisfy(library -> assertThat(library.problem(loader)).isEmpty());
        }
    }

    /** Prints the problems of a pool without the dashboard and with it. */
    public static final class Build {
        private Build() {}

        public static void main(String[] args) throws IOException {
            try (ServerSocket node = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
                OtedamaBuilder builder = Otedama.builder()
                        .node("http://u:p@127.0.0.1:" + node.getLocalPort())
                        .listen("127.0.0.1:0")
                        .data(Path.of("data"));
                print("plain", builder.noDashboard());
                print("dashboard", builder.dashboard(0));
            }
        }

        private static void print(String label, OtedamaBuilder builder) {
            try {
                builder.build().close();
            } catch (ConfigurationException e) {
                e.problems().forEach(problem -> System.out.println(label + " " + problem));
            }
        }
    }

    /** Replaces libraries with their versions in a folder. */
    private static List<String> classPathWith(String folder) throws IOException {
        try (Stream<Path> files = Files.list(Path.of("target", folder).toAbsolutePath())) {
            List<String> jars = new ArrayList<>(files.map(Path::toString).toList());
            Set<String> replaced =
                    jars.stream().map(MinimumVersionsIT::artifactId).collect(Collectors.toSet());
            CURRENT.stream().filter(jar -> !replaced.contains(artifactId(jar))).forEach(jars::add);
            return jars;
        }
    }

    /** Hides the names of the jars, as shading does. Manifests, which it also removes, are never consulted. */
    private List<String> anonymous(List<String> jars) throws IOException {
        List<String> renamed = new ArrayList<>();
        for (String jar : jars) {
            Path copy = directory.resolve("app-0." + renamed.size() + ".jar");
            renamed.add(jar.endsWith(".jar") ? Files.copy(Path.of(jar), copy).toString() : jar);
        }
        return renamed;
    }

    private static String fileName(String jar) {
        return Path.of(jar).getFileName().toString();
    }

    private static String artifactId(String jar) {
        return fileName(jar).replaceFirst("-\\d.*", "");
    }

    private String run(Class<?> main, List<String> jars, String... arguments) throws Exception {
        List<String> command = Command.java("-cp", String.join(":", jars), main.getName());
        command.addAll(List.of(arguments));
        return Command.run(directory, command);
    }
}
