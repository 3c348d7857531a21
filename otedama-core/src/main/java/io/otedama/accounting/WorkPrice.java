package io.otedama.accounting;

import io.otedama.chain.Work;
import io.otedama.payout.BlockWeights;
import java.math.BigInteger;
import java.util.Map;
import java.util.TreeMap;

/**
 * The expected earnings per unit of work, derived from the difficulty and reward in a block template of the pool's own
 * node. It is used to value work done for upstream pools, whose own figures are never trusted for this.
 *
 * @param coinbaseValue subsidy and fees, in base units
 */
record WorkPrice(Work networkWork, long coinbaseValue) {

    /** Returns the positive expected values by ledger account, scaled as in {@link EarningsPeriod}. */
    Map<Integer, BigInteger> valuesOf(BlockWeights work) {
        BigInteger reward = EarningsPeriod.toValue(coinbaseValue);
        BigInteger perBlock = networkWork.toBigInteger();
        Map<Integer, BigInteger> values = new TreeMap<>();
        work.forEach((hashes, account) -> {
            BigInteger value = hashes.multiply(reward).divide(perBlock);
            if (value.signum() > 0) {
                values.put(account, value);
            }
        });
        return values;
    }
}
