package io.otedama.node.notify;

/**
 * Detects gaps in the sequence number that a ZMQ publisher appends to each message of a topic (4 bytes,
 * little-endian, wrapping). Not thread-safe.
 */
final class SequenceCheck {
    private boolean started;
    private int expected;

    /** Returns whether messages were lost before this one or the publisher has restarted. */
    boolean isGap(int sequence) {
        boolean gap = started && sequence != expected;
        started = true;
        expected = sequence + 1;
        return gap;
    }
}
