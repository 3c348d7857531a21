package io.otedama.payment;

import io.otedama.internal.Apportionment;
import io.otedama.spi.TransactionPlan.FeePayer;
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
        if (mayBeFee && Arrays.equals(lacking, Apportionment.divide(all, owed))) {
            return lacking;
        }
        if (payer == FeePayer.WALLET) {
            return new long[sent.length];
        }
        long[] guess = Apportionment.divide(fee, sent); // it was divided by the amounts before the fee
        return Apportionment.divide(
                fee,
                IntStream.range(0, sent.length)
                        .mapToLong(i -> sent[i] + guess[i])
                        .toArray());
    }
}
