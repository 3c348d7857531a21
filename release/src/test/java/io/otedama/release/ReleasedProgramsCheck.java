package io.otedama.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.test.TestMiner;
import io.otedama.testkit.FreePort;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The samples of earlier releases, from the Git history, work on today's jars. {@code PromisedApiTest} covers the linkage
 * of the rest of the API.
 */
@Tag(Tags.MANUAL)
class ReleasedProgramsCheck {
    private static final String PROGRAM = "io.otedama.examples.EmbeddedPool";
    private static final String CLASS_PATH = System.getProperty("java.class.path");

    @TempDir
    Path directory;

    /** Returns the released commits, oldest first. */
    static List<String> releases() throws IOException {
        return Pattern.compile("`([0-9a-f]{7,40})`")
                .matcher(Files.readString(Modules.CHECKOUT.resolve("docs/project/compatibility.md")))
                .results()
                .map(commit -> commit.group(1))
                .distinct()
                .toList();
    }

    @ParameterizedTest
    @MethodSource("releases")
    void releasedSampleMinesBlockWithoutRecompilation(String release) throws Exception {
        Path classes = compileAgainst(release);
        Path log = directory.resolve("pool.log");
        int port = FreePort.find();
        RegtestChain chain = RegtestChain.builder().bits(0x2000ffff).build();
        try (chain;
                RegtestServer node = RegtestServer.start(chain)) {
            Process pool = new ProcessBuilder(Command.java(
                            "-cp",
                            classes + ":" + CLASS_PATH,
                            PROGRAM,
                            node.url(),
                            "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080",
                            String.valueOf(port)))
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            try {
                awaitLine(pool, log, "miners connect to");
                try (TestMiner miner = new TestMiner(chain, new InetSocketAddress("127.0.0.1", port), "alice", "x")) {
                    awaitLine(pool, log, "hash=" + miner.mineBlock());
                }
            } finally {
                pool.destroyForcibly().waitFor();
            }
        }
    }

    /** Their programs are unchanged, and only Otedama's version is replaced in their POMs. */
    @Test
    void samplesOfTheLatestReleasePassTheirTests() throws Exception {
        List<String> releases = releases();
        Path checkout = extract(releases.get(releases.size() - 1), "examples");
        String version = Pom.read(checkout.resolve("examples/pom.xml")).version();
        List<Path> samples = Folders.list(checkout.resolve("examples")).stream()
                .filter(folder -> Files.exists(folder.resolve("pom.xml")))
                .toList();
        for (Path sample : samples) {
            replace(sample.resolve("pom.xml"), ">" + version + "<", ">" + Modules.ROOT.version() + "<");
        }

        try (OutsideMaven maven = new OutsideMaven(directory)) {
            maven.verifyAll(samples);
        }
    }

    private static void replace(Path file, String text, String replacement) throws IOException {
        Files.writeString(file, Files.readString(file).replace(text, replacement));
    }

    private static void awaitLine(Process pool, Path log, String text) {
        await().atMost(Duration.ofMinutes(3))
                .until(() -> !pool.isAlive() || Files.readString(log).contains(text));
        assertThat(log).content().contains(text);
    }

    /** Returns a directory with the release's files that match Git's path specifications. */
    private Path extract(String release, String... paths) throws Exception {
        Path zip = directory.resolve("release.zip");
        List<String> command = new ArrayList<>(List.of("archive", "-0", "-o", zip.toString(), release));
        command.addAll(List.of(paths));
        Command.git(command);
        Path checkout = directory.resolve(release);
        try (FileSystem archive = FileSystems.newFileSystem(zip)) {
            Folders.copy(archive.getPath("/"), checkout);
        }
        return checkout;
    }

    /** Compiles only the program. The release's types that it needs are read as sources, in preference to today's. */
    private Path compileAgainst(String release) throws Exception {
        List<Path> roots;
        try (Stream<Path> files = Files.walk(extract(release, "*/src/main/java/io/otedama/*"))) {
            roots = files.filter(file -> file.endsWith("src/main/java")).toList();
        }
        Path program = roots.stream()
                .map(root -> root.resolve(PROGRAM.replace('.', '/') + ".java"))
                .filter(Files::exists)
                .findFirst()
                .orElseThrow();
        Path classes = directory.resolve("classes");
        Command.tool(
                "javac",
                List.of(
                        "-encoding",
                        "UTF-8",
                        "-proc:none",
                        "-implicit:none",
                        "-Xprefer:source",
                        "-sourcepath",
                        roots.stream().map(Path::toString).collect(Collectors.joining(":")),
                        "-cp",
                        CLASS_PATH,
                        "-d",
                        classes.toString(),
                        program.toString()));
        return classes;
    }
}
