package io.otedama.stratum;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Target;
import io.otedama.security.Guard;
import io.otedama.security.GuardConfig;
import io.otedama.security.Misbehaviour;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.Admission;
import io.otedama.spi.Owner;
import io.otedama.spi.PoolControl.Ban;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnection;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnectionSuccess;
import io.otedama.stratum.v2.message.Message;
import io.otedama.stratum.v2.message.MessageType;
import io.otedama.stratum.v2.message.MiningMessages.CloseChannel;
import io.otedama.stratum.v2.message.MiningMessages.OpenMiningChannelError;
import io.otedama.stratum.v2.message.MiningMessages.OpenStandardMiningChannel;
import io.otedama.stratum.v2.message.MiningMessages.OpenStandardMiningChannelSuccess;
import io.otedama.stratum.v2.message.MiningMessages.SubmitSharesStandard;
import io.otedama.stratum.v2.message.MiningMessages.SubmitSharesSuccess;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** RULE 21 over Stratum V2, with real sockets and no exempt network. */
class V2GuardTest extends V2ServerTest {
    private static final long NTIME = 0x514f20acL;

    @BeforeEach
    void noExemptNetworks() {
        GuardConfig config = GuardConfig.builder().exempt(List.of()).build();
        engine.guard = new Guard(config, engine.clock(), engine.metrics, event -> {});
        engine.publish(FakeJob.newBlock(9));
    }

    private Guard guard() {
        return Objects.requireNonNull(engine.guard);
    }

    private static void submit(V2Peer peer, long channel, int sequence) throws IOException {
        peer.send(new SubmitSharesStandard(channel, sequence, 9, sequence, NTIME, 2));
    }

    @Test
    void rule21PenaltiesEscalateForWorkerWithBadShares() throws IOException {
        engine.verdict = share -> ShareVerdict.LOW_DIFFICULTY;
        engine.onRedifficulty = () -> engine.publish(FakeJob.redifficulty(10));
        startV2();
        List<MessageType> types = new ArrayList<>();
        int responses = 0;
        for (int connection = 0; connection < 2; connection++) {
            V2Peer peer = miner(0);
            long id = openStandard(peer, "addr.w").channelId();
            firstStandardJob(peer);
            submit(peer, id, 0);
            for (V2Peer.Frame frame = peer.read(); frame != null; frame = peer.read()) {
                if (frame.type() == MessageType.SUBMIT_SHARES_ERROR) {
                    responses++;
                    submit(peer, id, responses);
                } else {
                    types.add(frame.type());
                }
            }
        }
        assertThat(types).containsExactly(MessageType.SET_TARGET, MessageType.NEW_MINING_JOB, MessageType.RECONNECT);
        assertThat(responses).isEqualTo(50);
        assertThat(guard().bans(10)).extracting(Ban::network).containsExactly("127.0.0.1 addr.w");
        V2Peer banned = miner(0);
        banned.send(new OpenStandardMiningChannel(1, "addr.w", 1e12f, Target.MAX));
        assertThat(banned.expect(OpenMiningChannelError.class).errorCode()).isEqualTo("worker-banned");
        openStandard(banned, "addr.other");
    }

    @Test
    void rule21BadChannelIsClosedAndOthersAreUnaffected() throws IOException {
        engine.verdict = share -> Objects.requireNonNull(share.worker).name().endsWith("bad")
                ? ShareVerdict.DUPLICATE
                : ShareVerdict.ACCEPTED;
        startV2();
        V2Peer proxy = miner(0);
        long good = openStandard(proxy, "addr.good").channelId();
        firstStandardJob(proxy);
        long bad = openStandard(proxy, "addr.bad").channelId();
        firstStandardJob(proxy);
        for (int i = 0; i < 60; i++) {
            submit(proxy, bad, i);
            submit(proxy, good, i);
        }
        int accepted = 0;
        boolean closed = false;
        while (accepted < 60) {
            V2Peer.Frame frame = Objects.requireNonNull(proxy.read());
            if (frame.type() == MessageType.SUBMIT_SHARES_SUCCESS) {
                accepted += (int) frame.as(SubmitSharesSuccess.class).newSubmitsAcceptedCount();
            } else if (frame.type() == MessageType.CLOSE_CHANNEL) {
                CloseChannel closeMessage = frame.as(CloseChannel.class);
                assertThat(closeMessage.channelId()).isEqualTo(bad);
                assertThat(closeMessage.reasonCode()).isEqualTo("worker-banned");
                closed = true;
            }
        }
        assertThat(closed).isTrue();
        assertThat(guard().bans(10)).extracting(Ban::network).containsExactly("127.0.0.1 addr.bad");
    }

