package io.otedama.pool;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.internal.Directories;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.CommandThread;
import io.otedama.pool.testkit.PoolProcess;
import io.otedama.pool.testkit.RunningCommand;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.RecordType;
import io.otedama.storage.journal.JournalReader;
import io.otedama.testkit.FreePort;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The host of a pool with a continuous backup: its settings, its disk, and the operator's commands and requests. */
final class BackupHost implements AutoCloseable {
    static final Duration POLL = Duration.ofMillis(250);

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int WHOLE_BASIS_POINTS = 10_000;

    private final Path data;
    private final Path config;
    private final int stratumPort;
    private final int httpPort = FreePort.find();
    private String settings = "";
    private String adminKey = "";
    private volatile RunningCommand pool;

    record Response(int status, JsonNode body) {
        JsonNode requireSuccess() {
            assertThat(status).as("%s", body).isBetween(200, 299);
            return body;
        }
    }

    BackupHost(Path data, String settings) throws IOException {
        this(data, FreePort.find(), settings);
    }

    BackupHost(Path data, int stratumPort, String settings) throws IOException {
        this.stratumPort = stratumPort;
        this.data = data;
        this.config = Path.of(data + ".yaml");
        configure(settings);
    }

    /** Creates a directory target, and returns its settings. */
    static String backupTo(Path target) throws IOException {
        return "backup: {to: %s, interval: 1}\n".formatted(Files.createDirectories(target));
    }

    void configure(String newSettings) throws IOException {
        settings = newSettings;
        Files.writeString(
                config,
                "data: %s\nlisten: 127.0.0.1:%d\nhttp: 127.0.0.1:%d\n%s"
                        .formatted(data, stratumPort, httpPort, settings));
    }

    /** Returns another host with the same settings and an empty disk. */
    BackupHost sibling(String name) throws IOException {
        BackupHost sibling = new BackupHost(data.resolveSibling(name), settings);
        sibling.adminKey = adminKey;
        return sibling;
    }

    Path data() {
        return data;
    }

    int stratumPort() {
        return stratumPort;
    }

    RunningCommand pool() {
        return pool;
    }

    /** Launches the pool in a process of its own, which can be killed. */
    PoolProcess launchProcess() {
        PoolProcess process = PoolProcess.start(PoolMain.class, "run", "--config", config.toString());
        pool = process;
        return process;
    }

    /** Launches the pool in this process, which is much cheaper. */
    RunningCommand launchThread() {
        pool = CommandThread.start("run", "--config", config.toString());
        return pool;
    }

    PoolProcess startProcess() throws InterruptedException {
        PoolProcess process = launchProcess();
        awaitStart();
        return process;
    }

    void startThread() throws InterruptedException {
        launchThread();
        awaitStart();
    }

    private void awaitStart() throws InterruptedException {
        pool.awaitPort();
        pool.awaitLine(line -> line.startsWith("http: listening on "));
        if (adminKey.isEmpty()) {
            pool.awaitErr("otk_");
            adminKey = pool.err().replaceFirst("(?s).*(otk_\\S+).*", "$1");
        }
    }

    void stop() throws Exception {
        pool.terminate();
        assertThat(pool.awaitExit()).as(pool.err()).isZero();
    }

    /** Returns whether the pool's process has ended. */
    boolean hasExited() {
        return ProcessHandle.of(((PoolProcess) pool).pid()).isEmpty();
    }

