package io.otedama.bench.cases;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.local.LocalAddress;
import io.netty.channel.local.LocalChannel;
import io.netty.channel.local.LocalIoHandler;
import io.netty.channel.local.LocalServerChannel;
import io.otedama.bench.load.SourceAddresses;
import io.otedama.bench.miner.Miner;
import io.otedama.bench.miner.MinerLoops;
import io.otedama.bench.miner.ShareKind;
import io.otedama.bench.node.MockNodeConfig;
import io.otedama.bench.run.BenchResult;
import io.otedama.bench.run.Machine;
import io.otedama.bench.run.ScratchDirectory;
import io.otedama.chain.Network;
import io.otedama.security.AddressVerdict;
import io.otedama.session.FrontEnd;
import io.otedama.session.MinerIngress;
import io.otedama.session.PortDifficulty;
import io.otedama.spi.ComponentHealth;
import io.otedama.stratum.loop.ServerContext;
import io.otedama.stratum.transport.ConnectionGate;
import io.otedama.stratum.transport.EventLoops;
import io.otedama.stratum.transport.LoopGroup;
import io.otedama.stratum.transport.StratumLimits;
import io.otedama.stratum.v1.V1Service;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures the memory cost of sessions. A complete pool with a file journal and a mock node serves miners over Netty's
 * local transport, all in this process. Each miner has its own worker and address and a few accepted shares. The
 * miners' side of each channel is included, so the results are an upper bound.
 */
@Command(
        name = "sessions",
        description = "Memory of many Stratum V1 sessions in one process, over Netty's local transport.",
        footer = {"", "Set the heap size explicitly: java -Xmx2g -jar benchmarks/target/otedama-bench.jar sessions"})
public final class SessionsCase extends CaseCommand {
    private static final int MAX_SESSIONS = 1_000_000;
    private static final int MAX_SHARES = 9;

    private static final int TRANSACTIONS = 2_000;
    private static final long IDLE_HOURS = 2;
    private static final double MIB = 1 << 20;

    @Option(names = "--sessions", description = "sessions to open")
    private int sessions = 100_000;

    @Option(names = "--shares", description = "accepted shares per session, 1 to 9")
    private int sharesEach = 3;

    @Option(names = "--histogram", paramLabel = "LINES", description = "number of classes to list, by memory use")
    private int histogramLines = 0;

    @Override
    @SuppressWarnings("try") // The pool only needs to be running.
    BenchResult run() throws IOException, InterruptedException {
        output.require("--sessions", sessions, 1, MAX_SESSIONS);
        output.require("--shares", sharesEach, 1, MAX_SHARES);
        StratumLimits limits = StratumLimits.builder()
                .maxConnections(Math.max(sessions, LocalMiners.MAX_CONCURRENT_HANDSHAKES))
                .idleMillis((int) TimeUnit.HOURS.toMillis(IDLE_HOURS))
                .build();
        LocalV1FrontEnd frontEnd =
                new LocalV1FrontEnd(limits, Runtime.getRuntime().availableProcessors());
        MockNodeConfig chain = MockNodeConfig.of(Network.BITCOIN, TRANSACTIONS);
        try (ScratchDirectory data = new ScratchDirectory(null);
                LocalMiners miners = new LocalMiners(frontEnd, sharesEach);
                MeasuredPool pool = new MeasuredPool(
                        chain, frontEnd, MeasuredPool.EVERY_HASH, settings -> settings.journal(data.journal()))) {
            return measure(frontEnd, miners);
        }
    }

    private BenchResult measure(LocalV1FrontEnd frontEnd, LocalMiners miners) throws InterruptedException {
        miners.open(0, 1); // Open one session first, so that class loading is not measured.
        long heapBefore = Machine.liveHeapBytes();
        long residentBefore = Machine.residentBytes();
        long startNs = System.nanoTime();
        miners.open(1, sessions);
        double seconds = (System.nanoTime() - startNs) / 1e9;
        long residentPeak = Machine.residentBytes();
        long heap = Machine.liveHeapBytes();
        if (histogramLines != 0) {
            classHistogram().lines().limit(histogramLines + 2L).forEach(output.out()::println);
        }
        int opened = Math.max(1, sessions - 1);
        return new BenchResult("sessions")
                .parameter("sessions", sessions)
                .parameter("sharesEach", sharesEach)
                .parameter("maxHeapMiB", Math.round(Runtime.getRuntime().maxMemory() / MIB))
                .number("connections", frontEnd.gate.openCount())
                .number("openedPerSecond", Math.round(opened / seconds))
                .number("residentMiB", Math.round(Machine.residentBytes() / MIB))
                .number("residentBeforeCollectionMiB", Math.round(residentPeak / MIB))
                .number("residentWithoutSessionsMiB", Math.round(residentBefore / MIB))
                .number("heapMiB", Math.round(heap / MIB))
                .number("heapWithoutSessionsMiB", Math.round(heapBefore / MIB))
                .number("heapBytesPerSession", (heap - heapBefore) / opened)
                .number("residentBytesPerSession", (Machine.residentBytes() - residentBefore) / opened)
                .number(
                        "nettyDirectMiB",
                        Math.round(PooledByteBufAllocator.DEFAULT.metric().usedDirectMemory() / MIB));
    }

    /**
     * Returns the classes ordered by the memory of their instances. Queries the JVM directly, because a plain JRE has
     * no {@code jcmd}.
     */
    private static String classHistogram() {
        try {
            ObjectName commands = new ObjectName("com.sun.management:type=DiagnosticCommand");
            Object[] noOptions = {new String[0]};
            String[] signature = {String[].class.getName()};
            MBeanServer beans = ManagementFactory.getPlatformMBeanServer();
            return String.valueOf(beans.invoke(commands, "gcClassHistogram", noOptions, signature));
        } catch (JMException e) {
            throw new IllegalStateException("this JVM cannot produce a class histogram", e);
        }
    }

