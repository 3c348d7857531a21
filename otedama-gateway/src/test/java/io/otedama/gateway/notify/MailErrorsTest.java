package io.otedama.gateway.notify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.spi.PoolClock;
import io.otedama.testkit.TestCertificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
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
        "smtp,127.0.0.2,true,No subject alternative names matching",
        "smtps,127.0.0.2,true,No subject alternative names matching"
    })
    void aBadCertificateIsExplained(String scheme, String host, boolean isTrusted, String reason) throws Exception {
        try (LoopbackMailServer server = server(scheme, host, isTrusted)) {
            assertThat(Notifier.test(target(server.url().replace("smtp", scheme), "word")))
                    .contains(reason, "TLS certificate");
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
            String url = server.url().replace("smtp://", scheme + "://me%40pool.example:se:cr+et@");

            assertThat(Notifier.test(target(url, ""))).isNull();
            assertThat(Notifier.test(target(url.replace("+et", "+it"), "")))
                    .contains("535")
                    .doesNotContain("se:cr");
            assertThat(server.mails).hasSize(1);
        }
    }
}
