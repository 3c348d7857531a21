package io.otedama.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class SubscriptionTest {
    private static final TopicPartition PARTITION = new TopicPartition("shares", 0);

    private final Subscription subscription = new Subscription.Stored(0);

    @Test
    void resumesWhereItStoppedOrAtTheEndOfAShortenedLog() {
        assertThat(connectToLogEndingAt(100)).containsEntry(PARTITION, 0L);
        subscription.onRecord(new ConsumerRecord<>(PARTITION.topic(), 0, 89, "eu", "batch"));

        assertThat(connectToLogEndingAt(100)).containsEntry(PARTITION, 90L);
        assertThat(connectToLogEndingAt(70)).containsEntry(PARTITION, 70L);
    }

    private Map<TopicPartition, Long> connectToLogEndingAt(long end) {
        try (MockConsumer<String, String> consumer = new MockConsumer<>("earliest") {
            @Override
            public synchronized Map<TopicPartition, OffsetAndTimestamp> offsetsForTimes(
                    Map<TopicPartition, Long> times) {
                return Map.of(PARTITION, new OffsetAndTimestamp(0, 0));
            }
        }) {
            consumer.assign(List.of(PARTITION));
            consumer.updateEndOffsets(Map.of(PARTITION, end));
            return subscription.startOffsets(consumer, Uuid.ONE_UUID);
        }
    }
}
