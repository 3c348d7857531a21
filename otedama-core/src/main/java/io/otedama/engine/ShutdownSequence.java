package io.otedama.engine;

import io.otedama.internal.SafeClose;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Closes the components of a pool in a fixed order, which is not the reverse of their start. Each component is added
 * when it is created, so a start that fails halfway closes exactly what exists. Not thread-safe.
 */
final class ShutdownSequence {
    /**
     * The phases in the order in which they run. Within a phase, components are closed in the order in which they were
     * added.
     */
    enum Phase {
        STOP_ACCEPTING_SHARES,
        STOP_MONITORING,
        REMOVE_GAUGES,
        STOP_PAYOUTS,
        STOP_ISSUING_WORK,
        /** Every miner gets the responses to its queued shares before it is disconnected. */
        RESPOND_TO_QUEUED_SHARES,
        DISCONNECT_MINERS,
        /** A miner that has left gets no response, but its last share may still turn out to be a block. */
        FINISH_LAST_SHARES,
        /** A block can arrive until the last share has been validated. */
        STOP_BLOCK_SUBMISSION,
        STOP_RELAY,
        STOP_BLOCK_TRACKING,
        RECORD_LAST_BLOCKS,
        EXPORT_LAST_RECORDS,
        WRITE_FINAL_SNAPSHOT,
        STOP_PIPELINE,
        BACK_UP_LAST_RECORDS,
        /** These are independent and each waits for its own disk or socket, so they are closed concurrently. */
        STOP_BACKGROUND_IO,
        CLOSE_ADAPTERS
    }

    private final Map<Phase, List<AutoCloseable>> phases = new EnumMap<>(Phase.class);

    void add(Phase phase, AutoCloseable component) {
        phases.computeIfAbsent(phase, empty -> new ArrayList<>()).add(component);
    }

    /** Closes everything that was added. A failure is logged and does not stop the sequence. */
    void run() {
        phases.forEach((phase, components) -> {
            if (phase == Phase.STOP_BACKGROUND_IO) {
                SafeClose.closeInParallel(components.toArray(AutoCloseable[]::new));
            } else {
                components.forEach(SafeClose::close);
            }
        });
    }
}
