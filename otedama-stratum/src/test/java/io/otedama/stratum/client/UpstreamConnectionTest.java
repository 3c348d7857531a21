package io.otedama.stratum.client;

import static io.otedama.stratum.client.UpstreamRecorder.next;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.netty.buffer.Unpooled;
import io.netty.channel.DefaultEventLoop;
import io.netty.channel.EventLoop;
import io.netty.channel.embedded.EmbeddedChannel;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hex;
import io.otedama.chain.SeededRandom;
import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.spi.UpstreamJob;
import io.otedama.spi.UpstreamPool;
import io.otedama.spi.UpstreamVerdict;
import io.otedama.stratum.upstream.StratumUpstream;
import io.otedama.testkit.Tags;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the Stratum V1 connection to an upstream pool, against a fake pool on a real socket. */
class UpstreamConnectionTest {

    private static final String PASSWORD = "hunter2-3f9a1c77e05b42d8-b6e41d0c95a7f382-6c1e";

    private final FakePool pool = new FakePool();
    private final UpstreamRecorder recorder = new UpstreamRecorder();
    private final UpstreamPool upstream = StratumUpstream.of(
                    "stratum+tcp://127.0.0.1:" + pool.address().getPort(), "farm")
            .withPassword(PASSWORD)
            .open();

    @AfterEach
    void close() {
        upstream.close();
        pool.close();
    }

    private Conversation connect() {
        upstream.start(new UpstreamPool.Request(4, 0, 1), recorder);
        return subscribed(pool);
    }

    private static Conversation subscribed(FakePool pool) {
        Conversation server = pool.accept();
        JsonNode subscribe = server.expect("mining.subscribe");
        assertThat(subscribe.path("params").path(0).asText()).isEqualTo("otedama-upstream/750");
        server.reply(subscribe, "[[],\"58029a11\",4]");
        server.expect("mining.extranonce.subscribe");
        return server;
    }

    @Test
    void suggestsOneSharePerFiveSecondsAndTranslatesJobsAndVerdicts() throws InterruptedException {
        upstream.announceHashrate(BigInteger.TEN.pow(16));
        try (Conversation server = connect()) {
            assertThat(server.expect("mining.suggest_difficulty").path("params").toString())
                    .isEqualTo("[11600000]");
            server.reply(server.expect("mining.authorize"), "true");
            // The suggestion is repeated for pools that ignore it before login.
            server.expect("mining.suggest_difficulty");
            server.sendWork("1024", "a");
            UpstreamJob job = next(recorder.jobs);
            assertThat(Hex.encode(job.coinbasePrefix())).startsWith("01000000").endsWith("58029a11");
            assertThat(job.target()).isEqualTo(Difficulty.of(1_024).toTarget(1));

            BlockingQueue<UpstreamVerdict> verdicts = new LinkedBlockingQueue<>();
            job.submitter().submit(Hex.decode("01020304"), 2, 0x10, 0x20, verdicts::add);
            JsonNode submit = server.expect("mining.submit");
            assertThat(submit.path("params").toString())
                    .isEqualTo("[\"farm\",\"a\",\"01020304\",\"00000010\",\"00000020\"]");
            server.send("{\"id\":" + submit.get("id") + ",\"result\":null,\"error\":[21,\"Stale\",null]}");
            assertThat(next(verdicts)).isEqualTo(UpstreamVerdict.STALE);

            String refresh = Vectors.notify("b").replace("true", "false");
            server.send(refresh);
            assertThat(next(recorder.jobs).clean()).isFalse();
            server.send("{\"id\":null,\"method\":\"mining.set_extranonce\",\"params\":[\"aabbccdd\",4]}");
            server.send(refresh);
            assertThat(next(recorder.jobs).clean())
                    .as("a job with a new extranonce")
                    .isTrue();

            upstream.reconnect();
            next(recorder.disconnects);
            job.submitter().submit(new byte[4], 2, 0, 0, verdicts::add);
            assertThat(next(verdicts)).isEqualTo(UpstreamVerdict.DROPPED);
        }
    }

