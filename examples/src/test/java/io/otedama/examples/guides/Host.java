package io.otedama.examples.guides;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.pool.testkit.ClassArchive;
import io.otedama.testkit.FreePort;
import io.otedama.testkit.MissingTool;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One of a guide's hosts: a home and working directory with a build of Otedama in it and on its {@code PATH}, and its
 * own set of ports. All text passes through {@link Substitutions} on its way in. Not thread-safe.
 */
final class Host {
    static final String OTEDAMA = "otedama";

    /** The built distribution, in the repository and on every host. */
    static final String DISTRIBUTION = "examples/target/otedama";

    /** The directories of the programs that the tests' environment names, then the usual ones. */
    private static final List<String> PATH = Stream.of(
                    Stream.of(Path.of(System.getProperty("java.home"), "bin").toString()),
                    Stream.of("OTEDAMA_BITCOIND", "OTEDAMA_LITECOIND", "OTEDAMA_XMRIG")
                            .flatMap(name -> Stream.ofNullable(System.getenv(name)))
                            .filter(program -> !program.isBlank())
                            .map(program -> Path.of(program)
                                    .toAbsolutePath()
                                    .getParent()
                                    .toString()),
                    Stream.of(System.getenv("PATH").split(File.pathSeparator)))
            .flatMap(directories -> directories)
            .toList();

    /** Fails at the first error, and leaves no background job behind. */
    private static final String PREAMBLE = "set -euo pipefail\ntrap 'kill -9 $(jobs -pr) 2>/dev/null || :' EXIT\n";

    private static final Pattern CHANGES_THE_SYSTEM = Pattern.compile("\\b(sudo|apt|docker|systemctl|mvnw)\\b");
    private static final Pattern SETTINGS_KEY = Pattern.compile("(?m)^\\w+:");

    /** The port of a URL or a node in a settings file, outside comments. */
    private static final Pattern URL_PORT =
            Pattern.compile("(?m)^[^#\\n]*(?:://|nodes: )(?:\\S*@)?127\\.0\\.0\\.1:(\\d+)");

    private final String name;
    private final Path home;
    private final Map<String, Integer> ports;
    private final Map<String, String> placeholders = new HashMap<>();
    private final Map<String, String> environment = new HashMap<>();
    private final List<Command> commands = new ArrayList<>();
    private final List<ServerSocket> idleServers = new ArrayList<>();

    /** @param ports the loopback port of each {@code HOST:PORT}, shared by all hosts of a test */
    Host(String name, Path home, Map<String, Integer> ports) throws IOException {
        this.name = name;
        this.home = Files.createDirectories(home).toRealPath();
        this.ports = ports;
        Files.createDirectory(path("pids"));
        Files.createDirectory(path("logs"));
        link(DISTRIBUTION, DISTRIBUTION);
        link("examples/target/otedama-pool.jar", "examples/target/otedama-pool.jar");
        export("HOME", this.home.toString());
        export("PATH", path(DISTRIBUTION + "/bin") + File.pathSeparator + String.join(File.pathSeparator, PATH));
        export("LANG", "C.UTF-8");
        String day = System.getProperty("otedama.lastDay");
        export("JDK_JAVA_OPTIONS", "-XX:TieredStopAtLevel=1" + (day == null ? "" : " -Dotedama.lastDay=" + day));
        export("JAVA_OPTS", ClassArchive.optionFor(Page.REPOSITORY.resolve(DISTRIBUTION + "/otedama-pool.jar")));
    }

    /** Skips the calling test if a program is not installed, or fails it if {@code CI=true}. */
    static void require(String... programs) {
        for (String program : programs) {
            if (PATH.stream().noneMatch(directory -> Files.isExecutable(Path.of(directory, program)))) {
                MissingTool.skipOrFail(program + " is not installed; see docs/contributing/testing.md");
            }
        }
    }

    String name() {
        return name;
    }

    Path path(String relative) {
        return home.resolve(relative);
    }

    /** Makes a file of the repository appear on this host. */
    void link(String here, String inRepository) throws IOException {
        Files.createDirectories(path(here).getParent());
        Files.createSymbolicLink(path(here), Page.REPOSITORY.resolve(inRepository));
    }

    /** Makes this a host on which Otedama is built, but not installed yet. */
    void removeOtedamaFromPath() {
        export("PATH", String.join(File.pathSeparator, PATH));
    }

    /** Gives this host its own start script and runnable jar, and so its own, empty plug-ins folder. */
    void copyDistribution() throws IOException {
        Path built = path(DISTRIBUTION).toRealPath();
        Files.delete(path(DISTRIBUTION));
        Files.createDirectories(path(DISTRIBUTION + "/bin"));
        Files.createDirectory(path(DISTRIBUTION + "/plugins"));
        for (String file : List.of("bin/otedama", "jvm.options", "jvm-small.options", "otedama-pool.jar")) {
            Files.copy(built.resolve(file), path(DISTRIBUTION).resolve(file), StandardCopyOption.COPY_ATTRIBUTES);
        }
    }

    /** Returns the loopback port that stands for one of this host's ports. */
    int port(int inGuide) {
        return port(name, inGuide);
    }

    private int port(String host, int inGuide) {
        return ports.computeIfAbsent(host + ":" + inGuide, unused -> FreePort.find());
    }

