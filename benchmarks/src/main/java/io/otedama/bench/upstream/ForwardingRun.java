package io.otedama.bench.upstream;

import static io.otedama.bench.run.BenchResult.round;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.netty.channel.EventLoop;
import io.otedama.bench.miner.Miner;
import io.otedama.bench.miner.MinerLoops;
import io.otedama.bench.miner.MinerSettings;
import io.otedama.bench.miner.ShareKind;
import io.otedama.bench.run.BenchResult;
import io.otedama.bench.run.LatencyHistogram;
import io.otedama.bench.run.ServerProcess;
import io.otedama.bench.run.Waits;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Sends shares through one proxy at a steady rate and times each from the miner's write to the upstream's read. Miners
 * and upstream run in this process and share its clock; a share is recognised by its nonce. Not thread-safe.
 */
final class ForwardingRun implements AutoCloseable {
    /** The number of shares that one miner may have in flight: enough to sustain the rate while a proxy pauses. */
    private static final int DEPTH = 256;

    /** An accepted share that has not reached the upstream by then was dropped, as an overloaded proxy may do. */
    private static final int DRAIN_SECONDS = 3;

    /** The timestamp of each share that has been seen at only one end so far, by nonce. */
    private final Map<Integer, Long> firstSeenNs = new ConcurrentHashMap<>();

    private final AtomicLong sent = new AtomicLong();
    private final AtomicLong responses = new AtomicLong();
    private final AtomicLong accepted = new AtomicLong();
    private final AtomicLong forwarded = new AtomicLong();
    private final AtomicInteger minersWithJob = new AtomicInteger();

    /** Guarded by itself. */
    private final LatencyHistogram delays = new LatencyHistogram();

    private final TimingUpstream upstream = new TimingUpstream(this::onArrival);
    private final MinerLoops loops = new MinerLoops("miners", 1);
    private final EventLoop loop = loops.next();
    private final List<Miner> miners = new ArrayList<>();
    private volatile @Nullable String disconnectReason;

    /** The index of the miner that sends next. Confined to the event loop. */
    private int nextMiner;

    TimingUpstream upstream() {
        return upstream;
    }

    /** Connects the miners and waits until each has a job. */
    void connect(Proxy proxy, int connections) {
        InetSocketAddress address = proxy.address();
        MinerSettings settings = MinerSettings.plain("bench.rig{n}", DEPTH);
        for (int number = 0; number < connections; number++) {
            Miner miner = new Miner(settings, number, new Replies());
            miners.add(miner);
            loop.execute(() -> miner.connect(loop, address, null));
        }
        Waits.require(
                () -> isConnected() && minersWithJob.get() == connections,
                Proxy.TIMEOUT_SECONDS,
                "some miners have no job");
    }

    /** Sends shares for the given time, waits for the last ones to reach the upstream, and returns the results. */
    ObjectNode measure(Proxy proxy, int rate, int seconds) {
        ServerProcess process = new ServerProcess(List.of(proxy.pid()));
        List.of(sent, responses, accepted, forwarded).forEach(counter -> counter.set(0));
        firstSeenNs.clear(); // Rejected shares leave unmatched entries behind.
        synchronized (delays) {
            delays.reset();
        }
        long cpuBeforeNs = process.cpuNs();
        Future<?> sending =
                loop.scheduleAtFixedRate(this::sendOne, 0, TimeUnit.SECONDS.toNanos(1) / rate, TimeUnit.NANOSECONDS);
        Waits.millis(TimeUnit.SECONDS.toMillis(seconds));
        MinerLoops.callOn(loop, () -> sending.cancel(false));
        Waits.require(
                () -> isConnected() && responses.get() == sent.get(), Proxy.TIMEOUT_SECONDS, "shares have no response");
        Waits.await(() -> forwarded.get() >= accepted.get(), DRAIN_SECONDS);
        long cpuNs = process.cpuNs() - cpuBeforeNs;
        if (forwarded.get() == 0) {
            throw new IllegalStateException("the proxy forwarded none of " + sent + " shares");
        }
        ObjectNode results = BenchResult.object()
                .put("sent", sent.get())
                .put("accepted", accepted.get())
                .put("forwarded", forwarded.get())
                .put("cpuMicrosPerShare", round(cpuNs / 1e3 / forwarded.get()))
                .put("residentBytes", process.residentBytes());
        synchronized (delays) {
            return results.set("delayMicros", delays.toJson());
        }
    }

    private boolean isConnected() {
        String reason = disconnectReason;
        if (reason != null) {
            throw new IllegalStateException("a miner was disconnected: " + reason);
        }
        return true;
    }

    private void sendOne() {
        Miner miner = miners.get(nextMiner);
        nextMiner = (nextMiner + 1) % miners.size();
        if (miner.hasRoom()) {
            Miner.Submit share = miner.submit(ShareKind.GOOD);
            recordTimestamp(share.nonce, share.sentNs);
            sent.incrementAndGet();
            miner.flush();
        }
    }

    private void onArrival(int nonce, long arrivalNs) {
        recordTimestamp(nonce, arrivalNs);
        forwarded.incrementAndGet();
    }

    /**
     * Matches a share's send and arrival times. Either may be recorded first, because a miner that had to search for a
     * share writes it before {@code submit} returns.
     */
    private void recordTimestamp(int nonce, long timeNs) {
        Long otherNs = firstSeenNs.putIfAbsent(nonce, timeNs);
        if (otherNs != null) {
            firstSeenNs.remove(nonce);
            synchronized (delays) {
                delays.add(Math.abs(timeNs - otherNs), 1);
            }
        }
    }

    @Override
    public void close() {
        loops.close();
        upstream.close();
    }

    private final class Replies implements Miner.Listener {
        @Override
        public void onWork(Miner miner) {
            minersWithJob.incrementAndGet();
        }

        @Override
        public void onReply(Miner miner, Miner.Submit submit, int code, String message) {
            if (code == 0) {
                accepted.incrementAndGet();
            }
            responses.incrementAndGet();
        }

        @Override
        public void onClosed(Miner miner, int unanswered, String reason) {
            disconnectReason = reason;
        }
    }
}