    /**
     * In-process miners connected to a {@link LocalV1FrontEnd}, which must be closed first and closes their
     * connections. Not thread-safe.
     */
    private static final class LocalMiners implements AutoCloseable {
        /** The maximum number of concurrent handshakes. */
        static final int MAX_CONCURRENT_HANDSHAKES = 500;

        private static final long TIMEOUT_SECONDS = 60;

        private final LocalV1FrontEnd pool;
        private final int shares;

        private final Semaphore handshakePermits = new Semaphore(MAX_CONCURRENT_HANDSHAKES);
        private final LoopGroup group = new LoopGroup("local-miners", 1, LocalIoHandler.newFactory());
        private volatile @Nullable String failure;

        /**
         * Creates the miners.
         *
         * @param shares the number of shares that each miner submits
         */
        LocalMiners(LocalV1FrontEnd pool, int shares) {
            this.pool = pool;
            this.shares = shares;
        }

        /**
         * Opens sessions {@code from} to {@code to}, exclusive, and waits until the shares of each have been accepted.
         */
        void open(int from, int to) throws InterruptedException {
            for (int i = from; i < to; i++) {
                int number = i;
                acquire(1);
                // Without an explicit address, a channel is named by a 32-bit hash, which may collide among 100,000
                // channels.
                var unused = new Bootstrap()
                        .group(group)
                        .channel(LocalChannel.class)
                        .handler(MinerLoops.initializer(channel -> join(channel, number)))
                        .connect(pool.address, new LocalAddress("miner-" + number));
            }
            acquire(MAX_CONCURRENT_HANDSHAKES);
            handshakePermits.release(MAX_CONCURRENT_HANDSHAKES);
        }

        private void acquire(int count) throws InterruptedException {
            if (!handshakePermits.tryAcquire(count, TIMEOUT_SECONDS, TimeUnit.SECONDS) || failure != null) {
                throw new IllegalStateException("sessions could not be established: "
                        + Objects.toString(failure, "no response for " + TIMEOUT_SECONDS + " s"));
            }
        }

        @Override
        public void close() {
            group.shutdownAndWait(EventLoops.CLOSE_SECONDS);
        }

        /**
         * Attaches a miner to a channel. The miner is removed once its shares have their responses, so that its memory
         * is not counted as the pool's.
         */
        private void join(Channel channel, int number) {
            Miner.Listener listener = new Miner.Listener() {
                @Override
                public void onWork(Miner miner) {
                    while (miner.hasRoom()) {
                        miner.submit(ShareKind.GOOD);
                    }
                }

                @Override
                public void onReply(Miner miner, Miner.Submit submit, int code, String message) {
                    if (code != 0) {
                        failure = "a share was rejected: " + message;
                    }
                    if (miner.outstanding() == 0) {
                        channel.pipeline().removeLast();
                        handshakePermits.release();
                    }
                }

                @Override
                public void onClosed(Miner miner, int unanswered, String reason) {
                    failure = reason;
                    handshakePermits.release();
                }
            };
            new Miner(MeasuredPool.miners(shares), number, listener).attach(channel);
        }
    }

    /**
     * The Stratum V1 server's connections and event loops over Netty's local transport, so a session has all its costs
     * except the socket. Each connection appears to come from its own address. Attach, start and close it like any
     * front end.
     */
    private static final class LocalV1FrontEnd implements FrontEnd {
        private static final String NAME = "stratum-local";

        private final LocalAddress address = new LocalAddress(LocalV1FrontEnd.class);
        private final StratumLimits limits;
        private final LoopGroup group;
        private final ConnectionGate gate;
        private final AtomicInteger accepted = new AtomicInteger();
        private @Nullable MinerIngress ingress;
        private @Nullable V1Service service;

        /**
         * Creates the front end.
         *
         * @param threads the number of event loop threads
         */
        LocalV1FrontEnd(StratumLimits limits, int threads) {
            this.limits = limits;
            this.gate = new ConnectionGate(limits, List.of());
            this.group = new LoopGroup(NAME, threads, LocalIoHandler.newFactory());
        }

        @Override
        public String name() {
            return NAME;
        }

        @Override
        public void attach(MinerIngress engine) {
            ingress = engine;
        }

        @Override
        public void start() {
            MinerIngress engine =
                    Objects.requireNonNull(ingress, "the front end must be attached before it is started");
            List<EventLoop> loops = new ArrayList<>();
            group.forEach(executor -> loops.add((EventLoop) executor));
            V1Service started = new V1Service(ServerContext.of(limits, engine, gate), loops);
            service = started;
            started.start();
            new ServerBootstrap()
                    .group(group)
                    .channel(LocalServerChannel.class)
                    .childHandler(MinerLoops.initializer(channel -> accept(started, channel)))
                    .bind(address)
                    .syncUninterruptibly();
        }

        private void accept(V1Service v1Service, Channel channel) {
            int number = accepted.incrementAndGet();
            InetAddress from = SourceAddresses.ipv4(10, number >>> 16, number >>> 8, number);
            if (gate.enter(from) != AddressVerdict.ADMITTED) {
                throw new IllegalStateException("more connections than the limits allow");
            }
            v1Service.serve(channel, from, PortDifficulty.POOL);
        }

        @Override
        public void close() {
            if (service != null) {
                service.close();
            }
            group.shutdownAndWait(EventLoops.CLOSE_SECONDS);
        }

        @Override
        public ComponentHealth health() {
            return ComponentHealth.up(NAME, gate.openCount() + " connections");
        }
    }
}
