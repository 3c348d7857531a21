package io.otedama.accounting;

import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.payout.BlockWeights;
import java.util.List;

/**
 * The weights that each payout scheme gave a block when it was found. They are kept per scheme, so that an orphan's
 * round is added only to a later round of the same scheme.
 *
 * @param schemes all that had shares to pay for, oldest first; one for blocks that {@linkplain LedgerRules older rules} weighed
 * @param isOlder whether older rules weighed it, in which case all schemes are already combined
 * @param isScaled whether those weights are in the measure of {@link ReplacedScheme#share}
 * @param shareFee basis points of every account's part that the pool takes, where its scheme has the fee in the price of a share
 * @param isAmongNamed whether the reserve's part is scaled down for miners without an address for this coin
 */
record BlockWeighing(List<SchemePart> schemes, boolean isOlder, boolean isScaled, int shareFee, boolean isAmongNamed) {
    /** By older rules. */
    static BlockWeighing older(BlockWeights weights, boolean isScaled, boolean isRound) {
        return new BlockWeighing(
                List.of(new SchemePart(SchemePart.IN_FORCE, isRound, false, weights)), true, isScaled, 0, false);
    }

    /**
     * Whether one of them is the scheme that a block before knew.
     *
     * @param lastShare as that block has it
     * @param found when that block was weighed
     */
    boolean isSame(SchemePart scheme, long lastShare, long found) {
        return scheme.lastShare()
                == (lastShare == SchemePart.IN_FORCE ? schemeAt(found).lastShare() : lastShare);
    }

    /** Which of them was in force when a share came. */
    private SchemePart schemeAt(long sequence) {
        return schemes.stream()
                .filter(part -> part.lastShare() >= sequence)
                .findFirst()
                .orElseThrow();
    }

    /** Of a scheme's round in the measure that is common to all that are added up. */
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
        out.putBoolean(isOlder).putBoolean(isScaled).putInt(shareFee).putBoolean(isAmongNamed);
        out.putAll(schemes, part -> part.write(out));
    }

    static BlockWeighing read(StateReader in, int format, boolean isRound) {
        if (format < LedgerRules.WEIGH_WHEN_FOUND) {
            return older(BlockWeights.read(in), format >= LedgerRules.KEEP_WORK && in.getBoolean(), isRound);
        }
        boolean isOlder = in.getBoolean();
        boolean isScaled = in.getBoolean();
        int shareFee = in.getInt();
        boolean isAmongNamed = in.getBoolean();
        List<SchemePart> schemes = in.getList(() -> SchemePart.read(in));
        return new BlockWeighing(List.copyOf(schemes), isOlder, isScaled, shareFee, isAmongNamed);
    }
}
