package io.otedama.s3;

import static io.otedama.s3.ScriptedServer.error;
import static io.otedama.s3.ScriptedServer.lastPage;
import static io.otedama.s3.ScriptedServer.pageBefore;
import static io.otedama.s3.ScriptedServer.response;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.sun.net.httpserver.HttpHandler;
import io.otedama.internal.Threads;
import io.otedama.spi.BackupTarget;
import io.otedama.testkit.JvmProxy;
import io.otedama.testkit.Tags;
import io.otedama.testkit.TestCertificate;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Servers that hang, trickle or fail TLS, and callers that give up. */
class S3ConnectionsTest {
    private static final Duration NEVER = Duration.ofHours(1);
    private static final Duration AT_ONCE = Duration.ofMillis(1);
    private static final Duration SOON = Duration.ofMillis(300);
    private static final S3Limits PATIENT = new S3Limits(NEVER, NEVER, AT_ONCE);

    /** Neither reads the request's body nor responds. */
    private static final HttpHandler HANG = exchange -> Threads.awaitStop(new CountDownLatch(1), 1, TimeUnit.HOURS);

    /** The threads that a call starts inherit the group of its caller. */
    private final ThreadGroup callers = new ThreadGroup("callers");

    private final CompletableFuture<Throwable> outcome = new CompletableFuture<>();
    private volatile boolean stillInterrupted;
    private ScriptedServer server;

    @BeforeEach
    void startServer() throws IOException {
        server = ScriptedServer.plain();
    }

    @AfterEach
    void noThreadIsLeft() {
        try {
            assertThat(Thread.getAllStackTraces().keySet())
                    .extracting(Thread::getName)
                    .doesNotContain(HttpTransport.THREAD_NAME);
            assertThat(callers.activeCount()).isZero();
        } finally {
            server.close();
        }
    }

    private static S3Config config(URI endpoint) {
        return new S3Config("s3://pool", endpoint, null, "ACCESS", "secret-key");
    }

    private S3Target open(S3Limits limits) {
        return new S3Target(config(server.endpoint()), limits);
    }

    private Thread inBackground(ThrowingCallable call) {
        Thread caller = new Thread(callers, () -> {
            Throwable failure = catchThrowable(call);
            stillInterrupted = Thread.currentThread().isInterrupted();
            outcome.complete(failure);
        });
        caller.start();
        return caller;
    }

    private Throwable outcomeOf(Thread caller) {
        Threads.joinUninterruptibly(caller);
        return outcome.join();
    }

    private void awaitRequests(int count) {
        await().atMost(Duration.ofMinutes(5)).until(() -> server.requests.size() >= count);
    }

    @Test
    void debugLogHasNeitherTheSignatureNorTheContent() {
        server.respond(response(200, "private content"));
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.list = new CopyOnWriteArrayList<>();
        log.start();
        Logger library = (Logger) LoggerFactory.getLogger("org.apache.hc");
        Level before = library.getLevel();
        library.setLevel(Level.DEBUG);
        library.addAppender(log);
        try (S3Target target = open(PATIENT)) {
            assertThat(outcomeOf(inBackground(() -> target.get("a")))).isNull();
        } finally {
            library.detachAppender(log);
            library.setLevel(before);
        }

        assertThat(log.list)
                .isNotEmpty()
                .map(ILoggingEvent::getFormattedMessage)
                .allSatisfy(line -> assertThat(line).doesNotContain("Signature=", "ACCESS", "private content"));
    }

