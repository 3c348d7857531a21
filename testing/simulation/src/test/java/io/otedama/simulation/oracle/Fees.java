package io.otedama.simulation.oracle;

import java.util.Map;

/**
 * The fees that are in force at one moment, in basis points.
 *
 * @param own the fees of the miners whose accounts have their own
 */
record Fees(int pool, Map<String, Integer> own) {
    private static final int WHOLE = 10_000;

    static long deduct(int basisPoints, long amount) {
        return amount - amount * basisPoints / WHOLE;
    }

    /** Returns what a miner keeps of an amount. */
    long afterFee(String miner, long amount) {
        return deduct(own.getOrDefault(miner, pool), amount);
    }

    /** Returns what a miner keeps of a part from which the pool's fee has been deducted already. */
    long withOwnFee(String miner, long part) {
        return part * (WHOLE - own.getOrDefault(miner, pool)) / (WHOLE - pool);
    }
}
