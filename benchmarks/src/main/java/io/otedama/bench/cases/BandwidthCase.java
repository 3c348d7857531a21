package io.otedama.bench.cases;

import io.otedama.bench.node.MockNode;
import io.otedama.bench.node.MockNodeConfig;
import io.otedama.bench.run.BenchResult;
import io.otedama.bench.run.LoopbackAddress;
import io.otedama.bench.run.Waits;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Network;
import io.otedama.internal.SafeClose;
import io.otedama.pow.Sha256dProofOfWork;
import io.otedama.stratum.StratumServer;
import io.otedama.stratum.Sv2Config;
import io.otedama.stratum.client.CpuMiner;
import io.otedama.stratum.client.ReconnectingClient;
import io.otedama.stratum.client.StratumClient;
import io.otedama.stratum.client.sv2.Sv2Client;
import io.otedama.stratum.client.sv2.Sv2ClientBuilder;
import io.otedama.stratum.proxy.EdgeProxy;
import io.otedama.stratum.proxy.ProxyConfig;
import io.otedama.stratum.proxy.UpstreamAddress;
import io.otedama.stratum.v2.noise.AuthorityKeyPair;
import java.io.IOException;
import java.math.BigDecimal;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures the bandwidth of miner connections to a real pool, at a TCP relay between the two.
 *
 * <p>It covers four kinds of miner: Stratum V1, a V2 standard channel, a V2 extended channel, and V1 behind the edge
 * proxy. For each kind, one idle and one mining connection run at the same time through a {@code CountingRelay}, to a
 * pool that uses a mock node. Bytes per job are the bytes that the idle connection received, divided by its number of
 * jobs. Bytes per share are the bytes that the mining connection sent and received, minus those of its jobs, divided
 * by its number of shares.
 */
@Command(
        name = "bandwidth",
        description =
                "Bytes that a miner transfers per share, job and hour: Stratum V1, V2 standard, V2 extended, behind the edge"
                        + " proxy.")
public final class BandwidthCase extends CaseCommand {
    private static final int MAX_SECONDS = 3_600;
    private static final double EVERY_HASH = 1.0 / (1L << 32);
    private static final int BLOCK_SECONDS = 10;

    /** Reached only on a host that is too busy for a valid measurement; the results are then reported as they are. */
    private static final int TIMEOUT_SECONDS = 60;

    /** The hourly figures assume a share every five seconds, a job every 30 seconds and six blocks per hour. */
    private static final int SHARES_PER_HOUR = 720;

    private static final int JOBS_PER_HOUR = 126;

    @Option(names = "--seconds", description = "seconds to measure")
    private int seconds = 300;

    @Option(names = "--seconds-per-share", description = "average seconds between shares of each miner")
    private int secondsPerShare = 5;

    @Option(names = "--transactions", description = "transactions per block")
    private int transactions = 2500;

    private double v1BytesPerHour;

    /** The protocol that a miner uses. */
    enum Kind {
        V1,
        V2_STANDARD,
        V2_EXTENDED,
        /** Stratum V1 to an edge proxy; the traffic between proxy and pool is counted. */
        PROXIED
    }

    /** The bytes sent to and received from the pool on one connection, and the number of jobs. */
    private record Traffic(long up, long down, long jobs) {}

    @Override
    BenchResult run() throws IOException {
        output.require("--seconds", seconds, 1, MAX_SECONDS);
        output.require("--seconds-per-share", secondsPerShare, 1, MAX_SECONDS);
        output.require("--transactions", transactions, 1, MockNodeConfig.MAX_TRANSACTIONS);
        Difficulty difficulty = Difficulty.of(BigDecimal.valueOf(EVERY_HASH * secondsPerShare));
        StratumServer server = new StratumServer(MeasuredPool.server()
                .sv2(Sv2Config.of(AuthorityKeyPair.generate(new SecureRandom())))
                .build());
        MockNodeConfig chain = MockNodeConfig.of(Network.BITCOIN_REGTEST, transactions);
        try (MeasuredPool pool = new MeasuredPool(chain, server, difficulty, settings -> settings)) {
            return measure(pool.node, server);
        }
    }

    private BenchResult measure(MockNode node, StratumServer server) throws IOException {
        Map<Kind, CountedMiner> idle = new EnumMap<>(Kind.class);
        Map<Kind, CountedMiner> mining = new EnumMap<>(Kind.class);
        List<CountedMiner> all = new ArrayList<>();
        try {
            for (Kind kind : Kind.values()) {
                idle.put(kind, new CountedMiner(kind, server));
                mining.put(kind, new CountedMiner(kind, server));
                all.addAll(List.of(idle.get(kind), mining.get(kind)));
            }
            settle(all); // Wait for the first jobs.
            all.forEach(CountedMiner::startCounting);
            mining.values().forEach(counted -> counted.miner.start());
            for (int second = 0; second < seconds; second += BLOCK_SECONDS) {
                Waits.millis(1_000L * Math.min(BLOCK_SECONDS, seconds - second));
                node.chain().newBlock();
            }
            Waits.await(
                    () -> mining.values().stream()
                            .allMatch(counted -> counted.miner.counts().submitted() > 0),
                    TIMEOUT_SECONDS);
            mining.values().forEach(counted -> counted.miner.close());
            settle(all); // Wait for late acknowledgements.
            BenchResult result = new BenchResult("bandwidth")
                    .parameter("transactions", transactions)
                    .parameter("seconds", seconds)
                    .parameter("secondsPerShare", secondsPerShare);
            mining.forEach((kind, busy) ->
                    report(result, kind, Objects.requireNonNull(idle.get(kind)).traffic(), busy));
            return result;
        } finally {
            all.forEach(CountedMiner::close);
        }
    }

