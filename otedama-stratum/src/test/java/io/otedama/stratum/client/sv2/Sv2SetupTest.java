package io.otedama.stratum.client.sv2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.Difficulty;
import io.otedama.chain.Hex;
import io.otedama.chain.Target;
import io.otedama.error.ConfigurationException;
import io.otedama.stratum.V2Peer;
import io.otedama.stratum.client.ClientState;
import io.otedama.stratum.client.DisconnectReason;
import io.otedama.stratum.client.ExtranonceSpace;
import io.otedama.stratum.client.ProtocolException;
import io.otedama.stratum.client.ReconnectPolicy;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnection;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnectionError;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnectionSuccess;
import io.otedama.stratum.v2.message.MiningMessages.OpenExtendedMiningChannel;
import io.otedama.stratum.v2.message.MiningMessages.OpenExtendedMiningChannelSuccess;
import io.otedama.stratum.v2.message.MiningMessages.OpenMiningChannelError;
import io.otedama.stratum.v2.message.MiningMessages.OpenStandardMiningChannel;
import io.otedama.stratum.v2.message.MiningMessages.OpenStandardMiningChannelSuccess;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests connection setup and channel opening, including their failures. */
@Timeout(300)
class Sv2SetupTest {
    private final Sv2FakePool pool = new Sv2FakePool();
    private final Sv2Recorder events = new Sv2Recorder();

    @AfterEach
    void closePool() {
        pool.close();
    }

    private Sv2Client start(Sv2ClientBuilder builder) {
        Sv2Client client =
                builder.listener(events).reconnect(ReconnectPolicy.OFF).build();
        var unused = client.start();
        return client;
    }

    private void assertStopsWith(DisconnectReason reason, String expectedDetail) {
        Sv2Recorder.Disconnected disconnected = events.skipTo(Sv2Recorder.Disconnected.class);
        assertThat(disconnected.reason()).isEqualTo(reason);
        assertThat(disconnected.detail()).contains(expectedDetail);
        events.next(Sv2Recorder.Stopped.class);
    }

    @Test
    void sendsConfiguredValuesInSetupAndOpenChannel() throws Exception {
        Target easiest = Difficulty.of(2).toTarget(1);
        Sv2ClientBuilder builder = pool.client()
                .device(new Device("Maker", "h9", "f8", "id7"))
                .extended(6)
                .setupFlags(4)
                .nominalHashRate(5e12f)
                .maxTarget(easiest);
        try (Sv2Client client = start(builder)) {
            V2Peer peer = pool.accept();
            assertSetupFields(Sv2FakePool.setUp(peer, 0));
            OpenExtendedMiningChannel request = peer.expect(OpenExtendedMiningChannel.class);
            assertThat(request.userIdentity()).isEqualTo("addr.rig");
            assertThat(request.nominalHashRate()).isEqualTo(5e12f);
            assertThat(request.maxTarget()).isEqualTo(easiest);
            assertThat(request.minExtranonceSize()).isEqualTo(6);
            assertThat(client.state()).isEqualTo(ClientState.HANDSHAKE);
            assertThat(client.channel()).isNull();
            peer.send(new OpenExtendedMiningChannelSuccess(
                    request.requestId(), 9, Sv2FakePool.TARGET, 8, new byte[] {1}, 2));
            Sv2Channel channel = client.start().get(60, TimeUnit.SECONDS);
            assertThat(channel)
                    .isEqualTo(new Sv2Channel(
                            1, ChannelKind.EXTENDED, 9, 2, new ExtranonceSpace("01", 8), Sv2FakePool.TARGET, 0))
                    .isEqualTo(client.channel());
            assertThat(client.state()).isEqualTo(ClientState.READY);
        }
        events.next(Sv2Recorder.Opened.class);
        assertThat(events.next(Sv2Recorder.Disconnected.class).reason()).isEqualTo(DisconnectReason.CLOSED_BY_CALLER);
        events.next(Sv2Recorder.Stopped.class);
    }

    private void assertSetupFields(SetupConnection setup) {
        assertThat(setup.protocol()).isZero();
        assertThat(setup.minVersion()).isEqualTo(2);
        assertThat(setup.maxVersion()).isEqualTo(2);
        assertThat(setup.flags()).isEqualTo(4);
        assertThat(setup.endpointHost()).isEqualTo(pool.address().getHostString());
        assertThat(setup.endpointPort()).isEqualTo(pool.address().getPort());
        assertThat(setup.vendor()).isEqualTo("Maker");
        assertThat(setup.hardwareVersion()).isEqualTo("h9");
        assertThat(setup.firmware()).isEqualTo("f8");
        assertThat(setup.deviceId()).isEqualTo("id7");
    }

    @Test
    void setupFlagsDependOnChannelKind() throws IOException {
        assertThat(flagsOf(pool.client().standard())).isEqualTo(1);
        assertThat(flagsOf(pool.client().extended(4))).isZero();
        assertThat(flagsOf(pool.client().workSelection(4))).isEqualTo(2);
    }

