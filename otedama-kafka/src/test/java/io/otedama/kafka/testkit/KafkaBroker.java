package io.otedama.kafka.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.otedama.internal.Threads;
import io.otedama.testkit.FreePort;
import io.otedama.testkit.QuickJvm;
import io.otedama.testkit.RequiredTag;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Uuid;

/**
 * A real single-node Kafka cluster in KRaft mode, as a child process on free loopback ports. It needs {@code kafka_2.13}
 * on the class path, and logs to {@code broker.log} in its directory. Not thread-safe.
 */
public final class KafkaBroker implements AutoCloseable {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(5);

    private final Path directory;
    private final List<String> extraProperties;
    private final String address = "127.0.0.1:" + FreePort.find();
    private final String saslAddress = "127.0.0.1:" + FreePort.find();
    private final String controllerAddress = "127.0.0.1:" + FreePort.find();
    private Uuid clusterId = Uuid.randomUuid();
    private Process process;

    private KafkaBroker(Path directory, List<String> extraProperties) {
        this.directory = directory.toAbsolutePath();
        this.extraProperties = extraProperties;
    }

    /**
     * Starts a broker and waits until it serves clients.
     *
     * @param extraProperties further lines of {@code server.properties}
     */
    public static KafkaBroker start(Path directory, String... extraProperties) {
        RequiredTag.check(Tags.KAFKA);
        KafkaBroker broker = new KafkaBroker(directory, List.of(extraProperties));
        broker.restart();
        return broker;
    }

    /** Returns {@code HOST:PORT} of the plaintext listener, which stays the same after a restart. */
    public String address() {
        return address;
    }

    /** Returns the address of the SASL/PLAIN listener, whose user {@code pool} has the password {@code opensesame}. */
    public String saslAddress() {
        return saslAddress;
    }

    public long pid() {
        return process.pid();
    }

    /** Ends the broker as {@code kill -9} does. */
    public void kill() {
        if (process != null) {
            process.destroyForcibly().onExit().join();
        }
    }

    /** Kills the broker. Its next start has empty storage and another cluster id. */
    public void wipe() {
        kill();
        clusterId = Uuid.randomUuid();
    }

    /** Kills the broker if it is running, starts it, and waits until it serves clients. */
    public void restart() {
        kill();
        Path log = directory.resolve("broker.log");
        try {
            Files.createDirectories(directory);
            process = new ProcessBuilder(command())
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            Threads.poll(() -> !process.isAlive() || hasStarted(log), START_TIMEOUT, 100_000_000);
            if (!hasStarted(log)) {
                kill();
                throw new IllegalStateException("the Kafka broker did not start:\n" + Files.readString(log));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Deletes both topics of a transport. */
    public void deleteTopics(String prefix) {
        administer(admin -> admin.deleteTopics(List.of(prefix + ".shares", prefix + ".replies"))
                .all());
    }

    /** Makes an administrative request and returns its result. */
    public <T> T administer(Function<Admin, KafkaFuture<T>> request) {
        try (Admin admin = Admin.create(Map.<String, Object>of("bootstrap.servers", address))) {
            return request.apply(admin)
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
        }
    }

    private static boolean hasStarted(Path log) {
        try {
            return new String(Files.readAllBytes(log), UTF_8).contains("Kafka Server started");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<String> command() throws IOException {
        Path logging = Files.writeString(directory.resolve("logback.xml"), """
                <configuration>
                  <appender name="OUT" class="ch.qos.logback.core.ConsoleAppender">
                    <encoder><pattern>%d %level %logger{0} %msg%n</pattern></encoder>
                  </appender>
                  <logger name="kafka.server.KafkaRaftServer" level="INFO" />
                  <root level="WARN"><appender-ref ref="OUT" /></root>
                </configuration>
                """);
        return QuickJvm.onTestClassPath(
                "-Xmx512m",
                "-Dlogback.configurationFile=" + logging,
                BrokerMain.class.getName(),
                Files.writeString(directory.resolve("server.properties"), properties())
                        .toString(),
                clusterId.toString());
    }

    private String properties() {
        String storage = directory.resolve("data-" + clusterId).toString().replace('\\', '/');
        return """
                process.roles=broker,controller
                node.id=1
                listeners=PLAINTEXT://%1$s,SASL_PLAINTEXT://%2$s,CONTROLLER://%3$s
                listener.security.protocol.map=PLAINTEXT:PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT
                controller.listener.names=CONTROLLER
                controller.quorum.voters=1@%3$s
                sasl.enabled.mechanisms=PLAIN
                listener.name.sasl_plaintext.plain.sasl.jaas.config=\
                org.apache.kafka.common.security.plain.PlainLoginModule required user_pool="opensesame";
                log.dirs=%4$s
                log.cleaner.dedupe.buffer.size=2097152
                num.network.threads=1
                num.io.threads=2
                """.formatted(address, saslAddress, controllerAddress, storage) + String.join("\n", extraProperties);
    }

    @Override
    public void close() {
        kill();
    }
}
