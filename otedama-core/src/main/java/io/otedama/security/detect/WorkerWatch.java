package io.otedama.security.detect;

/**
 * Attack detection's state for one worker: its last sample, decaying share counts and withholding test. Not
 * thread-safe.
 */
final class WorkerWatch {
    /** The length of the exponential window for the storm tests. */
    static final long STORM_MS = 600_000;

    static final int STALE = 0;
    static final int DUPLICATE = 1;
    static final int LOW_DIFFICULTY = 2;
    static final int MALFORMED = 3;

    /** The index of the counter of all shares, accepted or rejected. */
    static final int ALL = 4;

    static final int COUNTS = 5;

    final WithholdingTest withholding;
    final HashrateJump jump = new HashrateJump();

    /** The decayed share counts in the storm window, by counter index. */
    final double[] recent = new double[COUNTS];

    /**
     * The decayed share count in the flood window. {@code connections} is the number of connections that submitted
     * them.
     */
    double floodShares;

    double connections;
    final LastSample last = new LastSample();
    private long lastMillis;

    /** The blocks expected since the previous sample. {@code newBlocks} is the number found. */
    double newExpected;

    long newBlocks;

    /** The round in which the worker was first sampled. */
    final long firstRound;

    /** The round in which the worker was last sampled. */
    long round;

    /** The ratio of recent to usual hashrate found by the last {@link #advance}, or 0 if there was no jump. */
    double jumped;

    /**
     * Starts the windows at this sample. Blocks expected and found earlier, as recorded in the journal, count towards
     * the withholding test.
     */
    WorkerWatch(WorkerSample first, WithholdingTest withholding, long nowMillis, long round) {
        this.firstRound = round;
        this.withholding = withholding;
        this.last.copy(first);
        this.lastMillis = nowMillis;
        this.connections = first.connections();
        this.newExpected = first.expectedBlocks();
        this.newBlocks = first.blocks();
    }

    /** Adds the activity since the previous sample. */
    void advance(WorkerSample now, long nowMillis, JumpConfig jumps) {
        long passedMs = Math.max(nowMillis - lastMillis, 0);
        lastMillis = nowMillis;
        if (last.isResetIn(now)) {
            jumped = 0;
            newExpected = now.expectedBlocks();
            newBlocks = now.blocks();
        } else {
            addDifference(last, now, passedMs, jumps);
        }
        last.copy(now);
    }

    private void addDifference(LastSample before, WorkerSample now, long passedMs, JumpConfig jumps) {
        newExpected = now.expectedBlocks() - before.expectedBlocks;
        newBlocks = now.blocks() - before.blocks;
        double kept = Math.exp(-(double) passedMs / STORM_MS);
        add(STALE, kept, now.stale() - before.stale);
        add(DUPLICATE, kept, now.duplicate() - before.duplicate);
        add(LOW_DIFFICULTY, kept, now.lowDifficulty() - before.lowDifficulty);
        add(MALFORMED, kept, now.malformed() - before.malformed);
        long shares = now.shares() - before.shares;
        add(ALL, kept, shares);
        double keptFlood = Math.exp(-(double) passedMs / ShareFlood.WINDOW_MS);
        floodShares = floodShares * keptFlood + (double) shares;
        connections = Math.max(
                now.connections(),
                connections
                        * keptFlood); // The count decays with the window, because the shares of closed connections are
                                      // still in it.
        jumped = jump.observe(jumps, passedMs, (double) now.accepted() - before.accepted, now.work() - before.work);
    }

    private void add(int count, double kept, long more) {
        recent[count] = recent[count] * kept + (double) more;
    }

    /**
     * The values of the latest {@link WorkerSample}. Keeping the sample itself would move one object per worker and round
     * into the old generation.
     */
    static final class LastSample {
        String name = "";
        String account = "";
        boolean seenBefore;
        private long shares;
        private long accepted;
        private double work;
        private double expectedBlocks;
        private long blocks;
        private long stale;
        private long duplicate;
        private long lowDifficulty;
        private long malformed;

        private void copy(WorkerSample sample) {
            name = sample.name();
            account = sample.account();
            seenBefore = sample.seenBefore();
            shares = sample.shares();
            accepted = sample.accepted();
            work = sample.work();
            expectedBlocks = sample.expectedBlocks();
            blocks = sample.blocks();
            stale = sample.stale();
            duplicate = sample.duplicate();
            lowDifficulty = sample.lowDifficulty();
            malformed = sample.malformed();
        }

        /** Returns true if a counter has fallen, which means that the worker was forgotten and created again. */
        private boolean isResetIn(WorkerSample now) {
            return now.shares() < shares || now.accepted() < accepted || now.blocks() < blocks;
        }
    }
}