    /** Listens on a port that the guide names, unless a program of the test already does. Nothing is ever served. */
    void listenIfUnused(int inGuide) {
        tryListening(port(inGuide)).ifPresent(idleServers::add);
    }

    private static Optional<ServerSocket> tryListening(int port) {
        try {
            return Optional.of(new ServerSocket(port, 0, InetAddress.getLoopbackAddress()));
        } catch (BindException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Any other program could take a port that the test has not opened, and the pool would then talk to it. */
    void requireOpenPorts(Path settings) {
        try {
            Matcher url = URL_PORT.matcher(Files.exists(settings) ? Files.readString(settings) : "");
            while (url.find()) {
                Optional<ServerSocket> unused = tryListening(Integer.parseInt(url.group(1)));
                unused.ifPresent(idleServers::add);
                assertThat(unused)
                        .as("the test has not opened the port in '%s'", url.group())
                        .isEmpty();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Lets this host reach another host's Bitcoin daemon as its own, which saves synchronising two. */
    void shareNodeOf(Host other) {
        ports.put(name + ":" + Daemon.BITCOIN_RPC, other.port(Daemon.BITCOIN_RPC));
    }

    /** Replaces a word for which the guide's reader enters their own value. */
    void fillIn(String placeholder, String value) {
        placeholders.put(placeholder, value);
    }

    void export(String variable, String value) {
        environment.put(variable, value);
    }

    String substitute(String text) {
        String result = text;
        for (Map.Entry<String, String> placeholder : placeholders.entrySet()) {
            result = result.replaceAll(
                    "(?<!\\w)" + Pattern.quote(placeholder.getKey()) + "(?!\\w)",
                    Matcher.quoteReplacement(placeholder.getValue()));
        }
        return Substitutions.apply(result, name, home, this::port);
    }

    void save(String file, String text) throws IOException {
        Files.createDirectories(path(file).getParent());
        Files.writeString(path(file), substitute(text));
    }

    /** Writes a new {@code pool.yaml}. */
    void saveSettings(String yaml) throws IOException {
        save("pool.yaml", Substitutions.DEFAULT_SETTINGS);
        Files.setPosixFilePermissions(path("pool.yaml"), PosixFilePermissions.fromString("rw-------"));
        addSettings("pool.yaml", yaml);
    }

    /** Appends top-level keys to a settings file, and removes their earlier values. */
    void addSettings(String file, String yaml) throws IOException {
        String settings = Files.readString(path(file));
        String addition = substitute(yaml);
        for (Matcher key = SETTINGS_KEY.matcher(addition); key.find(); ) {
            settings = settings.replaceAll("(?m)^" + key.group() + ".*\\n( .*\\n)*", "");
        }
        Files.writeString(path(file), settings + addition);
    }

    /** Runs a script, which must succeed. */
    Command run(String script, String... inputLines) {
        return start(script, inputLines).awaitSuccess();
    }

    /** Starts a script whose last command keeps running. */
    Command start(String script, String... inputLines) {
        String substituted = substitute(Exemption.removeFrom(script));
        assertThat(substituted).as("needs an Exemption").doesNotContainPattern(CHANGES_THE_SYSTEM);
        try {
            Path input = Files.write(path("logs/" + commands.size() + ".in"), List.of(inputLines));
            Path log = path("logs/" + commands.size() + ".log");
            ProcessBuilder shell = new ProcessBuilder("bash", "-c", PREAMBLE + substituted)
                    .directory(home.toFile())
                    .redirectInput(input.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile());
            shell.environment().clear();
            shell.environment().putAll(environment);
            Command command = new Command(substituted, shell.start(), log);
            commands.add(command);
            return command;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts a script that ends by running a pool, and waits until miners can connect. */
    RunningPool startPool(String script, String... inputLines) {
        requireOpenPorts(path("pool.yaml"));
        RunningPool pool = new RunningPool(this, start(script, inputLines));
        pool.command().awaitOutput("^stratum: listening on ");
        pool.command().awaitOutput("^http: listening on ");
        return pool;
    }

    /** Returns the running daemons that have detached from their scripts. */
    List<ProcessHandle> daemons() throws IOException {
        try (Stream<Path> files = Files.list(path("pids"))) {
            return files.flatMap(Host::daemonOf).toList();
        }
    }

    /**
     * Returns the daemon of a PID file. A daemon has that file on its command line, unlike a process that has reused
     * the ID of a crashed one.
     */
    private static Stream<ProcessHandle> daemonOf(Path pidFile) {
        try {
            return Files.readString(pidFile)
                    .strip()
                    .lines()
                    .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid)).stream())
                    .filter(process -> process.info().commandLine().orElse("").contains(pidFile.toString()));
        } catch (IOException e) {
            return Stream.empty(); // A daemon that is stopping deletes its PID file.
        }
    }

    /** Returns every distinct script with its output. */
    String transcript() {
        return commands.stream()
                .map(command -> name + "$ " + command.script() + command.output())
                .distinct()
                .collect(Collectors.joining("\n"));
    }

    /** Kills everything that was started on this host. */
    void shutDown() throws IOException {
        commands.stream().filter(command -> command.shell().isAlive()).forEach(Command::kill);
        daemons().forEach(Command::kill);
        for (ServerSocket server : idleServers) {
            server.close();
        }
    }
}