    @Test
    @Tag(Tags.SLOW)
    void rule21BanFromAnotherConnectionClosesOnlyThatWorkersChannel() throws IOException {
        startV2();
        V2Peer proxy = miner(0);
        long good = openStandard(proxy, "addr.good").channelId();
        firstStandardJob(proxy);
        long bad = openStandard(proxy, "addr.bad").channelId();
        firstStandardJob(proxy);
        InetAddress loopback = InetAddress.getByName("127.0.0.1");
        for (int i = 0; i < 50; i++) {
            guard().onMisbehaviour(loopback, "addr.bad", Misbehaviour.DUPLICATE_SHARE);
        }
        CloseChannel closeMessage = proxy.expect(CloseChannel.class);
        assertThat(closeMessage.channelId()).isEqualTo(bad);
        submit(proxy, good, 1);
        assertThat(proxy.expect(SubmitSharesSuccess.class).channelId()).isEqualTo(good);
    }

    /** An error response to the channel request would make a translator disconnect, with all its miners. */
    @Test
    void rule21ReopenedChannelOfBannedWorkerBehindProxyIsClosedAgain() throws IOException {
        engine.authenticator = (user, password) -> Admission.admitted(Owner.of("addr"), user.toLowerCase(Locale.ROOT));
        engine.verdict = share -> Objects.requireNonNull(share.worker).name().endsWith("bad")
                ? ShareVerdict.DUPLICATE
                : ShareVerdict.ACCEPTED;
        startV2();
        openStandard(miner(0), "addr.bad"); // The name as sent therefore differs from the banned name.
        V2Peer proxy = miner(0);
        long good = openStandard(proxy, "addr.good").channelId();
        firstStandardJob(proxy);
        long bad = openStandard(proxy, "addr.bad").channelId();
        for (int i = 0; i < 60; i++) {
            submit(proxy, bad, i);
        }
        assertThat(skipTo(proxy, CloseChannel.class).channelId()).isEqualTo(bad);
        assertThat(guard().bans(10)).isEmpty();
        for (String name : List.of("addr.bad", "ADDR.BAD")) {
            proxy.send(new OpenStandardMiningChannel(1, name, 1e12f, Target.MAX));
            long reopened =
                    skipTo(proxy, OpenStandardMiningChannelSuccess.class).channelId();
            assertThat(proxy.expect(CloseChannel.class).channelId()).isEqualTo(reopened);
        }
        submit(proxy, good, 1);
        assertThat(skipTo(proxy, SubmitSharesSuccess.class).channelId()).isEqualTo(good);
    }

    private V2Peer referenceClient(String vendor, String hardware) throws IOException {
        V2Peer peer = peer().send(new SetupConnection(0, 2, 2, 0, "pool.test", 34254, vendor, hardware, "", ""));
        peer.expect(SetupConnectionSuccess.class);
        return peer;
    }

    /** Reconnect would abort the translator, and all its miners with it. */
    @Test
    void translatorWithStaleMinerGetsChannelClosedInsteadOfReconnect() throws IOException {
        engine.verdict = share -> Objects.requireNonNull(share.worker).name().endsWith("late")
                ? ShareVerdict.STALE
                : ShareVerdict.ACCEPTED;
        startV2();
        V2Peer translator = referenceClient("SRI", "Translator Proxy");
        long good = openStandard(translator, "addr.good").channelId();
        firstStandardJob(translator);
        long late = openStandard(translator, "addr.late").channelId();
        firstStandardJob(translator);
        V2Peer.Frame frame;
        int sequence = 0;
        do {
            submit(translator, late, sequence++);
            frame = Objects.requireNonNull(translator.read());
        } while (frame.type() == MessageType.SUBMIT_SHARES_ERROR);
        assertThat(frame.type()).isEqualTo(MessageType.CLOSE_CHANNEL);
        assertThat(frame.as(CloseChannel.class).channelId()).isEqualTo(late);
        assertThat(guard().bans(10)).isEmpty();
        submit(translator, good, 1);
        assertThat(skipTo(translator, SubmitSharesSuccess.class).channelId()).isEqualTo(good);
    }

