package io.otedama.kafka;

import io.otedama.spi.RegionTransport;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.NewTopic;

/**
 * One of the transport's two topics.
 *
 * @param retention how long a new topic keeps its messages
 * @param leastRetention the shortest retention that passes the check
 * @param needsOrder whether the order among different servers' messages matters
 * @param costOfLoss what may follow if its messages are removed early
 */
record Topic(String name, Duration retention, Duration leastRetention, boolean needsOrder, String costOfLoss) {
    /** The largest message with its key and Kafka's framing. */
    static final int MESSAGE_LIMIT_BYTES = RegionTransport.MAX_MESSAGE_BYTES + 10_000;

    /** With the senders' times, Kafka 4 rejects the messages of a host whose clock is over an hour ahead. */
    static final String TIMESTAMP_TYPE = "LogAppendTime";

    static Topic shares(String prefix) {
        return new Topic(
                prefix + ".shares",
                Duration.ofDays(7),
                Duration.ofDays(1),
                true,
                "a restore of the main pool may divide paid regional blocks differently, at the pool's expense");
    }

    static Topic replies(String prefix) {
        Duration retention = Duration.ofMinutes(10);
        return new Topic(prefix + ".replies", retention, retention, false, "regional servers may miss replies");
    }

    /** Only one partition is written to. The broker chooses the replication factor. */
    NewTopic definition() {
        return new NewTopic(name, Optional.of(1), Optional.empty())
                .configs(Map.of(
                        "cleanup.policy",
                        "delete",
                        "message.timestamp.type",
                        TIMESTAMP_TYPE,
                        "retention.ms",
                        String.valueOf(retention.toMillis()),
                        "max.message.bytes",
                        String.valueOf(MESSAGE_LIMIT_BYTES)));
    }
}
