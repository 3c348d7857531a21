package io.otedama.bench.cases;

import io.netty.channel.EventLoop;
import io.otedama.bench.load.SourceAddresses;
import io.otedama.bench.miner.MinerConnection;
import io.otedama.bench.miner.MinerEvents;
import io.otedama.bench.miner.MinerLoops;
import io.otedama.bench.miner.MinerProtocol;
import io.otedama.bench.run.Waits;
import io.otedama.stratum.client.LoadConnections;
import io.otedama.stratum.client.MinerJob;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Machines of many farms that mine for ever at a pool where every hash is a share. One that loses its connection tries again after one to
 * three seconds, as firmware does. Asked by one thread, while an event loop works.
 */
@SuppressWarnings("FutureReturnValueIgnored") // of timers, and of attempts to connect, whose ends are heard
final class ReturningMiners implements AutoCloseable {
    /** A share of each, once in so many ticks. */
    private static final int TICKS = 100;

    private static final int TICK_MILLIS = 100;
    private static final int RETRY_MILLIS = 1_000;
    private static final int FARM = 250;

    private final InetSocketAddress pool;
    private final List<Miner> miners;
    private final MinerLoops group = new MinerLoops("returning-miners", 1);
    private final EventLoop loop = group.next();
    private final MinerProtocol protocol = LoadConnections.plain(MeasuredPool::worker);
    private final SplittableRandom random = new SplittableRandom();
    private final Map<Miner, Long> backNs = new LinkedHashMap<>();
    private long sinceNs = System.nanoTime();
    private int tick;
    private boolean mining = true;
    private long refused;
    private long unanswered;

    /**
     * What became of all shares.
     *
     * @param accepted by worker
     * @param unanswered their connection ended before their answer
     */
    record Answers(Map<String, Long> accepted, long refused, long unanswered) {}

    /** All connect within three seconds. */
    ReturningMiners(InetSocketAddress pool, int count) {
        this.pool = pool;
        miners = IntStream.range(0, count).mapToObj(Miner::new).toList();
        loop.execute(() -> miners.forEach(Miner::comeBack));
        loop.scheduleAtFixedRate(this::mine, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void mine() {
        tick = (tick + 1) % TICKS;
        for (int i = tick; i < miners.size(); i += TICKS) {
            miners.get(i).submit();
        }
    }

    private <T> T ask(Callable<T> question) {
        return loop.submit(question).syncUninterruptibly().getNow();
    }

    /** Counts those from zero that have a share accepted on a connection that begins from now on. */
    void countAnew() {
        loop.submit(() -> {
                    backNs.clear();
                    sinceNs = System.nanoTime();
                })
                .syncUninterruptibly();
    }

    /** How many these are now. */
    int returned() {
        return ask(backNs::size);
    }

    /** When the first, the second, … had a share accepted; {@code System.nanoTime()}. */
    List<Long> back() {
        return ask(() -> List.copyOf(backNs.values()));
    }

    /** Sends no more shares, and waits for the last answer. */
    Answers rest(long seconds) {
        ask(() -> mining = false);
        Waits.require(
                () -> ask(() -> miners.stream().allMatch(miner -> miner.outstanding == 0)),
                seconds,
                "shares have no answer");
        Map<String, Long> accepted = new HashMap<>();
        miners.forEach(miner -> accepted.put(MeasuredPool.worker(miner.number), miner.accepted));
        return ask(() -> new Answers(accepted, refused, unanswered));
    }

    @Override
    public void close() {
        group.close();
    }

    /** One machine, with one connection after the other. Event loop only. */
    private final class Miner implements MinerEvents {
        private final int number;
        private @Nullable MinerConnection connection;
        private boolean hasSubmitted;
        private long connectNs;
        private int shares;
        private int outstanding;
        private long accepted;

        private Miner(int number) {
            this.number = number;
        }

        private void comeBack() {
            if (!loop.isShuttingDown()) {
                loop.schedule(this::connect, RETRY_MILLIS + random.nextInt(2 * RETRY_MILLIS), TimeUnit.MILLISECONDS);
            }
        }

        private void connect() {
            connectNs = System.nanoTime();
            hasSubmitted = false;
            MinerLoops.dial(loop, channel -> connection = protocol.join(channel, number, this))
                    .connect(pool, SourceAddresses.loopback(1, 0, 1 + number % (miners.size() / FARM + 1)))
                    .addListener(connected -> {
                        if (!connected.isSuccess()) {
                            comeBack();
                        }
                    });
        }

        /** Sends a share, if it has work. */
        private void submit() {
            MinerJob job = connection == null ? null : connection.job();
            if (mining && connection != null && job != null) {
                hasSubmitted = true;
                outstanding++;
                connection.submit(job, new byte[job.extranonceSize()], shares++);
                connection.flush();
            }
        }

        @Override
        public void onReadComplete() {
            if (!hasSubmitted) {
                submit();
            }
        }

        @Override
        public void onReply(long id, int code, String message) {
            outstanding--;
            if (code != 0) {
                refused++;
                return;
            }
            accepted++;
            if (connectNs - sinceNs > 0) {
                backNs.putIfAbsent(this, System.nanoTime());
            }
        }

        @Override
        public void onClosed(String why) {
            connection = null;
            unanswered += outstanding;
            outstanding = 0;
            comeBack();
        }
    }
}
