package io.otedama.bench.attack;

import com.sun.net.httpserver.HttpServer;
import io.otedama.Pool;
import io.otedama.chain.Difficulty;
import io.otedama.security.GuardConfig;
import io.otedama.security.GuardedAction;
import io.otedama.security.RateLimit;
import io.otedama.spi.InMemoryJournal;
import io.otedama.stratum.StratumConfig;
import io.otedama.stratum.StratumServer;
import io.otedama.stratum.Sv2Config;
import io.otedama.stratum.transport.StratumLimits;
import io.otedama.stratum.v2.Sv2Settings;
import io.otedama.stratum.v2.noise.AuthorityKeyPair;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.PlainPool;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;

/**
 * An in-process pool without exempt networks and with limits that a short attack reaches, plus a web server that stands
 * in for its gateway.
 */
final class AttackPool implements AutoCloseable {
    static final int CONNECTIONS_PER_ADDRESS = 12;
    static final int CONNECTS = 20; // Both the burst size and the rate per second.
    static final int HANDSHAKE_MILLIS = 4_000; // Long enough for honest miners to finish their handshake.
    private static final int SLOW_CONSUMER_MILLIS = 200;
    private static final int SEND_BUFFER_BYTES = 4_096;
    private static final int HOLD_BYTES = 8_192;

    final StratumServer stratum = new StratumServer(StratumConfig.builder()
            .listen(new InetSocketAddress("127.0.0.1", 0))
            .exemptNetworks(List.of())
            .sendBufferBytes(SEND_BUFFER_BYTES)
            .limits(StratumLimits.builder()
                    .maxConnectionsPerAddress(CONNECTIONS_PER_ADDRESS)
                    .handshakeMillis(HANDSHAKE_MILLIS)
                    .slowConsumerMillis(SLOW_CONSUMER_MILLIS)
                    .holdOutboundBytes(HOLD_BYTES)
                    .build())
            .sv2(Sv2Config.of(AuthorityKeyPair.generate(new SecureRandom()))
                    .withSettings(Sv2Settings.defaults().withAcknowledgements(1, Duration.ZERO)))
            .build());

    final Pool pool = PlainPool.builder(new FakeNode(FakeNode.HARD_BITS), stratum)
            .guard(GuardConfig.builder()
                    .exempt(List.of())
                    .address(GuardedAction.CONNECT, new RateLimit(CONNECTS, CONNECTS))
                    .build())
            .fixedDifficulty(Difficulty.of(Victim.DIFFICULTY))
            .journal(new InMemoryJournal(4))
            .build();

    final HttpServer http;

    AttackPool() throws IOException {
        pool.start();
        http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        http.createContext("/", exchange -> {
            exchange.sendResponseHeaders(404, -1);
            exchange.close();
        });
        http.start();
    }

    Victim victim() {
        return new Victim(
                stratum.localAddress(),
                stratum.sv2Address(),
                http.getAddress(),
                ProcessHandle.current().pid());
    }

    long counter(String name) {
        return pool.snapshot().counters().getOrDefault(name, 0L);
    }

    @Override
    public void close() {
        http.stop(0);
        pool.close();
    }
}