    private long flagsOf(Sv2ClientBuilder builder) throws IOException {
        Sv2Client client = start(builder);
        long flags = pool.accept().expect(SetupConnection.class).flags();
        client.close();
        return flags;
    }

    @Test
    void rejectedSetupClosesConnection() throws IOException {
        try (Sv2Client client = start(pool.client())) {
            V2Peer peer = pool.accept();
            peer.expect(SetupConnection.class);
            peer.send(new SetupConnectionError(1, "unsupported-feature-flags"));
            assertStopsWith(DisconnectReason.REFUSED, "setup: unsupported-feature-flags, flags 1");
            assertThat(peer.read()).isNull();
            assertThatThrownBy(() -> client.start().get(60, TimeUnit.SECONDS))
                    .isInstanceOf(ExecutionException.class)
                    .hasCauseInstanceOf(IllegalStateException.class);
        }
    }

    @Test
    void rejectedChannelClosesConnection() throws IOException {
        try (Sv2Client client = start(pool.client())) {
            V2Peer peer = pool.accept();
            Sv2FakePool.setUp(peer, 0);
            OpenStandardMiningChannel request = peer.expect(OpenStandardMiningChannel.class);
            peer.send(new OpenMiningChannelError(request.requestId(), "unknown-user"));
            assertStopsWith(DisconnectReason.REFUSED, "channel: unknown-user");
            assertThat(client.state()).isEqualTo(ClientState.STOPPED);
        }
    }

    @Test
    void disconnectsFromServerWithoutStandardChannels() throws IOException {
        try (Sv2Client client = start(pool.client())) {
            Sv2FakePool.setUp(pool.accept(), 2);
            assertStopsWith(DisconnectReason.REFUSED, "only supports extended channels");
            assertThat(client.channel()).isNull();
        }
    }

    @Test
    void unsupportedVersionIsProtocolError() throws IOException {
        try (Sv2Client client = start(pool.client())) {
            V2Peer peer = pool.accept();
            peer.expect(SetupConnection.class);
            peer.send(new SetupConnectionSuccess(3, 0));
            events.next(ProtocolException.class);
            assertStopsWith(DisconnectReason.PROTOCOL_ERROR, "version 3");
            assertThat(client.currentJob()).isNull();
        }
    }

    @Test
    void duplicateSetupOrChannelSuccessIsProtocolError() throws IOException {
        try (Sv2Client client = start(pool.client())) {
            V2Peer peer = Sv2FakePool.grantStandardChannel(pool.accept());
            peer.send(new SetupConnectionSuccess(2, 0));
            assertStopsWith(DisconnectReason.PROTOCOL_ERROR, "once more");
            assertThat(client.channel()).isNull();
        }
        try (Sv2Client client = start(pool.client())) {
            V2Peer peer = Sv2FakePool.grantStandardChannel(pool.accept());
            peer.send(new OpenStandardMiningChannelSuccess(1, 8, Target.MAX, new byte[4], 1));
            assertStopsWith(DisconnectReason.PROTOCOL_ERROR, "was not requested");
            assertThat(client.channel()).isNull();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"kind", "request", "size", "length"})
    void channelThatDiffersFromRequestIsProtocolError(String what) throws IOException {
        try (Sv2Client client = start(pool.client().extended(4))) {
            V2Peer peer = pool.accept();
            Sv2FakePool.setUp(peer, 0);
            peer.expect(OpenExtendedMiningChannel.class);
            peer.send(out -> {
                switch (what) {
                    case "kind" ->
                        new OpenStandardMiningChannelSuccess(1, 7, Target.MAX, Sv2FakePool.PREFIX, 1).encode(out);
                    case "request" ->
                        new OpenExtendedMiningChannelSuccess(2, 7, Target.MAX, 4, Sv2FakePool.PREFIX, 1).encode(out);
                    case "size" ->
                        new OpenExtendedMiningChannelSuccess(1, 7, Target.MAX, 3, Sv2FakePool.PREFIX, 1).encode(out);
                    default -> new OpenExtendedMiningChannelSuccess(1, 7, Target.MAX, 29, new byte[4], 1).encode(out);
                }
            });
            assertStopsWith(DisconnectReason.PROTOCOL_ERROR, "");
            assertThat(client.channel()).isNull();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "000001ffffff", // Longer than the frame limit of this test.
                "0000010100" + "0002", // A SetupConnection.Success of only one byte.
                "7b226964223a"
            }) // JSON, which reads as the header of a long frame.
    void malformedFrameClosesConnection(String hex) throws IOException {
        try (Sv2Client client = start(pool.client().maxFrameBytes(1_024))) {
            V2Peer peer = pool.accept();
            peer.expect(SetupConnection.class);
            peer.sendRaw(Hex.decode(hex));
            events.next(ProtocolException.class);
            assertStopsWith(DisconnectReason.PROTOCOL_ERROR, "");
            assertThat(peer.read()).isNull();
            assertThat(client.outstanding()).isZero();
        }
    }

