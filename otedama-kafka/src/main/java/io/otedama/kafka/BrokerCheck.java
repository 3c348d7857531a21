package io.otedama.kafka;

import io.otedama.spi.ComponentHealth;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.AuthorizationException;

/** One read-only test of the broker and the topics. */
final class BrokerCheck {
    private final List<ComponentHealth> findings = new ArrayList<>();

    private BrokerCheck() {}

    static List<ComponentHealth> run(ClientSettings settings, Topic outgoing, Topic incoming) {
        BrokerCheck check = new BrokerCheck();
        if (!settings.ignored().isEmpty()) {
            check.warn(
                    "these Kafka client properties are ignored: " + String.join(", ", settings.ignored()),
                    "Remove them from kafkaProperties.");
        }
        try (TopicAdmin admin = new TopicAdmin(settings)) {
            check.checkTopic(admin, outgoing, AclOperation.WRITE);
            check.checkTopic(admin, incoming, AclOperation.READ);
            // Each kind of client validates only its own properties.
            new TopicWriter(settings, outgoing).close();
            settings.newConsumer().close();
        } catch (KafkaException | IssueException e) {
            check.findings.add(KafkaIssue.of(e).down(settings.describe(e)));
        }
        return List.copyOf(check.findings);
    }

    private void checkTopic(TopicAdmin admin, Topic topic, AclOperation needed) {
        String subject = "the topic " + topic.name();
        TopicDescription description = admin.find(topic).orElse(null);
        if (description == null) {
            admin.create(topic, new CreateTopicsOptions().validateOnly(true));
            findings.add(ComponentHealth.up(KafkaIssue.COMPONENT, subject + " will be created at the first start"));
            return;
        }
        Set<AclOperation> allowed = description.authorizedOperations(); // Null if the broker does not report them.
        findings.add(
                allowed == null || allowed.contains(needed)
                        ? ComponentHealth.up(KafkaIssue.COMPONENT, subject + " exists and allows " + needed)
                        : KafkaIssue.DENIED.down(subject + " does not allow " + needed));
        if (description.partitions().stream()
                .anyMatch(partition -> partition.replicas().size() == 1)) {
            findings.add(ComponentHealth.up(
                    KafkaIssue.COMPONENT, subject + " has one replica, so booking waits while its broker is down"));
        }
        if (description.partitions().size() > 1 && topic.needsOrder()) {
            warn(
                    subject + " has " + description.partitions().size()
                            + " partitions. This version uses only the first, but earlier ones spread their messages, so "
                            + topic.costOfLoss(),
                    "Upgrade every regional server, or create the topic with one partition.");
        }
        try {
            checkConfig(subject, topic, admin.config(topic));
        } catch (AuthorizationException e) {
            warn("the configuration of " + subject + " cannot be checked", "Grant DescribeConfigs on it.");
        }
    }

    private void checkConfig(String subject, Topic topic, Config config) {
        value(config, "max.message.bytes")
                .filter(bytes -> Long.parseLong(bytes) < Topic.MESSAGE_LIMIT_BYTES)
                .ifPresent(bytes ->
                        findings.add(KafkaIssue.MESSAGE_LIMIT.down(subject + " has max.message.bytes=" + bytes)));
        if (value(config, "cleanup.policy").orElse("").contains("compact")) {
            warn(subject + " is compacted, so " + topic.costOfLoss(), "Set its cleanup.policy to delete.");
        }
        long usefulMs = topic.leastRetention().toMillis();
        value(config, "retention.ms")
                .map(Long::parseLong)
                .filter(millis -> millis >= 0 && millis < usefulMs)
                .ifPresent(millis -> warn(
                        subject + " has retention.ms=" + millis + ", so " + topic.costOfLoss(),
                        "Set its retention.ms to at least " + usefulMs + "."));
        value(config, "retention.bytes")
                .filter(bytes -> Long.parseLong(bytes) >= 0 && topic.needsOrder())
                .ifPresent(bytes -> warn(
                        subject + " has retention.bytes=" + bytes + ", so " + topic.costOfLoss(),
                        "Set its retention.bytes to -1."));
        value(config, "message.timestamp.type")
                .filter(type -> !type.equals(Topic.TIMESTAMP_TYPE))
                .ifPresent(
                        type -> warn(
                                subject + " has message.timestamp.type=" + type
                                        + ", so a host with a wrong clock may have its messages rejected or removed early",
                                "Set it to " + Topic.TIMESTAMP_TYPE
                                        + ". If the broker has created the topic by itself, also set auto.create.topics.enable=false."));
    }

    private static Optional<String> value(Config config, String name) {
        return Optional.ofNullable(config.get(name)).map(ConfigEntry::value);
    }

    private void warn(String detail, String remedy) {
        findings.add(ComponentHealth.degraded(KafkaIssue.COMPONENT, detail).withRemedy(remedy));
    }
}
