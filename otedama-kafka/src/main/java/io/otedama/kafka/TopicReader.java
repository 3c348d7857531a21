package io.otedama.kafka;

import io.otedama.internal.Threads;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;

/** The consumer of one connection, which reads all partitions of a topic without a group. Not thread-safe. */
final class TopicReader implements AutoCloseable {
    private static final Duration MAX_WAIT = Duration.ofMillis(250);
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private final KafkaConsumer<String, byte[]> consumer;
    private final Subscription subscription;

    TopicReader(ClientSettings settings, Subscription subscription) {
        this.consumer = settings.newConsumer();
        this.subscription = subscription;
    }

    void assign(TopicDescription topic) {
        consumer.assign(topic.partitions().stream()
                .map(partition -> new TopicPartition(topic.name(), partition.partition()))
                .toList());
        Map<TopicPartition, Long> offsets = subscription.startOffsets(consumer, topic.topicId());
        consumer.assignment().forEach(partition -> consumer.seek(partition, offsets.getOrDefault(partition, 0L)));
    }

    /** Waits briefly for room and for messages. While the inbox is full, they stay on the broker. */
    void readInto(Inbox inbox) {
        if (Threads.poll(inbox::hasRoom, MAX_WAIT, RETRY_NS)) {
            for (ConsumerRecord<String, byte[]> record : consumer.poll(MAX_WAIT)) {
                if (subscription.onRecord(record) && record.value() != null) {
                    inbox.add(record.value());
                }
            }
        }
    }

    @Override
    @SuppressWarnings("deprecation") // Its replacement needs Kafka 4.1.
    public void close() {
        consumer.close(Duration.ZERO);
    }
}
