package io.otedama.pool.regions;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.internal.Directories;
import io.otedama.pool.PoolMain;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.CommandThread;
import io.otedama.pool.testkit.PoolProcess;
import io.otedama.pool.testkit.RunningCommand;
import io.otedama.storage.journal.JournalReader;
import io.otedama.testkit.FreePort;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** One pool with its settings file and data directory. It keeps its ports across restarts. */
final class Site {
    private final Path data;
    private final Path config;
    private final int port = FreePort.find();
    private final int httpPort = FreePort.find();
    private RunningCommand process;

    Site(Path data) {
        this.data = data;
        this.config = Path.of(data + ".yaml");
    }

    static List<String> command(String... args) {
        CommandRun run = CommandRun.of(args);
        assertThat(run.exitCode())
                .as("%s: %s %s", List.of(args), run.out(), run.err())
                .isZero();
        return run.out();
    }

    void configure(String settings) throws IOException {
        Files.writeString(
                config,
                "data: %s\nlisten: 127.0.0.1:%d\nhttp: 127.0.0.1:%d\n%s".formatted(data, port, httpPort, settings));
    }

    Path data() {
        return data;
    }

    int port() {
        return port;
    }

    String key() {
        return command("regions", "key", "--data", data.toString()).get(0);
    }

    void copyKeyFrom(Site other) throws IOException {
        Files.copy(
                other.data.resolve("region.key"), Files.createDirectories(data).resolve("region.key"));
    }

    /** Runs a command with this site's settings, and returns its output. */
    String run(String... args) {
        return String.join(
                "\n",
                command(Stream.concat(Stream.of(args), Stream.of("--config", config.toString()))
                        .toArray(String[]::new)));
    }

    Path backUp() {
        Path backup = Path.of(data + "-backup");
        command("backup", backup.toString(), "--data", data.toString());
        return backup;
    }

    void restore(Path backup) {
        command("restore", backup.toString(), "--data", data.toString());
    }

    /** Waits until the continuous backup has the site's current records. */
    void awaitBackup() {
        try (JournalReader journal = JournalReader.open(DataDirectory.JOURNAL.in(data))) {
            long last = journal.lastSequence();
            await("the backup")
                    .pollInterval(Deployment.POLL)
                    .until(() -> journal.backup().backedUpSequence() >= last);
        }
    }

    /** Kills the site, and deletes its data directory. */
    void loseDisk() throws IOException, InterruptedException {
        kill();
        Directories.delete(data);
    }

    void launch() {
        process = PoolProcess.start(PoolMain.class, "run", "--config", config.toString());
    }

    /** Launches the pool in this process, which is much cheaper. It cannot be killed, and its log is not its own. */
    void launchThread() {
        process = CommandThread.start("run", "--config", config.toString());
    }

    void start() throws InterruptedException {
        launch();
        process.awaitPort();
    }

    RunningCommand process() {
        return process;
    }

    void stop() throws Exception {
        process.terminate();
        assertThat(process.awaitExit()).as(process.err()).isZero();
        kill();
    }

    /** Sends SIGKILL if the site is running, and prints its log. A site in this process is stopped instead. */
    void kill() throws InterruptedException {
        if (process instanceof PoolProcess child) {
            child.kill();
            System.out.println("--- " + data.getFileName() + "\n" + child.err());
        } else if (process != null) {
            process.close();
        }
        process = null;
    }

    boolean isReady() {
        return get("/health/ready").isPresent();
    }

    void awaitIssue(String cause) {
        await().pollInterval(Deployment.POLL)
                .untilAsserted(
                        () -> assertThat(get("/api/v1/components").orElse("")).contains(cause));
    }

    void awaitNoIssue(String cause) {
        await().pollInterval(Deployment.POLL)
                .untilAsserted(() ->
                        assertThat(get("/api/v1/components").orElse(cause)).doesNotContain(cause));
    }

    void awaitHealthy() {
        await().pollInterval(Deployment.POLL)
                .untilAsserted(() -> assertThat(get("/health/live").orElse("")).contains("\"troubles\":[]"));
    }

    private Optional<String> get(String path) {
        try (InputStream in =
                URI.create("http://127.0.0.1:" + httpPort + path).toURL().openStream()) {
            return Optional.of(new String(in.readAllBytes(), UTF_8));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
