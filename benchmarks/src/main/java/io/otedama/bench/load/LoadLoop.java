package io.otedama.bench.load;

import io.netty.channel.EventLoop;
import io.otedama.bench.miner.Miner;
import io.otedama.bench.miner.ShareKind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One event loop of the load generator, with its miners and counters. Confined to that loop's thread.
 *
 * <pre>
 *   paced       shares fall due at even intervals and go to the next miner with a free slot, in one write per miner
 *               and loop iteration; a delayed share keeps its due time, from which its latency is measured
 *   saturating  every response triggers a new submit; the submits for one read are written together
 * </pre>
 */
@SuppressWarnings("FutureReturnValueIgnored") // The futures of the timers are not needed.
final class LoadLoop implements Miner.Listener {
    /** A paced loop sends no more often than this; shares due in between go out together. */
    private static final long MIN_TICK_NS = 100_000;

    final EventLoop eventLoop;
    final FanoutLog fanout = new FanoutLog();
    final FanoutLog fanoutWithTransactions = new FanoutLog();

    /** The miners that submit shares, in round-robin order. */
    final List<Miner> miners = new ArrayList<>();

    /** The number of submits that await a response. */
    int outstanding;

    private final ShareMix mix;
    private final int depth;
    private final Supplier<Arrivals> arrivals;
    private final ArrayDeque<Miner> toFlush = new ArrayDeque<>();
    private final SplittableRandom random = new SplittableRandom();
    private final SendSchedule schedule = new SendSchedule();

    private Tally tally = new Tally();
    private Pace pace = Pace.NONE;
    private int next;
    private int phase;
    private @Nullable RuntimeException failure;

    /**
     * Creates a loop.
     *
     * @param arrivals is notified when a miner receives its first job, and when a connection closes
     */
    LoadLoop(LoadPlan plan, EventLoop eventLoop, Supplier<Arrivals> arrivals) {
        this.mix = plan.mix();
        this.depth = plan.miners().depth();
        this.eventLoop = eventLoop;
        this.arrivals = arrivals;
    }

    /**
     * Starts a new phase and returns the counters of the previous one.
     *
     * @throws RuntimeException the failure that ended the previous phase
     */
    Tally start(Pace newPace, int loops) {
        if (failure != null) {
            throw failure;
        }
        if (isPaced() && !miners.isEmpty()) {
            sendDue();
            schedule.settle(System.nanoTime(), tally);
        }
        Tally previous = tally;
        boolean samePace = newPace.equals(pace);
        tally = new Tally();
        pace = newPace;
        if (samePace) {
            return previous;
        }
        phase++;
        if (pace.isMax()) {
            List.copyOf(miners).forEach(this::fill);
        } else if (isPaced()) {
            double intervalNs = 1e9 * loops / pace.perSecond();
            schedule.start(System.nanoTime() + intervalNs * random.nextDouble(), intervalNs);
            tick(phase);
        }
        return previous;
    }

    private boolean isPaced() {
        return !pace.isMax() && !pace.isNone();
    }

    @Override
    public void onWork(Miner miner) {
        arrivals.get().add(miner);
    }

    @Override
    public void onNewBlock(Miner miner) {
        fanout.recordArrival(miner.previousBlock().toString(), System.nanoTime());
    }

    @Override
    public void onTransactions(Miner miner) {
        fanoutWithTransactions.recordArrival(miner.previousBlock().toString(), System.nanoTime());
    }

    @Override
    public void onClosed(Miner miner, int unanswered, String reason) {
        outstanding -= unanswered;
        tally.lost += unanswered;
        tally.disconnects++;
        miners.remove(miner);
        arrivals.get().onClosed(miner, reason);
    }

    @Override
    public void onUnsolicitedReply() {
        tally.unsolicited++;
    }

    @Override
    public void onReply(Miner miner, Miner.Submit submit, int code, String message) {
        boolean wasFull = outstanding-- == capacity();
        tally.recordResponse(submit, code, message);
        long now = System.nanoTime();
        if (pace.isMax() && miner.hasRoom()) {
            submit(miner, now, now);
        } else if (isPaced() && wasFull && schedule.isDue(now) && miner.hasRoom()) {
            // This is the only miner with room, so there is no need to search thousands of busy ones.
            submit(miner, schedule.take(), now);
        }
    }

    /** Sends the overdue shares as soon as responses have made room for them. */
    @Override
    public void onReadComplete() {
        if (isPaced()) {
            sendDue();
        }
    }

    private int capacity() {
        return miners.size() * depth;
    }

    private void fill(Miner miner) {
        long now = System.nanoTime();
        while (miner.hasRoom()) {
            submit(miner, now, now);
        }
        miner.flush();
    }

    private void submit(Miner miner, long dueNs, long now) {
        miner.submit(mix.isOnlyGood() ? ShareKind.GOOD : mix.draw(random), dueNs, now);
        tally.submitted++;
        outstanding++;
    }

    /**
     * Sends the shares that are due, and reschedules itself until another phase starts. The timer of an earlier phase
     * may still fire.
     */
    private void tick(int scheduledPhase) {
        if (scheduledPhase != phase || eventLoop.isShuttingDown()) {
            return;
        }
        try {
            sendDue();
        } catch (RuntimeException e) {
            failure = e; // Store the failure, because an exception from a timer task would go unnoticed.
            return;
        }
        long delayNs = Math.max(MIN_TICK_NS, schedule.nextNs() - System.nanoTime());
        eventLoop.schedule(() -> tick(scheduledPhase), delayNs, TimeUnit.NANOSECONDS);
    }

    private void sendDue() {
        long now = System.nanoTime();
        int busy = 0;
        while (schedule.isDue(now) && outstanding < capacity() && busy < miners.size()) {
            next = next + 1 < miners.size() ? next + 1 : 0;
            Miner miner = miners.get(next);
            busy = miner.hasRoom() ? 0 : busy + 1;
            if (busy == 0) {
                submit(miner, schedule.take(), now);
                toFlush.add(miner);
            }
        }
        for (Miner miner = toFlush.poll(); miner != null; miner = toFlush.poll()) {
            miner.flush();
        }
    }

    /**
     * The schedule of a paced loop: shares are due at even intervals, whether or not they can be sent. Confined to the
     * event loop.
     */
    static final class SendSchedule {
        /** Shares that were never sent are recorded in at most this many groups, each with its mean wait. */
        private static final int MAX_GROUPS = 1_000;

        private double nextNs;
        private double intervalNs;

        void start(double firstNs, double intervalNs) {
            nextNs = firstNs;
            this.intervalNs = intervalNs;
        }

        long nextNs() {
            return (long) nextNs;
        }

        boolean isDue(long nowNs) {
            return nextNs <= nowNs;
        }

        /** Takes the next share from the schedule, and returns when it was due. */
        long take() {
            long dueNs = (long) nextNs;
            nextNs += intervalNs;
            return dueNs;
        }

        /**
         * Ends a phase. Overdue shares are recorded with their wait so far, and do not carry over to the next phase.
         */
        void settle(long nowNs, Tally tally) {
            if (!isDue(nowNs)) {
                return;
            }
            long overdue = (long) ((nowNs - nextNs) / intervalNs) + 1;
            long groups = Math.min(overdue, MAX_GROUPS);
            for (long group = 0; group < groups; group++) {
                long from = overdue * group / groups;
                long to = overdue * (group + 1) / groups;
                double meanDue = nextNs + intervalNs * (from + to - 1) / 2;
                tally.latency.add(nowNs - (long) meanDue, to - from);
            }
            nextNs = nowNs;
        }
    }
}
