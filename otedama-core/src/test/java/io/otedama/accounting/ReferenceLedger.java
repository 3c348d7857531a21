package io.otedama.accounting;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A naive reference implementation of the payout rules: a list of all shares, walked backwards for every block. It
 * shares no code with the ledger that it checks.
 */
public final class ReferenceLedger {
    static final String RETAINED = "pool:reserve";

    private final List<Share> shares = new ArrayList<>();
    private final int feeBasisPoints;

    public ReferenceLedger(int feeBasisPoints) {
        this.feeBasisPoints = feeBasisPoints;
    }

    /**
     * Adds a share.
     *
     * @param networkWork the expected hashes per block when the share arrived
     * @param subsidy the subsidy when the share arrived, in base units
     */
    public void share(String miner, BigInteger work, BigInteger networkWork, long subsidy) {
        shares.add(new Share(miner, work, networkWork, subsidy));
    }

    private static final int SCORE_BITS = 96;

    /** Divides a block by PPLNS with the window X = numerator/denominator. The unearned part is retained. */
    public Map<String, Long> pplns(long value, long numerator, long denominator) {
        BigInteger window = BigInteger.valueOf(numerator).shiftLeft(SCORE_BITS).divide(BigInteger.valueOf(denominator));
        TreeMap<String, BigInteger> weights = new TreeMap<>();
        BigInteger remaining = window;
        for (int i = shares.size() - 1; i >= 0 && remaining.signum() > 0; i--) {
            Share share = shares.get(i);
            BigInteger used =
                    share.work.shiftLeft(SCORE_BITS).divide(share.networkWork).min(remaining);
            weights.merge(share.miner, used, BigInteger::add);
            remaining = remaining.subtract(used);
        }
        if (remaining.signum() > 0) {
            weights.put(RETAINED, remaining);
        }
        return divide(value, weights);
    }

    /** Divides a block by TIDES, with a window of {@code factor} times the current network work. */
    Map<String, Long> tides(long value, long factor, BigInteger networkWorkNow) {
        TreeMap<String, BigInteger> weights = new TreeMap<>();
        BigInteger remaining = networkWorkNow.multiply(BigInteger.valueOf(factor));
        for (int i = shares.size() - 1; i >= 0 && remaining.signum() > 0; i--) {
            BigInteger used = shares.get(i).work.min(remaining);
            weights.merge(shares.get(i).miner, used, BigInteger::add);
            remaining = remaining.subtract(used);
        }
        return divide(value, weights);
    }

    /** Returns every miner's PPS earnings so far: exact fractions, summed and then rounded down once. */
    Map<String, Long> pps() {
        TreeMap<String, BigInteger[]> exact = new TreeMap<>();
        for (Share share : shares) {
            BigInteger numerator = share.work
                    .multiply(BigInteger.valueOf(share.subsidy))
                    .multiply(BigInteger.valueOf(10_000L - feeBasisPoints));
            BigInteger denominator = share.networkWork.multiply(BigInteger.valueOf(10_000));
            exact.merge(share.miner, new BigInteger[] {numerator, denominator}, ReferenceLedger::plus);
        }
        TreeMap<String, Long> earned = new TreeMap<>();
        exact.forEach((miner, sum) -> earned.put(miner, sum[0].divide(sum[1]).longValueExact()));
        return earned;
    }

    private static BigInteger[] plus(BigInteger[] a, BigInteger[] b) {
        if (a[1].equals(b[1])) {
            return new BigInteger[] {a[0].add(b[0]), a[1]};
        }
        BigInteger numerator = a[0].multiply(b[1]).add(b[0].multiply(a[1]));
        BigInteger denominator = a[1].multiply(b[1]);
        BigInteger common = numerator.gcd(denominator);
        return new BigInteger[] {numerator.divide(common), denominator.divide(common)};
    }

    private Map<String, Long> divide(long value, Map<String, BigInteger> weights) {
        long fee = value * feeBasisPoints / 10_000;
        BigInteger amount = BigInteger.valueOf(value - fee);
        BigInteger total = weights.values().stream().reduce(BigInteger.ZERO, BigInteger::add);
        TreeMap<String, Long> parts = new TreeMap<>();
        List<String> order = new ArrayList<>(weights.keySet());
        long remaining = value - fee;
        for (String miner : order) {
            long part = amount.multiply(weights.get(miner)).divide(total).longValueExact();
            parts.put(miner, part);
            remaining -= part;
        }
        order.sort(Comparator.<String, BigInteger>comparing(
                        m -> amount.multiply(weights.get(m)).mod(total), Comparator.reverseOrder())
                .thenComparing(Comparator.naturalOrder()));
        for (int i = 0; i < remaining; i++) {
            parts.merge(order.get(i), 1L, Long::sum);
        }
        parts.merge("pool:fee", fee, Long::sum);
        return parts;
    }

    private record Share(String miner, BigInteger work, BigInteger networkWork, long subsidy) {}
}
