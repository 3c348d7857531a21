package io.otedama.bench.cases;

import io.netty.channel.EventLoop;
import io.otedama.bench.miner.Miner;
import io.otedama.bench.miner.MinerLoops;
import io.otedama.bench.miner.MinerSettings;
import io.otedama.bench.miner.ShareKind;
import io.otedama.bench.node.MockNodeConfig;
import io.otedama.bench.run.BenchResult;
import io.otedama.bench.run.ScratchDirectory;
import io.otedama.chain.Network;
import io.otedama.internal.Threads;
import io.otedama.spi.Admission;
import io.otedama.spi.MinerAuthenticator;
import io.otedama.stratum.StratumServer;
import java.io.IOException;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures what a slow authenticator costs the miners that are already connected. Quiet periods alternate with waves of
 * logins, so that both see the same host. A share counts from the time at which it was due, even if a stalled pool
 * kept its miner from sending it.
 */
@Command(
        name = "logins",
        description = "Share latency of other miners while many logins wait for a slow authenticator.")
public final class LoginsCase extends CaseCommand {
    private static final String SLOW_ACCOUNT = "customer";
    private static final int MINERS = 20;

    /** Waves without a delay for each wave of the warm-up. The slow ones are too few for the JIT to compile a login. */
    private static final int INSTANT_WAVES = 40;

    private static final int MAX_OUTSTANDING = 64;
    private static final long SHARE_INTERVAL_NS = 1_000_000;
    private static final long TIMEOUT_SECONDS = 120;

    @Option(names = "--logins", description = "simultaneous logins in each wave, all from one address")
    private int logins = 200;

    @Option(names = "--login-millis", description = "time for which the authenticator blocks")
    private int loginMillis = 250;

    @Option(names = "--quiet-millis", description = "length of the quiet period before each wave")
    private int quietMillis = 4_000;

    @Option(names = "--waves", description = "waves to measure")
    private int waves = 5;

    @Option(names = "--warm-up", description = "waves before those")
    private int warmUp = 3;

    @Override
    @SuppressWarnings("try") // The pool only needs to be running.
    BenchResult run() throws IOException, InterruptedException {
        output.require("--logins", logins, 1, 4_000);
        output.require("--login-millis", loginMillis, 10, 5_000);
        output.require("--quiet-millis", quietMillis, 10, 60_000);
        output.require("--waves", waves, 1, 100);
        output.require("--warm-up", warmUp, 0, 100);
        StratumServer server = new StratumServer(MeasuredPool.server().build());
        try (ScratchDirectory data = new ScratchDirectory(null);
                MeasuredPool pool = new MeasuredPool(
                        MockNodeConfig.of(Network.BITCOIN, 100),
                        server,
                        MeasuredPool.EVERY_HASH,
                        settings -> settings.journal(data.journal()).authenticator(this::admit));
                MinerLoops loops = new MinerLoops("miners", 2)) {
            return measure(new SteadyMiners(loops.next(), server.localAddress()), loops.next(), server.localAddress());
        }
    }

    private Admission admit(String user, String password) {
        if (user.startsWith(SLOW_ACCOUNT)) {
            Threads.sleep(loginMillis);
        }
        return MinerAuthenticator.everybody().admit(user, password);
    }

    private BenchResult measure(SteadyMiners steady, EventLoop loop, SocketAddress server) throws InterruptedException {
        Latencies quiet = new Latencies();
        Latencies during = new Latencies();
        Latencies waveTimes = new Latencies();
        int admitted = 0;
        steady.start();
        for (int number = 0; number < warmUp * INSTANT_WAVES; number++) {
            Arrivals wave = new Arrivals(logins);
            wave.connect(MinerSettings.plain("instant" + number % 10 + ".rig{n}", 1), loop, server);
            wave.disconnect(loop);
        }
        for (int number = -warmUp; number < waves; number++) {
            steady.recordIn(number < 0 ? new Latencies() : quiet);
            Threads.sleep(quietMillis);
            steady.recordIn(number < 0 ? new Latencies() : during);
            long startNs = System.nanoTime();
            Arrivals wave = new Arrivals(logins);
            wave.connect(MinerSettings.plain(SLOW_ACCOUNT + number + ".rig{n}", 1), loop, server);
            if (number >= 0) {
                waveTimes.add(System.nanoTime() - startNs);
                admitted += wave.admitted.get();
            }
            steady.catchUp();
        }
        steady.stop();
        BenchResult result = new BenchResult("logins")
                .parameter("logins", logins)
                .parameter("loginMillis", loginMillis)
                .parameter("waves", waves)
                .number("admitted", admitted)
                .number("rejectedShares", steady.rejected.get())
                .number("waveP50Millis", Math.round(waveTimes.micros(0.5) / 1e3))
                .number("p99Ratio", during.micros(0.99) / quiet.micros(0.99));
        quiet.report(result, "quiet");
        during.report(result, "duringLogins");
        return result;
    }

