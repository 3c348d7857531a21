package io.otedama.stratum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.security.Guard;
import io.otedama.security.GuardConfig;
import io.otedama.security.GuardConfigBuilder;
import io.otedama.security.GuardedAction;
import io.otedama.security.Misbehaviour;
import io.otedama.security.RateLimit;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.PoolControl.Ban;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.net.InetAddress;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** RULE 21 over Stratum V1, with real sockets and no exempt network. */
class GuardedServerIT extends ServerTest {
    private static final String HONEST = "127.0.0.2";
    private static final String BAD = "127.0.0.3";
    private static final String WARNING = "client.show_message";

    private final List<MinerSocket> sockets = new ArrayList<>();

    @AfterEach
    void closeSockets() throws IOException {
        for (MinerSocket socket : sockets) {
            socket.close();
        }
    }

    private Guard installGuard(UnaryOperator<GuardConfigBuilder> settings) {
        GuardConfig config =
                settings.apply(GuardConfig.builder().exempt(List.of())).build();
        Guard guard = new Guard(config, engine.clock(), engine.metrics, event -> {});
        engine.guard = guard;
        return guard;
    }

    private MinerSocket connectFrom(String address) throws IOException {
        MinerSocket socket = new MinerSocket(Objects.requireNonNull(server).localAddress(), address);
        sockets.add(socket);
        return socket;
    }

    private static boolean shareIsAccepted(MinerSocket miner) throws IOException {
        return miner.request(MinerSocket.submit(7, "1")).contains("\"result\":true");
    }

    @Test
    void rule21GarbageSenderIsBannedAndHonestMinersAreUnaffected() throws IOException {
        Guard guard = installGuard(config -> config);
        start();
        MinerSocket honest = connectFrom(HONEST).handshake(false);
        for (int i = 0; i < 40 && !guard.isBanned(InetAddress.getByName(BAD)); i++) {
            MinerSocket garbage = connectFrom(BAD).send("{garbage");
            assertThat(garbage.read()).isNotEqualTo("");
            garbage.close();
            assertThat(shareIsAccepted(honest)).isTrue();
        }
        assertThat(guard.bans(10)).extracting(Ban::network).containsExactly(BAD);
        assertThat(connectFrom(BAD).read()).as("refused at connect").isNull();
        assertThat(engine.counter("guard.refused.banned")).isEqualTo(1);
        assertThat(shareIsAccepted(honest)).isTrue();
        assertThat(shareIsAccepted(connectFrom("127.0.0.4").handshake(false))).isTrue();
    }

    @Test
    void rule21PenaltiesEscalateForWorkerWithBadShares() throws IOException {
        Guard guard = installGuard(config -> config);
        engine.publish(FakeJob.newBlock(9));
        engine.verdict = share -> ShareVerdict.DUPLICATE;
        start();
        MinerSocket miner = connectFrom(BAD).handshake(true);
        List<String> lines = new ArrayList<>();
        engine.onRedifficulty = () -> engine.publish(FakeJob.redifficulty(10));
        for (String line = miner.request(MinerSocket.submit(1, "9")); line != null; line = miner.read()) {
            if (line.contains("duplicate share")) {
                miner.send(MinerSocket.submit(1, "9"));
            } else {
                lines.add(line.replaceAll(".*\"method\":\"([a-z._]+)\".*", "$1"));
            }
            assertThat(line).as("the job that it has is never sent again").doesNotContain("[\"9\"");
        }
        assertThat(lines).containsExactly(WARNING, "mining.set_difficulty", "mining.notify", "client.reconnect");
        assertThat(guard.bans(10)).as("dropped, not banned yet").isEmpty();
        engine.verdict = share -> ShareVerdict.DUPLICATE;
        MinerSocket reconnected = connectFrom(BAD).handshake(true);
        StringBuilder shares = new StringBuilder();
        for (int i = 0; i < 20; i++) {
            shares.append(MinerSocket.submit(200 + i, "9")).append('\n');
        }
        // Sent in one write, because the pool closes the connection before the last share.
        reconnected.sendRaw(shares.toString());
        await().atMost(60, TimeUnit.SECONDS).until(() -> !guard.bans(10).isEmpty());
        assertThat(guard.bans(10)).extracting(Ban::network).containsExactly(BAD + " addr.w");
        MinerSocket banned = connectFrom(BAD);
        banned.request("{\"id\":1,\"method\":\"mining.subscribe\",\"params\":[]}");
        assertThat(banned.request("{\"id\":2,\"method\":\"mining.authorize\",\"params\":[\"addr.w\",\"x\"]}"))
                .contains("[24,\"worker is banned from this address for ");
        engine.verdict = share -> ShareVerdict.ACCEPTED;
        MinerSocket sameNameElsewhere = connectFrom(HONEST);
        assertThat(shareIsAccepted(sameNameElsewhere.handshake(true))).isTrue();
    }

