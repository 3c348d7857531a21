package io.otedama.payout;

import io.otedama.chain.Work;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.ledger.WorkSums;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.Object2IntHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The last shares as sums per account: O(1) per share and O(accounts) memory, however long the window is. It is a whole book that
 * shares a block in proportion to what is inside. A scheme returns it as it is, or has some in its own book and passes on
 * {@code onShare}, {@code onTerms}, {@code firstShare}, {@code retainFrom}, {@code write} and {@code read}. One thread.
 *
 * <pre>
 *                      | window |
 *   ... s s s s s s [tail] s s s s s s s s        share enters at the head -> sums +
 *                     ^ read again by ShareTail when it leaves -> sums -
 * </pre>
 *
 * <pre>{@code
 * public PayoutBook open(SchemeParameters parameters, SchemeContext context) {
 *     parameters.finish();
 *     return SlidingWindow.byTime(context, Duration.ofHours(6));
 * }
 * }</pre>
 */
public abstract sealed class SlidingWindow implements PayoutBook permits WorkWindow, TimeWindow {
    final WorkSums sums = new WorkSums();
    final ShareTail tail;
    private final @Nullable ScoreTable scores;
    private @Nullable WorkerSums workers;

    /** Sequence of the oldest share inside, 0 before the first. */
    long tailSequence;

    // what the share counts that was measured last
    long weightHi;
    long weightLo;

    // the oldest share, once it was read again
    private boolean tailKnown;
    private int tailAccount;
    private String tailWorker = "";
    long tailMillis;
    long tailHi;
    long tailLo;

    /**
     * @param scores null when a share counts its work
     */
    SlidingWindow(SchemeContext context, @Nullable ScoreTable scores) {
        this.tail = context.openTail();
        this.scores = scores;
    }

    /**
     * The last shares up to so many times the work of a block at today's difficulty, as TIDES has them. When the difficulty rises,
     * shares that had left come back. Of the oldest share only the part that fits counts.
     */
    public static SlidingWindow byWork(SchemeContext context, BigDecimal blocks) {
        return new WorkWindow(context, blocks, null, false, DirectPayment.NONE);
    }

    /**
     * The last shares up to so many blocks, each share measured by the difficulty of its own time, as PPLNS has them. The work of one
     * block weighs 2<sup>96</sup>. Of the oldest share only the part that fits counts.
     */
    public static SlidingWindow byScore(SchemeContext context, BigDecimal blocks) {
        return new WorkWindow(context, blocks, new ScoreTable(), false, DirectPayment.NONE);
    }

    /**
     * The work of the shares that are younger than {@code length}. A share's age is the sum of the steps forward that
     * {@link CreditedShare#epochMillis()} has made from share to share since. So a clock that steps back makes no share younger, and
     * does not stop the window. A clock that jumps forward counts as a pause of that length, since nothing tells the two apart.
     */
    public static SlidingWindow byTime(SchemeContext context, Duration length) {
        return new TimeWindow(context, length);
    }

    /**
     * Keeps sums per worker too, for {@link #byWorker()}. That costs two look-ups by name for each share.
     *
     * @return this
     * @throws IllegalStateException when it has had shares
     */
    public final SlidingWindow perWorker() {
        if (tailSequence != 0) {
            throw new IllegalStateException("call perWorker() when the book is opened, before the first share");
        }
        workers = new WorkerSums();
        return this;
    }

    /** Weights by account, and as {@link BlockWeights#retained()} what a window by work or score lacks to be full. */
    public final BlockWeights weights() {
        return weights(room().max(BigInteger.ZERO));
    }

    /** Those who are inside share all of the block; the finder has it when nobody is. */
    @Override
    public BlockWeights weigh(int finder) {
        return sums.isEmpty() ? BlockWeights.single(finder) : weights(BigInteger.ZERO);
    }

    private BlockWeights weights(BigInteger retained) {
        BigInteger cut = cut();
        return BlockWeights.of(sums, tailAccount, cut, retained);
    }

    /**
     * Weights of the workers that are inside, all positive; a copy.
     *
     * @throws IllegalStateException without {@link #perWorker()}
     */
    public final SortedMap<Worker, BigInteger> byWorker() {
        if (workers == null) {
            throw new IllegalStateException("this window has no sums per worker: call perWorker() when it is made");
        }
        BigInteger cut = cut();
        SortedMap<Worker, BigInteger> weights = workers.weights();
        weights.computeIfPresent(
                new Worker(tailAccount, tailWorker), (oldest, sum) -> sum.equals(cut) ? null : sum.subtract(cut));
        return weights;
    }

    /** What is outside of the oldest share. */
    private BigInteger cut() {
        BigInteger excess = room().negate().max(BigInteger.ZERO);
        if (excess.signum() > 0) {
            readTail();
        }
        return excess;
    }

    /** The weight that would still fit; negative when the oldest share reaches out. */
    abstract BigInteger room();

    final void measure(CreditedShare share) {
        if (scores == null) {
            weightHi = share.workHi();
            weightLo = share.workLo();
        } else {
            scores.look(share);
            weightHi = scores.hi();
            weightLo = scores.lo();
        }
    }

