package io.otedama.bench.load;

import io.netty.channel.EventLoop;
import io.otedama.bench.miner.MinerLoops;
import io.otedama.bench.miner.MinerProtocol;
import io.otedama.pow.PowHasher;
import java.net.SocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One event loop of the generator: its miners, what they do, what it counted. Everything on the loop's thread.
 *
 * <pre>
 *   paced      due times at even distances -> the next miner with room -> one write per miner and turn
 *              a share that has to wait keeps its due time: that is what its latency counts from
 *   saturating every answer is followed by a submit, sent with all others of the same read
 * </pre>
 */
@SuppressWarnings("FutureReturnValueIgnored") // of timers, and of attempts to connect, whose ends are heard
final class LoadLoop {
    /** A paced loop sends no more often than this; shares due in between go out together. */
    private static final long TURN_NS = 100_000;

    private static final long ANSWER_SECONDS = 600;

    private final LoadPlan plan;
    private final EventLoop eventLoop;
    private final Consumer<LoadMiner> settled;
    private final BiConsumer<LoadMiner, String> gone;

    private final MinerProtocol protocol;
    private final FanoutLog fanout = new FanoutLog();
    private final List<LoadMiner> miners = new ArrayList<>();
    private final ArrayDeque<LoadMiner> touched = new ArrayDeque<>();
    private final SplittableRandom random;
    private final PowHasher hasher;
    private Tally tally = new Tally();
    private Pace pace = Pace.NONE;
    private final DueTimes due = new DueTimes();
    private int next;
    private int capacity;
    private int outstanding;
    private int phase;
    private boolean ended;
    private @Nullable RuntimeException failure;

    /**
     * @param settled told when a miner has its first work on a connection
     * @param gone told why a connection ended, or never came about
     */
    LoadLoop(
            LoadPlan plan,
            EventLoop eventLoop,
            long seed,
            Consumer<LoadMiner> settled,
            BiConsumer<LoadMiner, String> gone) {
        this.plan = plan;
        this.eventLoop = eventLoop;

        this.protocol = plan.newProtocol();
        this.hasher = plan.algorithm().newHasher();
        this.random = new SplittableRandom(seed);
        this.settled = settled;
        this.gone = gone;
    }

    /** For one miner; the hasher is the loop's. */
    ShareSource newSource(long firstExtranonce2) {
        return new ShareSource(hasher, plan.rollNonce(), firstExtranonce2);
    }

    /** Asks on the loop's own thread, and waits for the answer. Any other thread. */
    <T> T ask(Function<LoadLoop, T> question) {
        return await(eventLoop.submit(() -> question.apply(this)));
    }

    /** Has it done on the loop's own thread, and waits for that. Any other thread. */
    void run(Runnable task) {
        await(eventLoop.submit(task));
    }

