package io.otedama.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.test.TestMiner;
import io.otedama.testkit.FreePort;
import io.otedama.testkit.MissingTool;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compiles each release's embedding sample against that release's sources from the Git history, and mines a block with
 * the resulting class file on today's jars. {@code PromisedApiTest} covers the linkage of the rest of the API.
 */
@Tag(Tags.MANUAL)
class ReleasedProgramsCheck {
    private static final String PROGRAM = "io.otedama.examples.EmbeddedPool";
    private static final String CLASS_PATH = System.getProperty("java.class.path");
    private static final Path JDK = Path.of(System.getProperty("java.home"), "bin");

    @TempDir
    Path directory;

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
        Path classes = compileAgainst(sourcesOf(release));
        Path log = directory.resolve("pool.log");
        int port = FreePort.find();
        RegtestChain chain = RegtestChain.builder().bits(0x2000ffff).build();
        try (chain;
                RegtestServer node = RegtestServer.start(chain)) {
            Process pool = new ProcessBuilder(
                            JDK.resolve("java").toString(),
                            "-cp",
                            classes + ":" + CLASS_PATH,
                            PROGRAM,
                            node.url(),
                            "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080",
                            String.valueOf(port))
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

    private static void awaitLine(Process pool, Path log, String text) {
        await().atMost(Duration.ofMinutes(3))
                .until(() -> !pool.isAlive() || Files.readString(log).contains(text));
        assertThat(log).content().contains(text);
    }

    /** Returns one source root with the main code of all the release's modules. */
    private Path sourcesOf(String release) throws Exception {
        if (!Files.exists(Modules.CHECKOUT.resolve(".git"))) {
            MissingTool.skipOrFail("The released sources come from the Git history: build in a clone");
        }
        Path zip = directory.resolve("release.zip");
        Command.run(Modules.CHECKOUT, List.of("git", "archive", "-0", "-o", zip.toString(), release));
        Path sources = directory.resolve("sources");
        try (FileSystem archive = FileSystems.newFileSystem(zip);
                Stream<Path> files = Files.walk(archive.getPath("/"))) {
            for (Path file : files.filter(ReleasedProgramsCheck::isMainType).toList()) {
                Path copy = sources.resolve(file.toString().replaceFirst(".*/src/main/java/", ""));
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy);
            }
        }
        return sources;
    }

    private static boolean isMainType(Path file) {
        return file.toString().matches(".*/src/main/java/io/otedama/.*/?[A-Z]\\w*\\.java");
    }

    /** Only the program's class file is written; the release's types are read as sources, in preference to today's. */
    private Path compileAgainst(Path sources) throws Exception {
        Path classes = directory.resolve("classes");
        Command.run(
                sources,
                List.of(
                        JDK.resolve("javac").toString(),
                        "-encoding",
                        "UTF-8",
                        "-proc:none",
                        "-implicit:none",
                        "-Xprefer:source",
                        "-sourcepath",
                        ".",
                        "-cp",
                        CLASS_PATH,
                        "-d",
                        classes.toString(),
                        PROGRAM.replace('.', '/') + ".java"));
        return classes;
    }
}