    @ParameterizedTest
    @CsvSource({"SRI, Translator Proxy, true", "SRI, Translator Proxy, false", "SRI, JDC, true", "'', '', true"})
    void drainClosesConnectionOfClientThatCannotHandleReconnect(String vendor, String hardware, boolean mines)
            throws IOException {
        StratumServer draining = start(
                limits -> limits, config -> config.sv2(Sv2Config.of(authority)).reconnectSpreadMillis(1));
        V2Peer reference = referenceClient(vendor, hardware);
        if (mines) {
            openStandard(reference, "addr.w");
            firstStandardJob(reference);
        }
        V2Peer other = miner(0);
        draining.drain();
        assertThat(reference.read()).isNull();
        assertThat(Objects.requireNonNull(other.read()).type()).isEqualTo(MessageType.RECONNECT);
    }

    private static <M extends Message> M skipTo(V2Peer peer, Class<M> message) throws IOException {
        V2Peer.Frame frame = Objects.requireNonNull(peer.read());
        while (frame.type().message() != message) {
            frame = Objects.requireNonNull(peer.read());
        }
        return frame.as(message);
    }

    /** The second name is banned in its normalised form; the pool would reject the third anyway. */
    @ParameterizedTest
    @ValueSource(strings = {"addr.w", "ADDR.W", "banned.w"})
    void bannedWorkerGetsSameResponseOnBothProtocols(String user) throws IOException {
        engine.authenticator = (name, password) -> name.startsWith("banned")
                ? Admission.refused("unauthorized worker")
                : Admission.admitted(Owner.of("addr"), name.toLowerCase(Locale.ROOT));
        for (String from : List.of("127.0.0.2", "127.0.0.3")) {
            for (int i = 0; i < 50; i++) {
                guard().onMisbehaviour(
                                InetAddress.getByName(from),
                                user.toLowerCase(Locale.ROOT),
                                Misbehaviour.DUPLICATE_SHARE);
            }
        }
        InetSocketAddress pool = startV2().localAddress();
        String ban = "worker is banned from this address for ";

        MinerSocket v1 = closeAfterTest(new MinerSocket(pool, "127.0.0.2"));
        assertThat(v1.request("{\"id\":2,\"method\":\"mining.authorize\",\"params\":[\"" + user + "\",\"x\"]}"))
                .contains("[24,\"" + ban);
        V2Peer v2 = miner(0, "127.0.0.3");
        v2.send(new OpenStandardMiningChannel(1, user, 1e12f, Target.MAX));
        assertThat(v2.expect(OpenMiningChannelError.class).errorCode()).isEqualTo("worker-banned");

        assertThat(engine.counter("guard.refused.worker")).isEqualTo(2);
        for (String from : List.of("127.0.0.2", "127.0.0.3")) {
            assertThat(logged.list)
                    .anyMatch(line -> line.getFormattedMessage().matches(".*" + from + ".*" + ban + ".*"));
        }
    }

    @Test
    void onlyRejectedUserNameCountsAsFailedLogin() throws IOException {
        engine.perOwner = true; // No worker in this test has a payout script.
        startV2();
        V2Peer peer = miner(0);
        assertRejected(peer, "addr.w");
        assertThat(guard().standing("127.0.0.1").orElseThrow().events()).isEmpty();
        assertRejected(peer, "banned.w");
        assertThat(guard().standing("127.0.0.1").orElseThrow().events())
                .extracting(event -> event.kind() + event.times())
                .containsExactly("FAILED_LOGIN1");
    }

    private static void assertRejected(V2Peer peer, String user) throws IOException {
        peer.send(new OpenStandardMiningChannel(1, user, 1e12f, Target.MAX));
        assertThat(peer.expect(OpenMiningChannelError.class).errorCode()).isEqualTo("unknown-user");
    }

    @Test
    void rule21RepeatedInvalidHandshakesBanAddress() throws IOException {
        startV2();
        InetAddress loopback = InetAddress.getByName("127.0.0.1");
        for (int i = 0; i < 10; i++) {
            assertThat(guard().isBanned(loopback)).isFalse();
            byte[] noise = new byte[65];
            Arrays.fill(noise, (byte) 0xe5);
            V2Peer peer = peer().sendRaw(noise);
            assertThat(peer.read()).isNull();
        }
        assertThat(guard().isBanned(loopback)).isTrue();
        assertThat(peer().read()).as("refused at connect").isNull();
    }
}
