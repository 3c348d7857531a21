package io.otedama.kafka;

import io.otedama.spi.ComponentHealth;
import io.otedama.spi.RegionTransport;
import java.util.List;
import java.util.Map;

/**
 * A {@link RegionTransport} over the Kafka topics {@code PREFIX.shares} and {@code PREFIX.replies}, which it creates if
 * they are missing. It uses no consumer group and commits no offsets. Only its endpoints hold resources. Thread-safe.
 */
public final class KafkaTransport implements RegionTransport {
    private final ClientSettings settings;
    private final Topic shares;
    private final Topic replies;

    /**
     * Creates a transport without contacting a broker.
     *
     * @param bootstrapServers comma-separated {@code HOST:PORT} pairs
     * @param clientProperties Kafka client properties, such as those for TLS and SASL; those that the transport depends
     *     on are ignored, and the checks list them
     * @throws IllegalArgumentException if the prefix cannot start a topic name
     */
    public KafkaTransport(String bootstrapServers, Map<String, String> clientProperties, String topicPrefix) {
        if (!topicPrefix.matches("[A-Za-z0-9._-]{1,240}")) {
            throw new IllegalArgumentException("the topic prefix '" + topicPrefix
                    + "' is invalid; use 1 to 240 letters, digits, dots, underscores and hyphens");
        }
        this.settings = new ClientSettings(bootstrapServers, clientProperties);
        this.shares = Topic.shares(topicPrefix);
        this.replies = Topic.replies(topicPrefix);
    }

    @Override
    public Endpoint openMain(long sinceMillis) {
        return KafkaEndpoint.open(settings, replies, shares, new Subscription.Stored(sinceMillis));
    }

    @Override
    public Endpoint openServer(String server) {
        return KafkaEndpoint.open(settings, shares, replies, new Subscription.Live(server));
    }

    /**
     * Tests the broker, the topics and the permissions that a main pool needs, and changes nothing. Blocks for 15 seconds
     * if the broker is unreachable.
     *
     * @return at least one finding: {@code UP} has passed, {@code DEGRADED} is a warning and {@code DOWN} an error; the
     *     last two have a remedy
     */
    public List<ComponentHealth> checkMain() {
        return BrokerCheck.run(settings, replies, shares);
    }

    /** Like {@link #checkMain}, with the permissions that a regional server needs. */
    public List<ComponentHealth> checkServer() {
        return BrokerCheck.run(settings, shares, replies);
    }
}
