package io.otedama.kafka;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/** Which messages of a topic an endpoint receives. It outlives the endpoint's connections. Not thread-safe. */
interface Subscription {
    /** Returns the offset at which a new consumer starts in each of its partitions. */
    Map<TopicPartition, Long> startOffsets(Consumer<?, ?> consumer, Uuid topicId);

    /** Notes that a record was read, and returns whether the endpoint receives it. */
    boolean onRecord(ConsumerRecord<String, ?> record);

    /** The replies to one server. Those from before a connection are skipped, because the next reply supersedes them. */
    record Live(String server) implements Subscription {
        @Override
        public Map<TopicPartition, Long> startOffsets(Consumer<?, ?> consumer, Uuid topicId) {
            return consumer.endOffsets(consumer.assignment());
        }

        @Override
        public boolean onRecord(ConsumerRecord<String, ?> record) {
            return server.equals(record.key());
        }
    }

    /** All messages since a point in time. A new connection resumes where the previous one stopped. */
    final class Stored implements Subscription {
        private final long sinceMillis;
        private final Map<TopicPartition, Long> nextOffsets = new HashMap<>();
        private Uuid knownTopicId = Uuid.ZERO_UUID;

        Stored(long sinceMillis) {
            this.sinceMillis = sinceMillis;
        }

        @Override
        public Map<TopicPartition, Long> startOffsets(Consumer<?, ?> consumer, Uuid topicId) {
            if (!topicId.equals(knownTopicId)) {
                knownTopicId = topicId;
                nextOffsets.clear();
            }
            // The ends are read first, so that a message that arrives between the two requests is not skipped.
            Map<TopicPartition, Long> ends = consumer.endOffsets(consumer.assignment());
            Map<TopicPartition, OffsetAndTimestamp> found = consumer.offsetsForTimes(
                    ends.keySet().stream().collect(Collectors.toMap(partition -> partition, partition -> sinceMillis)));
            ends.forEach((partition, end) -> {
                OffsetAndTimestamp first = found.get(partition);
                nextOffsets.putIfAbsent(partition, first == null ? end : first.offset());
                // A power failure can shorten the log, and a consumer beyond its end would read all of it again.
                nextOffsets.merge(partition, end, Math::min);
            });
            return Map.copyOf(nextOffsets);
        }

        @Override
        public boolean onRecord(ConsumerRecord<String, ?> record) {
            nextOffsets.put(new TopicPartition(record.topic(), record.partition()), record.offset() + 1);
            return true;
        }
    }
}
