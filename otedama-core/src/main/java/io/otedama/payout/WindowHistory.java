package io.otedama.payout;

import io.otedama.chain.Work;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.Collections;

/**
 * An index of journal positions by cumulative work. When the network difficulty rises, a payout window that is measured
 * in blocks' worth of work must take in older shares again; this index finds them. Not thread-safe.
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
    /** Shares between two marks at first. */
    static final int STEP = 1_024;

    /** A window may grow by this factor at once; the retarget rule of the family allows no more. */
    static final int GROWTH = 4;

    /** Limits that are remembered: half a year of retargets, where one is every two weeks. */
    static final int LIMITS = 16;

    static final int MAX_MARKS = 4_096;

    private final ArrayDeque<Mark> marks = new ArrayDeque<>();
    private final ArrayDeque<Work> limits = new ArrayDeque<>();

    private long step = STEP;
    private long untilNextMark;
    private long totalHi;
    private long totalLo;

    /** Work before the share that {@link #isInside} will be asked about next. */
    private BigInteger walked = BigInteger.ZERO;

    /** The window has this limit from now on. */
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
            forget();
            thin();
        }
        untilNextMark--;
        long total = totalLo + workLo;
        totalHi = Work.addHigh(totalHi, workHi, Long.compareUnsigned(total, workLo) < 0 ? 1 : 0);
        totalLo = total;
    }

    private BigInteger total() {
        return new Work(totalHi, totalLo).toBigInteger();
    }

    /** Sequence of the last mark at or before the begin of a window of that size; 0 when there are no shares. */
    long positionFor(Work limit) {
        BigInteger begin = total().subtract(limit.toBigInteger());
        Mark best = marks.peekFirst();
        for (Mark mark : marks) {
            if (mark.workBefore.compareTo(begin) > 0) {
                break;
            }
            best = mark;
        }
        walked = best == null ? BigInteger.ZERO : best.workBefore;
        return best == null ? 0 : best.sequence;
    }

    /** Whether the next share on the way from {@link #positionFor} reaches into a window of that size. */
    boolean isInside(Work limit, long workHi, long workLo) {
        walked = walked.add(new Work(workHi, workLo).toBigInteger());
        return walked.compareTo(total().subtract(limit.toBigInteger())) > 0;
    }

    /** Forgets what no window will reach; nothing before the first limit is known. */
    private void forget() {
        if (limits.isEmpty()) {
            return;
        }
        BigInteger greatest = Collections.max(limits).toBigInteger();
        BigInteger begin = total().subtract(greatest.multiply(BigInteger.valueOf(GROWTH)));
        Mark first = marks.removeFirst();
        while (!marks.isEmpty() && marks.getFirst().workBefore.compareTo(begin) <= 0) {
            first = marks.removeFirst();
        }
        marks.addFirst(first);
    }

    private void thin() {
        if (marks.size() > MAX_MARKS) {
            for (int i = marks.size(); i > 0; i--) { // once around
                Mark mark = marks.removeFirst();
                if (i % 2 == 1) { // the first one stays: they are one more than an even number
                    marks.addLast(mark);
                }
            }
            step *= 2;
            untilNextMark = step;
        }
    }

    /** First sequence that a growing window may want to read. */
    long firstSequence() {
        Mark first = marks.peekFirst();
        return first == null ? Long.MAX_VALUE : first.sequence;
    }

    /** Marks that are kept. */
    int marks() {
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