    /** Sends SIGKILL, and waits for the process to end. Thread-safe. */
    void kill() {
        try {
            ((PoolProcess) pool).kill();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** Kills the pool, and deletes its data directory. */
    void loseDisk() throws IOException {
        kill();
        printLog();
        Directories.delete(data);
    }

    void restore() {
        assertThat(run("restore")).endsWith("complete=true");
    }

    CommandRun attempt(String... args) {
        return CommandRun.of(Stream.concat(Stream.of(args), Stream.of("--config", config.toString()))
                .toArray(String[]::new));
    }

    /** Runs a command that must succeed, and returns its output. */
    String run(String... args) {
        CommandRun run = attempt(args);
        assertThat(run.exitCode()).as("%s: %s", Arrays.asList(args), run).isZero();
        return String.join("\n", run.out());
    }

    long balance(String account, String bucket, String... options) throws IOException {
        return JSON.readTree(run(Stream.concat(Stream.of("ledger", "show", account, "--json"), Stream.of(options))
                        .toArray(String[]::new)))
                .required(bucket)
                .asLong();
    }

    private JournalReader openJournal() {
        return JournalReader.open(data.resolve("journal"));
    }

    long lastSequence() {
        try (JournalReader journal = openJournal()) {
            return journal.lastSequence();
        }
    }

    long backedUpSequence() {
        try (JournalReader journal = openJournal()) {
            return journal.backup().backedUpSequence();
        }
    }

    /** Waits until the pool has backed up its current records, without asking it to. */
    void awaitBackup() {
        long last = lastSequence();
        await("the backup").pollInterval(POLL).until(() -> backedUpSequence() >= last);
    }

    int count(RecordType type) {
        int count = 0;
        try (JournalReader journal = openJournal();
                JournalCursor records = journal.readFrom(1)) {
            while (records.next()) {
                count += records.record().type() == type ? 1 : 0;
            }
        }
        return count;
    }

    /** @param body JSON with single quotes; empty for none */
    Response admin(String method, String route, String body) throws IOException {
        return request(adminKey, method, "/api/v1/admin/" + route, body);
    }

    JsonNode get(String route) throws IOException {
        return admin("GET", route, "").requireSuccess();
    }

    /** Creates an account or changes its addresses, which get equal parts. */
    Response payTo(String name, String... addresses) throws IOException {
        long version = admin("GET", "accounts/" + name, "").body.path("version").asLong();
        String parts = Stream.of(addresses)
                .map(address ->
                        "{'address':'%s','basisPoints':%d}".formatted(address, WHOLE_BASIS_POINTS / addresses.length))
                .collect(Collectors.joining(","));
        return admin(
                "PUT", "accounts/" + name, "{'version':%d,'payouts':{'LTC':{'payTo':[%s]}}}".formatted(version, parts));
    }

    Response settle(String name, long total) throws IOException {
        return admin("POST", "accounts/" + name + "/settle", "{'total':" + total + "}");
    }

    String blocks() throws IOException {
        return request(adminKey, "GET", "/api/v1/blocks", "").body.toString();
    }

    String health() throws IOException {
        return request(adminKey, "GET", "/health/live", "").body.toString();
    }

    void awaitHealth(String... texts) {
        await().pollInterval(POLL).untilAsserted(() -> assertThat(health()).contains(texts));
    }

    void awaitHealthy() {
        await().pollInterval(POLL).untilAsserted(() -> assertThat(health()).contains("\"troubles\":[]"));
    }

    Response request(String key, String method, String path, String body) throws IOException {
        HttpURLConnection connection = (HttpURLConnection)
                URI.create("http://127.0.0.1:" + httpPort + path).toURL().openConnection();
        connection.setRequestMethod(method);
        connection.setRequestProperty("Authorization", "Bearer " + key);
        connection.setRequestProperty("Connection", "close");
        if (!body.isEmpty()) {
            connection.setRequestProperty("Content-Type", "application/json");
            connection.setDoOutput(true);
            connection.getOutputStream().write(body.replace('\'', '"').getBytes(UTF_8));
        }
        int status = connection.getResponseCode();
        try (InputStream in = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
            return new Response(status, in == null ? JSON.missingNode() : JSON.readTree(in));
        }
    }

    private void printLog() {
        if (pool instanceof PoolProcess process) {
            System.err.println("--- " + data.getFileName() + "\n" + process.err());
        }
    }

    @Override
    public void close() {
        if (pool != null) {
            printLog();
            pool.close();
        }
    }
}
