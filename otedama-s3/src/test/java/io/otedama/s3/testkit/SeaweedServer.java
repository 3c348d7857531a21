package io.otedama.s3.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.davidmoten.aws.lw.client.Client;
import com.github.davidmoten.aws.lw.client.HttpMethod;
import com.github.davidmoten.aws.lw.client.Request;
import io.otedama.internal.Threads;
import io.otedama.s3.S3Config;
import io.otedama.testkit.FreePort;
import io.otedama.testkit.MissingTool;
import io.otedama.testkit.RequiredTag;
import io.otedama.testkit.Tags;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A real SeaweedFS with its S3 API and authentication, as a child process on free loopback ports. The program is {@code
 * OTEDAMA_WEED}, or {@code weed} on the path. It logs to {@code weed.log} in its directory. Not thread-safe.
 */
public final class SeaweedServer implements AutoCloseable {
    /** The key of an administrator. */
    public static final String ACCESS_KEY = "OTEDAMATESTADMIN";

    /** A key that may only read and list. It has the same secret. */
    public static final String READ_ONLY_ACCESS_KEY = "OTEDAMATESTREADER";

    public static final String SECRET_KEY = "open/sesame+0123456789";

    private static final Duration START_TIMEOUT = Duration.ofMinutes(5);
    private static final List<String> SERVICES = List.of("master", "volume", "filer", "s3");

    private final Path program;
    private final Path directory;
    private final Map<String, Integer> httpPorts = freePorts();
    private final Map<String, Integer> grpcPorts = freePorts();
    private final Thread killOnExit = new Thread(this::kill);
    private volatile Process process;

    private SeaweedServer(Path program, Path directory) {
        this.program = program.toAbsolutePath();
        this.directory = directory.toAbsolutePath();
    }

    /** Starts a server and waits until it stores objects. Skips the test if SeaweedFS is not installed. */
    public static SeaweedServer start(Path directory) {
        RequiredTag.check(Tags.S3);
        SeaweedServer server = new SeaweedServer(findProgram(), directory);
        Runtime.getRuntime().addShutdownHook(server.killOnExit);
        server.restart();
        return server;
    }

    private static Path findProgram() {
        String named = System.getenv().getOrDefault("OTEDAMA_WEED", "");
        if (!named.isEmpty()) {
            return Path.of(named);
        }
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .map(folder -> Path.of(folder, "weed"))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseGet(
                        () -> MissingTool.skip(
                                "SeaweedFS is not installed. Install conda-forge's seaweedfs, and set OTEDAMA_WEED to its weed"));
    }

    private static Map<String, Integer> freePorts() {
        return SERVICES.stream().collect(Collectors.toMap(Function.identity(), service -> FreePort.find()));
    }

    /** Returns the URL of the S3 API, which stays the same after a restart. */
    public URI endpoint() {
        return URI.create("http://127.0.0.1:" + httpPorts.get("s3"));
    }

    /** Returns the administrator's configuration for {@code s3://BUCKET/PREFIX}. */
    public S3Config config(String url) {
        return new S3Config(url, endpoint(), null, ACCESS_KEY, SECRET_KEY);
    }

    public void createBucket(String bucket) {
        request(bucket).method(HttpMethod.PUT).execute();
    }

    /** Deletes a bucket with its objects. */
    public void deleteBucket(String bucket) {
        request(bucket).method(HttpMethod.DELETE).execute();
    }

    /** Stores an object under any key, bypassing the target. The path is {@code BUCKET/KEY}, escaped as in a URL. */
    public void put(String path, byte[] content) {
        request(path)
                .method(HttpMethod.PUT)
                .header("Content-Type", "application/octet-stream")
                .requestBody(content)
                .execute();
    }

    public long pid() {
        return process.pid();
    }

    /** Ends the server as {@code kill -9} does. */
    public void kill() {
        if (process != null) {
            process.destroyForcibly().onExit().join();
        }
    }

    /** Kills the server if it is running, starts it with the same objects, and waits until it stores new ones. */
    public void restart() {
        kill();
        Path log = directory.resolve("weed.log");
        try {
            Files.createDirectories(directory.resolve("data"));
            ProcessBuilder builder = new ProcessBuilder(command())
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile());
            // It would take further credentials and settings from the environment and the home directory.
            builder.environment().clear();
            builder.environment().put("HOME", directory.toString());
            builder.environment().put("WEED_MASTER_VOLUME_GROWTH_COPY_1", "1");
            process = builder.start();
            if (!Threads.poll(() -> !process.isAlive() || storesObjects(), START_TIMEOUT, 200_000_000)
                    || !process.isAlive()) {
                kill();
                throw new IllegalStateException(
                        "SeaweedFS did not start:\n" + new String(Files.readAllBytes(log), UTF_8));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The port opens before the volume server has registered. An administrator's upload creates the bucket. */
    private boolean storesObjects() {
        try {
            put("readiness/probe", new byte[1]);
            return true;
        } catch (RuntimeException e) {
            return false;
        }
    }

    private Request request(String path) {
        return Client.s3()
                .region("us-east-1")
                .accessKey(ACCESS_KEY)
                .secretKey(SECRET_KEY)
                .retryMaxAttempts(1)
                .readTimeout(1, TimeUnit.MINUTES)
                .build()
                .url(endpoint() + "/" + path);
    }

    private List<String> command() throws IOException {
        Files.writeString(
                directory.resolve("identities.json"), """
                {"identities": [
                  {"name": "admin", "credentials": [{"accessKey": "%1$s", "secretKey": "%3$s"}],
                   "actions": ["Admin", "Read", "List", "Write"]},
                  {"name": "reader", "credentials": [{"accessKey": "%2$s", "secretKey": "%3$s"}],
                   "actions": ["Read", "List"]}]}
                """.formatted(ACCESS_KEY, READ_ONLY_ACCESS_KEY, SECRET_KEY));
        List<String> command = new ArrayList<>(List.of(
                program.toString(),
                "-logtostderr=true",
                "server",
                "-dir=data",
                "-ip=127.0.0.1",
                "-ip.bind=127.0.0.1",
                "-master.telemetry=false",
                "-master.peers=none", // skips the election
                "-master.volumeSizeLimitMB=256",
                "-volume.max=1000", // each bucket has its own volumes
                "-volume.minFreeSpace=100MiB",
                "-filer.localSocket=filer.sock",
                "-s3",
                "-s3.config=identities.json",
                "-s3.localSocket=s3.sock",
                "-s3.port.iceberg=0"));
        for (String service : SERVICES) {
            command.add("-" + service + ".port=" + httpPorts.get(service));
            command.add("-" + service + ".port.grpc=" + grpcPorts.get(service));
        }
        return command;
    }

    @Override
    public void close() {
        kill();
        Runtime.getRuntime().removeShutdownHook(killOnExit);
        // No option moves these sockets into the server's directory.
        grpcPorts.forEach((service, port) -> new File(
                        System.getProperty("java.io.tmpdir"), "seaweedfs-" + service + "-grpc-" + port + ".sock")
                .delete());
    }
}
