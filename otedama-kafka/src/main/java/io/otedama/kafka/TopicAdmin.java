package io.otedama.kafka;

import static java.util.Objects.requireNonNull;

import io.otedama.internal.Threads;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Describes and creates topics. Its blocking methods throw Kafka's unchecked exceptions. Thread-safe. */
final class TopicAdmin implements AutoCloseable {
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Admin admin;

    TopicAdmin(ClientSettings settings) {
        this.admin = settings.newAdmin();
    }

    /** Returns the topic's description, after creating it if it is missing. */
    TopicDescription ensure(Topic topic) {
        return find(topic).orElseGet(() -> {
            create(topic, new CreateTopicsOptions());
            // The controller confirms a creation before the brokers know of it.
            Threads.poll(() -> find(topic).isPresent(), ClientSettings.CALL_TIMEOUT, RETRY_NS);
            return join(describe(topic.name()));
        });
    }

    Optional<TopicDescription> find(Topic topic) {
        return ifExists(describe(topic.name()));
    }

    /** Requests a description without blocking; {@link #ifExists} waits for it. */
    KafkaFuture<TopicDescription> describe(String topic) {
        DescribeTopicsOptions options = new DescribeTopicsOptions().includeAuthorizedOperations(true);
        return requireNonNull(
                admin.describeTopics(List.of(topic), options).topicNameValues().get(topic));
    }

    static Optional<TopicDescription> ifExists(KafkaFuture<TopicDescription> description) {
        try {
            return Optional.of(join(description));
        } catch (UnknownTopicOrPartitionException e) {
            return Optional.empty();
        }
    }

    void create(Topic topic, CreateTopicsOptions options) {
        try {
            join(admin.createTopics(List.of(topic.definition()), options).all());
        } catch (TopicExistsException e) {
            // Another endpoint has created it meanwhile.
        } catch (KafkaException e) {
            throw e instanceof RetriableException ? e : new IssueException(KafkaIssue.NO_TOPIC, e);
        }
    }

    Config config(Topic topic) {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic.name());
        return requireNonNull(
                join(admin.describeConfigs(List.of(resource)).all()).get(resource));
    }

    private static <T> T join(KafkaFuture<T> result) {
        try {
            return result.get();
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof KafkaException cause ? cause : new KafkaException(e);
        }
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
    }
}