    /** Miners that connect at once. */
    private static class Arrivals implements Miner.Listener {
        final AtomicInteger admitted = new AtomicInteger();
        final List<Miner> miners = new ArrayList<>();
        private final CountDownLatch open;

        Arrivals(int count) {
            open = new CountDownLatch(count);
        }

        /** Returns when each miner has work or was disconnected. */
        final void connect(MinerSettings settings, EventLoop loop, SocketAddress server) throws InterruptedException {
            while (miners.size() < open.getCount()) {
                miners.add(new Miner(settings, miners.size(), this));
            }
            loop.execute(() -> miners.forEach(miner -> miner.connect(loop, server, null)));
            if (!open.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                throw new IllegalStateException(open.getCount() + " logins got no response");
            }
        }

        final void disconnect(EventLoop loop) {
            MinerLoops.await(loop.submit(() -> miners.forEach(Miner::close)));
        }

        @Override
        public void onWork(Miner miner) {
            admitted.incrementAndGet();
            open.countDown();
        }

        @Override
        public void onReply(Miner miner, Miner.Submit submit, int code, String message) {}

        @Override
        public void onClosed(Miner miner, int unanswered, String reason) {
            if (!miner.hadWork()) {
                open.countDown();
            }
        }
    }

    /** Miners that take turns to submit shares at a fixed rate. */
    private static final class SteadyMiners extends Arrivals {
        final AtomicInteger rejected = new AtomicInteger();
        private final NavigableMap<Long, Latencies> periods = new ConcurrentSkipListMap<>();
        private final EventLoop loop;
        private final SocketAddress server;
        private long startNs;
        private long sent;
        private final AtomicLong responses = new AtomicLong();

        SteadyMiners(EventLoop loop, SocketAddress server) {
            super(MINERS);
            this.loop = loop;
            this.server = server;
        }

        void start() throws InterruptedException {
            connect(MeasuredPool.miners(MAX_OUTSTANDING), loop, server);
            recordIn(new Latencies());
            startNs = System.nanoTime();
            var unused = loop.scheduleAtFixedRate(this::submitDue, 0, SHARE_INTERVAL_NS, TimeUnit.NANOSECONDS);
        }

        /** Applies to the shares that are due from now on. */
        void recordIn(Latencies latencies) {
            periods.put(System.nanoTime(), latencies);
        }

        private void submitDue() {
            long now = System.nanoTime();
            for (long dueNs = startNs + sent * SHARE_INTERVAL_NS; dueNs <= now; dueNs += SHARE_INTERVAL_NS) {
                Miner miner = miners.get((int) (sent % MINERS));
                if (!miner.hasRoom()) {
                    return;
                }
                miner.submit(ShareKind.GOOD, dueNs, now);
                miner.flush();
                sent++;
            }
        }

        @Override
        public void onReply(Miner miner, Miner.Submit submit, int code, String message) {
            Objects.requireNonNull(periods.floorEntry(submit.dueNs)).getValue().add(System.nanoTime() - submit.dueNs);
            rejected.addAndGet(code == 0 ? 0 : 1);
            responses.incrementAndGet();
        }

        /** Waits for as many responses as shares are due, so that a stall does not spill into the next period. */
        void catchUp() {
            recordIn(new Latencies());
            long due = (System.nanoTime() - startNs) / SHARE_INTERVAL_NS;
            if (!Threads.poll(() -> responses.get() > due, Duration.ofSeconds(TIMEOUT_SECONDS), SHARE_INTERVAL_NS)) {
                throw new IllegalStateException("shares got no response");
            }
        }

        /** Ends the recording, after which the caller may read the latencies. */
        void stop() {
            MinerLoops.await(loop.submit(() -> periods.replaceAll((since, latencies) -> new Latencies())));
        }
    }
}
