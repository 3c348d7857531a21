package io.otedama.stratum.firmware;

import io.otedama.Pool;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.security.GuardConfig;
import io.otedama.session.PoissonVardiff;
import io.otedama.session.VardiffConfig;
import io.otedama.spi.ClientClass;
import io.otedama.spi.CoinbaseSplitSource;
import io.otedama.spi.PoolClock;
import io.otedama.stratum.MinerSocket;
import io.otedama.stratum.StratumConfig;
import io.otedama.stratum.StratumServer;
import io.otedama.stratum.Sv2Config;
import io.otedama.stratum.v2.noise.AuthorityKeyPair;
import io.otedama.testkit.FakeNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A complete pool on real sockets, configured to be as demanding on firmware as possible: its coinbases are as large as
 * each client class allows, its node signals with a version bit that miners roll, and its guard exempts no address.
 */
final class FirmwarePool implements AutoCloseable {
    /** Low enough that two shares of a thousand hashes each are found almost instantly. */
    static final Difficulty START_DIFFICULTY = Difficulty.of("0.000001");

    private static final String ADDRESS = "bcrt1qdavt4j2sd7dlhqsavtnfxvzppw6k7qy97tmnu9";
    private static final Hash256 TIP = Hash256.ofInternal(Hex.decode("07".repeat(32)));
    private static final int SIGNALLING_VERSION = 0x30000000;
    private static final int MAINNET_BITS = 0x1a02816e;

    private final AtomicLong clockOffsetNs = new AtomicLong();
    private final FakeNode node = new FakeNode(MAINNET_BITS);
    private final StratumServer server;
    private final Pool pool;

    FirmwarePool() {
        server = new StratumServer(StratumConfig.builder()
                .listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .eventLoops(1)
                .exemptNetworks(List.of())
                .sv2(Sv2Config.of(AuthorityKeyPair.generate(new SecureRandom())))
                .build());
        pool = Pool.builder()
                .node(node)
                .payoutAddress(ADDRESS)
                .frontEnd(server)
                .firmware(Path.of("src/test/resources/io/otedama/stratum/firmware/no-floors.txt"))
                .vardiff(new PoissonVardiff(VardiffConfig.defaults().withStartDifficulty(START_DIFFICULTY)))
                .coinbaseSplits(FirmwarePool::maximumSplit)
                .guard(GuardConfig.builder().exempt(List.of()).build())
                .clock(new Clock())
                .build();
        pool.start();
        pushTip(TIP, 2);
    }

    /** Simulates a new chain tip at the pool's node, which publishes a template for it. */
    void pushTip(Hash256 block, int height) {
        node.push(
                BlockTemplate.builder()
                        .version(SIGNALLING_VERSION)
                        .height(height)
                        .previousBlock(block)
                        .bits(MAINNET_BITS)
                        .minTime(1_700_000_000)
                        .curTime(1_700_000_100)
                        .coinbaseValue(5_000_000_000L)
                        .build(),
                false);
    }

    private static CoinbaseSplitSource.CoinbaseSplit maximumSplit(long value, ClientClass kind, int budgetBytes) {
        var output = new CoinbaseSplitSource.Output(Hex.decode("0014" + "fe".repeat(20)), 1);
        return new CoinbaseSplitSource.CoinbaseSplit(1, Collections.nCopies(500, output));
    }

    InetSocketAddress address() {
        return server.localAddress();
    }

    /** Advances the clock and waits until the server has checked its timeouts. */
    void advanceClock(Duration duration) throws IOException {
        try (MinerSocket idleProbe = new MinerSocket(address(), "127.0.0.9")) {
            idleProbe.request("{\"id\":1,\"method\":\"mining.ping\"}");
            clockOffsetNs.addAndGet(duration.toNanos());
            if (idleProbe.read() != null) {
                throw new IllegalStateException("a stranger who is silent for " + duration + " is ended");
            }
        }
    }

    @Override
    public void close() {
        pool.close();
    }

    private final class Clock implements PoolClock {
        @Override
        public long nanoTime() {
            return System.nanoTime() + clockOffsetNs.get();
        }

        @Override
        public long epochMillis() {
            return System.currentTimeMillis() + TimeUnit.NANOSECONDS.toMillis(clockOffsetNs.get());
        }
    }
}