    @Test
    void minimumDifficultyIsSuggestedFirstAndConfiguredOnlyIfUpstreamGoesBelowIt() throws InterruptedException {
        try (Conversation server = connect()) {
            server.reply(server.expect("mining.authorize"), "true");
            server.sendWork("1024", "a");
            next(recorder.jobs);

            upstream.announceHashrate(BigInteger.ONE, Difficulty.of(1_000).toTarget(1));
            assertThat(server.expect("mining.suggest_difficulty").path("params"))
                    .hasToString("[1000]");

            for (int minimum : new int[] {524_288, 16}) {
                upstream.announceHashrate(BigInteger.ONE, Difficulty.of(minimum).toTarget(1));
                assertThat(server.expect("mining.suggest_difficulty").path("params"))
                        .hasToString("[" + minimum + "]");
                assertThat(server.expect("mining.configure").findValue("minimum-difficulty.value"))
                        .hasToString(String.valueOf(minimum));
            }
        }
    }

    @Test
    void disconnectBeforeLoginIsHandshakeFailure() throws InterruptedException {
        connect().close();
        assertThat(next(recorder.failures)).isEqualTo(UpstreamPool.Failure.HANDSHAKE);

        try (Conversation server = subscribed(pool)) {
            server.reply(server.expect("mining.authorize"), "true");
            server.sendWork("1024", "a");
            next(recorder.jobs);
        }
        assertThat(next(recorder.failures)).isEqualTo(UpstreamPool.Failure.CONNECTION);
    }

    /** The first five are the codes and messages of para 0.6.0. */
    @Test
    void rejectionWithUnusualCodeIsClassifiedByMessage() throws InterruptedException {
        Map<String, UpstreamVerdict> expected = Map.of(
                "[1,\"Invalid JobID\",null]", UpstreamVerdict.STALE,
                "[2,\"Stale\",null]", UpstreamVerdict.STALE,
                "[3,\"Ntime out of range\",null]", UpstreamVerdict.REJECTED,
                "[4,\"Duplicate\",null]", UpstreamVerdict.DUPLICATE,
                "[5,\"Above target\",null]", UpstreamVerdict.LOW_DIFFICULTY,
                "[20,\"Low difficulty share\",null]", UpstreamVerdict.LOW_DIFFICULTY,
                "[22,\"Stale or duplicate\",null]", UpstreamVerdict.DUPLICATE);
        try (Conversation server = connect()) {
            server.reply(server.expect("mining.authorize"), "true");
            server.sendWork("1024", "a");
            UpstreamJob job = next(recorder.jobs);
            BlockingQueue<UpstreamVerdict> verdicts = new LinkedBlockingQueue<>();
            for (String error : expected.keySet()) {
                job.submitter().submit(new byte[4], 2, 0, 0, verdicts::add);
                server.send("{\"id\":" + server.expect("mining.submit").get("id") + ",\"error\":" + error + "}");

                assertThat(next(verdicts)).as(error).isEqualTo(expected.get(error));
            }
        }
    }

    @Test
    void pendingSharesAreBoundedAndExcessIsDropped() throws InterruptedException {
        try (Conversation server = connect()) {
            server.reply(server.expect("mining.authorize"), "true");
            server.sendWork("1024", "a");
            UpstreamJob job = next(recorder.jobs);
            Queue<UpstreamVerdict> verdicts = new ConcurrentLinkedQueue<>();
            for (int nonce = 0; nonce < 10_000; nonce++) {
                job.submitter().submit(new byte[4], 2, 0, nonce, verdicts::add);
            }

            assertThat(verdicts.size()).isGreaterThanOrEqualTo(10_000 - 4_096);
            assertThat(verdicts).contains(UpstreamVerdict.DROPPED);
        }
    }

    @Test
    void rejectionQuotingPasswordIsMaskedAndTruncated() throws InterruptedException {
        try (Conversation server = connect()) {
            JsonNode authorize = server.expect("mining.authorize");
            server.send("{\"id\":" + authorize.get("id") + ",\"result\":null,\"error\":[24,\"wrong " + PASSWORD + "\\n"
                    + "x".repeat(5_000) + "\",null]}");

            assertThat(next(recorder.disconnects))
                    .contains("wrong ***")
                    .doesNotContain(PASSWORD, "\n")
                    .hasSizeLessThanOrEqualTo(200);
        }
    }

    @Test
    void passwordIsMaskedEvenAtTruncationPoint() throws InterruptedException {
        try (Conversation server = connect()) {
            JsonNode authorize = server.expect("mining.authorize");
            server.send("{\"id\":" + authorize.get("id") + ",\"error\":\"" + "x".repeat(160) + PASSWORD + "\"}");

            assertThat(next(recorder.disconnects)).endsWith("x***");
        }
    }

    @Test
    void numberWithHugeExponentIsProtocolError() throws InterruptedException {
        try (Conversation server = connect()) {
            server.send("{\"method\":\"mining.set_difficulty\",\"params\":[9e99100000001]}");

            assertThat(next(recorder.disconnects)).startsWith("cannot read a message");
        }
    }

