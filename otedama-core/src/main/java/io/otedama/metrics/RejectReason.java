package io.otedama.metrics;

/** The categories of rejected shares that worker statistics and attack detection distinguish. */
public enum RejectReason {
    /** For an old chain tip or an unknown job. */
    STALE(0),
    /** Sent before. */
    DUPLICATE(1),
    /** The hash does not meet its target. */
    LOW_DIFFICULTY(2),
    /** Something that no correct firmware sends: a wrong size, an invalid time or forbidden version bits. */
    MALFORMED(3),
    /** The pool's own reason, or none of the above. */
    OTHER(4);

    private final int slot;

    RejectReason(int slot) {
        this.slot = slot;
    }

    /** Where it is counted: 0, 1, 2, … */
    int slot() {
        return slot;
    }
}
