package io.otedama.session;

/**
 * Detects a miner's hardware floor: a difficulty below which it reports no hashes, whatever the pool asks for.
 *
 * <p>Shares are credited at their job's difficulty, so a miner that is sent less than its floor loses credit. Its share
 * rate does not rise either, which keeps vardiff from correcting the difficulty. The hashes reveal it: without a floor,
 * a share meets a target k times harder than its job's with probability 1/k, and n shares in a row do so with
 * probability k^-n. The detector adds up ln(k) over a run of shares, taking the weakest hash of the run as the candidate
 * floor, and reports that floor when the sum reaches {@link #EVIDENCE}. A floor at twice the difficulty takes about 30
 * shares; one at 16 times or more takes {@link #MIN_SHARES}.
 *
 * <p>Difficulties are doubles here because they only feed statistics. Allocates nothing. Not thread-safe.
 */
final class FloorDetector {
    /** Returned while there is no evidence of a floor. */
    static final double NONE = 0;

    /** Log-likelihood ratio, in nats, that establishes a floor: e^-21 is about one in a billion. */
    private static final double EVIDENCE = 21;

    /** The evidence that confirms a floor which was detected before: about one in a thousand. */
    private static final double RETEST_EVIDENCE = 7;

    /** The minimum length of a run, so that a few lucky hashes are not mistaken for a very high floor. */
    private static final int MIN_SHARES = 8;

    /** Chips compare leading zero bits, so a floor of 256 lets hashes of 256 * 65535/65536 pass. */
    static final double TOLERANCE = 1.001;

    /** Finds every floor that costs more than half a percent of the credit, but restarts only every 200 shares. */
    private final Run preciseRun = new Run(1.005);

    /** Restarts every few shares, so it is quick to find a floor that appears later, such as behind a proxy. */
    private final Run quickRun = new Run(1.4);

    private double floorUnderRetest = NONE;
    private double retestEvidence;
    private double measured = NONE;

    /** Makes a floor that was detected before quicker to detect again, until one share falls below it. */
    void retest(double floor) {
        floorUnderRetest = floor;
        retestEvidence = 0;
    }

    /**
     * Observes a valid share.
     *
     * @param assigned the difficulty of its job
     * @param achieved the difficulty that its hash would have met
     * @return the floor as a power of two above {@code assigned}, or {@link #NONE}
     */
    double onShare(double assigned, double achieved) {
        double logAssigned = Math.log(assigned);
        double weakest = Math.max(
                preciseRun.add(assigned, logAssigned, achieved), quickRun.add(assigned, logAssigned, achieved));
        double floor = confirmsRetested(assigned, achieved) ? floorUnderRetest : powerOfTwo(weakest, assigned);
        if (floor != NONE) {
            measured = weakest == NONE || weakest * TOLERANCE >= floor ? floor : weakest;
            preciseRun.restart();
            quickRun.restart();
            floorUnderRetest = NONE;
        }
        return floor;
    }

    /** Returns the floor that was last reported, before it was rounded up. The hardware's own is at most this high. */
    double measured() {
        return measured;
    }

    private boolean confirmsRetested(double assigned, double achieved) {
        if (achieved * TOLERANCE < floorUnderRetest) {
            floorUnderRetest = NONE;
        }
        if (floorUnderRetest <= assigned) {
            return false;
        }
        retestEvidence += Math.log(floorUnderRetest / assigned);
        return retestEvidence >= RETEST_EVIDENCE;
    }

    /**
     * Rounds down, because the weakest hash of a run lies a little above the floor, unless it is within an eighth of
     * the next power of two. Other floors between two powers are reached in a second step, which rounds up.
     */
    private static double powerOfTwo(double weakest, double assigned) {
        if (weakest == NONE) {
            return NONE;
        }
        int next = Math.getExponent(assigned * TOLERANCE) + 1;
        return Math.scalb(1.0, Math.max(Math.getExponent(weakest * 8 / 7), next));
    }

    /** Consecutive shares whose hashes all exceeded their job's difficulty by a margin. */
    private static final class Run {
        private final double margin;
        private int shares;
        private double weakest = Double.POSITIVE_INFINITY;
        private double logWeakest;
        private double logAssignedSum;

        Run(double margin) {
            this.margin = margin;
        }

        /** Returns the weakest hash of the run once chance cannot explain it, otherwise {@link #NONE}. */
        double add(double assigned, double logAssigned, double achieved) {
            if (achieved < weakest) {
                weakest = achieved;
                logWeakest = Math.log(achieved);
            }
            shares++;
            logAssignedSum += logAssigned;
            double evidence = shares * logWeakest - logAssignedSum;
            if (weakest < assigned * margin || evidence <= 0) {
                restart();
            }
            return shares >= MIN_SHARES && evidence >= EVIDENCE ? weakest : NONE;
        }

        void restart() {
            shares = 0;
            weakest = Double.POSITIVE_INFINITY;
            logAssignedSum = 0;
        }
    }
}