    @Test
    void overlongLineClosesConnection() throws InterruptedException {
        try (Conversation server = connect()) {
            server.sendRaw("x".repeat(65_537));

            assertThat(next(recorder.disconnects)).contains("65536 bytes");
        }
    }

    @Test
    void responsesDoNotPileUpForUpstreamThatNeverReads() throws InterruptedException {
        try (Conversation server = connect()) {
            server.reply(server.expect("mining.authorize"), "true");
            int requests = 400; // 24 MB, far more than socket buffers hold
            String ping = "{\"id\":\"" + "x".repeat(60_000) + "\",\"method\":\"mining.ping\"}";
            for (int i = 0; i < requests; i++) {
                server.send(ping);
            }
            server.sendWork("1024", "a");
            next(recorder.jobs).submitter().submit(new byte[4], 2, 0, 0, verdict -> {});

            int responses = 0;
            while (!server.readLine().contains("mining.submit")) {
                responses++;
            }
            assertThat(responses).isLessThan(requests);
        }
    }

    @Test
    @Tag(Tags.LONG)
    void hangingUpstreamTimesOutSharesAndIsDisconnected() throws InterruptedException {
        try (Conversation server = connect()) {
            server.reply(server.expect("mining.authorize"), "true");
            server.sendWork("1024", "a");
            BlockingQueue<UpstreamVerdict> verdicts = new LinkedBlockingQueue<>();
            next(recorder.jobs).submitter().submit(new byte[4], 2, 0, 0, verdicts::add);

            assertThat(next(verdicts)).isEqualTo(UpstreamVerdict.TIMED_OUT);
            assertThat(recorder.disconnects.poll(4, TimeUnit.MINUTES)).contains("idle timeout");
        }
    }

    @Test
    void serverThatSendsButNeverReadsIsDisconnected() throws InterruptedException {
        BlockingQueue<String> reasons = new LinkedBlockingQueue<>();
        try (StratumClient client = pool.client()
                .reconnect(ReconnectPolicy.OFF)
                .timeouts(
                        ClientTimeouts.DEFAULT.withHandshake(Duration.ofDays(1)).withIdle(Duration.ofMillis(300)))
                .listener(new ClientListener() {
                    @Override
                    public void onDisconnected(DisconnectReason reason, String detail) {
                        reasons.add(detail);
                    }
                })
                .build()) {
            var unused = client.start();
            try (Conversation server = pool.accept()) {
                byte[] data = new byte[1 << 20];
                await().atMost(Duration.ofMillis(FakePool.WAIT_MS))
                        .pollInterval(Duration.ofMillis(5))
                        .ignoreException(UncheckedIOException.class)
                        .until(() -> {
                            if (reasons.isEmpty()) {
                                client.sendRaw(data);
                                server.send("{\"method\":\"pong\"}");
                            }
                            return !reasons.isEmpty();
                        });
            }
        }
        assertThat(next(reasons)).contains("idle timeout");
    }

