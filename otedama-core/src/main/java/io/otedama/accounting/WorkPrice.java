package io.otedama.accounting;

import io.otedama.chain.Work;
import io.otedama.ledger.WorkSums;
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
    Map<Integer, BigInteger> valuesOf(WorkSums work) {
        BigInteger reward = EarningsPeriod.toValue(coinbaseValue);
        BigInteger perBlock = networkWork.toBigInteger();
        Map<Integer, BigInteger> values = new TreeMap<>();
        for (int account = 0; account < work.limit(); account++) {
            BigInteger value = work.get(account).multiply(reward).divide(perBlock);
            if (value.signum() > 0) {
                values.put(account, value);
            }
        }
        return values;
    }
}
