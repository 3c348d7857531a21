package io.otedama.watch.outcome;

import io.otedama.chain.Work;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Compares the work that one worker's shares prove with what the ledger has credited to it. Not thread-safe.
 *
 * <p>A share proves more than its difficulty if the miner withholds easier ones. Hashes are uniform below their target,
 * so n shares that all stay below a fraction f of it have the probability f^n. Once that is less than one in a billion,
 * the shares are taken to prove 1/f times their work.
 */
final class WorkerCredit {
    /** A hash above this fraction of its target shows that the miner has no significant difficulty floor. */
    private static final double NO_FLOOR_FRACTION = 0.8;

    /** Keeps a few lucky hashes from being mistaken for a difficulty floor. */
    private static final int MIN_FLOOR_SHARES = 8;

    /** A shortfall below this fraction of the accepted work is a rounding error. */
    private static final double ROUNDING_TOLERANCE = 1e-9;

    private final GapTest gap = new GapTest();
    private Map<Problem, Double> losses = Map.of();
    private double proven;

    // The ledger's total at the last reading.
    private boolean isCreditKnown;
    private long creditedHi;
    private long creditedLo;

    /** Accepted work that the ledger lacks. Negative while the ledger is ahead by the shares of the next period. */
    private double uncredited;

    private long floorShares;
    private double weakestHash;

    /**
     * Adds a period.
     *
     * @param total the worker's credited work in the ledger, read after the period ended; null if it could not be read
     * @param countsForScheme whether credited work is paid for, or the operator means to keep its reward
     */
    void add(long nowNs, Period period, @Nullable Work total, boolean countsForScheme) {
        double belowFloor = workBelowFloor(period);
        double missing = missingInLedger(period, total);
        losses = period.lost;
        proven = period.work + belowFloor;
        addLoss(Problem.HARDWARE_FLOOR, belowFloor);
        addLoss(period.hasUpstreamWork ? Problem.CAPPED : Problem.NOT_IN_LEDGER, missing);
        addLoss(Problem.NO_SCHEME, countsForScheme ? 0 : period.accepted - missing);
        gap.add(nowNs, period.shares, proven, losses);
    }

    private void addLoss(Problem problem, double work) {
        if (work > 0) {
            Map<Problem, Double> updated = new EnumMap<>(Problem.class);
            updated.putAll(losses);
            updated.put(problem, work);
            losses = updated;
        }
    }

    private double workBelowFloor(Period period) {
        floorShares += period.acceptedShares;
        weakestHash = Math.max(weakestHash, period.weakestHash);
        if (weakestHash > NO_FLOOR_FRACTION) {
            floorShares = 0;
            weakestHash = 0;
        }
        boolean isProven =
                floorShares >= MIN_FLOOR_SHARES && floorShares * -Math.log(weakestHash) >= GapTest.EVIDENCE_THRESHOLD;
        return isProven ? period.accepted * (1 / weakestHash - 1) : 0;
    }

    private double missingInLedger(Period period, @Nullable Work total) {
        uncredited += period.accepted;
        if (total == null) {
            return 0;
        }
        long borrow = Long.compareUnsigned(total.lo(), creditedLo) < 0 ? 1 : 0;
        double credited = Hashes.of(total.hi() - creditedHi - borrow, total.lo() - creditedLo);
        creditedHi = total.hi();
        creditedLo = total.lo();
        // The first total may include work from before the pool started, so it only serves as the baseline.
        uncredited = isCreditKnown ? uncredited - credited : 0;
        isCreditKnown = true;
        double missing = uncredited > ROUNDING_TOLERANCE * period.accepted ? uncredited : 0;
        uncredited = Math.min(0, uncredited);
        return missing;
    }

    GapTest gap() {
        return gap;
    }

    /** Returns the work that the last period proved. */
    double proven() {
        return proven;
    }

    /** Returns the lost part of the last period's work, by problem. */
    Map<Problem, Double> losses() {
        return losses;
    }
}
