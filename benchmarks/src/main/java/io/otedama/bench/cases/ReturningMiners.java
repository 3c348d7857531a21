package io.otedama.bench.cases;

import io.netty.channel.EventLoop;
import io.otedama.bench.load.SourceAddresses;
import io.otedama.bench.miner.Miner;
import io.otedama.bench.miner.MinerLoops;
import io.otedama.bench.miner.MinerSettings;
import io.otedama.bench.miner.ShareKind;
import io.otedama.bench.run.Waits;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/**
 * Simulated miners from many farms that mine indefinitely at a pool where every hash is a share. After a disconnect
 * each one reconnects in one to three seconds, as ASIC firmware does. Queried from one thread while an event loop runs
 * the miners.
 */
@SuppressWarnings("FutureReturnValueIgnored") // The futures of the timers are not needed.
final class ReturningMiners implements AutoCloseable, Miner.Listener {
    /** Each miner submits one share in this many ticks. */
    private static final int TICKS_PER_SHARE = 100;

    private static final int TICK_MILLIS = 100;
    private static final int RETRY_MILLIS = 1_000;
    private static final int MINERS_PER_FARM = 250;
    private static final MinerSettings SETTINGS = MeasuredPool.miners(8);

    private final InetSocketAddress pool;
    private final List<Miner> miners = new ArrayList<>();
    private final MinerLoops group = new MinerLoops("returning-miners", 1);
    private final EventLoop loop = group.next();
    private final SplittableRandom random = new SplittableRandom();
    private final Map<Miner, Long> firstShareNs = new LinkedHashMap<>();
    private final Map<String, Long> accepted = new HashMap<>();
    private long sinceNs = System.nanoTime();
    private int tick;
    private boolean mining = true;
    private long rejected;
    private long unanswered;
    private int failedConnects;

    /**
     * The outcomes of all submitted shares.
     *
     * @param accepted counts by worker
     * @param unanswered shares whose connection closed before the response
     */
    record Responses(Map<String, Long> accepted, long refused, long unanswered) {}

    /** Starts the miners, which all connect within three seconds. */
    ReturningMiners(InetSocketAddress pool, int count) {
        this.pool = pool;
        for (int i = 0; i < count; i++) {
            miners.add(new Miner(SETTINGS, i, this));
            accepted.put(SETTINGS.userOf(i), 0L);
        }
        loop.execute(() -> miners.forEach(this::scheduleReconnect));
        loop.scheduleAtFixedRate(this::mine, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void scheduleReconnect(Miner miner) {
        SocketAddress farm = SourceAddresses.loopback(1, 0, 1 + miner.number % (miners.size() / MINERS_PER_FARM + 1));
        if (!loop.isShuttingDown()) {
            loop.schedule(
                    () -> miner.connect(loop, pool, farm),
                    RETRY_MILLIS + random.nextInt(2 * RETRY_MILLIS),
                    TimeUnit.MILLISECONDS);
        }
    }

    private void mine() {
        tick = (tick + 1) % TICKS_PER_SHARE;
        for (int i = tick; i < miners.size(); i += TICKS_PER_SHARE) {
            onWork(miners.get(i));
        }
    }

    @Override
    public void onWork(Miner miner) {
        if (mining && miner.hasRoom()) {
            miner.submit(ShareKind.GOOD);
            miner.flush();
        }
    }

    @Override
    public void onReply(Miner miner, Miner.Submit submit, int code, String message) {
        if (code != 0) {
            rejected++;
            return;
        }
        accepted.merge(SETTINGS.userOf(miner.number), 1L, Long::sum);
        if (miner.connectNs() - sinceNs > 0) {
            firstShareNs.putIfAbsent(miner, System.nanoTime());
        }
    }

    @Override
    public void onConnectFailed() {
        failedConnects++;
    }

    /** Returns how many attempts to connect have failed, as they do while the pool's port is closed. */
    int failedConnects() {
        return MinerLoops.callOn(loop, () -> failedConnects);
    }

    @Override
    public void onClosed(Miner miner, int lost, String reason) {
        unanswered += lost;
        scheduleReconnect(miner);
    }

    /**
     * Restarts the count of reconnected miners. A miner counts once it has a share accepted on a connection opened
     * after this call.
     */
    void resetCount() {
        MinerLoops.await(loop.submit(() -> {
            firstShareNs.clear();
            sinceNs = System.nanoTime();
        }));
    }

    /** Returns the number of miners that have reconnected. */
    int reconnectedCount() {
        return MinerLoops.callOn(loop, firstShareNs::size);
    }

    /** Returns the {@code System.nanoTime()} of each reconnected miner's first accepted share, in order. */
    List<Long> reconnectTimesNs() {
        return MinerLoops.callOn(loop, () -> List.copyOf(firstShareNs.values()));
    }

    /** Stops submitting shares, and waits for the last response. */
    Responses stopAndDrain(long seconds) {
        loop.execute(() -> mining = false);
        Waits.require(
                () -> MinerLoops.callOn(loop, () -> miners.stream().allMatch(miner -> miner.outstanding() == 0)),
                seconds,
                "some submitted shares have no response from the pool");
        return MinerLoops.callOn(loop, () -> new Responses(accepted, rejected, unanswered));
    }

    @Override
    public void close() {
        group.close();
    }
}