    @ParameterizedTest
    @CsvSource({"1024, true", "1025, false"})
    void acceptsFrameAtLimitAndRejectsLongerOne(int bytes, boolean accepted) throws IOException {
        try (Sv2Client client = start(pool.client().maxFrameBytes(1_024))) {
            V2Peer peer = pool.accept();
            peer.expect(SetupConnection.class);
            peer.send(out -> {
                out.begin(0, 0xfe, false).putRaw(new byte[bytes], 0, bytes);
                out.end();
                new SetupConnectionSuccess(2, 0).encode(out);
            });
            if (accepted) {
                peer.expect(OpenStandardMiningChannel.class);
            } else {
                assertStopsWith(DisconnectReason.PROTOCOL_ERROR, "claims 1025 bytes; at most 1024");
            }
            assertThat(client.channel()).isNull();
        }
    }

    @Test
    void unknownMessagesAndExtensionsAreIgnored() throws IOException {
        try (Sv2Client client = start(pool.client())) {
            V2Peer peer = pool.accept();
            peer.expect(SetupConnection.class);
            peer.send(out -> {
                out.begin(0, 0xfe, false).putU32(1);
                out.end();
                out.begin(0x4001, 0x01, false).putU32(1);
                out.end();
                out.begin(0x4001, 0x15, true).putU32(1);
                out.end();
                out.begin(0, 0x70, false); // This message belongs to another subprotocol.
                out.end();
                new SetupConnectionSuccess(2, 0).encode(out);
            });
            peer.expect(OpenStandardMiningChannel.class);
            assertThat(client.state()).isEqualTo(ClientState.HANDSHAKE);
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void silentServerCausesHandshakeOrIdleTimeout() throws IOException {
        Duration handshakeTimeout = Duration.ofMillis(50);
        // A busy host needs part of this time for the exchange before the silence.
        Duration idleTimeout = Duration.ofSeconds(2);
        try (Sv2Client client =
                start(pool.client().timeouts(Sv2ClientBuilder.TIMEOUTS.withHandshake(handshakeTimeout)))) {
            pool.accept();
            assertStopsWith(DisconnectReason.HANDSHAKE_TIMEOUT, "SetupConnection");
            assertThat(client.state()).isEqualTo(ClientState.STOPPED);
        }
        try (Sv2Client client = start(pool.client().timeouts(Sv2ClientBuilder.TIMEOUTS.withHandshake(idleTimeout)))) {
            Sv2FakePool.setUp(pool.accept(), 0);
            assertStopsWith(DisconnectReason.HANDSHAKE_TIMEOUT, "channel");
            assertThat(client.state()).isEqualTo(ClientState.STOPPED);
        }
        try (Sv2Client client = start(
                pool.client().anyAuthority().timeouts(Sv2ClientBuilder.TIMEOUTS.withHandshake(handshakeTimeout)))) {
            pool.accept();
            assertStopsWith(DisconnectReason.HANDSHAKE_TIMEOUT, "Noise");
            assertThat(client.state()).isEqualTo(ClientState.STOPPED);
        }
        try (Sv2Client client = start(pool.client().timeouts(Sv2ClientBuilder.TIMEOUTS.withIdle(idleTimeout)))) {
            Sv2FakePool.grantStandardChannel(pool.accept());
            assertStopsWith(DisconnectReason.IDLE_TIMEOUT, "idle timeout");
            assertThat(client.state()).isEqualTo(ClientState.STOPPED);
        }
    }

    @Test
    void reportsConnectFailure() {
        pool.close();
        try (Sv2Client client = start(pool.client())) {
            assertStopsWith(DisconnectReason.CONNECT_FAILED, "");
            assertThat(client.state()).isEqualTo(ClientState.STOPPED);
        }
    }

    @Test
    void errorListsEveryInvalidSetting() {
        assertThatThrownBy(() -> Sv2Client.builder()
                        .extended(33)
                        .nominalHashRate(Float.NaN)
                        .versionMask(1)
                        .maxFrameBytes(1)
                        .maxOutstanding(3)
                        .build())
                .isInstanceOfSatisfying(
                        ConfigurationException.class,
                        e -> assertThat(e.problems())
                                .extracting(problem -> problem.key())
                                .containsExactly(
                                        "server",
                                        "authority",
                                        "user",
                                        "nominalHashRate",
                                        "minExtranonceSize",
                                        "maxFrameBytes",
                                        "maxOutstanding",
                                        "versionMask"));
        assertThatThrownBy(() -> new Device("a\nb", "", "", "")).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> new Device("", "ä".repeat(128), "", "")).isInstanceOf(IllegalArgumentException.class);
    }

    /** Otherwise it would fail on the event loop at every connection, and look like the server's fault. */
    @ParameterizedTest
    @ValueSource(strings = {"a\u0085b", "a\u2028b", "a\u2029b"})
    void unencodableTextIsRejectedImmediately(String text) {
        assertThatThrownBy(() -> pool.client().user(text).build().close())
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("user");
        assertThatThrownBy(() -> new Device(text, "", "", "")).isInstanceOf(IllegalArgumentException.class);
        try (Sv2Client client = pool.client().build()) {
            assertThatThrownBy(() -> client.closeChannel(text)).isInstanceOf(IllegalArgumentException.class);
        }
    }
}
