package io.otedama.gateway.notify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import com.sun.net.httpserver.HttpServer;
import io.otedama.gateway.alert.Channel;
import io.otedama.gateway.notify.Notification.Kind;
import io.otedama.gateway.notify.NotifyTarget.Form;
import io.otedama.spi.PoolClock;
import io.otedama.testkit.HttpReceiver;
import io.otedama.testkit.HttpReceiver.Post;
import io.otedama.testkit.HttpReceiver.Response;
import io.otedama.testkit.Tags;
import io.otedama.testkit.VirtualClock;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DeliveryTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** A worker name that would be interpreted as markup in Discord and HTML, and as a header in an e-mail. */
    private static final String WORKER = "@everyone **x** [a](http://b.example)\r\nBcc: c@d.example <b>";

    private static final Digest FOUND = Digest.of(new Notification(
            Kind.BLOCK_FOUND, 1_700_000_000_000L, "found block 7 by " + WORKER, Map.of("height", 7, "worker", WORKER)));

    @AutoClose
    private final Deliveries deliveries = new Deliveries(Letterhead.NONE, PoolClock.system());

    private HttpReceiver receiver;

    @BeforeEach
    void start() throws IOException {
        receiver = new HttpReceiver();
    }

    @AfterEach
    void stop() {
        receiver.close();
    }

    private static NotifyTarget target(Form form, String to, String secret, String server) {
        return new NotifyTarget(form, to, secret, server, "pool@pool.example", List.of(), Duration.ZERO);
    }

    private Post deliver(Form form, String to, String secret) throws Exception {
        new HttpDelivery(target(form, to, secret, receiver.url()), PoolClock.system()).send(FOUND);
        return receiver.posts().get(0);
    }

    @Test
    void aWebHookGetsSignedJson() throws Exception {
        Post post = deliver(Form.WEBHOOK, receiver.url() + "/hook?a=b", "s3cret");

        assertThat(post.path()).isEqualTo("/hook?a=b");
        assertThat(post.header(HttpDelivery.SIGNATURE_HEADER))
                .isEqualTo(
                        "sha256=" + HttpDelivery.signature("s3cret", post.body().getBytes(StandardCharsets.UTF_8)));
        JsonNode json = JSON.readTree(post.body());
        assertThat(json.get("kind").asText()).isEqualTo("block-found");
        assertThat(json.get("count").asInt()).isOne();
        JsonNode notification = json.get("newest").get(0);
        assertThat(notification.get("time").asText()).isEqualTo("2023-11-14T22:13:20Z");
        assertThat(notification.get("worker").asText()).isEqualTo(WORKER);
        assertThat(notification.get("height").asInt()).isEqualTo(7);
    }

    /** The example of RFC 4231, test case 2. */
    @Test
    void signatureMatchesRfc4231Vector() {
        assertThat(HttpDelivery.signature("Jefe", "what do ya want for nothing?".getBytes(StandardCharsets.US_ASCII)))
                .isEqualTo("5bdcc146bf60754e6a042426089575c75a003f089d2739839dec58b964ec3843");
    }

    @Test
    void discordMessageEscapesMarkupAndMentions() throws Exception {
        JsonNode json = JSON.readTree(deliver(Form.DISCORD, receiver.url(), "").body());

        assertThat(json.get("content").asText())
                .startsWith("**block found**\n")
                .contains("\\@everyone \\*\\*x\\*\\* \\[a\\]\\(http\\:\\/\\/b.example\\)")
                .hasSizeLessThan(2_000);
        assertThat(json.get("allowed_mentions").get("parse")).isEmpty();
    }

    @Test
    void telegramGetsPlainTextForAChat() throws Exception {
        Post post = deliver(Form.TELEGRAM, "-100123", "12:token");

        assertThat(post.path()).isEqualTo("/bot12:token/sendMessage");
        JsonNode json = JSON.readTree(post.body());
        assertThat(json.get("chat_id").asText()).isEqualTo("-100123");
        assertThat(json.get("text").asText()).isEqualTo("block found\nfound block 7 by " + WORKER);
        assertThat(json.has("parse_mode")).isFalse();
    }

    @Test
    void ntfyGetsATitleAndAText() throws Exception {
        Post post = deliver(Form.NTFY, receiver.url() + "/topic", "tk_1");

        assertThat(post.header("Title")).isEqualTo("block found");
        assertThat(post.header("Authorization")).isEqualTo("Bearer tk_1");
        assertThat(post.body()).isEqualTo("found block 7 by " + WORKER);
    }

    @ParameterizedTest
    @ValueSource(strings = {"WEBHOOK", "EVENTS", "NTFY", "DISCORD"})
    void aLoginInTheUrlIsSent(Form form) throws Exception {
        Post post = deliver(form, receiver.url().replace("//", "//me:p%40ss:+word@") + "/topic", "");

        assertThat(post.header("Authorization"))
                .isEqualTo("Basic "
                        + Base64.getEncoder().encodeToString("me:p@ss:+word".getBytes(StandardCharsets.UTF_8)));
    }

    @ParameterizedTest
    @CsvSource({
        "400,Logged out,",
        "401,Unauthorized,",
        "403,by your proxy,",
        "400,Bad Request: chat not found,UNWANTED",
        "403,Forbidden: bot was blocked by the user,UNWANTED",
        "400,Bad Request: TOPIC_CLOSED,DENIED"
    })
    void telegramsDescriptionDecidesWhetherTheChatOrTheBotFails(
            int status, String description, Channel.Rejection ofChat) {
        receiver.respondWith(post -> new Response(status, Map.of(), "{\"description\":\"" + description + "\"}"));
        TelegramAlerts bot = new TelegramAlerts(
                target(Form.TELEGRAM, "1", "1:token", receiver.url()), Letterhead.NONE, new VirtualClock(0));

        var failure =
                assertThatThrownBy(() -> bot.send("12345", "title", "text")).hasMessageContaining(description);

        assertThat(bot.admits(true)).isEqualTo(ofChat != null);
        if (ofChat != null) {
            failure.hasFieldOrPropertyWithValue("rejection", ofChat);
        }
    }

    @Test
    void aCustomersGroupIsFollowedToItsNewId() {
        receiver.respondWith(post -> post.body().contains("-10077")
                ? new HttpReceiver.Response(429, Map.of(), "{\"parameters\":{\"retry_after\":7}}")
                : new HttpReceiver.Response(400, Map.of(), "{\"parameters\":{\"migrate_to_chat_id\":-10077}}"));
        HttpDelivery bot = new HttpDelivery(target(Form.TELEGRAM, "1", "1:token", receiver.url()), PoolClock.system());
        assertThatThrownBy(() -> bot.sendToChat("-12345", "title", "text"))
                .hasMessageStartingWith("the server responded with 429");
    }

    @Test
    void aGroupInSlowModeDoesNotPauseTheBot() {
        receiver.respondWith(post -> new HttpReceiver.Response(429, Map.of(), "{\"parameters\":{\"retry_after\":7}}"));
        HttpDelivery bot = new HttpDelivery(target(Form.TELEGRAM, "1", "1:token", receiver.url()), PoolClock.system());

        assertThatThrownBy(() -> bot.sendToChat("12345", "title", "text"))
                .hasFieldOrPropertyWithValue("retryAfter", Duration.ofSeconds(7));
        assertThatThrownBy(() -> bot.sendToChat("-10077", "title", "text"))
                .hasFieldOrPropertyWithValue("retryAfter", Duration.ZERO)
                .hasFieldOrPropertyWithValue("rejection", Channel.Rejection.TEMPORARY);
    }

    @Test
    void workerNameCannotInjectEmailRecipients() throws Exception {
        GreenMail mail = new GreenMail(ServerSetup.SMTP.dynamicPort());
        mail.start();
        try {
            String server = "smtp://127.0.0.1:" + mail.getSmtp().getPort();
            deliveries
                    .toOperator(target(Form.EMAIL, "me@home.example", "", server))
                    .send(FOUND);

            MimeMessage[] all = mail.getReceivedMessages();
            assertThat(all).hasSize(1);
            assertThat(all[0].getSubject()).isEqualTo("Otedama: block found");
            assertThat(all[0].getAllRecipients()).containsExactly(new InternetAddress("me@home.example"));
            assertThat(all[0].getContent().toString()).startsWith("found block 7 by @everyone **x**");
            assertThat(all[0].getContentType()).startsWith("text/plain");
        } finally {
            mail.stop();
        }
    }

    @Test
    void aPasswordIsNotSentInTheClear() throws Exception {
        try (ScriptedMailServer mail = new ScriptedMailServer(false)) {
            Delivery delivery = deliveries.toOperator(target(Form.EMAIL, "me@home.example", "password", mail.url()));

            assertThatThrownBy(() -> delivery.send(FOUND)).hasMessageContaining("STARTTLS");
            assertThat(mail.received).noneMatch(line -> line.startsWith("AUTH") || line.startsWith("MAIL"));
        }
    }

    @Test
    void mailCountsAsDeliveredOnceDataIsAcceptedEvenIfTheConnectionBreaks() throws Exception {
        try (ScriptedMailServer mail = new ScriptedMailServer(false)) {
            deliveries
                    .toOperator(target(Form.EMAIL, "me@home.example", "", mail.url()))
                    .send(FOUND);

            assertThat(mail.received).containsOnlyOnce(".");
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void untrustedCertificateIsAcceptedOnlyWithoutAPassword() throws Exception {
        try (ScriptedMailServer mail = new ScriptedMailServer(true)) {
            Delivery withPassword = deliveries.toOperator(target(Form.EMAIL, "me@home.example", "word", mail.url()));
            assertThatThrownBy(() -> withPassword.send(FOUND)).hasMessageContaining("TLS");
            assertThat(mail.received).noneMatch(line -> line.startsWith("AUTH"));

            deliveries
                    .toOperator(target(Form.EMAIL, "me@home.example", "", mail.url()))
                    .send(FOUND);

            assertThat(mail.received).containsSubsequence("STARTTLS", "STARTTLS", "DATA", ".");
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void responseToMailDataMayTakeLongerThanTheGreetingTimeout() throws Exception {
        int greetingMs = 1_000;
        try (ScriptedMailServer mail = new ScriptedMailServer(true);
                Deliveries impatient = new Deliveries(Letterhead.NONE, greetingMs, PoolClock.system())) {
            mail.afterData = () -> CompletableFuture.supplyAsync(
                            () -> "250 clean",
                            CompletableFuture.delayedExecutor(2L * greetingMs, TimeUnit.MILLISECONDS))
                    .join();
            Delivery delivery = impatient.toOperator(target(Form.EMAIL, "me@home.example", "", mail.url()));

            // A busy host may miss the greeting timeout.
            await().atMost(Duration.ofMinutes(1))
                    .pollInSameThread()
                    .ignoreExceptions()
                    .untilAsserted(() -> delivery.send(FOUND));

            assertThat(mail.received).containsOnlyOnce(".");
        }
    }

    @Test
    void smtpUsernameMayDifferFromTheSenderAddress() throws Exception {
        SSLContext before = SSLContext.getDefault();
        try (ScriptedMailServer mail = new ScriptedMailServer(true)) {
            SSLContext.setDefault(mail.certificate.clientContext());

            deliveries
                    .toOperator(new NotifyTarget(
                            Form.EMAIL,
                            "me@home.example",
                            "word",
                            mail.url(),
                            "pool@pool.example",
                            List.of(),
                            Duration.ZERO,
                            "apikey"))
                    .send(FOUND);

            String signIn = Base64.getEncoder().encodeToString("apikey\0apikey\0word".getBytes(StandardCharsets.UTF_8));
            assertThat(mail.received)
                    .containsSubsequence("STARTTLS", "AUTH PLAIN " + signIn, "MAIL FROM:<pool@pool.example>");
        } finally {
            SSLContext.setDefault(before);
        }
    }

    @Test
    void smtpsNeverFallsBackToPlaintext() throws Exception {
        try (ScriptedMailServer mail = new ScriptedMailServer(false)) {
            Delivery delivery = deliveries.toOperator(
                    target(Form.EMAIL, "me@home.example", "", mail.url().replace("smtp", "smtps")));

            assertThatThrownBy(() -> delivery.send(FOUND)).hasRootCauseInstanceOf(SSLException.class);
        }
    }

    @Test
    void discordRequestWaitsUntilTheMessageIsSaved() throws Exception {
        Post post = deliver(Form.DISCORD, receiver.url() + "/hook?thread_id=7", "");

        assertThat(post.path()).isEqualTo("/hook?thread_id=7&wait=true");
        assertThat(post.header("User-Agent")).matches("DiscordBot \\(\\S+, \\S+\\)");
    }

    @Test
    void followsTelegramGroupMigrationToTheNewChatId() throws Exception {
        String moved = "{\"ok\":false,\"error_code\":400,\"parameters\":{\"migrate_to_chat_id\":-1001234567890}}";
        receiver.respondWith(post ->
                post.body().contains("\"-5\"") ? new Response(400, Map.of(), moved) : new Response(200, Map.of(), ""));

        deliver(Form.TELEGRAM, "-5", "12:token");

        assertThat(receiver.posts())
                .last()
                .satisfies(post -> assertThat(post.body()).contains("-1001234567890"));
    }

    @Test
    void unreachableReceiverGivesAReadableError() {
        receiver.close();

        assertThatThrownBy(() -> deliver(Form.WEBHOOK, receiver.url() + "/hook", ""))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("cannot be reached");
    }

    @Test
    void doesNotFollowRedirects() {
        receiver.respondWith(307);

        assertThatThrownBy(() -> deliver(Form.WEBHOOK, receiver.url() + "/hook", ""))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("307");
        assertThat(receiver.posts()).hasSize(1);
    }

    @Test
    void successStatusCountsAsDeliveredEvenIfTheBodyNeverEnds() throws Exception {
        CountDownLatch end = new CountDownLatch(1);
        HttpServer streamingServer = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        streamingServer.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write('x');
            exchange.getResponseBody().flush();
            try {
                end.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        streamingServer.start();
        try {
            String url = "http://127.0.0.1:" + streamingServer.getAddress().getPort();
            new HttpDelivery(target(Form.WEBHOOK, url, "", ""), PoolClock.system()).send(FOUND);
        } finally {
            end.countDown();
            streamingServer.stop(0);
        }
    }

    @ParameterizedTest
    @Tag(Tags.SLOW)
    @ValueSource(booleans = {true, false})
    void rejectionKeepsItsStatusAndDelayIfTheBodyIsCutOffOrStalls(boolean isCutOff) throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.getRequestBody().readAllBytes();
            exchange.getResponseHeaders().add("Retry-After", "600");
            exchange.sendResponseHeaders(429, 100);
            exchange.getResponseBody().write('{');
            exchange.getResponseBody().flush();
            if (isCutOff) {
                exchange.close();
            }
        });
        server.start();
        try {
            String url = "http://127.0.0.1:" + server.getAddress().getPort();

            assertThatThrownBy(() -> deliver(Form.WEBHOOK, url, ""))
                    .hasMessageStartingWith("responded with 429")
                    .isInstanceOfSatisfying(
                            Delivery.DeliveryRejectedException.class,
                            rejected -> assertThat(rejected.retryAfter()).hasMinutes(10));
        } finally {
            server.stop(0);
        }
    }

    /** Simple servers end a response by closing the connection. They must not receive the same notifications again. */
    @Test
    void acceptsSuccessResponseTerminatedByConnectionClose() throws Exception {
        byte[] answer = "HTTP/1.0 200 OK\r\n\r\n{\"ok\":true}".getBytes(StandardCharsets.US_ASCII);
        int messageCount = 20;
        try (ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            CompletableFuture<Void> served = CompletableFuture.runAsync(() -> {
                for (int i = 0; i < messageCount; i++) {
                    try (Socket socket = server.accept()) {
                        socket.getInputStream().read(new byte[10_000]);
                        socket.getOutputStream().write(answer);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                }
            });
            Delivery delivery = new HttpDelivery(
                    target(Form.WEBHOOK, "http://127.0.0.1:" + server.getLocalPort(), "", ""), PoolClock.system());
            for (int i = 0; i < messageCount; i++) {
                delivery.send(FOUND);
            }
            assertThat(served).succeedsWithin(Duration.ofMinutes(1));
        }
    }

    @Test
    void deliversWhileTheApplicationOccupiesTheCommonPool() throws Exception {
        int threads = ForkJoinPool.getCommonPoolParallelism();
        CountDownLatch occupied = new CountDownLatch(threads);
        CountDownLatch end = new CountDownLatch(1);
        try {
            for (int i = 0; i < threads; i++) {
                var unused = ForkJoinPool.commonPool().submit(() -> {
                    occupied.countDown();
                    end.await();
                    return null;
                });
            }
            occupied.await();

            deliver(Form.WEBHOOK, receiver.url() + "/hook", "");
        } finally {
            end.countDown();
        }

        assertThat(receiver.posts()).hasSize(1);
    }

    @Test
    void truncationDoesNotSplitASurrogatePair() throws Exception {
        String emoji = "x" + "\ud83d\ude00".repeat(3_000);
        new HttpDelivery(target(Form.NTFY, receiver.url(), "", ""), PoolClock.system())
                .send(Digest.of(new Notification(Kind.ALARM, 1, emoji, Map.of())));

        assertThat(receiver.posts().get(0).body()).endsWith("\ud83d\ude00\u2026");
    }

    /** The HTTP client's exceptions contain URLs and headers, and end up in the log. */
    @Test
    void targetNamesAndErrorsContainNoSecrets() {
        assertThat(NotifyTarget.webhook("https://me:secret@a.example/secret", "")
                        .name())
                .isEqualTo("webhook https://a.example");
        assertThatThrownBy(() -> target(Form.TELEGRAM, "5", "12:secret\n", ""))
                .hasMessageContaining("notify.secret")
                .hasMessageNotContaining("12:secret");
        assertThatThrownBy(() -> target(Form.NTFY, "https://a.example/b", "tk secret", ""))
                .hasMessageContaining("notify.secret")
                .hasMessageNotContaining("tk secret");
        assertThatThrownBy(() -> target(Form.TELEGRAM, "5", "12:a", "a b")).hasMessageContaining("notify.server");
    }
}
