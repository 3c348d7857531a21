package io.otedama.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.PoolProcess;
import io.otedama.testkit.MissingTool;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The two ways to start the runnable pool: {@code bin/otedama} with its options file, and plain {@code java -jar}. */
@EnabledOnOs(OS.LINUX)
@Tag(Tags.PROCESS)
class StartScriptIT {
    private static final Path DISTRIBUTION = Path.of("target/otedama").toAbsolutePath();
    private static final Path SETPRIV = Path.of("/usr/bin/setpriv");
    private static final String[] SMALL_FLAGS = {"-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"};
    private static final String JAVA_HOME = System.getProperty("java.home");

    @TempDir
    Path directory;

    @Test
    void scriptExecsPoolAndPassesArgumentsUnchanged() throws Exception {
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build());
                PoolProcess pool = script(
                        DISTRIBUTION.resolve("bin/otedama"),
                        "-XX:TieredStopAtLevel=1",
                        "--log-level",
                        "info",
                        "run",
                        "--config",
                        settings(node))) {
            assertThat(pool.awaitPort()).as(pool.err()).isPositive();

            assertThat(processFile(pool.pid(), "cmdline")).contains("@" + DISTRIBUTION.resolve("jvm.options"));
            assertThat(processFile(pool.pid(), "environ")).anyMatch(entry -> entry.startsWith("MALLOC_ARENA_MAX="));
            assertThat(ProcessHandle.of(pool.pid()).orElseThrow().children()).isEmpty();

            pool.terminate();
            assertThat(pool.awaitExit()).as(pool.err()).isZero();
        }
    }

    @Test
    void aRemedyPrintsTheReloadOfItsSupervisorAndThatWorks() throws Exception {
        Path otedama = DISTRIBUTION.resolve("bin/otedama");
        Path data = directory.resolve("data");
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build())) {
            String valid = "{nodes: '%s', payout: solo, listen: '127.0.0.1:0', http: 'off', data: '%s'}"
                    .formatted(node.url(), data);
            Path file = Files.writeString(directory.resolve("served.yaml"), valid);
            String script = Path.of("packaging/serve").toAbsolutePath().toString();
            // Otherwise a build that ignores SIGHUP, as under nohup, would pass that on to the script.
            String[] run = {
                "--default-signal=HUP", script, otedama.toString(), "run", "--replace", "--config", file.toString()
            };
            try (PoolProcess serve = script(Path.of("env"), SMALL_FLAGS[1], run)) {
                serve.awaitPort();
                Files.writeString(file, valid.replace("solo", "nonsense"));
                String reload = "kill -HUP " + serve.pid();

                await().untilAsserted(() -> assertThat(
                                CommandRun.of("status", "--data=" + data).out())
                        .anyMatch(line -> line.endsWith("reload the pool with `" + reload + "`.")));
                Files.writeString(file, valid);
                assertThat(new ProcessBuilder("sh", "-c", reload).start().waitFor())
                        .isZero();

                await().until(() -> serve.out().stream()
                                .filter(line -> line.startsWith("stratum: "))
                                .count()
                        == 2);
                await().until(() -> CommandRun.of("status", "--data=" + data).exitCode() == 0);
                serve.terminate();
                assertThat(serve.awaitExit()).as(serve.err()).isZero();
            }
        }
    }

    @Test
    void javaOptsOverrideOptionsFileEvenViaSymlinkAndAfterWindowsEdit() throws Exception {
        Path copy = copyOfDistribution();
        Path options = copy.resolve("jvm.options");
        Files.writeString(options, '\uFEFF' + (Files.readString(options) + "-Xmx300m\n").replace("\n", "\r\n"));
        Path link =
                Files.createSymbolicLink(directory.resolve("link"), directory.relativize(copy.resolve("bin/otedama")));

        try (PoolProcess java = script(link, "-XX:MaxHeapFreeRatio=60 -XX:+PrintCommandLineFlags -version")) {
            assertThat(java.awaitExit()).as(java.err()).isZero();
            assertThat(String.join(" ", java.out()))
                    .contains("MaxHeapFreeRatio=60", "MinHeapFreeRatio=20", "MaxHeapSize=" + (300 << 20));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "size: small",
                "\uFEFFsize: Small\r\n",
                "listen: 1\nsize:  'small' # at home\n",
                "\"size\": \"small\""
            })
    void smallPoolGetsTheSerialCollectorAndTheQuickCompiler(String yaml) throws Exception {
        Path utf8 = Files.writeString(directory.resolve("utf-8.yaml"), yaml);
        Path utf16 = Files.writeString(directory.resolve("my pool.yaml"), yaml, StandardCharsets.UTF_16LE);

        assertThat(jvmFlags("", "run", "--config", utf8.toString())).contains(SMALL_FLAGS);
        assertThat(jvmFlags("", "--log-level", "info", "run", "--config=" + utf16))
                .contains(SMALL_FLAGS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "size: standard", "# size: small", "login:\n  size: small", "size: smaller"})
    void otherPoolsKeepTheStandardOptions(String yaml) throws Exception {
        Path file = Files.writeString(directory.resolve("pool.yaml"), yaml);

        assertThat(jvmFlags("", "run", "-c", file.toString())).doesNotContain(SMALL_FLAGS[1]);
    }

    @Test
    void sizeIsIgnoredByLedgerCommandsAndYieldsToTheOperatorsCollector() throws Exception {
        String file =
                Files.writeString(directory.resolve("pool.yaml"), "size: small").toString();

        assertThat(jvmFlags("", "ledger", "verify", "-c", file)).doesNotContain(SMALL_FLAGS[1]);
        assertThat(jvmFlags("-XX:+UseParallelGC", "run", "-c" + file))
                .contains("-XX:+UseParallelGC", SMALL_FLAGS[1])
                .doesNotContain(SMALL_FLAGS[0]);
    }

    @Test
    void onlyShortCommandsGetTheQuickCompiler() throws Exception {
        assertThat(jvmFlags("", "status", "--json")).contains(SMALL_FLAGS);
        assertThat(jvmFlags("", "run", "--help")).contains(SMALL_FLAGS);
        assertThat(jvmFlags("-XX:+UseParallelGC", "ledger", "show")).doesNotContain(SMALL_FLAGS[0]);
        assertThat(jvmFlags("", "payout", "simulate")).doesNotContain(SMALL_FLAGS[1]);
        assertThat(jvmFlags("", "signer", "run")).doesNotContain(SMALL_FLAGS[1]);
    }

    @Test
    void sizeComesFromThePackagesSettingsUnlessTheWorkingDirectoryHasItsOwn() throws Exception {
        Path installed = Files.writeString(directory.resolve("installed.yaml"), "size: small");
        String wrapperOptions = "-Dotedama.command=otedama -Dotedama.config=" + installed;

        assertThat(jvmFlags(wrapperOptions, "run")).contains(SMALL_FLAGS);

        Files.writeString(directory.resolve("pool.yaml"), "size: standard");
        assertThat(jvmFlags(wrapperOptions, "run")).doesNotContain(SMALL_FLAGS[1]);
    }

    @Test
    void aSmallPoolSlowsTheSamplingOfCountersWhereJavaHasIt() throws Exception {
        Files.writeString(directory.resolve("pool.yaml"), "size: small");

        assertThat(jvmFlags("", "run").contains("-XX:PerfDataSamplingInterval="))
                .isEqualTo(Runtime.version().feature() < 25);
    }

    @Test
    void anInstalledJavaLetsNettyAccessMemoryDirectly() throws Exception {
        try (PoolProcess java = script(DISTRIBUTION.resolve("bin/otedama"), "-XshowSettings:properties -version")) {
            assertThat(java.awaitExit()).as(java.err()).isZero();
            assertThat(java.err().contains("sun.misc.unsafe.memory.access = allow"))
                    .isEqualTo(Runtime.version().feature() >= 23);
        }
    }

    /** Returns the options with which the script starts Java for a command in the test's directory, without running it. */
    private String jvmFlags(String javaOptions, String... arguments) throws Exception {
        String options = javaOptions + " -XX:+PrintCommandLineFlags -version";
        String[] command = Stream.concat(
                        Stream.of("--chdir=" + directory, DISTRIBUTION + "/bin/otedama"), Stream.of(arguments))
                .toArray(String[]::new);
        try (PoolProcess java = script(Path.of("env"), options, command)) {
            assertThat(java.awaitExit()).as(java.err()).isZero();
            return String.join(" ", java.out());
        }
    }

    /** The options file makes Java ignore unknown options, which would hide a misspelt option in the file itself. */
    @Test
    void jvmRecognizesEveryLongEstablishedOptionInFile() throws Exception {
        List<String> command = new ArrayList<>(List.of(PoolProcess.JAVA));
        Stream.concat(
                        Files.readAllLines(DISTRIBUTION.resolve("jvm.options")).stream(),
                        Files.readAllLines(DISTRIBUTION.resolve("jvm-small.options")).stream())
                .filter(line -> line.startsWith("-") && !line.matches(".*(IgnoreUnrecognized|TrimNativeHeap|unsafe).*"))
                .forEach(command::add);
        command.add("-version");

        try (PoolProcess java = PoolProcess.startProgram(command)) {
            assertThat(java.awaitExit()).as(java.err()).isZero();
        }
    }

    /** Scripts read a command's standard output, as JSON for example. */
    @Test
    void jvmWarningsDoNotGoToStandardOutput() throws Exception {
        try (PoolProcess java = script(DISTRIBUTION.resolve("bin/otedama-pool"), "-XX:+UseLargePages -version")) {
            assertThat(java.awaitExit()).as(java.err()).isZero();
            assertThat(java.out()).isEmpty();
        }
    }

    @Test
    void reportsMissingJavaOrOptionsFile() throws Exception {
        Path copy = copyOfDistribution();
        List<String> command = List.of(copy.resolve("bin/otedama").toString(), "--help");
        try (PoolProcess run = PoolProcess.startProgram(command, Map.of("JAVA_HOME", directory.toString()))) {
            assertThat(run.awaitExit()).isEqualTo(ExitCode.CONFIGURATION);
            assertThat(run.err()).contains(directory.resolve("bin/java").toString(), "JAVA_HOME");
        }
        Files.delete(copy.resolve("jvm.options"));
        try (PoolProcess run = PoolProcess.startProgram(command, Map.of("JAVA_HOME", JAVA_HOME))) {
            assertThat(run.awaitExit()).isEqualTo(ExitCode.CONFIGURATION);
            assertThat(run.err()).contains("jvm.options");
        }
    }

    @Test
    void bundledRuntimeWinsOverJavaHomeButNotOverPoolJavaHome() throws Exception {
        Path copy = copyOfDistribution();
        Path java = Files.createDirectories(copy.resolve("runtime/bin")).resolve("java");
        // A stand-in for Java that fails to create the class data archive.
        Files.writeString(java, "#!/bin/sh\ncase $1 in @*) exit 1 ;; esac\necho bundled\n");
        List<String> command = List.of(copy.resolve("bin/otedama").toString(), "--version");
        Map<String, String> environment = Map.of("JAVA_HOME", JAVA_HOME, "HOME", directory.toString());

        try (PoolProcess run = PoolProcess.startProgram(command, environment)) {
            assertThat(run.awaitExit()).isEqualTo(ExitCode.CONFIGURATION);
            assertThat(run.err()).contains("not executable", "POOL_JAVA_HOME");
        }
        assertThat(java.toFile().setExecutable(true)).isTrue();
        try (PoolProcess run = PoolProcess.startProgram(command, environment)) {
            assertThat(run.awaitExit()).as(run.err()).isZero();
            assertThat(run.out()).containsExactly("bundled");
        }
        try (PoolProcess run = PoolProcess.startProgram(command, environment)) {
            assertThat(run.awaitExit()).as(run.err()).isZero();
            assertThat(run.err())
                    .as("no second attempt to create the class data archive")
                    .isEmpty();
        }
        try (PoolProcess run = PoolProcess.startProgram(command, Map.of("POOL_JAVA_HOME", JAVA_HOME))) {
            assertThat(run.awaitExit()).as(run.err()).isZero();
            assertThat(run.out()).singleElement().asString().startsWith("otedama-pool ");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "standard, run, '', AOTCache",
        "standard, check, -Xmx1g, AOTCache",
        "small, run, '', SharedArchiveFile",
        "standard, ledger, '', SharedArchiveFile",
        "standard, run, -XX:AOTMode=off, AOTCache",
        "small, ledger, -XX:AOTMode=on, AOTCache",
        "standard, run, -XX:+AutoCreateSharedArchive, SharedArchiveFile",
        "standard, run, -Xshare:on, SharedArchiveFile",
        "standard, run, -XX:SharedArchiveFile=own.jsa, SharedArchiveFile"
    })
    void aStandardPoolReadsTheMethodProfilesUnlessItsOptionsConflict(
            String size, String command, String javaOptions, String expected) throws Exception {
        Path copy = copyOfDistribution().toRealPath();
        Path java = Files.createDirectories(copy.resolve("runtime/bin")).resolve("java");
        Files.writeString(java, "#!/bin/sh\nprintf '%s\\n' \"$@\"\n");
        assertThat(java.toFile().setExecutable(true)).isTrue();
        String modified = DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss")
                .withZone(ZoneOffset.UTC)
                .format(Files.getLastModifiedTime(copy.resolve("otedama-pool.jar"))
                        .toInstant());
        Path cache =
                Files.writeString(Files.createDirectory(copy.resolve("cds")).resolve(modified + ".aot"), "cache");
        Path settings = Files.writeString(directory.resolve("pool.yaml"), "size: " + size);

        try (PoolProcess run = script(copy.resolve("bin/otedama"), javaOptions, command, "-c", settings.toString())) {
            assertThat(run.awaitExit()).as(run.err()).isZero();
            assertThat(run.out())
                    .filteredOn(argument -> argument.endsWith(".aot"))
                    .containsExactly("-XX:" + expected + "=" + cache);
        }
    }

    @Test
    void plainJavaKeepsItsProcessAndStopsWithItsSupervisor() throws Exception {
        if (!Files.isExecutable(SETPRIV)) {
            MissingTool.skipOrFail("Install setpriv (Debian: apt-get install util-linux)");
        }
        String supervise = "unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS; \"$@\" & wait";
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build())) {
            List<String> java =
                    List.of(PoolProcess.JAVA, "-jar", "target/otedama-pool.jar", "run", "--config", settings(node));
            List<String> command = Stream.concat(
                            Stream.of("sh", "-c", supervise, "sh", SETPRIV.toString(), "--pdeathsig", "TERM"),
                            java.stream())
                    .toList();
            try (PoolProcess supervisor = PoolProcess.startProgram(command)) {
                assertThat(supervisor.awaitPort()).as(supervisor.err()).isPositive();
                ProcessHandle shell = ProcessHandle.of(supervisor.pid()).orElseThrow();
                ProcessHandle pool = shell.children().findFirst().orElseThrow();
                try {
                    assertThat(processFile(pool.pid(), "cmdline")).isEqualTo(java);
                    assertHeapIsTuned(pool);

                    shell.destroyForcibly();
                    await().until(() -> pool.info().command().isEmpty());
                } finally {
                    pool.destroyForcibly();
                }
            }
        }
    }

    private static void assertHeapIsTuned(ProcessHandle pool) throws Exception {
        String jcmd = Path.of(JAVA_HOME, "bin", "jcmd").toString();
        try (PoolProcess flags = PoolProcess.startProgram(List.of(jcmd, String.valueOf(pool.pid()), "VM.flags"))) {
            assertThat(flags.awaitExit()).as(flags.err()).isZero();
            String options = String.join(" ", flags.out());
            assertThat(options.contains("G1PeriodicGCInterval=")).as(options).isEqualTo(options.contains("+UseG1GC"));
        }
    }

    private String settings(RegtestServer node) throws IOException {
        String yaml = """
                nodes: '%s'
                address: bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080
                listen: 127.0.0.1:0
                http: off
                data: '%s'
                """.formatted(node.url(), directory.resolve("data"));
        return Files.writeString(directory.resolve("my pool*.yaml"), yaml).toString();
    }

    private Path copyOfDistribution() throws IOException {
        Path copy = directory.resolve("my pool");
        Files.createDirectories(copy.resolve("bin"));
        for (String file : List.of("bin/otedama", "jvm.options", "jvm-small.options")) {
            Files.copy(DISTRIBUTION.resolve(file), copy.resolve(file), StandardCopyOption.COPY_ATTRIBUTES);
        }
        Files.createSymbolicLink(copy.resolve("otedama-pool.jar"), DISTRIBUTION.resolve("otedama-pool.jar"));
        return copy;
    }

    private static PoolProcess script(Path script, String javaOptions, String... args) {
        return PoolProcess.startProgram(
                Stream.concat(Stream.of(script.toString()), Stream.of(args)).toList(),
                Map.of("JAVA_HOME", JAVA_HOME, "JAVA_OPTS", javaOptions));
    }

    /** Reads one of the NUL-separated lists in {@code /proc/PID}. */
    private static List<String> processFile(long pid, String name) throws IOException {
        return List.of(Files.readString(Path.of("/proc/" + pid, name)).split("\0"));
    }
}
