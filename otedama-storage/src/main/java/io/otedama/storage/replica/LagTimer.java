package io.otedama.storage.replica;

/** Measures how long a position in the Raft log takes to reach a target that keeps advancing. Not thread-safe. */
final class LagTimer {
    private long target = -1;
    private long targetSetNs;

    /** Returns how long the position has been short of a target. Once it arrives, the latest target takes over. */
    long update(long position, long latestTarget, long nowNs) {
        if (position >= target) {
            target = latestTarget;
            targetSetNs = nowNs;
        }
        return nowNs - targetSetNs;
    }

    void reset() {
        target = -1;
    }
}
