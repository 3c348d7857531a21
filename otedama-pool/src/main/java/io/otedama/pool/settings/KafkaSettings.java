package io.otedama.pool.settings;

import io.otedama.error.ConfigurationException;
import io.otedama.internal.OptionalLibrary;
import io.otedama.kafka.KafkaTransport;
import io.otedama.pool.input.Section;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.RegionTransport;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How either side reaches the Kafka brokers between regional servers and their main pool.
 *
 * @param section {@code region} or {@code regions}
 * @param brokers each as {@code HOST:PORT}
 * @param propertiesFile further client settings, such as TLS and SASL; null for none
 */
public record KafkaSettings(
        String section, List<String> brokers, @Nullable Path propertiesFile, String topicPrefix) {
    private static final String BROKERS = "kafka";
    private static final String PROPERTIES = "kafkaProperties";
    private static final String PREFIX = "topicPrefix";
    private static final String BROKER_REMEDY = "Write the Kafka brokers as HOST:PORT, separated by commas";
    private static final Pattern BROKER = Pattern.compile("(?:[\\w.-]+|\\[[0-9A-Fa-f:.]+]):([1-9][0-9]{0,4})");

    public KafkaSettings {
        brokers = List.copyOf(brokers);
    }

    /** Returns null if the application supplies the transport. */
    static @Nullable KafkaSettings read(Section section, CustomParts custom) {
        if (custom.regionTransport() != null) {
            section.skip(BROKERS, PROPERTIES, PREFIX);
            return null;
        }
        String prefix = Objects.requireNonNullElse(section.text(PREFIX), "otedama");
        if (!prefix.matches("[\\w.-]{1,200}")) {
            section.addProblem(
                    PREFIX, "cannot start a topic name", "Use 1 to 200 letters, digits, dots, hyphens and underscores");
        }
        return new KafkaSettings(section.key(), readBrokers(section), section.inputFile(PROPERTIES), prefix);
    }

    private static List<String> readBrokers(Section section) {
        List<String> brokers = section.texts(BROKERS).stream()
                .flatMap(text -> Stream.of(text.split("[,\\s]+")))
                .filter(broker -> !broker.isEmpty())
                .toList();
        if (brokers.isEmpty()) {
            section.addProblem(BROKERS, "is missing", BROKER_REMEDY);
        } else if (!brokers.stream().allMatch(KafkaSettings::isBroker)) {
            // The value is not repeated, because it may be a URL with a password.
            section.addProblem(
                    BROKERS,
                    "has an entry that is not a host and a port",
                    BROKER_REMEDY + ". TLS and logins belong in kafkaProperties");
        }
        return brokers;
    }

    private static boolean isBroker(String text) {
        Matcher parts = BROKER.matcher(text);
        return parts.matches() && Integer.parseInt(parts.group(1)) <= 0xffff;
    }

    /** Returns the application's transport, or else the one that {@code kafka} describes. Connects to nothing. */
    static RegionTransport transport(@Nullable KafkaSettings kafka, CustomParts custom) {
        return kafka == null ? Objects.requireNonNull(custom.regionTransport()) : kafka.open();
    }

    /** Tests the brokers, the topics and this side's permissions. Blocks while a broker is unreachable. */
    public List<ComponentHealth> check() {
        KafkaTransport transport = (KafkaTransport) open();
        return section.equals(RegionSettings.KEY) ? transport.checkServer() : transport.checkMain();
    }

    /**
     * Creates the transport. No signature names its class, so that this one loads without the optional module.
     *
     * @throws ConfigurationException if that module is missing, or the properties file is unusable
     */
    public RegionTransport open() {
        Map<String, String> properties =
                propertiesFile == null ? Map.of() : KafkaProperties.read(section + "." + PROPERTIES, propertiesFile);
        OptionalLibrary.KAFKA.require(KafkaSettings.class, section + "." + BROKERS);
        return new KafkaTransport(String.join(",", brokers), properties, topicPrefix);
    }
}
