package io.otedama.stratum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.Hex;
import io.otedama.job.CustomJobs;
import io.otedama.job.ExtranonceLayout;
import io.otedama.job.JobTable;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnectionSuccess;
import io.otedama.stratum.v2.message.DeclarationMessages.AllocateMiningJobToken;
import io.otedama.stratum.v2.message.DeclarationMessages.AllocateMiningJobTokenSuccess;
import io.otedama.stratum.v2.message.MiningMessages.CloseChannel;
import io.otedama.stratum.v2.noise.NoiseInitiator;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests which connections may stay idle, and what happens to a connection whose initialisation fails. */
class V2SilenceTest extends V2ServerTest {
    private static final int MINING = 0;
    private static final int DECLARATION = 1;

    private void startWithLongTimeouts(int maxConnections) {
        engine.customJobs = new CustomJobs(
                new JobTable(), Hex.decode("0014ebe1b7dcc293ccaa0ee743a86f89df8258c208fc"), ExtranonceLayout.DEFAULT);
        Sv2Config sv2 = Sv2Config.of(authority);
        start(
                limits ->
                        limits.handshakeMillis(10_000_000).idleMillis(3_600_000).maxConnections(maxConnections),
                config -> config.eventLoops(1).sv2(sv2));
    }

    private V2Peer setUp(int protocol) throws IOException {
        V2Peer peer = peer().setup(protocol, 2, 2, 0);
        peer.expect(SetupConnectionSuccess.class);
        return peer;
    }

    private static void allocateToken(V2Peer peer) throws IOException {
        peer.send(new AllocateMiningJobToken("addr", 1));
        peer.expect(AllocateMiningJobTokenSuccess.class);
    }

    @Test
    @Tag(Tags.SLOW)
    void proxyMayIdleForHoursBeforeFirstMiner() throws IOException {
        startWithLongTimeouts(4);
        V2Peer proxy = setUp(MINING);
        V2Peer noToken = setUp(DECLARATION);

        engine.clockOffsetNs.set(TimeUnit.SECONDS.toNanos(3_601));

        assertThat(noToken.read()).isNull();
        openStandard(proxy, "addr.w");
        assertThat(engine.counter("stratum.connections.timeout")).isEqualTo(1);
    }

    @Test
    @Tag(Tags.SLOW)
    void nearConnectionLimitOnlyChannelOrTokenHoldersMayIdle() throws IOException {
        startWithLongTimeouts(5);
        V2Peer noChannel = setUp(MINING);
        V2Peer closed = setUp(MINING);
        long id = openStandard(closed, "addr.w").channelId();
        closed.send(new CloseChannel(id, "done"));
        V2Peer noToken = setUp(DECLARATION);
        V2Peer channel = setUp(MINING);
        openStandard(channel, "addr.w");
        V2Peer token = setUp(DECLARATION);
        allocateToken(token);
        await().until(() ->
                engine.lanes.stream().mapToInt(lane -> lane.sessions.size()).sum() == 1);

        engine.clockOffsetNs.set(TimeUnit.SECONDS.toNanos(3_601));

        assertThat(noChannel.read()).isNull();
        assertThat(closed.read()).isNull();
        assertThat(noToken.read()).isNull();
        openStandard(channel, "addr.other");
        allocateToken(token);
        assertThat(engine.counter("stratum.connections.timeout")).isEqualTo(3);
    }

    @Test
    void failedConnectionInitialisationReleasesItsSlot() throws IOException {
        Sv2Config sv2 = Sv2Config.of(authority);
        start(limits -> limits.maxConnectionsPerAddress(1), config -> config.sv2(sv2));
        engine.broken = true;
        assertThat(peer().setup(0).read()).isNull();
        await().until(() -> Objects.requireNonNull(server).connections() == 0);
        peer().sendRaw(new NoiseInitiator(null, new SecureRandom()).act1()).readRaw(NoiseInitiator.ACT2_BYTES + 1);
        await().until(() -> Objects.requireNonNull(server).connections() == 0);
        engine.broken = false;
        miner(0);
    }
}
