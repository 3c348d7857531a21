package io.otedama.payment;

import io.otedama.ledger.LargestRemainder;
import io.otedama.spi.TransactionPlan.FeePayer;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.stream.IntStream;

/** Finds out what the payees of a payment have borne of its fee, when only its transaction is left. Pure. */
final class BorneFees {
    private BorneFees() {}

    /**
     * A run pays all that is owed, so amounts that lack exactly their part of the fee tell who bore it. Other amounts leave it to the
     * policy.
     *
     * @param sent base units that each output carries
     * @param owed base units that its account is owed
     * @return base units for each output
     */
    static long[] of(long[] sent, long[] owed, long fee, FeePayer payer) {
        long[] lacking = IntStream.range(0, sent.length)
                .mapToLong(i -> owed[i] - sent[i])
                .toArray();
        long all = Arrays.stream(lacking).sum();
        boolean mayBeFee = payer == FeePayer.OUTPUTS ? all >= 0 && all <= fee : all == fee; // the pool bears a raise
        if (mayBeFee && Arrays.equals(lacking, divide(all, owed))) {
            return lacking;
        }
        if (payer == FeePayer.WALLET) {
            return new long[sent.length];
        }
        long[] guess = divide(fee, sent); // it was divided by the amounts before the fee
        return divide(
                fee,
                IntStream.range(0, sent.length)
                        .mapToLong(i -> sent[i] + guess[i])
                        .toArray());
    }

    private static long[] divide(long fee, long[] amounts) {
        BigInteger[] weights =
                Arrays.stream(amounts).mapToObj(BigInteger::valueOf).toArray(BigInteger[]::new);
        return LargestRemainder.divide(fee, weights, Integer::compare);
    }
}