    /**
     * Adds one protocol's figures to the result. Stratum V1 must come first, because the others are compared with it.
     */
    private void report(BenchResult result, Kind kind, Traffic idle, CountedMiner mining) {
        String name = kind.name().toLowerCase(Locale.ROOT);
        long shares = mining.miner.counts().submitted();
        Traffic busy = mining.traffic();
        double bytesPerJob = idle.down() / (double) Math.max(1, idle.jobs());
        double bytesPerShare = (busy.up() + busy.down() - bytesPerJob * busy.jobs()) / Math.max(1, shares);
        double bytesPerHour = bytesPerShare * SHARES_PER_HOUR + bytesPerJob * JOBS_PER_HOUR;
        v1BytesPerHour = kind == Kind.V1 ? bytesPerHour : v1BytesPerHour;
        result.number(name + ".shares", shares)
                .number(name + ".jobs", idle.jobs())
                .number(name + ".bytesPerShare", Math.round(bytesPerShare))
                .number(name + ".bytesPerShareUp", Math.round(busy.up() / (double) Math.max(1, shares)))
                .number(name + ".bytesPerJob", Math.round(bytesPerJob))
                .number(name + ".bytesPerHour", Math.round(bytesPerHour))
                .number(name + ".factor", Math.round(10 * v1BytesPerHour / bytesPerHour) / 10.0);
    }

    /** Waits until every miner has a job, every share has its response, and there has been no traffic for a second. */
    private static void settle(List<CountedMiner> all) {
        Waits.await(() -> all.stream().noneMatch(CountedMiner::isWaiting), TIMEOUT_SECONDS);
        BooleanSupplier isQuiet = () -> {
            List<Traffic> before = all.stream().map(CountedMiner::traffic).toList();
            Waits.millis(1_000);
            return before.equals(all.stream().map(CountedMiner::traffic).toList());
        };
        Waits.await(isQuiet, TIMEOUT_SECONDS);
    }

    /** Otedama's own client and CPU miner, with the relay that counts their bytes. */
    private static final class CountedMiner implements AutoCloseable {
        private static final String USER = MeasuredPool.ADDRESS + ".rig01";
        private static final int MIN_EXTRANONCE = 8;

        /** Tries one hash a second once it is started. */
        final CpuMiner miner;

        private final CountingRelay relay;
        private final AtomicLong jobs = new AtomicLong();
        private final Deque<AutoCloseable> closeables = new ArrayDeque<>();
        private final ReconnectingClient<?, ?> source;
        private Traffic baseline = new Traffic(0, 0, 0);

        CountedMiner(Kind kind, StratumServer server) throws IOException {
            relay = register(new CountingRelay(server.localAddress()));
            source = register(client(kind, server));
            source.start().join();
            source.addWorkListener(job -> jobs.addAndGet(job == null ? 0 : 1));
            miner = register(CpuMiner.builder(source, new Sha256dProofOfWork())
                    .hashesPerSecond(1)
                    .build());
        }

        private <T extends AutoCloseable> T register(T part) {
            closeables.push(part);
            return part;
        }

        private ReconnectingClient<?, ?> client(Kind kind, StratumServer server) {
            if (kind == Kind.V1 || kind == Kind.PROXIED) {
                int port = kind == Kind.V1
                        ? relay.port()
                        : proxy(server).localAddress().getPort();
                return StratumClient.builder()
                        .server("127.0.0.1", port)
                        .user(USER)
                        .build();
            }
            Sv2ClientBuilder settings = Sv2Client.builder()
                    .server("127.0.0.1", relay.port())
                    .authority(server.authorityKey())
                    .user(USER);
            return (kind == Kind.V2_STANDARD ? settings : settings.extended(MIN_EXTRANONCE)).build();
        }

        private EdgeProxy proxy(StratumServer server) {
            UpstreamAddress pool = new UpstreamAddress("127.0.0.1", relay.port(), server.authorityKey());
            EdgeProxy proxy = register(new EdgeProxy(ProxyConfig.of(LoopbackAddress.ANY_PORT, List.of(pool))));
            proxy.start();
            return proxy;
        }

        /** Returns whether there is no job yet, or a share still awaits its response. */
        boolean isWaiting() {
            return source.currentJob() == null || miner.counts().outstanding() > 0;
        }

        /** Starts counting from now. Call it once. */
        void startCounting() {
            baseline = traffic();
        }

        private Traffic traffic() {
            return new Traffic(relay.up() - baseline.up, relay.down() - baseline.down, jobs.get() - baseline.jobs);
        }

        @Override
        public void close() {
            closeables.forEach(SafeClose::close);
        }
    }
}
