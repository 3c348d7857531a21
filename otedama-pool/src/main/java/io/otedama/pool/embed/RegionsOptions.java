package io.otedama.pool.embed;

import java.nio.file.Path;
import java.util.Map;

/** The settings of a main pool with regional servers; see {@link OtedamaBuilder#regions}. Not thread-safe. */
public final class RegionsOptions extends SectionOptions {
    RegionsOptions() {}

    /** Adds a regional server with its public key; see {@link Otedama#regionKey}. Key: {@code servers}. */
    public RegionsOptions server(String name, String publicKey) {
        add("servers", Map.of("name", name, "key", publicKey));
        return this;
    }

    /** Adds a regional server whose {@code HOST:PORT} the dashboard offers to miners. Key: {@code servers}. */
    public RegionsOptions server(String name, String publicKey, String stratum) {
        add("servers", Map.of("name", name, "key", publicKey, "stratum", stratum));
        return this;
    }

    /** Sets the Kafka brokers as {@code HOST:PORT}, separated by commas. Required without a transport of your own. */
    public RegionsOptions kafka(String brokers) {
        put("kafka", brokers);
        return this;
    }

    /** Sets a file of Kafka client properties, for TLS and SASL. */
    public RegionsOptions kafkaProperties(Path file) {
        put("kafkaProperties", file);
        return this;
    }

    /** Sets the start of the topic names, which both sides must share. The default is {@code otedama}. */
    public RegionsOptions topicPrefix(String prefix) {
        put("topicPrefix", prefix);
        return this;
    }

    /** Sets the file of this side's signing key. The default is {@code region.key} in the data directory. */
    public RegionsOptions keyFile(Path file) {
        put("keyFile", file);
        return this;
    }
}