    @Test
    void redirectToAnotherHostNameStaysOnConfiguredHost() throws InterruptedException {
        try (Conversation server = connect();
                FakePool other = new FakePool()) {
            int port = other.address().getPort();
            server.send("{\"method\":\"client.reconnect\",\"params\":[\"localhost\"," + port + ",0]}");

            assertThat(next(recorder.disconnects)).contains("127.0.0.1").doesNotContain("localhost");
            subscribed(other).close();
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void mutatedMessagesYieldJobOrProtocolError() {
        SplittableRandom random = new SplittableRandom(SeededRandom.seedFor(UpstreamConnectionTest.class));
        List<String> messages = List.of(
                "{\"id\":2,\"result\":[[],\"58029a11\",4],\"error\":null}",
                "{\"id\":5,\"result\":true,\"error\":null}",
                "{\"id\":1,\"result\":{\"version-rolling\":true,\"version-rolling.mask\":\"1fffe000\"}}",
                "{\"id\":null,\"method\":\"mining.set_difficulty\",\"params\":[1024.5]}",
                "{\"id\":null,\"method\":\"mining.set_target\",\"params\":[\"" + "0f".repeat(32) + "\"]}",
                "{\"id\":null,\"method\":\"mining.set_extranonce\",\"params\":[\"aabbccdd\",8]}",
                Vectors.notify("a"),
                "{\"id\":null,\"method\":\"mining.set_version_mask\",\"params\":[\"00ffe000\"]}",
                "{\"id\":7,\"method\":\"client.get_version\",\"params\":[]}",
                "{\"id\":null,\"method\":\"client.show_message\",\"params\":[\"hello\"]}",
                "{\"id\":17,\"result\":null,\"error\":[21,\"Stale\",null]}",
                "{\"id\":null,\"method\":\"client.reconnect\",\"params\":[\"localhost\",3333,10]}");
        EventLoop neverRuns = new DefaultEventLoop();
        ClientConfig config = new ClientConfig();
        config.user = "farm";
        config.versionMask = StratumClientBuilder.BIP320_MASK;
        List<Throwable> escaped = new ArrayList<>();
        AtomicInteger jobs = new AtomicInteger();
        try (StratumClient client = pool.client().reconnect(ReconnectPolicy.OFF).build()) {
            client.addWorkListener(job -> jobs.addAndGet(job == null ? 0 : 1));
            for (int round = 0; round < SeededRandom.rounds(600, 100_000); round++) {
                EmbeddedChannel channel = new EmbeddedChannel();
                new ClientConnection(config, 1, pool.address(), neverRuns, client).prepare(channel.pipeline());
                int damaged = random.nextInt(messages.size());
                for (int i = 0; i < messages.size() && channel.isOpen(); i++) {
                    String line = i == damaged ? mutate(messages.get(i), random) : messages.get(i);
                    try {
                        channel.writeInbound(Unpooled.copiedBuffer(line + "\n", StandardCharsets.UTF_8));
                    } catch (RuntimeException e) {
                        escaped.add(new AssertionError(line, e));
                    }
                }
                channel.finishAndReleaseAll();
            }
        }
        assertThat(escaped).isEmpty();
        assertThat(jobs).hasValueGreaterThan(100);
    }

    private static String mutate(String line, SplittableRandom random) {
        String[] pieces = {"", "0", "-", "9e99", "\"", "[", "]", "{", ",", "null", "ff", "99999999999999999999", "\\"};
        int at = random.nextInt(line.length());
        return line.substring(0, at)
                + pieces[random.nextInt(pieces.length)]
                + line.substring(Math.min(line.length(), at + random.nextInt(3)));
    }

    @ParameterizedTest
    @CsvSource({"other.pool.example, eu.pool.example:3333", "EU.pool.example, EU.pool.example:4444"})
    void redirectIsFollowedOnlyWithinConfiguredHost(String host, String expected) throws InterruptedException {
        BlockingQueue<String> attempts = new LinkedBlockingQueue<>();
        ClientLife<ClientLink> lifecycle = new ClientLife<>(
                null,
                ReconnectPolicy.exponential(Duration.ofMillis(1), Duration.ofMillis(1)),
                InetSocketAddress.createUnresolved("eu.pool.example", 3333),
                new ClientLife.Owner<>() {
                    @Override
                    public ClientLink connect(long number, InetSocketAddress server, EventLoop loop) {
                        attempts.add(server.getHostString() + ":" + server.getPort());
                        throw new IllegalStateException("this test opens no socket");
                    }

                    @Override
                    public void stopped() {}
                });
        lifecycle.restrictRedirectsToHost();
        lifecycle.onLoop(
                () -> lifecycle.closedAnnounced(new Redirect(InetSocketAddress.createUnresolved(host, 4444), 0)));

        assertThat(next(attempts)).isEqualTo(expected);
        lifecycle.close();
    }

    @ParameterizedTest
    @CsvSource({
        "stratum+tcp://pool.example:3333/, stratum+tcp://pool.example:3333",
        "pool.example:3333, stratum+tcp://pool.example:3333",
        "Stratum+TLS://[::1]:443, stratum+ssl://[::1]:443"
    })
    void commonSpellingsOfAUrlAreAccepted(String url, String expectedUrl) {
        assertThat(StratumUpstream.of(url, "farm").url()).isEqualTo(expectedUrl);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "pool.example",
                "http://pool.example:80",
                "pool.example:0",
                "pool.example:3336/noKey",
                "stratum+tcp://farm:" + PASSWORD + "@pool.example:3333"
            })
    void invalidUrlIsRejectedWithoutEchoingIt(String url) {
        assertThatThrownBy(() -> StratumUpstream.of(url, "farm"))
                .isInstanceOfSatisfying(
                        ConfigurationException.class,
                        e -> assertThat(e.problems())
                                .extracting(ConfigProblem::key)
                                .containsExactly("url"))
                .hasMessageNotContaining(PASSWORD);
    }
}
