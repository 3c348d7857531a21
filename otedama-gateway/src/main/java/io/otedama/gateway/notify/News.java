package io.otedama.gateway.notify;

import java.time.Duration;
import java.util.Map;

/**
 * Something that has happened.
 *
 * @param text one sentence for people; what strangers have sent is in it as they sent it
 * @param facts the same for programs, by name
 */
record News(Kind kind, long epochMillis, String text, Map<String, Object> facts) {
    /** What happens. The words are part of what web hooks get, and never change. */
    enum Kind {
        BLOCK_FOUND("blocks", "block found", "blocks found"),
        BLOCK_MATURE("blocks", "block matured", "blocks matured"),
        BLOCK_ORPHANED("blocks", "block orphaned", "blocks orphaned"),
        PAYMENT_SENT("payments", "payment sent", "payments sent"),
        PAYMENTS_HELD("payments", "payments are held", "payments are held"),
        ALARM("alarms", "alarm", "alarms"),
        COMPONENT_DOWN("components", "trouble", "troubles"),
        COMPONENT_UP("components", "well again", "well again"),
        WORKER_SILENT("workers", "worker is silent", "workers are silent"),
        TEST("", "a test: news arrive here", "tests: news arrive here");

        private final String topic;
        private final String one;
        private final String several;

        Kind(String topic, String one, String several) {
            this.topic = topic;
            this.one = one;
            this.several = several;
        }

        /** By which settings choose it; empty: it is told in any case. */
        String topic() {
            return topic;
        }

        /** How long after a message news of this kind wait for more. A second trouble does not wait for as long as a second block. */
        Duration gathered(Duration pause) {
            return this == COMPONENT_DOWN ? pause.dividedBy(12) : pause;
        }

        /** How many of a message are told in full. Each trouble is told only once, and has a remedy of its own. */
        int shown() {
            return this == COMPONENT_DOWN ? 12 : 5;
        }

        String title(long count) {
            return count == 1 ? one : count + " " + several;
        }
    }
}