    /**
     * @throws IllegalStateException with the message of what the loop has thrown
     */
    static <T> T await(Future<T> future) {
        try {
            return future.get(ANSWER_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        } catch (ExecutionException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw new IllegalStateException(String.valueOf(cause.getMessage()), cause);
        } catch (TimeoutException e) {
            throw new IllegalStateException("the generator's event loop does not answer", e);
        }
    }

    EventLoop eventLoop() {
        return eventLoop;
    }

    Tally tally() {
        return tally;
    }

    FanoutLog fanout() {
        return fanout;
    }

    /** Miners that submit when it is their turn. */
    int connections() {
        return miners.size();
    }

    /**
     * Begins a new phase; returns what the last one counted.
     *
     * @throws RuntimeException that the last one ended with
     */
    Tally begin(Pace newPace, int loops) {
        endPhase();
        Tally before = tally;
        boolean goesOn = newPace.equals(pace);
        tally = new Tally();
        pace = newPace;
        if (goesOn) {
            return before;
        }
        phase++;
        if (pace.isMax()) {
            miners.forEach(this::fill);
            flushTouched();
        } else if (!pace.isNone()) {
            double gapNs = 1e9 * loops / pace.perSecond();
            due.begin(System.nanoTime() + gapNs * random.nextDouble(), gapNs);
            turn(phase);
        }
        return before;
    }

    private void endPhase() {
        if (failure != null) {
            throw failure;
        }
        if (isPaced() && capacity > 0) {
            sendDue();
            due.settle(System.nanoTime(), tally);
        }
    }

    private boolean isPaced() {
        return !pace.isMax() && !pace.isNone();
    }

    /** Finds shares for everybody before the clock runs. */
    void premine(int shares) {
        for (LoadMiner miner : miners) {
            var job = miner.job();
            if (job != null) {
                miner.source().premine(job, shares);
            }
        }
    }

    /** Submits without an answer. */
    int outstanding() {
        return outstanding;
    }

    // ---- connections

    void connect(LoadMiner miner, @Nullable SocketAddress from) {
        miner.connecting(System.nanoTime());
        MinerLoops.dial(eventLoop, channel -> miner.use(protocol.join(channel, miner.index, miner)))
                .connect(plan.server(), from)
                .addListener(done -> {
                    if (!done.isSuccess()) {
                        gone.accept(miner, String.valueOf(done.cause()));
                    }
                });
    }

    void onSettled(LoadMiner miner) {
        settled.accept(miner);
        if (pace.isMax() && miner.enlisted) {
            fill(miner);
        }
    }

    /** From now on this miner submits when it is the loop's turn. */
    void enlist(LoadMiner miner) {
        miner.enlisted = true;
        miners.add(miner);
        capacity += plan.depth();
    }

    void onClosed(LoadMiner miner, int unanswered, String why) {
        outstanding -= unanswered;
        if (ended) {
            return;
        }
        tally.lost += unanswered;
        tally.disconnects++;
        gone.accept(miner, why);
        if (miner.enlisted) {
            miner.enlisted = false;
            miners.remove(miner);
            capacity -= plan.depth();
        }
    }

    void end() {
        ended = true;
        pace = Pace.NONE;
        miners.forEach(LoadMiner::close);
    }

    // ---- shares

    void onReply(LoadMiner miner, ShareKind kind, int code, String message, long dueNs, long sent) {
        outstanding--;
        tally.answered(kind, code, dueNs, sent, System.nanoTime());
        if ((kind == ShareKind.GOOD) != (code == 0)) {
            tally.note(kind, code, message);
        }
        if (pace.isMax()) {
            submitOne(miner, System.nanoTime());
        } else if (!pace.isNone()) {
            submitOverdue(miner);
        }
    }

    /** Where nobody had room, whoever has just made some sends what is overdue: no search among thousands that are busy. */
    private void submitOverdue(LoadMiner miner) {
        long now = System.nanoTime();
        boolean onlyOne = outstanding == capacity - 1;
        if (onlyOne && due.isDue(now) && miner.enlisted && miner.hasRoom()) {
            submit(miner, due.take(), now);
        }
    }

    /** Shares that were due and had to wait for room go out as soon as answers have made some. */
    void onReadComplete() {
        if (isPaced()) {
            sendDue();
        }
    }

    private void fill(LoadMiner miner) {
        long now = System.nanoTime();
        while (miner.hasRoom()) {
            submitOne(miner, now);
            touched.add(miner);
        }
    }

    private void submitOne(LoadMiner miner, long now) {
        if (miner.hasRoom()) {
            submit(miner, now, now);
        }
    }

    private void submit(LoadMiner miner, long dueNs, long now) {
        ShareKind kind = plan.mix().isOnlyGood() ? ShareKind.GOOD : plan.mix().draw(random);
        miner.submit(kind, dueNs, now);
        outstanding++;
    }

    private void flushTouched() {
        for (LoadMiner miner = touched.poll(); miner != null; miner = touched.poll()) {
            miner.flush();
        }
    }

    /** Sends what is due, now and until another phase begins: the timer of an earlier one may still come. */
    private void turn(int ofPhase) {
        if (ofPhase != phase || ended) {
            return;
        }
        try {
            sendDue();
        } catch (RuntimeException e) {
            failure = e; // nobody looks at what a timer throws
            return;
        }
        long wait = Math.max(TURN_NS, due.nextNs() - System.nanoTime());
        eventLoop.schedule(() -> turn(ofPhase), wait, TimeUnit.NANOSECONDS);
    }

    private void sendDue() {
        long now = System.nanoTime();
        while (due.isDue(now) && outstanding < capacity) {
            LoadMiner miner = nextWithRoom();
            if (miner == null) {
                break;
            }
            submit(miner, due.take(), now);
            touched.add(miner);
        }
        flushTouched();
    }

    private @Nullable LoadMiner nextWithRoom() {
        for (int tried = 0; tried < miners.size(); tried++) {
            next = next + 1 < miners.size() ? next + 1 : 0;
            LoadMiner miner = miners.get(next);
            if (miner.hasRoom()) {
                return miner;
            }
        }
        return null;
    }
}
