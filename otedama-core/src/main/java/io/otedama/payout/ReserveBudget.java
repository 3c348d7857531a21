package io.otedama.payout;

import io.otedama.annotation.Internal;
import io.otedama.chain.Work;
import java.math.BigInteger;
import org.jspecify.annotations.Nullable;

/**
 * Counts shares against a pay-per-share reserve when they are admitted. The ledger prices a share only after it is durable,
 * which is too late to reject the shares right behind it.
 *
 * <p>The admitting thread adds up the cost of all shares. Whenever the ledger has applied a record, it sets a limit for that
 * total: the total when the record was admitted, plus what the reserve can still pay for. An error, such as a share that the
 * journal could not store, therefore lasts only until the next job. Nothing is allocated per share.
 */
@Internal
public final class ReserveBudget {
    private static final int ADMITTED = 0;
    private static final int LIMIT = 1;

    private record Limit(PerShareBook book, BigInteger total) {}

    /** Null while no reserve is known to limit the shares. */
    private volatile @Nullable Limit published;

    // Confined to the admitting thread.
    private final ProductSums totals = new ProductSums();
    private @Nullable Limit current;

    public ReserveBudget() {}

    /** Returns whether the admitted shares have used up the reserve. Called by the admitting thread. */
    @SuppressWarnings("ReferenceEquality") // Each limit is converted once.
    public boolean isSpent() {
        Limit limit = published;
        if (limit != current) {
            current = limit;
            totals.set(LIMIT, limit == null ? BigInteger.ZERO : limit.total);
        }
        return limit != null && !totals.isLess(ADMITTED, LIMIT);
    }

    /** Counts a share, after {@link #isSpent} on the same thread. The amounts are those of its job, in base units. */
    public void admit(Work work, long subsidy, long fees) {
        if (current != null) {
            totals.add(ADMITTED, work.hi(), work.lo(), current.book.costOfWork(subsidy, fees));
        }
    }

    /** Returns the cost of all shares so far. Called by the admitting thread. */
    public BigInteger admitted() {
        return totals.get(ADMITTED);
    }

    /**
     * Sets the limit. Called on the ledger's thread, after a record that may have changed the reserve or the price of a share.
     *
     * @param admittedBefore {@link #admitted} when that record was admitted; null if unknown, which lifts the limit
     */
    public void update(@Nullable PayoutBook book, @Nullable BigInteger admittedBefore) {
        PerShareBook perShare = book == null ? null : book.perShare();
        published = admittedBefore != null && perShare != null && perShare.earnings.hasTerms()
                ? new Limit(
                        perShare, admittedBefore.add(perShare.affordableCost().max(BigInteger.ZERO)))
                : null;
    }
}
