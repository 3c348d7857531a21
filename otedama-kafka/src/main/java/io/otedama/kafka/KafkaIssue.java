package io.otedama.kafka;

import io.otedama.health.HealthCode;
import io.otedama.operation.Reload;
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
            HealthCode.BROKER_UNREACHABLE,
            "the Kafka broker is unreachable",
            "Check that the broker is running, that this host reaches the address in the kafka setting and the broker's advertised.listeners, and that security.protocol in kafkaProperties matches that listener."),
    INVALID_PROPERTIES(
            HealthCode.KAFKA_PROPERTIES_INVALID,
            "Correct kafkaProperties and the files that it names, and " + Reload.advice() + "."),
    AUTHENTICATION(
            HealthCode.KAFKA_AUTHENTICATION_FAILING,
            "Correct the credentials and certificates in kafkaProperties, and " + Reload.advice() + "."),
    DENIED(
            HealthCode.KAFKA_ACCESS_DENIED,
            "Grant regional servers Write on the shares topic and Read on the replies topic, and the main pool the reverse."),
    NO_TOPIC(
            HealthCode.KAFKA_TOPIC_MISSING,
            "Create the topics PREFIX.shares and PREFIX.replies, where PREFIX is topicPrefix, or grant Create on them."),
    MESSAGE_LIMIT(
            HealthCode.KAFKA_MESSAGE_LIMIT,
            "Set max.message.bytes of both topics to at least " + Topic.MESSAGE_LIMIT_BYTES + "."),
    NOT_STORED(
            HealthCode.KAFKA_NOT_STORING,
            "Check the network, the brokers' disks, and that both topics have at least min.insync.replicas replicas in sync."),
    CLIENT_FAILS(
            HealthCode.KAFKA_CLIENT_FAILING,
            "Check the broker's log. If a topic is damaged, delete it; the regional servers send their unbooked shares again.");

    static final String COMPONENT = "kafka";

    private final HealthCode code;
    private final String cause;
    private final String remedy;

    KafkaIssue(HealthCode code, String remedy) {
        this(code, code.cause(), remedy);
    }

    KafkaIssue(HealthCode code, String cause, String remedy) {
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
        return ComponentHealth.degraded(COMPONENT, detail).dueTo(code, cause, remedy);
    }

    ComponentHealth down(String detail) {
        return ComponentHealth.down(COMPONENT, detail).dueTo(code, cause, remedy);
    }
}
