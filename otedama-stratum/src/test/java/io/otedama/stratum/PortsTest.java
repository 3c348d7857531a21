package io.otedama.stratum;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Difficulty;
import io.otedama.session.PortDifficulty;
import io.otedama.session.StaticVardiff;
import io.otedama.stratum.StratumPort.Protocol;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnectionSuccess;
import io.otedama.stratum.v2.message.MiningMessages.OpenExtendedMiningChannelSuccess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests a server with several ports, each with its own settings. */
class PortsTest extends V2ServerTest {
    private static final StratumPort EPHEMERAL_PORT =
            StratumPort.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));

    private StratumServer start(StratumPort... ports) {
        return start(limits -> limits, config -> config.ports(List.of(ports)).sv2(Sv2Config.of(authority)));
    }

    /** Returns the first difficulty that a miner receives at the address. */
    private String difficultyAt(InetSocketAddress address, String password) throws IOException {
        MinerSocket miner = closeAfterTest(new MinerSocket(address));
        miner.request("{\"id\":1,\"method\":\"mining.subscribe\",\"params\":[\"test/1\"]}");
        miner.request("{\"id\":2,\"method\":\"mining.authorize\",\"params\":[\"addr.w\",\"" + password + "\"]}");
        String line = String.valueOf(miner.read());
        return line.replaceFirst(".*\"params\":\\[(.*)]}", "$1");
    }

    @Test
    void rule18_eachPortHasItsOwnDifficulty() throws IOException {
        engine.job = FakeJob.newBlock(1);
        StratumServer started = start(
                EPHEMERAL_PORT,
                EPHEMERAL_PORT.withDifficulty(PortDifficulty.fixed(Difficulty.of(65_536))),
                EPHEMERAL_PORT.withDifficulty(PortDifficulty.of(new StaticVardiff(Difficulty.of(8)))),
                EPHEMERAL_PORT.withDifficulty(PortDifficulty.POOL.withMinimum(Difficulty.of(5_000))));
        List<InetSocketAddress> at = started.localAddresses();
        assertThat(at).hasSize(4).doesNotHaveDuplicates().first().isEqualTo(started.localAddress());
        assertThat(difficultyAt(at.get(0), "x")).as("the pool's").isEqualTo("1024");
        assertThat(difficultyAt(at.get(1), "d=16")).as("fixed").isEqualTo("65536");
        assertThat(difficultyAt(at.get(2), "x")).as("starts low").isEqualTo("8");
        assertThat(difficultyAt(at.get(2), "d=16")).isEqualTo("16");
        assertThat(difficultyAt(at.get(3), "d=16")).as("lifted").isEqualTo("5000");
    }

    @Test
    void rule18_v2ChannelsUseTheirPortDifficulty() throws IOException {
        engine.job = FakeJob.newBlock(1);
        StratumServer started =
                start(EPHEMERAL_PORT, EPHEMERAL_PORT.withDifficulty(PortDifficulty.fixed(Difficulty.of(65_536))));
        V2Peer peer = closeAfterTest(new V2Peer(started.localAddresses().get(1)));
        peer.setup(0).expect(SetupConnectionSuccess.class);
        OpenExtendedMiningChannelSuccess opened = openExtended(peer, "addr.w");
        assertThat(opened.target()).isEqualTo(Difficulty.of(65_536).toTarget(1));
    }

    @Test
    void portAcceptsOnlyItsConfiguredProtocols() throws IOException {
        StratumServer started = start(
                EPHEMERAL_PORT.withProtocols(Set.of(Protocol.V1)), EPHEMERAL_PORT.withProtocols(Set.of(Protocol.V2)));
        InetSocketAddress first = started.localAddresses().get(0);
        InetSocketAddress second = started.localAddresses().get(1);
        String ping = "{\"id\":1,\"method\":\"mining.ping\"}";
        assertThat(closeAfterTest(new MinerSocket(first)).request(ping)).contains("pong");
        assertThat(closeAfterTest(new MinerSocket(second)).send(ping).read()).isNull();
        closeAfterTest(new V2Peer(second)).setup(0).expect(SetupConnectionSuccess.class);
        assertThat(started.health().detail()).contains("ports " + first.getPort() + ", " + second.getPort());
    }

    @Test
    void failureToBindOnePortLeavesNothingListening() throws IOException {
        try (java.net.ServerSocket taken = new java.net.ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            StratumPort busy = StratumPort.of((InetSocketAddress) taken.getLocalSocketAddress());
            org.assertj.core.api.Assertions.assertThatThrownBy(() -> start(EPHEMERAL_PORT, busy))
                    .isInstanceOf(io.otedama.error.ConfigurationException.class)
                    .hasMessageContaining(Integer.toString(taken.getLocalPort()));
        }
        assertThat(engine.lanes).allMatch(lane -> lane.closed);
    }
}
