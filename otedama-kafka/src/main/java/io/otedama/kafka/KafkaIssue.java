package io.otedama.kafka;

import io.otedama.spi.ComponentHealth;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.RetriableException;
import org.jspecify.annotations.Nullable;

/** The health issues of the connection to Kafka, each with its public cause and remedy. */
enum KafkaIssue {
    UNREACHABLE(
            "BROKER_UNREACHABLE",
            "the Kafka broker is unreachable",
            "Check that the broker is running, that this host reaches the address in the kafka setting and the broker's advertised.listeners, and that security.protocol in kafkaProperties matches that listener."),
    INVALID_PROPERTIES(
            "KAFKA_PROPERTIES_INVALID",
            "the Kafka client properties are invalid",
            "Correct kafkaProperties and the files that it names, and restart."),
    AUTHENTICATION(
            "KAFKA_AUTHENTICATION_FAILING",
            "authentication with the Kafka broker fails",
            "Correct the credentials and certificates in kafkaProperties, and restart."),
    DENIED(
            "KAFKA_ACCESS_DENIED",
            "the Kafka broker denies access to a topic",
            "Grant regional servers Write on the shares topic and Read on the replies topic, and the main pool the reverse."),
    NO_TOPIC(
            "KAFKA_TOPIC_MISSING",
            "a Kafka topic is missing and cannot be created",
            "Create the topics PREFIX.shares and PREFIX.replies, where PREFIX is topicPrefix, or grant Create on them."),
    MESSAGE_LIMIT(
            "KAFKA_MESSAGE_LIMIT",
            "a Kafka topic's message size limit is too low",
            "Set max.message.bytes of both topics to at least " + Topic.MESSAGE_LIMIT_BYTES + "."),
    NOT_STORED(
            "KAFKA_NOT_STORING",
            "the Kafka broker does not store messages in time",
            "Check the network, the brokers' disks, and that both topics have at least min.insync.replicas replicas in sync."),
    CLIENT_FAILS(
            "KAFKA_CLIENT_FAILING",
            "the Kafka client fails",
            "Check the broker's log. If a topic is damaged, delete it; the regional servers send their unbooked shares again.");

    static final String COMPONENT = "kafka";

    private final String code;
    private final String cause;
    private final String remedy;

    KafkaIssue(String code, String cause, String remedy) {
        this.code = code;
        this.cause = cause;
        this.remedy = remedy;
    }

    static KafkaIssue of(@Nullable Throwable failure) {
        if (failure == null) {
            return CLIENT_FAILS;
        } else if (failure instanceof IssueException known) {
            return known.issue();
        } else if (failure instanceof AuthenticationException) {
            return AUTHENTICATION;
        } else if (failure instanceof AuthorizationException) {
            return DENIED;
        } else if (failure instanceof RecordTooLargeException) {
            return MESSAGE_LIMIT;
        } else if (failure instanceof ConfigException) {
            return INVALID_PROPERTIES;
        }
        return failure instanceof RetriableException ? UNREACHABLE : of(failure.getCause());
    }

    /** Returns whether a successful connection proves that the issue is over. The others recur only with traffic. */
    boolean endsOnConnect() {
        return this == UNREACHABLE || this == INVALID_PROPERTIES || this == AUTHENTICATION || this == NO_TOPIC;
    }

    ComponentHealth degraded(String detail) {
        return ComponentHealth.degraded(COMPONENT, detail).because(code, cause, remedy);
    }

    ComponentHealth down(String detail) {
        return ComponentHealth.down(COMPONENT, detail).because(code, cause, remedy);
    }
}
