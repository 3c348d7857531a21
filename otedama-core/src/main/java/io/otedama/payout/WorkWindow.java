package io.otedama.payout;

import io.otedama.chain.Work;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.ledger.WorkSums;
import java.math.BigDecimal;
import java.math.BigInteger;
import org.jspecify.annotations.Nullable;

/**
 * A sliding window limited by total weight. The oldest share stays in the sums while any part of it fits, and the part
 * that does not fit is subtracted when a block's reward is divided. Shares are ordered by sequence, never by time
 * (Rosenfeld, arXiv 1112.4980, section 5).
 */
final class WorkWindow extends SlidingWindow {
    private final BigDecimal blocks;

    /**
     * Indexes the shares before the window, so that the limit can grow. Null for a window by score, whose limit is
     * fixed.
     */
    private final @Nullable WindowHistory history;

    private final boolean keepsUnfilled;
    private final DirectPayment direct;
    private int bits;

    // There is no limit until the first job provides the work of a block.
    private long limitHi = -1;
    private long limitLo = -1;

    /**
     * @param keepsUnfilled whether the reserve keeps the part of a block reward for which the window has no shares yet
     */
    WorkWindow(
            SchemeContext context,
            BigDecimal blocks,
            @Nullable ScoreTable scores,
            boolean keepsUnfilled,
            DirectPayment direct) {
        super(context, scores);
        if (blocks.signum() <= 0) {
            throw new IllegalArgumentException("the window must be longer than 0 blocks, but is " + blocks);
        }
        this.blocks = blocks;
        this.keepsUnfilled = keepsUnfilled;
        this.direct = direct;
        this.history = scores == null ? new WindowHistory() : null;
        if (scores != null) {
            setLimit(BigInteger.ONE.shiftLeft(ScoreTable.SCALE_BITS));
        }
    }

    private Work setLimit(BigInteger blockWeight) {
        Work limit = Work.of(
                new BigDecimal(blockWeight).multiply(blocks).toBigInteger().max(BigInteger.ONE));
        limitHi = limit.hi();
        limitLo = limit.lo();
        return limit;
    }

    @Override
    public void onShare(CreditedShare share) {
        if (tailSequence == 0) {
            moveTail(share.sequence());
        }
        measure(share);
        if (history != null) {
            history.onShare(share.sequence(), weightHi, weightLo);
        }
        addMeasured(share);
        shrink();
    }

    /** Drops the oldest shares as long as the window is full without them. */
    private void shrink() {
        while (!WorkSums.less(sums.totalHi(), sums.totalLo(), limitHi, limitLo)) {
            readTail();
            long restHi = sums.totalHi() - tailHi - (Long.compareUnsigned(sums.totalLo(), tailLo) < 0 ? 1 : 0);
            if (WorkSums.less(restHi, sums.totalLo() - tailLo, limitHi, limitLo)) {
                return;
            }
            dropTail();
        }
    }

    /**
     * Adjusts the limit to a new difficulty. A smaller limit drops shares; a larger one re-adds the older shares that
     * the history still covers.
     */
    @Override
    public void onTerms(JobTerms terms, ReserveAccount reserve) {
        if (history == null || terms.bits() == bits) {
            return;
        }
        bits = terms.bits();
        Work previousLimit = new Work(limitHi, limitLo);
        Work limit = setLimit(terms.networkWork().toBigInteger());
        history.onLimit(limit);
        if (WorkSums.less(previousLimit.hi(), previousLimit.lo(), limitHi, limitLo)) {
            extendBackwards(history, limit);
        } else {
            shrink();
        }
    }

    /**
     * Re-adds older shares after the limit has grown. The ledger's thread blocks while they are read, with the tail
     * prefetching meanwhile. This happens only when the difficulty rises.
     */
    private void extendBackwards(WindowHistory history, Work limit) {
        long from = history.positionFor(limit);
        if (from == 0 || from >= tailSequence) {
            return;
        }
        long oldest = tailSequence;
        tail.seek(from);
        for (CreditedShare share = tail.next(); share.sequence() < tailSequence; share = tail.next()) {
            measure(share);
            if (oldest < tailSequence || history.isInside(limit, weightHi, weightLo)) {
                oldest = Math.min(oldest, share.sequence());
                addMeasured(share);
            }
        }
        moveTail(oldest);
        shrink();
    }

    @Override
    public BlockWeights weigh(int finder) {
        return keepsUnfilled ? weights() : super.weigh(finder);
    }

    @Override
    public DirectPayment direct() {
        return direct;
    }

    @Override
    public WindowLength windowLength() {
        return WindowLength.ofBlocks(blocks);
    }

    @Override
    BigInteger remainingCapacity() {
        return new Work(limitHi, limitLo).toBigInteger().subtract(sums.total());
    }

    @Override
    public long retainFrom() {
        return Math.min(super.retainFrom(), history == null ? Long.MAX_VALUE : history.firstSequence());
    }

    @Override
    public void write(StateWriter out) {
        if (history != null) {
            out.putInt(bits);
        }
        super.write(out);
        out.putLong(limitHi).putLong(limitLo);
        if (history != null) {
            history.write(out);
        }
    }

    @Override
    public void read(StateReader in) {
        bits = history == null ? 0 : in.getInt();
        super.read(in);
        limitHi = in.getLong();
        limitLo = in.getLong();
        if (history != null) {
            history.read(in);
        }
    }
}
