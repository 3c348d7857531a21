package io.otedama.kafka;

import io.otedama.spi.RegionTransport;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.NewTopic;

/**
 * One of the transport's two topics.
 *
 * @param retention how long its messages are useful
 */
record Topic(String name, Duration retention) {
    /** The largest message with its key and Kafka's framing. */
    static final int MESSAGE_LIMIT_BYTES = RegionTransport.MAX_MESSAGE_BYTES + 10_000;

    /** One partition suffices, because each reader is a single thread. The broker chooses the replication factor. */
    NewTopic definition() {
        return new NewTopic(name, Optional.of(1), Optional.empty())
                .configs(Map.of(
                        "cleanup.policy",
                        "delete",
                        // Otherwise Kafka 4 rejects the messages of a host whose clock is over an hour ahead.
                        "message.timestamp.type",
                        "LogAppendTime",
                        "retention.ms",
                        String.valueOf(retention.toMillis()),
                        "max.message.bytes",
                        String.valueOf(MESSAGE_LIMIT_BYTES)));
    }
}
