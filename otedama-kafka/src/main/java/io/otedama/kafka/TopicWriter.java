package io.otedama.kafka;

import io.otedama.internal.Threads;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/** The producer of one connection. Sending never blocks. Thread-safe. */
final class TopicWriter implements AutoCloseable {
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final KafkaProducer<String, byte[]> producer;
    private final String topic;
    private volatile @Nullable RuntimeException failure;

    TopicWriter(ClientSettings settings, Topic topic) {
        this.producer = settings.newProducer();
        this.topic = topic.name();
    }

    /** Waits for the topic's metadata, without which a send fails at once. */
    void awaitMetadata() {
        if (!Threads.poll(this::requestMetadata, ClientSettings.CALL_TIMEOUT, RETRY_NS)) {
            throw new TimeoutException("no metadata for the topic " + topic);
        }
    }

    /** Returns whether the producer has the topic's metadata, and keeps it from expiring while nothing is sent. */
    boolean requestMetadata() {
        try {
            return !producer.partitionsFor(topic).isEmpty();
        } catch (TimeoutException e) {
            return false;
        }
    }

    /** Writes to the first partition. A restored main pool must read all servers' messages in their original order. */
    CompletableFuture<?> send(String server, byte[] message) {
        CompletableFuture<Void> stored = new CompletableFuture<>();
        Thread caller = Thread.currentThread();
        try {
            var unused = producer.send(new ProducerRecord<>(topic, 0, server, message), (metadata, error) -> {
                if (error == null) {
                    stored.complete(null);
                    return;
                }
                if (!(error instanceof RetriableException)) {
                    failure = new KafkaException(error);
                } else if (!Thread.currentThread().equals(caller)) { // Otherwise it lacked only room or metadata.
                    failure = new IssueException(KafkaIssue.NOT_STORED, error);
                }
                stored.completeExceptionally(error);
            });
        } catch (KafkaException | IllegalStateException e) { // The producer is closed, or has had a fatal error.
            failure = e;
            stored.completeExceptionally(e);
        }
        return stored;
    }

    /** Throws if a send has failed. Some failures leave an idempotent producer unusable. */
    void throwIfFailed() {
        RuntimeException latest = failure;
        if (latest != null) {
            throw latest;
        }
    }

    /** Fails the sends that the broker has not confirmed. */
    @Override
    public void close() {
        producer.close(Duration.ZERO);
    }
}
