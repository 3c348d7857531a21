package io.otedama.security.detect;

import io.otedama.annotation.Internal;

/**
 * A sample of one worker's cumulative counters, as input for attack detection. The counts only grow while the worker is
 * tracked.
 *
 * @param name the user name
 * @param account the account credited for its shares
 * @param connections its open connections
 * @param accepted credited shares
 * @param work the expected hashes of its credited shares
 * @param expectedBlocks the sum of share difficulty / network difficulty over those shares
 * @param blocks how many were blocks
 * @param stale shares rejected as stale
 * @param malformed shares rejected for a wrong size, time or version bits
 * @param other shares rejected for another reason
 * @param seenBefore whether an earlier sample included its work, possibly before a period of absence
 */
@Internal
public record WorkerSample(
        String name,
        String account,
        int connections,
        long accepted,
        double work,
        double expectedBlocks,
        long blocks,
        long stale,
        long duplicate,
        long lowDifficulty,
        long malformed,
        long other,
        boolean seenBefore) {
    /** Creates a sample of a worker that was never absent. */
    public WorkerSample(
            String name,
            String account,
            int connections,
            long accepted,
            double work,
            double expectedBlocks,
            long blocks,
            long stale,
            long duplicate,
            long lowDifficulty,
            long malformed,
            long other) {
        this(
                name,
                account,
                connections,
                accepted,
                work,
                expectedBlocks,
                blocks,
                stale,
                duplicate,
                lowDifficulty,
                malformed,
                other,
                false);
    }

    /** Returns the total number of shares submitted, accepted or rejected. */
    public long shares() {
        return accepted + stale + duplicate + lowDifficulty + malformed + other;
    }
}
