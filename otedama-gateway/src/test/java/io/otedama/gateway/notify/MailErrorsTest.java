package io.otedama.gateway.notify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.spi.PoolClock;
import io.otedama.testkit.TestCertificate;
import io.otedama.testkit.VirtualClock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.subethamail.smtp.auth.EasyAuthenticationHandlerFactory;
import org.subethamail.smtp.auth.LoginFailedException;

/** What {@code notify test} prints about a real server with real TLS. */
class MailErrorsTest {
    private final SSLContext usualTrust = SSLContext.getDefault();

    MailErrorsTest() throws Exception {}

    @AfterEach
    void restoreTrust() {
        SSLContext.setDefault(usualTrust);
    }

    private static NotifyTarget target(String url, String password) {
        return new NotifyTarget(
                NotifyTarget.Form.EMAIL,
                "me@home.example",
                password,
                url,
                "pool@pool.example",
                List.of(),
                Duration.ZERO);
    }

    private static LoopbackMailServer server(String scheme, String certifiedHost, boolean isTrusted) throws Exception {
        TestCertificate certificate = TestCertificate.of("EC", certifiedHost, Duration.ofDays(1));
        SSLContext tls = certificate.serverContext();
        if (isTrusted) {
            SSLContext.setDefault(certificate.clientContext());
        }
        return new LoopbackMailServer(
                PoolClock.system(),
                builder -> (scheme.equals("smtps")
                                ? builder.serverSocketFactory(tls)
                                : builder.enableTLS().startTlsSocketFactory(tls, false))
                        .requireAuth()
                        .authenticationHandlerFactory(
                                new EasyAuthenticationHandlerFactory((user, password, context) -> {
                                    if (!user.equals("me@pool.example") || !password.equals("se:cr+et")) {
                                        throw new LoginFailedException();
                                    }
                                })));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "554 5.7.1 Relay access denied",
                "450 4.2.0 Greylisted",
                "504 5.5.2 need fully-qualified hostname",
                "421 4.7.0 closing"
            })
    void aReplyIsShownAtEachStep(String reply) {
        try (LoopbackMailServer server = new LoopbackMailServer(PoolClock.system(), builder -> builder)) {
            server.onContent = LoopbackMailServer.rejecting(reply, any -> true);
            assertThat(Notifier.test(target(server.url(), ""))).contains(reply);
            server.onRecipient = server.onContent;
            assertThat(Notifier.test(target(server.url(), ""))).contains(reply);
            server.onSender = server.onContent;
            assertThat(Notifier.test(target(server.url(), ""))).contains(reply);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "smtp,127.0.0.1,false,certification path",
        "smtps,127.0.0.1,false,certification path",
        "smtp,127.0.0.2,true,(matching IP address|identity of server:) 127",
        "smtps,127.0.0.2,true,(matching IP address|identity of server:) 127"
    })
    void aBadCertificateIsExplained(String scheme, String host, boolean isTrusted, String reason) throws Exception {
        try (LoopbackMailServer server = server(scheme, host, isTrusted)) {
            assertThat(Notifier.test(target(server.url().replace("smtp", scheme), "word")))
                    .containsPattern(reason)
                    .contains("TLS certificate");
        }
    }

    @Test
    void smtpsOnAStartTlsPortNamesTheOtherScheme() throws Exception {
        try (LoopbackMailServer server = server("smtp", "127.0.0.1", true)) {
            assertThat(Notifier.test(target(server.url().replace("smtp", "smtps"), "")))
                    .contains("SSL message", "write smtp://");
        }
    }

    @Test
    void smtpOnATlsPortNamesTheOtherScheme() throws Exception {
        try (LoopbackMailServer server = server("smtps", "127.0.0.1", true);
                Deliveries impatient = new Deliveries(Letterhead.NONE, 200, PoolClock.system())) {
            Digest digest = Digest.of(new Notification(Notification.Kind.TEST, 0, "text", Map.of()));
            assertThatThrownBy(
                            () -> impatient.toOperator(target(server.url(), "")).send(digest))
                    .hasMessageContainingAll("timed out", "write smtps://");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"smtp", "smtps"})
    void aLoginInTheUrlIsUsedAndNeverShown(String scheme) throws Exception {
        try (LoopbackMailServer server = server(scheme, "127.0.0.1", true)) {
            // The oldest supported Jakarta Mail finds no IP address in a certificate.
            String url = server.url().replace("smtp://127.0.0.1", scheme + "://me%40pool.example:se:cr+et@localhost");

            assertThat(Notifier.test(target(url, ""))).isNull();
            assertThat(Notifier.test(target(url.replace("+et", "+it"), "")))
                    .contains("535")
                    .doesNotContain("se:cr");
            assertThat(server.mails).hasSize(1);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRelayThatCannotBeTrustedWithTheUrlsPasswordGetsMailWithoutIt(boolean hasTls) throws Exception {
        SSLContext tls =
                TestCertificate.of("EC", "127.0.0.1", Duration.ofDays(1)).serverContext();
        VirtualClock clock = new VirtualClock(1_800_000_000);
        List<String> passwords = new CopyOnWriteArrayList<>();
        try (LoopbackMailServer server = new LoopbackMailServer(
                        PoolClock.system(),
                        builder -> builder.enableTLS(hasTls)
                                .startTlsSocketFactory(tls, false)
                                .authenticationHandlerFactory(new EasyAuthenticationHandlerFactory(
                                        (user, password, context) -> passwords.add(password))));
                Deliveries deliveries = new Deliveries(Letterhead.NONE, clock)) {
            Delivery delivery = deliveries.toOperator(target(server.url().replace("//", "//me:word@"), ""));
            Digest digest = Digest.of(new Notification(Notification.Kind.TEST, 0, "text", Map.of()));

            server.onRecipient = server.greylisting();
            assertThatThrownBy(() -> delivery.send(digest)).hasMessageContaining("Greylisted");
            server.onRecipient = any -> {};
            delivery.send(digest);
            delivery.send(digest);

            assertThat(server.mails).hasSize(2);
            assertThat(server.sessions).hasValue(2);

            clock.advance(Duration.ofHours(1));
            delivery.send(digest);
            assertThat(server.sessions).hasValue(4);

            server.onRecipient = LoopbackMailServer.rejecting("554 5.7.1 Relay access denied", any -> true);
            assertThatThrownBy(() -> delivery.send(digest)).hasMessageContainingAll("TLS", "Relay access denied");
            assertThat(passwords).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"other,me@pool.example", "me%40pool.example,other@pool.example"})
    void theSecretMayBelongToTheUrlsUserOrToTheSender(String user, String from) throws Exception {
        try (LoopbackMailServer server = server("smtp", "127.0.0.1", true)) {
            String url = server.url().replace("127.0.0.1", user + "@localhost");

            assertThat(Notifier.test(new NotifyTarget(
                            NotifyTarget.Form.EMAIL,
                            "me@home.example",
                            "se:cr+et",
                            url,
                            from,
                            List.of(),
                            Duration.ZERO)))
                    .isNull();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            550 exceeded hour limit | HOURLY_QUOTA
            451 4.7.1 Hourly limit exceeded | HOURLY_QUOTA
            550 User me@pool.example has exceeded its 24-hour sending limit | DAILY_QUOTA
            554 5.7.1 only 10 messages per day | DAILY_QUOTA
            450 4.2.1 Peak SMTP relay limit exceeded for customer | SERVER
            451 The server has reached its limit for processing requests | SERVER
            450 4.2.1 The user is receiving mail too quickly | MAILBOX
            550 No Such User Here | MAILBOX
            550 5.1.0 Sender address rejected: User unknown | RECIPIENT
            552 5.3.4 Message size exceeds fixed limit | RECIPIENT
            450 4.2.0 Greylisted for an hour, see http://help.example/daily.example.html | RECIPIENT
            """)
    void aReplyAppliesToWhatItsWordsSay(String reply, String extent) {
        assertThat(MailFailure.ofReply(MailFailure.Step.RECIPIENT, reply).extent)
                .hasToString(extent);
    }
}
