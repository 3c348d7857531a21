package io.otedama.pool.embed;

import java.nio.file.Path;
import java.time.Duration;

/** The settings of a regional server; see {@link OtedamaBuilder#region}. Not thread-safe. */
public final class RegionOptions extends SectionOptions {
    RegionOptions() {}

    /** Sets the name under which the main pool lists this server. Required. */
    public RegionOptions name(String name) {
        put("name", name);
        return this;
    }

    /** Sets the main pool's public key; see {@link Otedama#regionKey}. Required. */
    public RegionOptions mainKey(String publicKey) {
        put("mainKey", publicKey);
        return this;
    }

    /**
     * Sets how long the server mines without contact to the main pool before it closes its ports. The default is a day,
     * or 10 minutes if the payout scheme pays from a reserve.
     */
    public RegionOptions maxLag(Duration limit) {
        put("maxLag", limit);
        return this;
    }

    /** Sets the Kafka brokers as {@code HOST:PORT}, separated by commas. Required without a transport of your own. */
    public RegionOptions kafka(String brokers) {
        put("kafka", brokers);
        return this;
    }

    /** Sets a file of Kafka client properties, for TLS and SASL. */
    public RegionOptions kafkaProperties(Path file) {
        put("kafkaProperties", file);
        return this;
    }

    /** Sets the start of the topic names, which both sides must share. The default is {@code otedama}. */
    public RegionOptions topicPrefix(String prefix) {
        put("topicPrefix", prefix);
        return this;
    }

    /** Sets the file of this side's signing key. The default is {@code region.key} in the data directory. */
    public RegionOptions keyFile(Path file) {
        put("keyFile", file);
        return this;
    }
}
