package io.otedama.payout;

import io.otedama.chain.Work;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.Collections;

/**
 * An index of journal positions by cumulative work. When the network difficulty rises, a payout window that is measured
 * in blocks' worth of work must include older shares again; this index finds them. Not thread-safe.
 *
 * <p>It records a position (a mark) at a fixed interval of shares. The marks cover {@value #GROWTH} times the largest
 * of the last {@value #LIMITS} window sizes, including the current one, and at most one interval more. Nothing before
 * {@link #firstSequence} is read. The window therefore stays exact if the difficulty falls by any amount and then rises
 * to as much as {@value #GROWTH} times its recent peak. Dropped history cannot be recovered: if the window stays small
 * for more than {@value #LIMITS} size changes and then grows more than {@value #GROWTH}-fold, it is only partly filled
 * until enough new work has arrived.
 *
 * <p>At most {@value #MAX_MARKS} marks are kept. When there are more, every second one is dropped and the interval
 * doubles.
 */
final class WindowHistory {
    /** The initial number of shares between two marks. */
    static final int STEP = 1_024;

    /** The factor by which a window may grow at once. The retarget rule of Bitcoin-like chains allows no more. */
    static final int GROWTH = 4;

    /** The number of recent window limits that are kept: half a year, at one retarget every two weeks. */
    static final int LIMITS = 16;

    static final int MAX_MARKS = 4_096;

    private final ArrayDeque<Mark> marks = new ArrayDeque<>();
    private final ArrayDeque<Work> limits = new ArrayDeque<>();

    private long step = STEP;
    private long untilNextMark;
    private long totalHi;
    private long totalLo;

    /** The cumulative work before the share that is passed to {@link #isInside} next. */
    private BigInteger scannedWork = BigInteger.ZERO;

    /** Records the window's new limit. */
    void onLimit(Work limit) {
        limits.add(limit);
        if (limits.size() > LIMITS) {
            limits.remove();
        }
    }

    void onShare(long sequence, long workHi, long workLo) {
        if (untilNextMark == 0) {
            marks.add(new Mark(sequence, total()));
            untilNextMark = step;
            dropUnreachableMarks();
            halveMarksIfFull();
        }
        untilNextMark--;
        long total = totalLo + workLo;
        totalHi = Work.addHigh(totalHi, workHi, Long.compareUnsigned(total, workLo) < 0 ? 1 : 0);
        totalLo = total;
    }

    private BigInteger total() {
        return new Work(totalHi, totalLo).toBigInteger();
    }

    /**
     * Returns the sequence of the last mark at or before the start of a window of this size; 0 if there are no shares.
     */
    long positionFor(Work limit) {
        BigInteger start = total().subtract(limit.toBigInteger());
        Mark best = marks.peekFirst();
        for (Mark mark : marks) {
            if (mark.workBefore.compareTo(start) > 0) {
                break;
            }
            best = mark;
        }
        scannedWork = best == null ? BigInteger.ZERO : best.workBefore;
        return best == null ? 0 : best.sequence;
    }

    /**
     * Advances by one share from {@link #positionFor}, and returns whether any part of that share is inside a window of
     * this size.
     */
    boolean isInside(Work limit, long workHi, long workLo) {
        scannedWork = scannedWork.add(new Work(workHi, workLo).toBigInteger());
        return scannedWork.compareTo(total().subtract(limit.toBigInteger())) > 0;
    }

    /** Drops the marks that no window can reach. Drops nothing until the first limit is known. */
    private void dropUnreachableMarks() {
        if (limits.isEmpty()) {
            return;
        }
        BigInteger maxLimit = Collections.max(limits).toBigInteger();
        BigInteger start = total().subtract(maxLimit.multiply(BigInteger.valueOf(GROWTH)));
        Mark first = marks.removeFirst();
        while (!marks.isEmpty() && marks.getFirst().workBefore.compareTo(start) <= 0) {
            first = marks.removeFirst();
        }
        marks.addFirst(first);
    }

    private void halveMarksIfFull() {
        if (marks.size() > MAX_MARKS) {
            for (int i = marks.size(); i > 0; i--) { // Rotate through the deque once.
                Mark mark = marks.removeFirst();
                if (i % 2 == 1) { // The number of marks is odd, so this keeps the first one.
                    marks.addLast(mark);
                }
            }
            step *= 2;
            untilNextMark = step;
        }
    }

    /** Returns the first sequence that a growing window may need to read. */
    long firstSequence() {
        Mark first = marks.peekFirst();
        return first == null ? Long.MAX_VALUE : first.sequence;
    }

    /** Returns the number of marks. */
    int markCount() {
        return marks.size();
    }

    void write(StateWriter out) {
        out.putLong(step).putLong(untilNextMark).putLong(totalHi).putLong(totalLo);
        out.putInt(limits.size());
        limits.forEach(out::putWork);
        out.putInt(marks.size());
        for (Mark mark : marks) {
            out.putLong(mark.sequence).putBigInteger(mark.workBefore);
        }
    }

    void read(StateReader in) {
        marks.clear();
        limits.clear();
        step = in.getLong();
        untilNextMark = in.getLong();
        totalHi = in.getLong();
        totalLo = in.getLong();
        for (int i = in.getInt(); i > 0; i--) {
            limits.add(in.getWork());
        }
        for (int i = in.getInt(); i > 0; i--) {
            marks.add(new Mark(in.getLong(), in.getBigInteger()));
        }
    }

    private record Mark(long sequence, BigInteger workBefore) {}
}
