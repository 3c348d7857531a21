package io.otedama.bench.upstream;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.otedama.bench.run.BenchResult;
import io.otedama.bench.run.ExamplePool;
import io.otedama.bench.run.LatencyHistogram;
import io.otedama.bench.run.PoolProcess;
import io.otedama.bench.run.Waits;
import io.otedama.internal.SafeClose;
import io.otedama.stratum.client.ClientListener;
import io.otedama.stratum.client.DisconnectReason;
import io.otedama.stratum.client.OwnLoop;
import io.otedama.stratum.client.StratumClient;
import io.otedama.stratum.client.StratumJob;
import io.otedama.stratum.transport.EventLoops;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Measures the time from {@code SIGKILL} of the active upstream until the last miner has new work. The upstreams are
 * Otedama processes on the same block, reached over Stratum V1 and V2 alternately. Their chains never advance, so only a
 * failover causes a clean job. Not thread-safe.
 */
final class FailoverRun implements AutoCloseable {
    private static final int TRANSACTIONS = 2_000;
    private static final String UPSTREAM_SETTINGS = "listen: 127.0.0.1:0\nsv2: 127.0.0.1:0\nhttp: off\n";

    /** The upstreams serve one client each and should start quickly. */
    private static final List<String> UPSTREAM_FLAGS = List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");

    private static final Pattern AUTHORITY_KEY = Pattern.compile("(?m)^sv2: .* authority=(\\S+)");

    /**
     * The pause between kills. Independent pools rarely fail close together, and the pool sends at most one clean job
     * per 100 ms.
     */
    private static final long PAUSE_MILLIS = 1_000;

    private final Deque<AutoCloseable> closeables = new ArrayDeque<>();
    private final AtomicInteger cleanJobs = new AtomicInteger();
    private final AtomicInteger disconnects = new AtomicInteger();
    private volatile long lastCleanJobNs;

    /** Starts {@code kills + 1} upstreams, the pool and its miners, and returns the results. */
    ObjectNode measure(Path jar, List<String> flags, int kills, int connections) throws IOException {
        List<PoolProcess> upstreams = new ArrayList<>();
        List<String> urls = new ArrayList<>();
        for (int i = 0; i <= kills; i++) {
            upstreams.add(register(new ExamplePool(jar, null, TRANSACTIONS, UPSTREAM_SETTINGS))
                    .start(UPSTREAM_FLAGS));
        }
        for (PoolProcess upstream : upstreams) {
            urls.add(urls.size() % 2 == 0 ? v1Url(upstream) : v2Url(upstream));
        }
        OtedamaProxy pool = register(new OtedamaProxy(jar, flags, urls));
        URI status = URI.create("http://127.0.0.1:" + pool.http().getPort() + "/api/v1/upstreams");
        Waits.require(() -> isSettled(status), Proxy.TIMEOUT_SECONDS, "some upstreams have sent no job");
        connectMiners(pool.address(), connections);

        LatencyHistogram delays = new LatencyHistogram();
        for (PoolProcess upstream : upstreams.subList(0, kills)) {
            Waits.millis(PAUSE_MILLIS);
            cleanJobs.set(0);
            long killedNs = System.nanoTime();
            upstream.kill();
            Waits.require(() -> cleanJobs.get() >= connections, Proxy.TIMEOUT_SECONDS, "some miners have no new work");
            delays.add(lastCleanJobNs - killedNs, 1);
        }
        return BenchResult.object().put("disconnects", disconnects.get()).set("newWorkMicros", delays.toJson());
    }

    private static String v1Url(PoolProcess upstream) {
        return "stratum+tcp://127.0.0.1:"
                + upstream.require("stratum", Proxy.TIMEOUT_SECONDS).getPort();
    }

    private static String v2Url(PoolProcess upstream) {
        int port = upstream.require("sv2", Proxy.TIMEOUT_SECONDS).getPort();
        Matcher key = AUTHORITY_KEY.matcher(upstream.output());
        if (!key.find()) {
            throw new IllegalStateException("an upstream printed no authority key: " + upstream.output());
        }
        return "127.0.0.1:" + port + "/" + key.group(1);
    }

    /** Returns whether the first upstream is in use and all others are ready to take over. */
    private static boolean isSettled(URI status) {
        try (InputStream in = status.toURL().openStream()) {
            List<String> states = new ObjectMapper().readTree(in).findValuesAsText("state");
            return states.indexOf("ACTIVE") == 0 && states.stream().skip(1).allMatch("STANDBY"::equals);
        } catch (IOException e) {
            return false; // The API is rate-limiting, or the pool is still starting.
        }
    }

    private void connectMiners(InetSocketAddress pool, int connections) {
        OwnLoop loop = new OwnLoop("miners");
        closeables.push(() -> loop.close(EventLoops.CLOSE_SECONDS));
        List<StratumClient> miners = new ArrayList<>();
        for (int number = 0; number < connections; number++) {
            StratumClient miner = register(StratumClient.builder()
                    .server(pool)
                    .user("bench.rig" + number)
                    .group(loop.loop())
                    .listener(new CleanJobListener())
                    .build());
            miners.add(miner);
            var unused = miner.start();
        }
        Waits.require(
                () -> miners.stream().allMatch(miner -> miner.currentJob() != null),
                Proxy.TIMEOUT_SECONDS,
                "some miners have no job");
    }

    private <T extends AutoCloseable> T register(T part) {
        closeables.push(part);
        return part;
    }

    @Override
    public void close() {
        closeables.forEach(SafeClose::close);
    }

    private final class CleanJobListener implements ClientListener {
        @Override
        public void onJob(StratumJob job) {
            if (job.clean()) {
                lastCleanJobNs = System.nanoTime();
                cleanJobs.incrementAndGet();
            }
        }

        @Override
        public void onDisconnected(DisconnectReason reason, String detail) {
            disconnects.incrementAndGet();
        }
    }
}
