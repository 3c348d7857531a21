package io.otedama.stratum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.Target;
import io.otedama.session.LineDialog;
import io.otedama.session.LoginQueue;
import io.otedama.session.MinerLink;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.Admission;
import io.otedama.spi.MinerAuthenticator;
import io.otedama.stratum.v2.message.MiningMessages.CloseChannel;
import io.otedama.stratum.v2.message.MiningMessages.OpenMiningChannelError;
import io.otedama.stratum.v2.message.MiningMessages.OpenStandardMiningChannel;
import io.otedama.stratum.v2.message.MiningMessages.OpenStandardMiningChannelSuccess;
import io.otedama.stratum.v2.message.MiningMessages.SubmitSharesStandard;
import io.otedama.stratum.v2.message.MiningMessages.SubmitSharesSuccess;
import io.otedama.stratum.v2.message.MiningMessages.UpdateChannel;
import io.otedama.stratum.v2.message.MiningMessages.UpdateChannelError;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each protocol with an authenticator that blocks on the names that start with {@code slow}. */
class SlowLoginsIT extends V2ServerTest {
    private final CompletableFuture<Boolean> database = new CompletableFuture<>();
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private final AtomicLong queueNs = new AtomicLong();

    @BeforeEach
    void useSlowAuthenticator() {
        closeAfterTest(() -> database.complete(true));
        engine.authenticator = closeAfterTest(new LoginQueue(this::admit, "test", queueNs::get));
    }

    private Admission admit(String user, String password) {
        asked.add(user);
        if (user.startsWith("slow")) {
            database.join();
        }
        return user.contains("wrong")
                ? Admission.refused("wrong password")
                : MinerAuthenticator.everybody().admit(user, password);
    }

    private void awaitCheckOf(String user) {
        await().until(() -> asked.contains(user));
    }

    private void timeOut(String user) {
        awaitCheckOf(user);
        queueNs.addAndGet(TimeUnit.SECONDS.toNanos(10));
    }

    private static String authorize(Object id, String user) {
        return "{\"id\":" + id + ",\"method\":\"mining.authorize\",\"params\":[\"" + user + "\",\"x\"]}";
    }

    private static String ping(int id) {
        return "{\"id\":" + id + ",\"method\":\"mining.ping\"}";
    }

    private static String share(Object id, String user) {
        return MinerSocket.submit(id, user, "9", "00000355", "514f20ac", "01cdf8d0");
    }

    private MinerSocket proxy() throws IOException {
        engine.publish(FakeJob.newBlock(9));
        start();
        return connect().handshake(true);
    }

    @Test
    void requestsKeepTheirOrderButAMiningWorkersShareDoesNotWait() throws IOException {
        MinerSocket proxy = proxy();
        proxy.send(authorize("\"a\"", "slow.1"))
                .send(share(4, "slow.1"))
                .send(authorize(5, "wrong"))
                .send(ping(6));
        awaitCheckOf("wrong");

        assertThat(proxy.request(share(7, "addr.w"))).startsWith("{\"id\":7,\"result\":true");

        database.complete(true);
        assertThat(proxy.read()).startsWith("{\"id\":\"a\",\"result\":true");
        assertThat(proxy.read()).startsWith("{\"id\":4,\"result\":true");
        assertThat(proxy.read()).startsWith("{\"id\":5,").contains("wrong password");
        assertThat(proxy.read()).startsWith("{\"id\":6,");
    }

    @Test
    void aFullBacklogPausesReadingAndLosesNothing() throws IOException {
        MinerSocket proxy = proxy().send(authorize(3, "slow.1"));
        for (int i = 0; i < 1_021; i++) {
            proxy.send(ping(i));
        }
        proxy.send(authorize(1_021, "last")).send(ping(1_022)).send(authorize(1_023, "beyond"));
        awaitCheckOf("last");
        connect().handshake(true);
        assertThat(asked).doesNotContain("beyond");

        database.complete(true);

        assertThat(proxy.read()).startsWith("{\"id\":3,");
        for (int i = 0; i < 1_024; i++) {
            assertThat(proxy.read()).startsWith("{\"id\":" + i + ",").contains("\"error\":null");
        }
    }

    @Test
    void waitingSharesRespectTheLimitOfRequestsInFlight() throws IOException {
        engine.verdict = share -> ShareVerdict.PENDING;
        engine.recording = false;
        MinerSocket proxy = proxy().send(authorize(3, "slow.1"));
        for (int i = 0; i < 300; i++) {
            proxy.send(share("\"s" + i + "\"", "slow.1"));
        }
        proxy.send(authorize(null, "last"));
        awaitCheckOf("last");

        database.complete(true);

        for (int i = 0; i <= 300; i++) {
            assertThat(proxy.read()).contains("\"result\":true");
        }
        await().until(() -> engine.submits.get() == 300);
    }

    @Test
    void aWaitingShareIsStillTriedAsABlockAfterADisconnect() throws IOException {
        proxy().send(authorize(3, "slow.1")).send(share(4, "slow.1")).close();

        await().untilAsserted(() ->
                assertThat(engine.submitted).singleElement().asString().startsWith("perhaps a block"));
    }