    /** Takes in the share that was measured last. */
    final void enter(CreditedShare share) {
        sums.add(share.account(), weightHi, weightLo);
        if (workers != null) {
            workers.add(share.account(), share.worker(), weightHi, weightLo);
        }
    }

    /** The oldest share is this one from now on. */
    final void moveTail(long sequence) {
        tailSequence = sequence;
        tailKnown = false;
        tail.seek(sequence);
    }

    final void readTail() {
        if (!tailKnown) {
            CreditedShare oldest = tail.next();
            measure(oldest);
            tailSequence = oldest.sequence();
            tailAccount = oldest.account();
            tailWorker = workers == null ? "" : oldest.worker();
            tailMillis = oldest.epochMillis();
            tailHi = weightHi;
            tailLo = weightLo;
            tailKnown = true;
        }
    }

    /** Lets go of the share that {@link #readTail} has read. */
    final void dropTail() {
        sums.subtract(tailAccount, tailHi, tailLo);
        if (workers != null) {
            workers.subtract(tailAccount, tailWorker, tailHi, tailLo);
        }
        tailKnown = false;
    }

    final void dropAll() {
        sums.clear();
        if (workers != null) {
            workers.clear();
        }
    }

    @Override
    public final long firstShare() {
        return sums.isEmpty() ? 0 : tailSequence;
    }

    @Override
    public long retainFrom() {
        return tailSequence == 0 ? Long.MAX_VALUE : tailSequence;
    }

    @Override
    public void write(StateWriter out) {
        sums.write(out);
        out.putLong(tailSequence);
        if (workers != null) {
            workers.write(out);
        }
    }

    @Override
    public void read(StateReader in) {
        sums.read(in);
        long oldest = in.getLong();
        if (oldest != 0) {
            moveTail(oldest);
        }
        if (workers != null) {
            workers.read(in);
        }
    }

    /**
     * A worker as schemes tell it from others: one name may work for one account today and for another tomorrow. Ordered by account,
     * then name.
     *
     * @param name as {@link CreditedShare#worker()}
     */
    public record Worker(int account, String name) implements Comparable<Worker> {
        private static final Comparator<Worker> ORDER =
                Comparator.comparingInt(Worker::account).thenComparing(Worker::name);

        @Override
        public int compareTo(Worker other) {
            return ORDER.compare(this, other);
        }
    }

    /**
     * A window's sums by worker. The numbers are places in memory, and differ after a restart: they are never written, and order nothing.
     * Allocates nothing for a worker that it knows. It forgets those without a share inside when they are many. One thread.
     */
    private static final class WorkerSums {
        private static final int NEW = -1;

        /** Workers that it may know in any case. */
        private static final int LEAST_ROOM = 1_024;

        /** Room for each worker that is inside: one that only pauses keeps its place. */
        private static final int ROOM_FACTOR = 4;

        private final WorkSums sums = new WorkSums();
        private final Int2ObjectHashMap<Object2IntHashMap<String>> numbersByAccount = new Int2ObjectHashMap<>();
        private final List<Worker> workers = new ArrayList<>();

        private int room = LEAST_ROOM;

        void add(int account, String name, long hi, long lo) {
            sums.add(number(account, name), hi, lo);
            if (workers.size() > room) {
                forgetThoseOutside();
            }
        }

        void subtract(int account, String name, long hi, long lo) {
            sums.subtract(number(account, name), hi, lo);
        }

        void clear() {
            sums.clear();
        }

        private void forgetThoseOutside() {
            SortedMap<Worker, BigInteger> inside = weights();
            sums.clear();
            numbersByAccount.clear();
            workers.clear();
            room = Math.max(LEAST_ROOM, ROOM_FACTOR * inside.size());
            inside.forEach((worker, sum) -> {
                Work work = Work.of(sum);
                add(worker.account(), worker.name(), work.hi(), work.lo());
            });
        }

        private int number(int account, String name) {
            Object2IntHashMap<String> numbers =
                    numbersByAccount.computeIfAbsent(account, a -> new Object2IntHashMap<>(NEW));
            int number = numbers.getValue(name);
            if (number == NEW) {
                number = workers.size();
                numbers.put(name, number);
                workers.add(new Worker(account, name));
            }
            return number;
        }

        /** Of those that are inside. */
        SortedMap<Worker, BigInteger> weights() {
            SortedMap<Worker, BigInteger> weights = new TreeMap<>();
            for (int i = 0; i < workers.size(); i++) {
                BigInteger weight = sums.get(i);
                if (weight.signum() > 0) {
                    weights.put(workers.get(i), weight);
                }
            }
            return weights;
        }

        void write(StateWriter out) {
            out.putAll(
                    weights(),
                    (worker, sum) ->
                            out.putInt(worker.account()).putText(worker.name()).putWork(Work.of(sum)));
        }

        void read(StateReader in) {
            for (int i = in.getInt(); i > 0; i--) {
                add(in.getInt(), in.getText(), in.getLong(), in.getLong());
            }
        }
    }
}