    @Test
    void successfulCallLeavesNoThread() {
        server.respond(response(200, "abc"));
        try (S3Target target = open(PATIENT)) {
            assertThat(outcomeOf(inBackground(() -> target.get("a")))).isNull();
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void silentServerTimesOut() {
        server.respond(HANG);
        try (S3Target target = open(new S3Limits(SOON, NEVER, AT_ONCE))) {
            assertThatIOException()
                    .isThrownBy(() -> target.get("a"))
                    .isNotInstanceOf(InterruptedIOException.class)
                    .withMessageContaining("did not respond");
        }
    }

    @Test
    void tricklingResponseEndsAtTheDeadline() {
        server.respond(exchange -> {
            exchange.sendResponseHeaders(200, 0);
            do {
                exchange.getResponseBody().write(1);
                exchange.getResponseBody().flush();
            } while (!Threads.awaitStop(new CountDownLatch(1), 10, TimeUnit.MILLISECONDS));
        });
        try (S3Target target = open(new S3Limits(NEVER, SOON, AT_ONCE))) {
            assertThatIOException().isThrownBy(() -> target.get("a")).withMessageContaining("did not finish");
        }
    }

    @Test
    void endlessListingEndsAtTheDeadline() {
        server.respond(exchange -> pageBefore(UUID.randomUUID().toString()).handle(exchange));
        try (S3Target target = open(new S3Limits(NEVER, SOON, AT_ONCE))) {
            assertThatIOException().isThrownBy(() -> target.list("a/", 1)).withMessageContaining("did not finish");
        }
    }

    @Test
    void interruptEndsUploadAndTargetRemainsUsable() throws IOException {
        server.respond(lastPage(), HANG, response(200, "abc"));
        try (S3Target target = open(PATIENT)) {
            Thread caller = inBackground(() -> target.put("a", new byte[BackupTarget.MAX_OBJECT_BYTES]));
            awaitRequests(2);

            caller.interrupt();

            assertThat(outcomeOf(caller)).isInstanceOf(InterruptedIOException.class);
            assertThat(stillInterrupted).isTrue();
            assertThat(callers.activeCount()).isZero();
            assertThat(target.get("a")).hasSize(3);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void closeEndsRequestOrPauseBeforeRetry(boolean hangs) {
        server.respond(hangs ? HANG : error(503, "SlowDown", ""));
        S3Target target = open(new S3Limits(NEVER, NEVER, NEVER));
        Thread caller = inBackground(() -> target.get("a"));
        awaitRequests(1);

        target.close();

        assertThat(outcomeOf(caller)).isInstanceOf(IOException.class).hasMessageContaining("closed");
        assertThatIOException().isThrownBy(() -> target.get("a")).withMessageContaining("closed");
        assertThat(server.requests).hasSize(1);
        target.close();
    }

    @Test
    void closeEndsTlsHandshake() throws IOException {
        try (ServerSocket listener = listen()) {
            S3Target target = new S3Target(config(URI.create("https://127.0.0.1:" + listener.getLocalPort())), PATIENT);
            Thread caller = inBackground(() -> target.get("a"));
            try (Socket connection = listener.accept()) {
                assertThat(connection.getInputStream().read()).isPositive();

                target.close();

                assertThat(outcomeOf(caller)).hasMessageContaining("closed");
                assertThat(callers.activeCount()).isZero();
            }
        }
    }

    @Test
    void portWithoutTlsIsReported() throws IOException {
        try (ServerSocket listener = listen();
                S3Target target =
                        new S3Target(config(URI.create("https://127.0.0.1:" + listener.getLocalPort())), PATIENT)) {
            Thread caller = inBackground(() -> target.get("a"));
            for (int attempt = 0; attempt < S3Client.MAX_ATTEMPTS; attempt++) {
                try (Socket connection = listener.accept()) {
                    connection
                            .getOutputStream()
                            .write("HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(StandardCharsets.UTF_8));
                    var unused =
                            catchThrowable(() -> connection.getInputStream().readAllBytes()); // until the client closes
                }
            }

            assertThat(outcomeOf(caller)).hasMessageContainingAll("TLS connection failed", "backup.endpoint");
        }
    }

    private static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
    }

    @Test
    void stoppedServerIsUnreachable() {
        try (S3Target target = open(PATIENT)) {
            server.close();

            assertThatIOException()
                    .isThrownBy(() -> target.get("a"))
                    .withMessageContainingAll("unreachable", "backup.endpoint");
        }
    }

    @Test
    void proxyOfTheJvmIsIgnored() throws IOException {
        server.respond(response(200, "abc"));
        try (JvmProxy proxy = JvmProxy.install();
                S3Target target = open(PATIENT)) {
            assertThat(target.get("a")).hasSize(3);
            assertThat(proxy.wasAskedFor(server.endpoint())).isFalse();
        }
    }

    @Test
    void unknownHostNamesTheSettings() {
        assertThat(Diagnosis.of(new UnknownHostException("store"), config(server.endpoint()), PATIENT)
                        .toString())
                .contains("host name is unknown (store)", "backup.endpoint", "backup.region");
    }

    @Test
    @Tag(Tags.SLOW)
    void certificateMustBeTrustedAndCoverTheHost(@TempDir Path directory) throws Exception {
        TestCertificate authority = TestCertificate.of("EC", "authority", NEVER);
        Properties before = (Properties) System.getProperties().clone();
        try (ScriptedServer right = ScriptedServer.withTls(
                        authority.issue("EC", "127.0.0.1", NEVER).serverContext());
                ScriptedServer wrong = ScriptedServer.withTls(
                        authority.issue("EC", "127.0.0.2", NEVER).serverContext());
                S3Target covered = new S3Target(config(right.endpoint()), PATIENT);
                S3Target uncovered = new S3Target(config(wrong.endpoint()), PATIENT)) {
            right.respond(response(200, "abc"));
            wrong.respond(response(200, "abc"));
            assertThatIOException()
                    .isThrownBy(() -> covered.get("a"))
                    .withMessageContainingAll("not trusted", "trustStore");

            trust(authority, directory.resolve("trusted.jks"));

            assertThat(covered.get("a")).hasSize(3);
            assertThatIOException().isThrownBy(() -> uncovered.get("a")).withMessageContaining("not trusted");
            assertThat(wrong.requests).isEmpty();
        } finally {
            System.setProperties(before);
        }
    }

    private static void trust(TestCertificate authority, Path file) throws Exception {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setCertificateEntry("authority", authority.certificate());
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, "unused".toCharArray());
        }
        System.setProperty("javax.net.ssl.trustStore", file.toString());
    }
}
