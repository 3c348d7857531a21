package io.otedama.stratum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.otedama.chain.Target;
import io.otedama.stratum.transport.ProxyHeaders;
import io.otedama.stratum.v2.message.MiningMessages.OpenStandardMiningChannel;
import io.otedama.testkit.Tags;
import io.otedama.testkit.TestCertificate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Rejected miners are logged for the operator, because most miners do not display the reason. */
class OperatorLogIT extends TlsServerTest {
    private static final String PING = "{\"id\":1,\"method\":\"mining.ping\"}";

    private final Logger logger = (Logger) LoggerFactory.getLogger("io.otedama.stratum");
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();

    @BeforeEach
    void captureStratumLog() {
        lines.start();
        logger.setLevel(Level.INFO);
        logger.addAppender(lines);
    }

    @AfterEach
    void stopCapturingStratumLog() {
        logger.detachAppender(lines);
        logger.setLevel(null);
    }

    private List<String> loggedLines() {
        return List.copyOf(lines.list).stream()
                .map(ILoggingEvent::getFormattedMessage)
                .filter(line -> line.matches("(refused|rejected|cut off|worker) .*"))
                .toList();
    }

    private MinerSocket connectFrom(String address) throws IOException {
        int port = Objects.requireNonNull(server).localAddress().getPort();
        return closeAfterTest(
                new MinerSocket(new Socket(InetAddress.getLoopbackAddress(), port, InetAddress.getByName(address), 0)));
    }

    @Test
    void rejectedWorkerIsLoggedWithFullNameAddressAndReason() throws IOException {
        start();
        String user = "banned-bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4.rig1";
        for (int i = 0; i < 3; i++) {
            assertThat(connectFrom("127.0.0.9")
                            .request("{\"id\":1,\"method\":\"mining.authorize\",\"params\":[\"" + user + "\",\"x\"]}"))
                    .contains("unauthorized worker");
        }
        Awaitility.await().until(() -> !loggedLines().isEmpty());
        assertThat(loggedLines()).containsExactly("refused worker '" + user + "' from 127.0.0.9: unauthorized worker");
    }

    @Test
    void invalidDifficultyOptionIsLoggedOnce() throws IOException {
        start();
        for (int i = 0; i < 3; i++) {
            assertThat(connectFrom("127.0.0.9")
                            .request("{\"id\":1,\"method\":\"mining.authorize\",\"params\":[\"addr.rig\",\"d=64k\"]}"))
                    .contains("true");
        }
        Awaitility.await().until(() -> !loggedLines().isEmpty());
        assertThat(loggedLines())
                .containsExactly(
                        "worker 'addr.rig' from 127.0.0.9: 'd=64k' is not a valid difficulty option; use d=, sd= or md="
                                + " with a number, such as d=1024");
    }

    @Test
    @Tag(Tags.SLOW)
    void misconfiguredLoadBalancerIsLoggedWithRemedy() throws IOException {
        start(limits -> limits, config -> config.proxies(List.of("127.0.0.2/32")));
        assertThat(connectFrom("127.0.0.3")
                        .sendRaw(ProxyHeaders.text("203.0.113.7"))
                        .send(PING)
                        .read())
                .isNull();
        assertThat(connectFrom("127.0.0.2").send(PING).read()).isNull();
        Awaitility.await().until(() -> loggedLines().size() == 2);
        assertThat(loggedLines())
                .anySatisfy(line -> assertThat(line).contains("127.0.0.3", "add proxies: [127.0.0.3]"))
                .anySatisfy(line -> assertThat(line).contains("127.0.0.2", "send-proxy"));
    }

    private void awaitRejection(String... keyPhrases) {
        Awaitility.await()
                .untilAsserted(() -> assertThat(loggedLines())
                        .anySatisfy(line -> assertThat(line)
                                .startsWith("rejected a")
                                .contains("127.0.0.")
                                .contains(keyPhrases)));
    }

    @Test
    void tlsOnPlaintextPortIsLoggedOnce() {
        startTls(TlsUse.OFF);
        for (int i = 0; i < 3; i++) {
            assertThatThrownBy(() -> handshake(firstCertificate.certificate())).isInstanceOf(IOException.class);
        }
        awaitRejection("TLS", "stratum+tcp://");
        assertThat(loggedLines()).hasSize(1);
    }

