package io.otedama.gateway.notify;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.otedama.internal.Sha256;
import io.otedama.security.TypedNames;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * One event to notify the operator of.
 *
 * @param text a sentence for people; it can contain unescaped text from miners
 * @param facts the same as named fields, for programs
 * @param topics the topics that receive it besides that of its kind
 */
record Notification(
        Kind kind,
        long epochMillis,
        String text,
        Map<String, Object> facts,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Set<String> topics) {
    private static final int ID_BYTES = 16;

    Notification {
        topics = Objects.requireNonNullElse(topics, Set.of());
    }

    Notification(Kind kind, long epochMillis, String text, Map<String, Object> facts) {
        this(kind, epochMillis, text, facts, Set.of());
    }

    /**
     * The kinds of notifications. Webhooks receive the constant's name as {@code kind}, and the outbox stores it, so the names
     * never change.
     */
    enum Kind {
        BLOCK_FOUND("blocks", "block found", "blocks found"),
        BLOCK_MATURE("blocks", "block matured", "blocks matured"),
        BLOCK_ORPHANED("blocks", "block orphaned", "blocks orphaned"),
        PAYMENT_SENT("payments", "payment sent", "payments sent"),
        PAYMENTS_HELD("payments", "payout problem", "payout problems"),
        ALARM("alarms", "alarm", "alarms"),
        COMPONENT_DOWN("components", "health issue", "health issues"),
        COMPONENT_UP("components", "health issue resolved", "health issues resolved"),
        WORKER_SILENT("workers", "worker offline", "workers offline"),
        WORKER_RESUMED("workers", "worker back online", "workers back online"),
        WORKER_SLOW("workers", "worker underperforming", "workers underperforming"),
        WORKER_RECOVERED("workers", "worker back to normal", "workers back to normal"),
        LOGINS_REJECTED("workers", "rejected logins", "reports of rejected logins"),
        ADDRESS_CHANGED("accounts", "payout address changed", "payout addresses changed"),
        SIGNER_ALARM("alarms", "signer alarm", "signer alarms"),
        SIGNER_REFUSED("alarms", "signature refused", "signatures refused"),
        SIGNER_REPORT("payments", "signer report", "signer reports"),
        EVENTS_LOST("", "event lost", "events lost"),
        TEST("", "test notification", "test notifications");

        private final String topic;
        private final String singular;
        private final String plural;

        Kind(String topic, String singular, String plural) {
            this.topic = topic;
            this.singular = singular;
            this.plural = plural;
        }

        /** Returns the topic by which {@code only} selects this kind; empty if it is always sent. */
        String topic() {
            return topic;
        }

        /**
         * Returns how long notifications of this kind are batched after a message has been sent. Health issues wait
         * less than other kinds.
         */
        Duration batchInterval(Duration baseInterval) {
            return this == COMPONENT_DOWN ? baseInterval.dividedBy(12) : baseInterval;
        }

        /** Returns how many notifications a message lists in full. Health issues get more, because each has its own remedy. */
        int maxListed() {
            return this == COMPONENT_DOWN || this == PAYMENTS_HELD || this == COMPONENT_UP ? 12 : 5;
        }

        boolean isWorkerChange() {
            return this == WORKER_SILENT || this == WORKER_RESUMED || this == WORKER_SLOW || this == WORKER_RECOVERED;
        }

        /** Returns the name that webhooks receive as {@code kind}. */
        String wireName() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        String title(long count) {
            return count == 1 ? singular : count + " " + plural;
        }
    }

    /** Decodes the worker names in a text, except in its commands, which need the stored form. */
    static String withTypedNames(String text) {
        String[] parts = text.split("`", -1);
        for (int i = 0; i < parts.length; i += 2) {
            parts[i] = TypedNames.of(parts[i]);
        }
        return String.join("`", parts);
    }

    boolean hasTopic(String topic) {
        return kind.topic().equals(topic) || topics.contains(topic);
    }

    /** Returns an ID that is derived from the content, so that it stays the same if a crash repeats the notification. */
    String id() {
        String content = kind + " " + epochMillis + " " + new TreeMap<>(facts);
        return HexFormat.of().formatHex(Sha256.digest().digest(content.getBytes(StandardCharsets.UTF_8)), 0, ID_BYTES);
    }
}
