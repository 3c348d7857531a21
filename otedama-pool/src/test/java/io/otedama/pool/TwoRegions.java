package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.internal.SafeClose;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.PoolProcess;
import io.otedama.testkit.FreePort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The processes of a cluster with its voters in one region, and the standby {@code s} in another. Each region's hosts
 * file resolves its own nodes to 127.0.0.1, and the others to their {@link DelayProxy}.
 */
final class TwoRegions implements AutoCloseable {
    static final List<String> MAIN = List.of("a", "b", "w");

    private final Path directory;
    private final List<String> voters;
    private final Map<String, String> members = new HashMap<>();
    private final Map<String, BackupHost> hosts = new HashMap<>();
    private final Map<String, PoolProcess> processes = new HashMap<>();
    private final List<DelayProxy> links = new ArrayList<>();

    /** @param voters the founder {@code a}, and optionally the pool {@code b} and the witness {@code w} */
    TwoRegions(Path directory, List<String> voters, String mainSettings, String standbySettings) throws IOException {
        this.directory = directory;
        this.voters = voters;
        for (String name : List.of("a", "b", "w", "s")) {
            int port = FreePort.find();
            links.add(new DelayProxy(port));
            members.put(name, name + "@" + region(name) + ":" + port);
        }
        String file = "127.0.0.1 localhost %s\n%s %s\n";
        Files.writeString(directory.resolve(region("a")), file.formatted(region("a"), DelayProxy.HOST, region("s")));
        Files.writeString(directory.resolve(region("s")), file.formatted(region("s"), DelayProxy.HOST, region("a")));
        for (String name : List.of("a", "b", "s")) {
            boolean votes = MAIN.contains(name);
            String replica = "replica: {name: %s, votes: %s, members: [%s, %s, %s]}\n"
                    .formatted(name, votes, members.get("a"), members.get("b"), members.get("s"));
            hosts.put(
                    name, new BackupHost(directory.resolve(name), (votes ? mainSettings : standbySettings) + replica));
        }
    }

    private static String region(String node) {
        return MAIN.contains(node) ? "main.localhost" : "standby.localhost";
    }

    void start() throws InterruptedException {
        String key = host("a").run("replica", "found");
        launch("a").awaitPort();
        for (String name : voters.subList(1, voters.size())) {
            join(name, key);
        }
        join("s", key);
    }

    void join(String name, String key) throws InterruptedException {
        assertThat(CommandRun.of("replica", "join", "--data", data(name), key).exitCode())
                .isZero();
        launch(name).awaitLine(line -> line.matches("replica: . (follows|votes)"));
    }

    private String data(String name) {
        return directory.resolve(name).toString();
    }

    PoolProcess launch(String name) {
        PoolProcess process = name.equals("w")
                ? command(
                        name, "replica", "witness", "--data", data(name), "--ask", members.get("a"), members.get(name))
                : command(name, "run", "--config", data(name) + ".yaml");
        processes.put(name, process);
        return process;
    }

    PoolProcess takeOver() {
        return command("s", "replica", "take-over", "--config", data("s") + ".yaml");
    }

    private PoolProcess command(String node, String... words) {
        return PoolProcess.start(
                PoolMain.class,
                Map.of("JAVA_TOOL_OPTIONS", "-Djdk.net.hosts.file=" + directory.resolve(region(node))),
                words);
    }

    BackupHost host(String name) {
        return hosts.get(name);
    }

    PoolProcess process(String name) {
        return processes.get(name);
    }

    /** Returns the host in the main region whose pool runs. On a busy computer, that need not be the founder. */
    BackupHost leader() {
        return await("a leader")
                .until(
                        () -> Stream.of(host("a"), host("b"))
                                .filter(host -> Files.exists(DataDirectory.REQUESTS.in(host.data())))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    void cut() {
        links.forEach(DelayProxy::cut);
    }

    void heal() {
        links.forEach(DelayProxy::heal);
    }

    void signalMainRegion(String signal) throws IOException, InterruptedException {
        String pids = voters.stream().map(name -> " " + process(name).pid()).collect(Collectors.joining());
        assertThat(new ProcessBuilder("sh", "-c", "kill -" + signal + pids)
                        .start()
                        .waitFor())
                .isZero();
    }

    @Override
    public void close() {
        processes.forEach((name, process) -> {
            System.err.println("--- " + name + " " + process.out() + "\n" + process.err());
            SafeClose.close(process::kill);
        });
        links.forEach(SafeClose::close);
    }
}
