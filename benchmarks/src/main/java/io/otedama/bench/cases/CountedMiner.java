package io.otedama.bench.cases;

import io.otedama.bench.run.LoopbackAddress;
import io.otedama.internal.SafeClose;
import io.otedama.pow.Sha256dProofOfWork;
import io.otedama.stratum.StratumServer;
import io.otedama.stratum.client.CpuMiner;
import io.otedama.stratum.client.MiningSource;
import io.otedama.stratum.client.StratumClient;
import io.otedama.stratum.client.sv2.Sv2Client;
import io.otedama.stratum.client.sv2.Sv2ClientBuilder;
import io.otedama.stratum.proxy.EdgeProxy;
import io.otedama.stratum.proxy.ProxyConfig;
import io.otedama.stratum.proxy.UpstreamAddress;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** The product's own client and CPU miner, and the relay that counts their bytes on the way to the pool. */
final class CountedMiner implements AutoCloseable {
    /** How a miner speaks. */
    enum Kind {
        V1,
        V2_STANDARD,
        V2_EXTENDED,
        /** Stratum V1 to an edge proxy; counted is what goes from there to the pool. */
        PROXIED
    }

    /** Bytes towards the pool and from it, and jobs. */
    record Traffic(long up, long down, long jobs) {}

    private static final String USER = MeasuredPool.ADDRESS + ".rig01";
    private static final int MIN_EXTRANONCE = 8;

    /** Tries one hash a second once it is started. */
    final CpuMiner miner;

    private final CountingRelay relay;
    private final AtomicLong jobs = new AtomicLong();
    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private final MiningSource source;
    private Traffic before = new Traffic(0, 0, 0);

    CountedMiner(Kind kind, StratumServer server) throws IOException {
        relay = opened(new CountingRelay(server.localAddress()));
        source = connect(kind, server);
        source.addWorkListener(job -> jobs.addAndGet(job == null ? 0 : 1));
        miner = opened(CpuMiner.builder(source, new Sha256dProofOfWork())
                .hashesPerSecond(1)
                .build());
    }

    private <T extends AutoCloseable> T opened(T part) {
        open.push(part);
        return part;
    }

    private MiningSource connect(Kind kind, StratumServer server) {
        if (kind == Kind.V1 || kind == Kind.PROXIED) {
            int port = kind == Kind.V1
                    ? relay.port()
                    : proxy(server).localAddress().getPort();
            StratumClient client = opened(
                    StratumClient.builder().server("127.0.0.1", port).user(USER).build());
            client.start().join();
            return client;
        }
        Sv2ClientBuilder settings = Sv2Client.builder()
                .server("127.0.0.1", relay.port())
                .authority(server.authorityKey())
                .user(USER);
        Sv2Client client = opened((kind == Kind.V2_STANDARD ? settings : settings.extended(MIN_EXTRANONCE)).build());
        client.start().join();
        return client;
    }

    private EdgeProxy proxy(StratumServer server) {
        UpstreamAddress pool = new UpstreamAddress("127.0.0.1", relay.port(), server.authorityKey());
        EdgeProxy proxy = opened(new EdgeProxy(ProxyConfig.of(LoopbackAddress.ANY_PORT, List.of(pool))));
        proxy.start();
        return proxy;
    }

    /** True while there is no work yet, or a share without an answer. */
    boolean isWaiting() {
        return source.currentJob() == null || miner.counts().outstanding() > 0;
    }

    /** Counts from now on. Once. */
    void begin() {
        before = traffic();
    }

    Traffic traffic() {
        return new Traffic(relay.up() - before.up, relay.down() - before.down, jobs.get() - before.jobs);
    }

    @Override
    public void close() {
        open.forEach(SafeClose::close);
    }
}