    @Test
    void plaintextOnTlsPortIsLogged() throws IOException {
        startTls(TlsUse.REQUIRED);
        assertThat(connectFrom("127.0.0.9").send(PING).read()).isNull();
        awaitRejection("127.0.0.9", "requires TLS", "stratum+ssl://");
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void certificateDistrustedByMinerIsLogged(String version) {
        startTls(TlsUse.REQUIRED);
        TestCertificate other = TestCertificate.of("EC", "other", Duration.ofDays(1));
        assertThatThrownBy(() -> handshake(other.certificate(), version)).isInstanceOf(IOException.class);
        awaitRejection("TLS handshake failed", "certificate");
    }

    @Test
    void minerThatDisconnectsAfterTlsHandshakeIsLogged() throws IOException {
        startTls(TlsUse.REQUIRED);
        handshake(firstCertificate.certificate()).close();
        awaitRejection("certificate");
    }

    @Test
    void httpAndNoiseOnV1PortAreLogged() throws IOException {
        start();
        connectFrom("127.0.0.8").sendRaw("POST / HTTP/1.1\r\n\r\n");
        awaitRejection("127.0.0.8", "HTTP", "stratum+tcp://");
        byte[] noise = new byte[64];
        Arrays.fill(noise, (byte) 0xe5);
        connectFrom("127.0.0.9").sendRaw(noise);
        awaitRejection("127.0.0.9", "Stratum V2");
    }

    @Test
    void v1OnV2PortIsLogged() throws IOException {
        InetSocketAddress free = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        startTls(List.of(StratumPort.of(free).withProtocols(Set.of(StratumPort.Protocol.V2))));
        connectFrom("127.0.0.9").send(PING);
        awaitRejection("127.0.0.9", "Stratum V1");
    }

    @Test
    @Tag(Tags.SLOW)
    void loginTimeoutIsLogged() throws IOException {
        start();
        connectFrom("127.0.0.9").request(PING);
        engine.clockOffsetNs.addAndGet(Duration.ofHours(1).toNanos());
        awaitRejection("127.0.0.9", "timed out");
    }

    @Test
    void stratumV2ErrorsAreLogged() throws IOException {
        startV2();
        peer("127.0.0.7").setup(0, 3, 3, 0);
        awaitRejection("127.0.0.7", "protocol-version-mismatch");
        miner(0, "127.0.0.8").send(new OpenStandardMiningChannel(1, "addr.w", -1, Target.MAX));
        awaitRejection("127.0.0.8", "invalid-nominal-hashrate");
        V2Peer distrusting = peer("127.0.0.9").sendRaw(new byte[] {1}).sendRaw(new byte[63]);
        distrusting.readRaw(234);
        distrusting.close();
        awaitRejection("127.0.0.9", "authority key");
    }

    @Test
    @Tag(Tags.SLOW)
    void loadBalancerHealthCheckIsNotLogged() throws IOException {
        start(limits -> limits, config -> config.proxies(List.of("127.0.0.2/32")));
        for (int i = 0; i < 3; i++) {
            MinerSocket check = connectFrom("127.0.0.2");
            check.socket.setSoLinger(true, 0); // A linger time of zero makes the close send a reset.
            check.close();
        }
        assertThat(connectFrom("127.0.0.2").send(PING).read()).isNull();
        Awaitility.await().until(() -> !loggedLines().isEmpty());
        assertThat(loggedLines())
                .singleElement()
                .asString()
                .contains("send-proxy")
                .doesNotContain("reset");
    }

    @ParameterizedTest
    @CsvSource({"banned-bob.rig.password=hunter2, x", "bob.rig.PASSWORD=hunter2, d=many"})
    void passwordInUserNameIsNotLogged(String user, String password) throws IOException {
        start();
        connectFrom("127.0.0.9")
                .request("{\"id\":1,\"method\":\"mining.authorize\",\"params\":[\"" + user + "\",\"" + password
                        + "\"]}");
        Awaitility.await().until(() -> !loggedLines().isEmpty());
        assertThat(loggedLines()).singleElement().asString().contains("bob.rig").doesNotContain("hunter2");
    }
}
