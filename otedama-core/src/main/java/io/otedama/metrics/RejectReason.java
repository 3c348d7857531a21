package io.otedama.metrics;

/** The categories of rejected shares that worker statistics and attack detection distinguish. */
public enum RejectReason {
    /** The share is for an old chain tip or an unknown job. */
    STALE(0),
    /** The share was already submitted. */
    DUPLICATE(1),
    /** The hash does not meet its target. */
    LOW_DIFFICULTY(2),
    /** The share has a wrong size, an invalid time or forbidden version bits, which no correct firmware sends. */
    MALFORMED(3),
    /** The cause lies with the pool, or is none of the above. */
    OTHER(4);

    private final int slot;

    RejectReason(int slot) {
        this.slot = slot;
    }

    /** Returns the zero-based index of this reason's counter. */
    int slot() {
        return slot;
    }
}
