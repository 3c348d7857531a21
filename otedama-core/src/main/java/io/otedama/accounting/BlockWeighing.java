package io.otedama.accounting;

import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.payout.BlockWeights;
import java.util.Comparator;
import java.util.List;

/**
 * The weights (each account's proportion of the reward) that each payout scheme computed for a block when it was found.
 * They are kept per scheme, so that the round of an orphaned block is added only to a later round of the same scheme.
 *
 * @param schemes the weights of every scheme that had shares to pay for, replaced hybrids first and then by age; a single entry if
 *     {@code isLegacy} is true
 * @param isLegacy whether the block was weighed by the {@linkplain LedgerRules rules of an older release}, which
 *     combined all schemes into one entry immediately
 * @param isScaled whether the weights have already been converted to the common scale that {@link ReplacedScheme#combine}
 *     uses to combine schemes
 * @param shareFee the pool fee to deduct from every account's part, in basis points. It is set only when a
 *     pay-per-share scheme, which normally deducts the fee from each share instead, is a hybrid or runs beside a
 *     replaced scheme
 * @param scalesReserve whether the reserve's weight is reduced in proportion when miners who gave no address for this
 *     merge-mined coin are left out, so that the reserve's fraction of the reward does not grow
 */
record BlockWeighing(
        List<SchemePart> schemes, boolean isLegacy, boolean isScaled, int shareFee, boolean scalesReserve) {
    /** Creates a weighing under the rules of older releases, with a single combined entry. */
    static BlockWeighing legacy(BlockWeights weights, boolean isScaled, boolean isRound) {
        return new BlockWeighing(
                List.of(new SchemePart(SchemePart.CURRENT, isRound, false, false, weights)), true, isScaled, 0, false);
    }

    BlockWeighing withoutShareFee() {
        return new BlockWeighing(schemes, isLegacy, isScaled, 0, scalesReserve);
    }

    /**
     * Returns whether {@code scheme} is the scheme that an earlier block identified by {@code lastShare}.
     *
     * @param lastShare the value stored in the earlier block
     * @param weighedAt the journal sequence at which the earlier block was weighed
     */
    boolean isSameScheme(SchemePart scheme, long lastShare, long weighedAt) {
        return scheme.lastShare()
                == (lastShare == SchemePart.CURRENT ? schemeAt(weighedAt).lastShare() : lastShare);
    }

    /** Returns the scheme that was current at the given journal sequence. */
    private SchemePart schemeAt(long sequence) {
        return schemes.stream()
                .filter(part -> part.lastShare() >= sequence)
                .min(Comparator.comparingLong(SchemePart::lastShare))
                .orElseThrow();
    }

    /** Returns the weights of a scheme's round, converted to the common scale if {@code scaled} is true. */
    BlockWeights weights(SchemePart part, boolean scaled) {
        return scaled && !isScaled ? ReplacedScheme.scale(part.weights()) : part.weights();
    }

    void write(StateWriter out, int format) {
        if (format < LedgerRules.WEIGH_WHEN_FOUND) {
            schemes.get(0).weights().write(out);
            if (format >= LedgerRules.KEEP_WORK) {
                out.putBoolean(isScaled);
            }
            return;
        }
        out.putBoolean(isLegacy).putBoolean(isScaled).putInt(shareFee).putBoolean(scalesReserve);
        out.putAll(schemes, part -> part.write(out));
    }

    static BlockWeighing read(StateReader in, int format, boolean isRound) {
        if (format < LedgerRules.WEIGH_WHEN_FOUND) {
            return legacy(BlockWeights.read(in), format >= LedgerRules.KEEP_WORK && in.getBoolean(), isRound);
        }
        boolean isLegacy = in.getBoolean();
        boolean isScaled = in.getBoolean();
        int shareFee = in.getInt();
        boolean scalesReserve = in.getBoolean();
        List<SchemePart> schemes = in.getList(() -> SchemePart.read(in));
        return new BlockWeighing(List.copyOf(schemes), isLegacy, isScaled, shareFee, scalesReserve);
    }
}
