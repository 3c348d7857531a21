package io.otedama.bench.attack;

/**
 * The honest load during attacks. Immutable.
 *
 * @param v1 number of Stratum V1 miners
 * @param v2 number of Stratum V2 miners; ignored if the pool has no V2 port
 * @param sharesPerSecond total of all miners
 */
public record HonestPlan(int v1, int v2, int sharesPerSecond) {
    /** The maximum number of miners per protocol. */
    public static final int MAX_MINERS = 2_000;

    /** The maximum number of shares per second. */
    public static final int MAX_RATE = 20_000;

    /**
     * Validates the plan.
     *
     * @throws IllegalArgumentException naming the value that is out of range
     */
    public HonestPlan {
        if (v1 < 1 || v1 > MAX_MINERS || v2 < 0 || v2 > MAX_MINERS) {
            throw new IllegalArgumentException("the number of honest miners per protocol must be 1 to " + MAX_MINERS);
        }
        if (sharesPerSecond < 1 || sharesPerSecond > MAX_RATE) {
            throw new IllegalArgumentException("honest shares per second must be 1 to " + MAX_RATE);
        }
    }
}
