package io.otedama.stratum.client.sv2;

import static io.otedama.stratum.client.sv2.Sv2FakePool.CHANNEL;
import static io.otedama.stratum.client.sv2.Sv2FakePool.GROUP;
import static io.otedama.stratum.client.sv2.Sv2FakePool.NBITS;
import static io.otedama.stratum.client.sv2.Sv2FakePool.NTIME;
import static io.otedama.stratum.client.sv2.Sv2FakePool.PREVIOUS;
import static io.otedama.stratum.client.sv2.Sv2FakePool.TARGET;
import static io.otedama.stratum.client.sv2.Sv2FakePool.extendedJob;
import static io.otedama.stratum.client.sv2.Sv2FakePool.futureExtendedJob;
import static io.otedama.stratum.client.sv2.Sv2FakePool.hash;
import static io.otedama.stratum.client.sv2.Sv2FakePool.prevHash;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.Target;
import io.otedama.job.CustomWork;
import io.otedama.stratum.V2Peer;
import io.otedama.stratum.client.ClientTimeouts;
import io.otedama.stratum.client.DisconnectReason;
import io.otedama.stratum.client.ReconnectPolicy;
import io.otedama.stratum.v2.message.CommonMessages.ChannelEndpointChanged;
import io.otedama.stratum.v2.message.CommonMessages.Reconnect;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnection;
import io.otedama.stratum.v2.message.MiningMessages.CloseChannel;
import io.otedama.stratum.v2.message.MiningMessages.OpenStandardMiningChannel;
import io.otedama.stratum.v2.message.MiningMessages.OpenStandardMiningChannelSuccess;
import io.otedama.stratum.v2.message.MiningMessages.SetCustomMiningJob;
import io.otedama.stratum.v2.message.MiningMessages.SetCustomMiningJobError;
import io.otedama.stratum.v2.message.MiningMessages.SetCustomMiningJobSuccess;
import io.otedama.stratum.v2.message.MiningMessages.SetTarget;
import io.otedama.stratum.v2.message.MiningMessages.UpdateChannel;
import io.otedama.stratum.v2.message.MiningMessages.UpdateChannelError;
import io.otedama.stratum.v2.noise.AuthorityKeyPair;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests an open channel that is updated, closed, redirected, or given miner-selected work. */
@Timeout(300)
class Sv2ChangesTest {
    private static final byte[] TOKEN = {5, 5};

    private final SecureRandom random = new SecureRandom();
    private final Sv2FakePool pool = new Sv2FakePool();
    private final Sv2FakePool other = new Sv2FakePool();
    private final Sv2Recorder events = new Sv2Recorder();

    @AfterEach
    void closePools() {
        pool.close();
        other.close();
    }

    private Sv2Client start(Sv2ClientBuilder builder) {
        Sv2Client client = builder.listener(events).build();
        var unused = client.start();
        return client;
    }

    private Sv2Recorder.Disconnected awaitDisconnect() {
        return events.skipTo(Sv2Recorder.Disconnected.class);
    }

    // ---- update

    /** Between two jobs, the reference pool sends only an acknowledgement for every tenth share. */
    @Test
    @Tag(Tags.SLOW)
    void silentServerIsProbedOnceBeforeEachIdleTimeout() {
        ClientTimeouts timeouts = Sv2ClientBuilder.TIMEOUTS.withIdle(Duration.ofSeconds(1));
        UpdateChannel probe = new UpdateChannel(Sv2FakePool.CHANNEL, 5e12f, Target.MAX);
        Sv2Client client = start(pool.client().nominalHashRate(5e12f).timeouts(timeouts));
        try (client) {
            // On a busy host a response may come too late; the client then reconnects for another attempt.
            await().ignoreExceptionsInstanceOf(IOException.class).untilAsserted(() -> {
                try (V2Peer server = pool.accept()) {
                    assertThat(Sv2FakePool.grantStandardChannel(server).expect(UpdateChannel.class))
                            .isEqualTo(probe);
                    server.send(new SetTarget(Sv2FakePool.CHANNEL, Sv2FakePool.TARGET));
                    assertThat(server.expect(UpdateChannel.class)).isEqualTo(probe);
                    assertThat(server.read()).as("the end of the connection").isNull();
                }
            });
        }
    }

