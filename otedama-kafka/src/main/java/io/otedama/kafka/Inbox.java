package io.otedama.kafka;

import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/** The received messages that the pool has not yet taken. It exceeds its limits by at most one fetch. Thread-safe. */
final class Inbox {
    private static final int FULL_MESSAGES = 4_096;
    private static final long FULL_BYTES = 16 << 20;

    private final ArrayDeque<byte[]> messages = new ArrayDeque<>();
    private long bytes;

    synchronized boolean hasRoom() {
        return messages.size() < FULL_MESSAGES && bytes < FULL_BYTES;
    }

    synchronized void add(byte[] message) {
        messages.add(message);
        bytes += message.length;
    }

    synchronized byte @Nullable [] poll() {
        byte[] message = messages.poll();
        if (message != null) {
            bytes -= message.length;
        }
        return message;
    }
}