    @Test
    void rule21OtherWorkersOnSameConnectionAreUnaffected() throws IOException {
        installGuard(config -> config);
        engine.verdict = share -> Objects.requireNonNull(share.worker).name().endsWith("bad")
                ? ShareVerdict.LOW_DIFFICULTY
                : ShareVerdict.ACCEPTED;
        start();
        MinerSocket farm = connectFrom(BAD).handshake(false);
        farm.request("{\"id\":3,\"method\":\"mining.authorize\",\"params\":[\"addr.bad\",\"x\"]}");
        int responses = 0;
        boolean rejected = false;
        for (int i = 0; i < 80; i++) {
            farm.send(MinerSocket.submit(1, "9"));
            farm.send(MinerSocket.submit(2, "addr.bad", "9", "00000355", "514f20ac", "01cdf8d0"));
        }
        for (int remaining = 160; remaining > 0; ) {
            String line = String.valueOf(farm.read());
            if (!line.contains("method")) {
                remaining--;
                responses += line.contains("\"result\":true") ? 1 : 0;
                rejected |= line.contains("[24,");
            }
        }
        assertThat(responses).as("shares of the good worker").isEqualTo(80);
        assertThat(rejected).as("the bad worker is told").isTrue();
        assertThat(engine.submitted).contains("perhaps a block: addr.bad 9 355/4 514f20ac 1cdf8d0 -");
        assertThat(shareIsAccepted(farm)).isTrue();
    }

    @Test
    @Tag(Tags.SLOW)
    void banClosesExistingConnections() throws IOException {
        Guard guard = installGuard(config -> config);
        start();
        MinerSocket inside = connectFrom(BAD).handshake(false);
        MinerSocket outside = connectFrom(HONEST).handshake(false);
        guard.ban("127.0.0.3/32", Duration.ofHours(1), "test");
        assertThat(inside.read()).isNull();
        assertThat(shareIsAccepted(outside)).isTrue();
    }

    @Test
    void rejectsConnectionsAboveRateLimit() throws IOException {
        installGuard(config -> config.address(GuardedAction.CONNECT, new RateLimit(2, 1)));
        engine.stopClock();
        start();
        assertThat(shareIsAccepted(connectFrom(BAD).handshake(false))).isTrue();
        assertThat(shareIsAccepted(connectFrom(BAD).handshake(false))).isTrue();
        assertThat(connectFrom(BAD).read()).isNull();
        assertThat(shareIsAccepted(connectFrom(HONEST).handshake(false))).isTrue();
        assertThat(engine.counter("guard.refused.too_fast_address")).isEqualTo(1);
    }

    @Test
    void sharesAboveRateLimitAreDelayedButNotLost() throws IOException {
        installGuard(config -> config.workerShares(new RateLimit(64, 1_000)));
        start();
        MinerSocket miner = connectFrom(BAD).handshake(false);
        int shares = 512;
        long start = System.nanoTime();
        for (int i = 0; i < shares; i++) {
            miner.send(MinerSocket.submit(i, "9"));
        }
        for (int i = 0; i < shares; i++) {
            assertThat(miner.read()).contains("\"id\":" + i + ",").contains("true");
        }
        assertThat(System.nanoTime() - start).isGreaterThan(TimeUnit.MILLISECONDS.toNanos(300));
    }

    @Test
    @Tag(Tags.SLOW)
    void closesConnectionOnlyIfMessageIsNotCompletedInTime() throws IOException {
        Guard guard = installGuard(config -> config);
        start(limits -> limits.messageMillis(2_000));
        MinerSocket slow = connectFrom(BAD).handshake(false);
        MinerSocket busy = connectFrom(HONEST).handshake(false);
        long start = System.nanoTime();
        int sent = 0;
        while (slow.isOpen(100) && trySendOneByte(slow)) {
            String line = MinerSocket.submit(sent++, "9");
            busy.sendRaw("\n" + line.substring(0, 40));
            busy.sendRaw(line.substring(40));
            assertThat(System.nanoTime() - start).isLessThan(TimeUnit.MINUTES.toNanos(2));
        }
        assertThat(System.nanoTime() - start).isGreaterThan(TimeUnit.SECONDS.toNanos(1));
        assertThat(guard.standing("addr.w").orElseThrow().events())
                .extracting(event -> event.kind())
                .contains("SLOW_MESSAGE");
        assertThat(busy.send("").read()).contains("\"id\":0");
    }