    @Test
    void channelUpdateIsSentAndAppliesAfterReconnect() throws IOException {
        try (Sv2Client client = start(pool.client())) {
            V2Peer peer = Sv2FakePool.grantStandardChannel(pool.accept());
            events.next(Sv2Recorder.Opened.class);
            client.updateChannel(2e9f, TARGET);
            UpdateChannel update = peer.expect(UpdateChannel.class);
            assertThat(update.channelId()).isEqualTo(CHANNEL);
            assertThat(update.nominalHashRate()).isEqualTo(2e9f);
            assertThat(update.maximumTarget()).isEqualTo(TARGET);
            peer.send(out -> {
                new UpdateChannelError(99, "invalid-channel-id").encode(out);
                new UpdateChannelError(CHANNEL, "invalid-nominal-hashrate").encode(out);
                new ChannelEndpointChanged(CHANNEL).encode(out);
            });
            assertThat(events.next(Sv2Recorder.UpdateRejected.class).code()).isEqualTo("invalid-nominal-hashrate");
            client.disconnect();
            assertThat(awaitDisconnect().reason()).isEqualTo(DisconnectReason.CLOSED_BY_CALLER);
            V2Peer next = pool.accept();
            Sv2FakePool.setUp(next, 0);
            assertThat(next.expect(OpenStandardMiningChannel.class).nominalHashRate())
                    .isEqualTo(2e9f);
            assertThatThrownBy(() -> client.updateChannel(0, TARGET)).isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void updateBeforeChannelOpensIsSentAfterwards() throws IOException {
        try (Sv2Client client = start(pool.client())) {
            V2Peer peer = pool.accept();
            Sv2FakePool.setUp(peer, 0);
            long request = peer.expect(OpenStandardMiningChannel.class).requestId();
            client.updateChannel(2e9f, TARGET);
            peer.send(new OpenStandardMiningChannelSuccess(request, CHANNEL, Target.MAX, Sv2FakePool.PREFIX, GROUP));
            assertThat(peer.expect(UpdateChannel.class).nominalHashRate()).isEqualTo(2e9f);
        }
    }

    // ---- closing the channel

    @ParameterizedTest
    @ValueSource(longs = {CHANNEL, GROUP})
    void reconnectsWhenServerClosesChannel(long id) throws IOException {
        try (Sv2Client client = start(pool.client())) {
            V2Peer peer = Sv2FakePool.grantStandardChannel(pool.accept());
            events.next(Sv2Recorder.Opened.class);
            peer.send(out -> {
                new CloseChannel(99, "another").encode(out);
                new CloseChannel(id, "bye").encode(out);
            });
            Sv2Recorder.Disconnected end = awaitDisconnect();
            assertThat(end.reason()).isEqualTo(DisconnectReason.CLOSED_BY_SERVER);
            assertThat(end.detail()).contains("bye");
            Sv2FakePool.grantStandardChannel(pool.accept());
            assertThat(events.next(Sv2Recorder.Opened.class).channel().connection())
                    .isEqualTo(2);
            assertThat(client.channel()).isNotNull();
        }
    }

    @Test
    void closeChannelSendsReasonCode() throws IOException {
        try (Sv2Client client = start(pool.client())) {
            V2Peer peer = Sv2FakePool.grantStandardChannel(pool.accept());
            events.next(Sv2Recorder.Opened.class);
            client.closeChannel("enough");
            CloseChannel message = peer.expect(CloseChannel.class);
            assertThat(message.channelId()).isEqualTo(CHANNEL);
            assertThat(message.reasonCode()).isEqualTo("enough");
            assertThatThrownBy(() -> client.closeChannel("\n")).isInstanceOf(IllegalArgumentException.class);
        }
    }

    // ---- reconnect

    @Test
    void reconnectWithoutHostAndPortUsesSameServer() throws IOException {
        try (Sv2Client client = start(pool.client())) {
            V2Peer peer = Sv2FakePool.grantStandardChannel(pool.accept());
            peer.send(new Reconnect("", 0));
            assertThat(awaitDisconnect().reason()).isEqualTo(DisconnectReason.RECONNECT_REQUESTED);
            Sv2FakePool.grantStandardChannel(pool.accept());
            assertThat(events.next(Sv2Recorder.Opened.class).channel().connection())
                    .isEqualTo(2);
            assertThat(client.channel()).isNotNull();
        }
    }

    @Test
    void redirectToAnotherPortIsTriedOnceBeforeReturning() throws IOException {
        try (Sv2Client client = start(pool.client())) {
            V2Peer peer = Sv2FakePool.grantStandardChannel(pool.accept());
            peer.send(new Reconnect("", other.address().getPort()));
            Sv2FakePool.grantStandardChannel(other.accept()).close();
            Sv2FakePool.grantStandardChannel(pool.accept());
            awaitDisconnect();
            awaitDisconnect();
            assertThat(events.next(Sv2Recorder.Opened.class).channel().connection())
                    .isEqualTo(3);
            assertThat(client.channel()).isNotNull();
        }
    }

    @Test
    void unauthenticatedServerCannotRedirectToAnotherHost() throws IOException {
        try (Sv2Client client = start(pool.client())) {
            V2Peer peer = Sv2FakePool.grantStandardChannel(pool.accept());
            peer.send(new Reconnect("stranger.example", 0));
            assertThat(awaitDisconnect().detail()).contains(pool.address().getHostString());
            assertThat(pool.accept().expect(SetupConnection.class).endpointPort())
                    .isEqualTo(pool.address().getPort());
            assertThat(client.channel()).isNull();
        }
    }

    @Test
    void redirectByAuthenticatedServerRequiresSameAuthority() throws Exception {
        AuthorityKeyPair authority = AuthorityKeyPair.generate(random);
        try (Sv2Client client = start(pool.client().authority(authority.publicKey()))) {
            V2Peer peer = Sv2FakePool.grantStandardChannel(pool.acceptEncrypted(authority));
            int port = other.address().getPort();
            peer.send(new Reconnect("127.0.0.1", port));
            assertThat(awaitDisconnect().reason()).isEqualTo(DisconnectReason.RECONNECT_REQUESTED);
            other.acceptEncrypted(AuthorityKeyPair.generate(random));
            assertThat(awaitDisconnect().reason()).isEqualTo(DisconnectReason.UNTRUSTED);
            V2Peer reconnected = Sv2FakePool.grantStandardChannel(pool.acceptEncrypted(authority));
            reconnected.send(new Reconnect("127.0.0.1", port));
            V2Peer redirected = Sv2FakePool.grantStandardChannel(other.acceptEncrypted(authority));
            events.skipTo(Sv2Recorder.Opened.class);
            awaitDisconnect();
            assertThat(events.skipTo(Sv2Recorder.Opened.class).channel().connection())
                    .isEqualTo(4);
            redirected.sendRaw(new byte[22]); // These bytes are not encrypted with any key.
            assertThat(awaitDisconnect().reason()).isEqualTo(DisconnectReason.PROTOCOL_ERROR);
            assertThat(client.currentJob()).isNull();
        }
    }

    @Test
    void garbageHandshakeResponseMarksServerUntrusted() throws Exception {
        try (Sv2Client client = start(pool.client().anyAuthority().reconnect(ReconnectPolicy.OFF))) {
            V2Peer peer = pool.accept();
            peer.readRaw(64);
            byte[] garbage = new byte[234];
            random.nextBytes(garbage);
            peer.sendRaw(garbage).sendRaw(garbage);
            Sv2Recorder.Disconnected end = awaitDisconnect();
            assertThat(end.reason()).isEqualTo(DisconnectReason.UNTRUSTED);
            assertThat(end.detail()).contains("cannot be decrypted");
            assertThat(client.channel()).isNull();
        }
    }

    // ---- miner-selected work

    private static CustomWork customWork(Hash256 previous) {
        return new CustomWork(
                0x20000000,
                previous,
                NTIME,
                (int) NBITS,
                2,
                new byte[] {2, 1, 1},
                -1,
                Hex.decode("01" + "00f2052a01000000" + "0151"),
                0,
                List.of(hash(60)));
    }

    @Test
    void customJobStaysCurrentUntilNewBlock() throws Exception {
        try (Sv2Client client = start(pool.client().workSelection(4))) {
            V2Peer peer = Sv2FakePool.grantExtendedChannel(pool.accept());
            events.next(Sv2Recorder.Opened.class);
            CompletableFuture<Sv2Job> pending = client.setCustomJob(TOKEN, customWork(PREVIOUS));
            SetCustomMiningJob request = peer.expect(SetCustomMiningJob.class);
            assertThat(request.channelId()).isEqualTo(CHANNEL);
            assertThat(request.miningJobToken()).containsExactly(TOKEN);
            assertThat(request.coinbasePrefix()).containsExactly(2, 1, 1);
            peer.send(out -> {
                new SetCustomMiningJobSuccess(CHANNEL, 9999, 1).encode(out);
                new SetCustomMiningJobSuccess(99, request.requestId(), 1).encode(out);
                new SetCustomMiningJobSuccess(CHANNEL, request.requestId(), 77).encode(out);
            });
            Sv2Job job = pending.get(60, TimeUnit.SECONDS);
            assertThat(job.isCustom()).isTrue();
            assertThat(job.id()).isEqualTo(77);
            assertThat(Hex.encode(job.coinbaseFrame()))
                    .isEqualTo("02000000" + "01" + "00".repeat(32) + "ffffffff" + "0b" + "020101" + "01020304"
                            + "00000000" + "ffffffff" + "0100f2052a010000000151" + "00000000");
            assertThat(client.currentJob()).isSameAs(job);
            futureExtendedJob(peer, CHANNEL, 1);
            prevHash(peer, CHANNEL, 1); // This job is on the same tip.
            events.next(Sv2Job.class);
            events.next(Sv2Job.class);
            assertThat(client.currentJob()).isSameAs(job);
            futureExtendedJob(peer, CHANNEL, 2);
            prevHash(peer, CHANNEL, 2, hash(99), NBITS);
            Sv2Job fresh = events.next(Sv2Job.class);
            assertThat(client.currentJob()).isSameAs(fresh);
            extendedJob(peer, CHANNEL, 3, NTIME, true);
            assertThat(client.currentJob()).isNotSameAs(job);
        }
    }

    @Test
    void customJobFailsOnRejectionOrDisconnect() throws Exception {
        try (Sv2Client client = start(pool.client().workSelection(4))) {
            V2Peer peer = Sv2FakePool.grantExtendedChannel(pool.accept());
            events.next(Sv2Recorder.Opened.class);
            List<CompletableFuture<Sv2Job>> pending = new ArrayList<>();
            for (int i = 0; i <= ChannelDialog.MAX_PENDING_CUSTOM_JOBS; i++) {
                pending.add(client.setCustomJob(TOKEN, customWork(PREVIOUS)));
            }
            assertThat(errorCodeOf(pending.get(ChannelDialog.MAX_PENDING_CUSTOM_JOBS)))
                    .isEmpty();
            SetCustomMiningJob request = peer.expect(SetCustomMiningJob.class);
            peer.send(new SetCustomMiningJobError(CHANNEL, request.requestId(), "stale-chain-tip"));
            assertThat(errorCodeOf(pending.get(0))).isEqualTo("stale-chain-tip");
            peer.close();
            assertThat(errorCodeOf(pending.get(1))).isEmpty();
        }
    }

    @Test
    void customJobFailsWithoutChannel() {
        Sv2Client client = pool.client().workSelection(4).build();
        assertThat(errorCodeOf(client.setCustomJob(TOKEN, customWork(PREVIOUS))))
                .isEmpty();
        client.close();
        assertThat(errorCodeOf(client.setCustomJob(TOKEN, customWork(PREVIOUS))))
                .isEmpty();
        client.updateChannel(1, Target.MAX);
    }

    private static String errorCodeOf(CompletableFuture<Sv2Job> pending) {
        try {
            throw new AssertionError("became " + pending.get(60, TimeUnit.SECONDS));
        } catch (ExecutionException e) {
            assertThat(e.getCause()).isInstanceOf(CustomJobException.class);
            return ((CustomJobException) e.getCause()).errorCode();
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }
}
