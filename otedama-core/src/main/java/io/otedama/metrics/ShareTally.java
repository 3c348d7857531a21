package io.otedama.metrics;

import io.otedama.annotation.Internal;

/**
 * The shares of a worker that this run has accepted or replayed. Immutable.
 *
 * @param hashes the sum of their work
 * @param squaredHashes the sum of the squares of their work, which is the variance of {@code hashes}
 * @param lastHashes the work of the latest one
 */
@Internal
public record ShareTally(
        long shares, long firstMillis, long lastMillis, double hashes, double squaredHashes, double lastHashes) {
    public static final ShareTally NONE = new ShareTally(0, 0, 0, 0, 0, 0);

    public ShareTally plus(ShareTally other) {
        if (shares == 0 || other.shares == 0) {
            return shares == 0 ? other : this;
        }
        return new ShareTally(
                shares + other.shares,
                Math.min(firstMillis, other.firstMillis),
                Math.max(lastMillis, other.lastMillis),
                hashes + other.hashes,
                squaredHashes + other.squaredHashes,
                lastMillis > other.lastMillis ? lastHashes : other.lastHashes);
    }

    /** One thread adds shares, without allocating. Any thread may read. */
    static final class Recorder extends SeqLocked {
        private long shares;
        private long firstMillis;
        private long lastMillis;
        private double hashes;
        private double squaredHashes;
        private double lastHashes;

        void add(long epochMillis, double work) {
            long stamp = beginWrite();
            if (shares++ == 0) {
                firstMillis = epochMillis;
            }
            lastMillis = epochMillis;
            hashes += work;
            squaredHashes += work * work;
            lastHashes = work;
            endWrite(stamp);
        }

        ShareTally read() {
            while (true) {
                long stamp = beginRead();
                ShareTally tally = shares == 0
                        ? NONE
                        : new ShareTally(shares, firstMillis, lastMillis, hashes, squaredHashes, lastHashes);
                if (endRead(stamp)) {
                    return tally;
                }
                Thread.onSpinWait();
            }
        }
    }
}
