package io.otedama.payout;

import io.otedama.chain.Work;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.ledger.WorkSums;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import org.jspecify.annotations.Nullable;

/**
 * A sliding window limited by total weight. The oldest share stays in the sums while any part of it fits, and the part
 * that does not fit is subtracted when a block's reward is divided. Shares are ordered by sequence, never by time
 * (Rosenfeld, arXiv 1112.4980, section 5).
 *
 * <p>Work that a restore has lost takes up its room, so older shares leave when they would have. It has no weight, because
 * nobody knows whose it was: the remaining shares divide its part.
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

    private final WindowGaps gaps = new WindowGaps();

    // The limit less the lost work after the oldest share, and the last share for which that holds.
    private long roomHi = -1;
    private long roomLo = -1;
    private long roomUntil = Long.MAX_VALUE;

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
        if (tail instanceof LostWorkListener.Source journal) {
            journal.reportLostWorkTo(this::onLostWork);
        }
    }

    private Work setLimit(BigInteger blockWeight) {
        Work limit = Work.of(
                new BigDecimal(blockWeight).multiply(blocks).toBigInteger().max(BigInteger.ONE));
        limitHi = limit.hi();
        limitLo = limit.lo();
        updateRoom();
        return limit;
    }

    private void onLostWork(long afterSequence, int lostBlocks) {
        if (retainFrom() <= afterSequence) {
            gaps.put(afterSequence, lostBlocks);
            updateRoom();
            shrink();
        }
    }

    private void updateRoom() {
        Work room = Work.of(roomFrom(tailSequence));
        roomHi = room.hi();
        roomLo = room.lo();
        roomUntil = gaps.nextGap(tailSequence);
    }

    /** Returns the weight that the shares from this sequence on may have together. */
    private BigInteger roomFrom(long sequence) {
        BigInteger limit = new Work(limitHi, limitLo).toBigInteger();
        BigInteger lost = new BigDecimal(limit.multiply(BigInteger.valueOf(gaps.blocksAfter(sequence))))
                .divide(blocks, 0, RoundingMode.DOWN)
                .toBigInteger();
        return limit.subtract(lost).max(BigInteger.ZERO);
    }

    @Override
    public void onShare(CreditedShare share) {
        if (tailSequence == 0) {
            moveTail(share.sequence());
            updateRoom();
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
        while (!WorkSums.less(sums.totalHi(), sums.totalLo(), roomHi, roomLo)) {
            if (sums.isEmpty()) { // Lost work fills the window, which the next share begins anew.
                tailSequence = 0;
                return;
            }
            readTail();
            if (tailSequence > roomUntil) {
                updateRoom();
                continue;
            }
            long restHi = sums.totalHi() - tailHi - (Long.compareUnsigned(sums.totalLo(), tailLo) < 0 ? 1 : 0);
            if (WorkSums.less(restHi, sums.totalLo() - tailLo, roomHi, roomLo)) {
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
        updateRoom();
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
        if (sums.isEmpty()) {
            return new Work(limitHi, limitLo).toBigInteger();
        }
        BigInteger left = new Work(roomHi, roomLo).toBigInteger().subtract(sums.total());
        // Lost work before the oldest share displaces nothing, but still fills the window.
        return left.min(roomFrom(0).subtract(sums.total()).max(BigInteger.ZERO));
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
        if (!gaps.isEmpty()) { // A book does not know the state's format. No limit is 0, so that marks this part.
            gaps.write(out.putWork(Work.ZERO));
        }
        out.putLong(limitHi).putLong(limitLo);
        if (history != null) {
            history.write(out);
        }
    }

    @Override
    public void read(StateReader in) {
        bits = history == null ? 0 : in.getInt();
        super.read(in);
        Work limit = in.getWork();
        if (limit.equals(Work.ZERO)) {
            gaps.read(in);
            limit = in.getWork();
        }
        limitHi = limit.hi();
        limitLo = limit.lo();
        updateRoom();
        if (history != null) {
            history.read(in);
        }
    }
}
