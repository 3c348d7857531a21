package io.otedama.gateway.ws;

import org.jspecify.annotations.Nullable;

/** The names of the topics that WebSocket clients can subscribe to. */
final class LiveTopic {
    static final String POOL = "pool";
    static final String BLOCKS = "blocks";
    private static final String MINER = "miner:";
    private static final int MAX_CHARS = 160;

    private LiveTopic() {}

    static boolean exists(String topic) {
        String account = accountOf(topic);
        return topic.length() <= MAX_CHARS
                && (topic.equals(POOL) || topic.equals(BLOCKS) || (account != null && !account.isEmpty()));
    }

    /** Returns the account of a miner topic, or null for any other topic. */
    static @Nullable String accountOf(String topic) {
        return topic.startsWith(MINER) ? topic.substring(MINER.length()) : null;
    }
}
