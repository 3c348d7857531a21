package io.otedama.kafka;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;

/**
 * Notices that a topic was deleted, recreated or given more partitions, or that the broker is gone. A consumer with
 * assigned partitions reports none of these. Not thread-safe.
 */
final class TopicWatch {
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(3);

    private final TopicAdmin admin;
    private final TopicDescription original;
    private KafkaFuture<TopicDescription> latest;
    private long requestedNs = System.nanoTime();

    TopicWatch(TopicAdmin admin, TopicDescription original) {
        this.admin = admin;
        this.original = original;
        this.latest = KafkaFuture.completedFuture(original);
    }

    /** Does not block. Throws if the latest request has failed. */
    boolean isUnchanged() {
        if (!latest.isDone()) {
            return true;
        }
        Optional<TopicDescription> current = TopicAdmin.ifExists(latest);
        if (System.nanoTime() - requestedNs > INTERVAL_NS) {
            requestedNs = System.nanoTime();
            latest = admin.describe(original.name());
        }
        return current.isPresent()
                && current.get().topicId().equals(original.topicId())
                && current.get().partitions().size() == original.partitions().size();
    }
}