    @Test
    void aTimeoutIsNoMisbehaviourEvenIfThatWorkersSharesFollow() throws IOException {
        MinerSocket proxy = proxy().send(authorize(3, "slow.1"));

        timeOut("slow.1");

        assertThat(proxy.read()).contains("try again");
        for (int i = 0; i < 200; i++) {
            assertThat(proxy.request(share(i, "slow.1"))).startsWith("{\"id\":" + i + ",\"result\":null");
        }
        database.complete(true);
        assertThat(proxy.request(authorize(4, "slow.1"))).contains("\"result\":true");
    }

    @Test
    @Tag(Tags.SLOW)
    void waitingDoesNotCountTowardsTheHandshakeTimeout() throws IOException {
        start(limits -> limits, config -> config.eventLoops(1));
        MinerSocket idle = connect();
        idle.request(ping(1));
        MinerSocket waiting = connect().send(authorize(1, "slow.1"));
        awaitCheckOf("slow.1");

        engine.clockOffsetNs.set(TimeUnit.SECONDS.toNanos(31));

        assertThat(idle.read()).isNull();
        database.complete(true);
        assertThat(waiting.read()).contains("\"result\":true");
    }

    private static OpenStandardMiningChannel open(int requestId, String user) {
        return new OpenStandardMiningChannel(requestId, user, 1e12f, Target.MAX);
    }

    @Test
    void channelsOpenInOrderWhileAnOpenOneKeepsMining() throws IOException {
        engine.publish(FakeJob.newBlock(9));
        startV2(settings -> settings.withMaxChannels(2));
        V2Peer proxy = miner(0);
        long mining = openStandard(proxy, "addr.w").channelId();
        firstStandardJob(proxy);
        proxy.send(open(2, "slow.wrong"))
                .send(new UpdateChannel(99, 1e12f, Target.MAX))
                .send(open(3, "second"))
                .send(open(4, "third"));
        awaitCheckOf("third");

        proxy.send(new SubmitSharesStandard(mining, 0, 9, 1, 0x514f20acL, 2)).expect(SubmitSharesSuccess.class);

        database.complete(true);
        assertThat(proxy.expect(OpenMiningChannelError.class)).isEqualTo(new OpenMiningChannelError(2, "unknown-user"));
        proxy.expect(UpdateChannelError.class);
        assertThat(proxy.expect(OpenStandardMiningChannelSuccess.class).requestId())
                .isEqualTo(3);
        firstStandardJob(proxy);
        assertThat(proxy.expect(OpenMiningChannelError.class))
                .isEqualTo(new OpenMiningChannelError(4, "too-many-channels"));
    }

    @Test
    void aTimeoutCostsATranslatorOnlyThatChannel() throws IOException {
        startV2();
        V2Peer proxy = miner(0);
        openStandard(proxy, "addr.w");
        proxy.send(open(2, "slow.1"));
        V2Peer single = miner(0).send(open(1, "slow.2"));
        awaitCheckOf("slow.1");

        timeOut("slow.2");

        long id = proxy.expect(OpenStandardMiningChannelSuccess.class).channelId();
        assertThat(proxy.expect(CloseChannel.class)).isEqualTo(new CloseChannel(id, "login-unavailable-try-again"));
        assertThat(single.expect(OpenMiningChannelError.class).errorCode()).isEqualTo("login-unavailable-try-again");
    }

    @Test
    void aDisconnectReleasesTheSessionOfAWaitingChannel() throws IOException {
        startV2();
        V2Peer peer = miner(0).send(open(1, "slow.1"));
        awaitCheckOf("slow.1");
        assertThat(engine.lanes).anyMatch(lane -> !lane.sessions.isEmpty());

        peer.close();

        await().until(() -> engine.lanes.stream().allMatch(lane -> lane.sessions.isEmpty()));
    }

    @Test
    void aFamilysLinesWaitForItsLoginInEitherForm() throws IOException {
        engine.lineProtocol = EchoDialog::new;
        start(limits -> limits, config -> config.eventLoops(1));
        MinerSocket waiting = connect().send("login slow.wrong\nlogin slow.1\nhello");
        awaitCheckOf("slow.wrong");

        assertThat(connect().request("blocking-login alice")).isEqualTo("welcome");

        database.complete(true);
        assertThat(waiting.read()).isEqualTo("wrong password");
        assertThat(waiting.read()).isEqualTo("welcome");
        assertThat(waiting.read()).isEqualTo("hello");
    }

    private record EchoDialog(MinerLink link) implements LineDialog {
        @Override
        public void onLine(String line) {
            String[] words = line.split(" ", -1);
            switch (words[0]) {
                case "login" -> link.login(words[1], "", "", rejection -> link.send(rejection.orElse("welcome")));
                case "blocking-login" -> link.send(link.login(words[1], "", "").orElse("welcome"));
                default -> link.send(line);
            }
        }

        @Override
        public void onWork(Assignment work) {}
    }
}
