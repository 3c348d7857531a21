package io.otedama.security.detect;

/** What is remembered of one worker: its last sample, the windows of its shares, its withholding test. One thread. */
final class WorkerWatch {
    /** Of the storms. */
    static final long STORM_MS = 600_000;

    static final int STALE = 0;
    static final int DUPLICATE = 1;
    static final int LOW_DIFFICULTY = 2;
    static final int MALFORMED = 3;

    /** Every share, whatever became of it. */
    static final int ALL = 4;

    static final int COUNTS = 5;

    final WithholdingTest withholding;
    final HashrateJump jump = new HashrateJump();

    /** Shares of the storm window. */
    final double[] recent = new double[COUNTS];

    /** Shares of the flood window, and the connections that brought them. */
    double floodShares;

    double connections;
    WorkerSample last;
    private long lastMillis;

    /** Blocks expected and found since the sample before. */
    double newExpected;

    long newBlocks;

    /** The round in which it was seen first. */
    final long firstRound;

    /** The round in which it was seen last. */
    long round;

    /** Result of the last {@link #advance}: how many times the usual work, 0 for no jump. */
    double jumped;

    /**
     * Its windows begin with this sample; blocks expected and found before, as the journal has them, count.
     */
    WorkerWatch(WorkerSample first, WithholdingTest withholding, long nowMillis, long round) {
        this.firstRound = round;
        this.withholding = withholding;
        this.last = first;
        this.lastMillis = nowMillis;
        this.connections = first.connections();
        this.newExpected = first.expectedBlocks();
        this.newBlocks = first.blocks();
    }

    /** What came since the sample before. */
    void advance(WorkerSample now, long nowMillis, JumpConfig jumps) {
        long passedMs = Math.max(nowMillis - lastMillis, 0);
        lastMillis = nowMillis;
        WorkerSample before = last;
        last = now;
        jumped = 0;
        if (now.startsAgainAfter(before)) {
            newExpected = now.expectedBlocks();
            newBlocks = now.blocks();
            return;
        }
        newExpected = now.expectedBlocks() - before.expectedBlocks();
        newBlocks = now.blocks() - before.blocks();
        double kept = Math.exp(-(double) passedMs / STORM_MS);
        add(STALE, kept, now.stale() - before.stale());
        add(DUPLICATE, kept, now.duplicate() - before.duplicate());
        add(LOW_DIFFICULTY, kept, now.lowDifficulty() - before.lowDifficulty());
        add(MALFORMED, kept, now.malformed() - before.malformed());
        long shares = now.shares() - before.shares();
        add(ALL, kept, shares);
        double keptFlood = Math.exp(-(double) passedMs / ShareFlood.WINDOW_MS);
        floodShares = floodShares * keptFlood + (double) shares;
        connections =
                Math.max(now.connections(), connections * keptFlood); // those that left have left their shares behind
        jumped = jump.observe(jumps, passedMs, (double) now.accepted() - before.accepted(), now.work() - before.work());
    }

    private void add(int count, double kept, long more) {
        recent[count] = recent[count] * kept + (double) more;
    }

    /**
     * Does a worker suddenly do several times the work it did? Rented or stolen hashrate arrives like this, and so does somebody who takes
     * over a name. What is late is an exponential window of {@value #SHORT_MS} ms. The past is one of {@value #LONG_MS} ms of the time
     * in which it mined at all, so that a pause is no jump, less one of {@value #MIDDLE_MS} ms, so that what has just begun is not past.
     *
     * <pre>
     *   past rate  R = (long work - middle work) / (seen(LONG) - seen(MIDDLE)),   seen(T) = T * (1 - exp(-active / T))
     *   m = factor * R * SHORT / (mean work of a share lately)          shares that would still be no jump
     *   jump: shares lately &gt;= {@value #LEAST_SHARES}  and  evidence(shares above m) &gt;= {@code evidence}
     * </pre>
     *
     * In shares rather than in work, since luck comes in shares; at one share in 5 s eight times the usual work are just enough. Nothing is said before the worker has mined for {@code learnMs} and sent
     * {@value #LEARN_SHARES} shares: farms start machine by machine.
     */
    static final class HashrateJump {
        static final long SHORT_MS = 600_000;
        static final long LONG_MS = 6 * 3_600_000L;
        static final long MIDDLE_MS = 1_800_000;
        static final double LEAST_SHARES = 30;
        static final double LEARN_SHARES = 100;

        private double lateShares;
        private double lateWork;
        private double longWork;
        private double middleWork;
        private double pastShares;
        private long activeMs;

        /**
         * Takes what came in the last {@code passedMs}.
         *
         * @return how many times the past rate is seen lately, 0 when that is no jump
         */
        double observe(JumpConfig config, long passedMs, double shares, double work) {
            boolean jumps = isJump(config, passedMs, shares, work);
            double times = jumps ? lateWork / (rate() * SHORT_MS) : 0;
            if (lateShares >= 1) {
                longWork = longWork * Math.exp(-(double) passedMs / LONG_MS) + work;
                middleWork = middleWork * Math.exp(-(double) passedMs / MIDDLE_MS) + work;
                pastShares += shares;
                activeMs += passedMs;
            }
            return times;
        }

        private boolean isJump(JumpConfig config, long passedMs, double shares, double work) {
            double kept = Math.exp(-(double) passedMs / SHORT_MS);
            lateShares = lateShares * kept + shares;
            lateWork = lateWork * kept + work;
            if (lateShares < LEAST_SHARES || activeMs < config.learnMs() || pastShares < LEARN_SHARES) {
                return false;
            }
            double tolerated = config.factor() * rate() * SHORT_MS * lateShares / lateWork;
            return PoissonTail.evidenceAbove(lateShares, tolerated) >= config.evidence();
        }

        /** Work per millisecond in the past. */
        private double rate() {
            return (longWork - middleWork) / (seenMs(LONG_MS) - seenMs(MIDDLE_MS));
        }

        /** Of a window, how much has been filled. */
        private double seenMs(long windowMs) {
            return windowMs * -Math.expm1(-(double) activeMs / windowMs);
        }

        /** After an alarm what is new becomes what is usual. */
        void accept() {
            double now = lateWork / SHORT_MS;
            longWork = now * seenMs(LONG_MS);
            middleWork = now * seenMs(MIDDLE_MS);
        }
    }
}