    private static boolean trySendOneByte(MinerSocket socket) throws IOException {
        try {
            socket.sendRaw(" ");
            return true;
        } catch (SocketException e) {
            return false;
        }
    }

    @Test
    void onlyRejectedUserNameCountsAsFailedLogin() throws IOException {
        Guard guard = installGuard(config -> config);
        for (int i = 0; i < 50; i++) {
            guard.onMisbehaviour(InetAddress.getByName(BAD), "addr.w", Misbehaviour.DUPLICATE_SHARE);
        }
        engine.perOwner = true; // No worker in this test has a payout script.
        start();
        MinerSocket miner = connectFrom(BAD);
        miner.request("{\"id\":1,\"method\":\"mining.subscribe\",\"params\":[]}");
        assertThat(authorize(miner, "addr.w")).contains("banned from this address");
        assertThat(authorize(miner, "addr.other")).contains("no payout script");
        assertThat(failedLogins(guard)).isEmpty();
        assertThat(authorize(miner, "banned")).contains("unauthorized worker");
        assertThat(failedLogins(guard)).containsExactly(1L);
    }

    private static String authorize(MinerSocket miner, String user) throws IOException {
        return miner.request("{\"id\":2,\"method\":\"mining.authorize\",\"params\":[\"" + user + "\",\"x\"]}");
    }

    private static List<Long> failedLogins(Guard guard) {
        return guard.standing(BAD).orElseThrow().events().stream()
                .filter(event -> event.kind().equals("FAILED_LOGIN"))
                .map(event -> event.times())
                .toList();
    }

    @Test
    void sharesOfUnknownWorkerCountAsFailedLoginEvenWithLateVerdict() throws IOException {
        Guard guard = installGuard(config -> config);
        engine.verdictForUnknownWorker = ShareVerdict.PENDING;
        start();
        MinerSocket miner = connectFrom(BAD).handshake(false);
        miner.send(MinerSocket.submit(1, "stranger", "9", "00000355", "514f20ac", "01cdf8d0"));
        await().atMost(60, TimeUnit.SECONDS).until(() -> engine.completePendingShares(ShareVerdict.UNAUTHORIZED) == 1);
        assertThat(miner.read()).contains("[24,");
        assertThat(shareIsAccepted(miner)).isTrue();
        assertThat(guard.standing("addr.w").orElseThrow().events())
                .extracting(event -> event.kind())
                .containsExactly("FAILED_LOGIN");
    }

    /** cgminer reconnects every few seconds until its user name is accepted. */
    @Test
    void minerWithMistypedNameIsAdmittedOnceCorrected() throws IOException {
        installGuard(config -> config);
        start();
        for (int i = 0; i < 51; i++) {
            try (MinerSocket wrong =
                    new MinerSocket(Objects.requireNonNull(server).localAddress(), BAD)) {
                assertThat(authorize(wrong, "banned")).contains("unauthorized worker");
            }
        }
        assertThat(shareIsAccepted(connectFrom(BAD).handshake(false))).isTrue();
    }

    @Test
    @Tag(Tags.SLOW)
    void proxyWaitingForFirstMinerTimesOutWithoutPenalty() throws IOException {
        Guard guard = installGuard(config -> config);
        start();
        MinerSocket proxy = connectFrom(BAD);
        assertThat(proxy.request("{\"id\":1,\"method\":\"mining.subscribe\",\"params\":[]}"))
                .contains("mining.notify");
        engine.clockOffsetNs.set(TimeUnit.SECONDS.toNanos(31));
        assertThat(proxy.read()).isNull();
        assertThat(guard.standing(BAD).orElseThrow().events()).isEmpty();
    }

    @Test
    void silentConnectionCountsAsSlowHandshake() throws IOException {
        Guard guard = installGuard(config -> config);
        start(limits -> limits.handshakeMillis(100));
        MinerSocket silent = connectFrom(BAD);
        assertThat(silent.read()).isNull();
        assertThat(guard.standing(BAD).orElseThrow().events())
                .extracting(event -> event.kind())
                .containsExactly("SLOW_HANDSHAKE");
    }
}
