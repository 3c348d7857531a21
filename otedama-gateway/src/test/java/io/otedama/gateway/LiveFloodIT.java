package io.otedama.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.Hash256;
import io.otedama.event.PoolEvent;
import io.otedama.gateway.http.PublicAccess;
import io.otedama.testkit.Tags;
import io.otedama.testkit.VirtualClock;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** WebSocket clients that do not read. */
@Tag(Tags.LONG)
class LiveFloodIT {
    /** The burst limit documented in the README. */
    private static final int BURST = 64;

    private static final int MANY = 1_000;

    /** @param others the number of connections that may remain open, which are the rig's own */
    private static void awaitNoLiveClients(GatewayRig rig, int others) {
        await().atMost(60, TimeUnit.SECONDS).until(() -> rig.gateway.liveClients() == 0);
        await().until(() -> Integer.parseInt(rig.gateway.health().facts().get("connections")) <= others);
    }

    /** Publishes more data than this host's socket buffers can hold. */
    private static void fillSocketBuffers(GatewayRig rig) {
        PoolEvent block = new PoolEvent.BlockFound(1, 1, Hash256.ZERO, "x".repeat(10_000), 50);
        for (int i = 0; i < 2 * MANY; i++) {
            rig.source.publish(block);
            if (i % 100 == 0) {
                rig.get("/health/live"); // Gives the sockets time to take the queued data.
            }
        }
    }

    @Test
    void respondsToPingsUpToTheBurstLimitThenDisconnects() throws IOException {
        VirtualClock clock = new VirtualClock(1_700_000_000); // The clock is frozen, so the rate limit does not refill.
        try (GatewayRig rig = GatewayRig.open(builder -> builder.clock(clock).access(PublicAccess.POOL));
                RawLiveClient client = new RawLiveClient(rig.port())) {
            client.ping(BURST);
            byte[] pongs = client.readPongs(BURST);
            for (int i = 0; i < pongs.length; i += 2) {
                assertThat(pongs[i]).isEqualTo((byte) 0x8A);
                assertThat(pongs[i + 1]).isZero();
            }
            assertThat(pongs).hasSize(2 * BURST);
            assertThat(rig.gateway.liveClients()).isEqualTo(1);
            client.ping(1);
            assertThat(client.isClosedByServer()).isTrue();
            awaitNoLiveClients(rig, 0);
        }
    }

    @Test
    void disconnectsClientThatPingsWithoutReading() {
        try (GatewayRig rig = GatewayRig.open(PublicAccess.POOL);
                RawLiveClient client = new RawLiveClient(rig.port())) {
            int pingsSent = 0;
            try {
                while (pingsSent < 10_000 * MANY) {
                    client.ping(MANY);
                    pingsSent += MANY;
                }
            } catch (IOException e) {
                // The gateway closed the connection.
            }
            assertThat(pingsSent).as("what the sockets of this machine hold").isLessThan(2_000 * MANY);
            awaitNoLiveClients(rig, 0);
        }
    }

    @Test
    void unsendableCloseFrameDoesNotKeepTheConnectionOpen() throws IOException {
        VirtualClock clock = new VirtualClock(1_700_000_000);
        try (GatewayRig rig = GatewayRig.open(builder -> builder.clock(clock).access(PublicAccess.MINERS));
                RawLiveClient client = new RawLiveClient(rig.port())) {
            client.send("{\"subscribe\":[\"blocks\"]}");
            client.ping(1);
            await().until(() -> rig.gateway.liveClients() == 1);
            await().atMost(5, TimeUnit.MINUTES).until(() -> {
                fillSocketBuffers(rig);
                clock.advance(Duration.ofSeconds(31)); // The queue must be full at two consecutive checks.
                return rig.gateway.liveClients() == 0;
            });
            awaitNoLiveClients(rig, 1); // The rig's own connection stays open from its health requests.
        }
    }

    @Test
    void closeFrameBehindAFullQueueDoesNotBlockOtherClients() throws IOException {
        VirtualClock clock = new VirtualClock(1_700_000_000);
        try (GatewayRig rig = GatewayRig.open(builder -> builder.clock(clock).access(PublicAccess.MINERS));
                RawLiveClient stalled = new RawLiveClient(rig.port());
                RawLiveClient other = new RawLiveClient(rig.port())) {
            stalled.send("{\"subscribe\":[\"blocks\"],\"after\":0}");
            await().until(() -> rig.gateway.liveClients() == 2);
            stalled.awaitText("\"resumed\"");
            fillSocketBuffers(rig);
            stalled.sendClose();
            other.send("{\"subscribe\":[\"blocks\"]}");
            other.send("{\"subscribe\":[\"nonsense\"]}"); // This arrives only after the first client has been handled.
            other.awaitText("no such topic");
            rig.source.publish(new PoolEvent.BlockFound(1, 4_711, Hash256.ZERO, "x", 50));
            other.awaitText("\"height\":4711");
            clock.advance(Duration.ofSeconds(16));
            other.awaitText("\"heartbeat\"");
            await().atMost(60, TimeUnit.SECONDS).until(() -> {
                clock.advance(Duration.ofSeconds(31));
                return rig.gateway.liveClients() == 1;
            });
        }
    }
}
