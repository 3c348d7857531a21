package io.otedama.pool.demo;

import io.otedama.error.PoolException;
import io.otedama.internal.Threads;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.replica.ClusterKey;
import io.otedama.security.SecretFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** One cluster node of a demo or drill, running as a child process. One thread starts and stops it. */
public final class DemoClusterNode {
    /** The prefixes of the lines in which a node reports its listen addresses. */
    public static final String STRATUM_PREFIX = "stratum: listening on ";

    public static final String HTTP_PREFIX = "http: listening on ";

    private static final long STOP_TIMEOUT_SECONDS = 20;

    /**
     * The number of failures after which a node is no longer restarted. The count is reset whenever it starts serving
     * miners.
     */
    private static final int MAX_FAILURES = 3;

    private static final int LOG_TAIL_LINES = 5;

    private final String name;
    private final int port;
    private final Path settings;
    private final BiConsumer<DemoClusterNode, String> listener;
    private final AtomicInteger failures = new AtomicInteger();
    private @Nullable Process process;
    private @Nullable Thread reader;

    private DemoClusterNode(String name, int port, Path settings, BiConsumer<DemoClusterNode, String> listener) {
        this.name = name;
        this.port = port;
        this.settings = settings;
        this.listener = listener;
    }

    /**
     * Creates the nodes of a new cluster without starting them.
     *
     * @param home the directory for each node's data directory, settings file and log
     * @param hosts maps a node's name to the host at which the others reach it
     * @param settings maps a node's index, from 0, to the text of its {@code pool.yaml} apart from {@code data} and
     *     {@code replica}
     * @param listener receives each line of a node's standard output, on that node's reader thread
     */
    public static List<DemoClusterNode> createCluster(
            Path home,
            int count,
            UnaryOperator<String> hosts,
            IntFunction<String> settings,
            BiConsumer<DemoClusterNode, String> listener)
            throws IOException {
        ClusterKey key = ClusterKey.create();
        List<DemoClusterNode> nodes = new ArrayList<>();
        List<String> addresses = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            String name = String.valueOf((char) ('a' + i));
            try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                nodes.add(new DemoClusterNode(name, free.getLocalPort(), home.resolve(name + ".yaml"), listener));
                addresses.add(name + "@" + hosts.apply(name) + ":" + free.getLocalPort());
            }
        }
        for (int i = 0; i < count; i++) {
            DemoClusterNode node = nodes.get(i);
            key.store(node.data(), i == 0);
            String text = settings.apply(i) + "data: '" + node.data() + "'\nreplica: { name: " + node.name
                    + ", members: [" + String.join(", ", addresses) + "] }\n";
            SecretFile.create(node.settings, text.getBytes(StandardCharsets.UTF_8));
        }
        return nodes;
    }

    public String name() {
        return name;
    }

    /** Returns the port at which the other nodes reach this one. */
    public int port() {
        return port;
    }

    /** Returns the node's data directory. */
    public Path data() {
        return settings.resolveSibling(name);
    }

    /**
     * Starts the node's process.
     *
     * @param options JVM options
     * @return the process ID
     */
    public long start(String... options) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1", // Several nodes start at once and share the CPUs of one host.
                "--add-opens=java.base/java.nio=ALL-UNNAMED",
                "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED"));
        command.addAll(List.of(options));
        command.addAll(List.of(
                "-cp",
                System.getProperty("java.class.path"),
                "io.otedama.pool.ClusterNodeMain",
                "run",
                "--config",
                settings.toString()));

        try {
            Process started = new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.appendTo(logFile().toFile()))
                    .start();
            process = started;
            reader = Threads.of("otedama-member-" + name, () -> readOutput(started));
            reader.start();
            return started.pid();
        } catch (IOException e) {
            throw new PoolException("cluster node " + name + " failed to start: " + e.getMessage(), e);
        }
    }

    /**
     * Restarts a node whose process has exited. A node that was killed or stopped is always restarted.
     *
     * @throws PoolException with the end of its log, if it rejects its settings or fails repeatedly
     */
    long restart() throws IOException {
        int code = Objects.requireNonNull(process).exitValue();
        if (code == ExitCode.CONFIGURATION
                || (code == ExitCode.FAILURE && failures.incrementAndGet() >= MAX_FAILURES)) {
            List<String> lines = new String(Files.readAllBytes(logFile()), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
            List<String> last = lines.subList(Math.max(0, lines.size() - LOG_TAIL_LINES), lines.size());
            throw new PoolException(
                    "cluster node " + name + " cannot run. The end of its log:\n" + String.join("\n", last));
        }
        return start();
    }

    private Path logFile() {
        return settings.resolveSibling(name + ".log");
    }

    private void readOutput(Process started) {
        try (BufferedReader lines = started.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.startsWith(STRATUM_PREFIX)) {
                    failures.set(0);
                }
                listener.accept(this, line);
            }
        } catch (IOException e) {
            return; // The process has exited.
        }
    }

    public boolean isAlive() {
        return process != null && process.isAlive();
    }

    /** Kills the process, and returns once it has exited and all its output has reached the listener. */
    public void kill() {
        if (process != null && reader != null) {
            // Process.destroyForcibly would also close the stream that is being read.
            process.toHandle().destroyForcibly();
            process.onExit().join();
            Threads.joinUninterruptibly(reader);
        }
    }

    /**
     * Sends a signal to the process.
     *
     * @param signal a signal name such as {@code STOP}, which Java itself cannot send
     * @throws PoolException if the signal cannot be sent, as on a system without signals
     */
    public void signal(String signal) {
        try {
            Process kill = new ProcessBuilder(
                            "kill",
                            "-" + signal,
                            Long.toString(Objects.requireNonNull(process).pid()))
                    .redirectErrorStream(true)
                    .start();
            if (kill.onExit().join().exitValue() != 0) {
                throw new PoolException("cluster node " + name + " could not be sent the signal " + signal);
            }
        } catch (IOException e) {
            throw new PoolException("this system has no command `kill`: " + e.getMessage(), e);
        }
    }

    /** Requests the process to stop; {@link #awaitExit} waits for it. */
    void requestStop() {
        if (process != null) {
            process.toHandle().destroy();
        }
    }

    void awaitExit() {
        try {
            if (process != null && !process.waitFor(STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
