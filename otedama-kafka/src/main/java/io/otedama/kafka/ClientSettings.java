package io.otedama.kafka;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Creates Kafka clients from the user's properties and those that the transport depends on. Immutable. */
final class ClientSettings {
    static final Duration CALL_TIMEOUT = Duration.ofSeconds(15);
    static final Duration DELIVERY_TIMEOUT = Duration.ofSeconds(30);

    /** A consumer silently repeats a fetch that takes over 30 s, so this size sets the slowest usable link: 70 kB/s. */
    private static final int FETCH_BYTES = 2 << 20;

    private static final Map<String, Object> DEFAULTS = Map.of(
            "client.id", "otedama",
            "enable.metrics.push", false,
            "metric.reporters", "", // JMX names would collide between the endpoints of one JVM.
            "reconnect.backoff.ms", 250,
            "reconnect.backoff.max.ms", 3_000,
            // Kafka's fixed socket buffers would limit a link between continents to less than 1 MB/s.
            "send.buffer.bytes", -1,
            "receive.buffer.bytes", -1);

    private static final Map<String, Object> ADMIN = Map.of(
            "request.timeout.ms", (int) CALL_TIMEOUT.toMillis(),
            "default.api.timeout.ms", (int) CALL_TIMEOUT.toMillis());

    private static final Map<String, Object> PRODUCER = Map.of(
            "acks",
            "all",
            "enable.idempotence",
            true,
            "max.block.ms",
            0,
            "linger.ms",
            0,
            "buffer.memory",
            32 << 20,
            "request.timeout.ms",
            (int) CALL_TIMEOUT.toMillis(),
            "delivery.timeout.ms",
            (int) DELIVERY_TIMEOUT.toMillis());

    private static final Map<String, Object> CONSUMER = Map.of(
            "enable.auto.commit",
            false,
            "allow.auto.create.topics",
            false,
            "auto.offset.reset",
            "earliest",
            "default.api.timeout.ms",
            (int) CALL_TIMEOUT.toMillis(),
            "max.poll.records",
            500,
            "max.partition.fetch.bytes",
            FETCH_BYTES,
            "fetch.max.bytes",
            FETCH_BYTES);

    /** Further properties that the user cannot set, mostly because the transport relies on Kafka's default. */
    private static final Pattern RESERVED = Pattern.compile(
            "(bootstrap|group|transaction|transactional|partitioner|fetch|key|value|max\\.in\\.flight)\\..*"
                    + "|retries|batch\\.size|max\\.request\\.size|metadata\\.max\\.idle\\.ms");

    private static final Pattern SECRET = Pattern.compile(".*(password|passphrase|secret|jaas\\.config|\\.key)");

    private final String servers;
    private final Map<String, String> properties;

    ClientSettings(String servers, Map<String, String> properties) {
        this.servers = servers;
        this.properties = Map.copyOf(properties);
    }

    String servers() {
        return servers;
    }

    Admin newAdmin() {
        try {
            return Admin.create(with(ADMIN));
        } catch (KafkaException e) {
            // Kafka has no exception type for a host name that does not resolve.
            boolean isAddress = String.valueOf(rootOf(e).getMessage()).contains("bootstrap.servers");
            throw new IssueException(isAddress ? KafkaIssue.UNREACHABLE : KafkaIssue.INVALID_PROPERTIES, e);
        }
    }

    KafkaProducer<String, byte[]> newProducer() {
        return new KafkaProducer<>(with(PRODUCER), new StringSerializer(), new ByteArraySerializer());
    }

    KafkaConsumer<String, byte[]> newConsumer() {
        return new KafkaConsumer<>(with(CONSUMER), new StringDeserializer(), new ByteArrayDeserializer());
    }

    /** Returns the names of the user's properties that have no effect. */
    List<String> ignored() {
        return properties.keySet().stream()
                .filter(ClientSettings::isReserved)
                .sorted()
                .toList();
    }

    /** Describes a failure without secrets. Kafka quotes single words of a JAAS entry that it cannot parse. */
    String describe(Throwable failure) {
        Throwable root = rootOf(failure);
        Set<String> secretWords = properties.entrySet().stream()
                .filter(property -> SECRET.matcher(property.getKey()).matches())
                .flatMap(property -> words(property.getValue()).results().map(word -> word.group()))
                .collect(Collectors.toSet());
        String message = words(Objects.requireNonNullElse(root.getMessage(), ""))
                .replaceAll(word -> secretWords.contains(word.group()) ? "***" : word.group());
        return "Kafka at " + servers + ": " + root.getClass().getSimpleName() + ": " + message;
    }

    private static Matcher words(String text) {
        return Pattern.compile("\\p{L}+|\\p{N}+").matcher(text);
    }

    private static Throwable rootOf(Throwable failure) {
        Throwable cause = failure.getCause();
        return cause == null ? failure : rootOf(cause);
    }

    private Map<String, Object> with(Map<String, Object> essentials) {
        Map<String, Object> all = new HashMap<>(DEFAULTS);
        all.putAll(properties);
        all.keySet().removeIf(ClientSettings::isReserved);
        all.putAll(essentials);
        all.put("bootstrap.servers", servers);
        return all;
    }

    private static boolean isReserved(String name) {
        return Stream.of(ADMIN, PRODUCER, CONSUMER).anyMatch(essentials -> essentials.containsKey(name))
                || RESERVED.matcher(name).matches();
    }
}
