package io.otedama.stratum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.error.ConfigurationException;
import io.otedama.spi.ComponentHealth.Status;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnectionSuccess;
import io.otedama.stratum.v2.message.MiningMessages.SubmitSharesExtended;
import io.otedama.stratum.v2.message.MiningMessages.SubmitSharesSuccess;
import io.otedama.stratum.v2.noise.NoiseInitiator;
import io.otedama.stratum.v2.noise.NoiseKeys;
import io.otedama.testkit.Tags;
import io.otedama.testkit.TestCertificate;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;
import org.junit.jupiter.params.provider.ValueSource;

/** Stratum inside TLS, over real sockets. */
class TlsPortIT extends TlsServerTest {
    private static final long NTIME = 0x514f20acL;

    private MinerSocket tlsMiner(TestCertificate expected) throws IOException {
        return closeAfterTest(new MinerSocket(handshake(expected.certificate())));
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.3", "TLSv1.2"})
    void v1MinerMinesOverTls(String protocol) throws IOException {
        engine.job = FakeJob.newBlock(1);
        startTls(TlsUse.REQUIRED);
        SSLSocket socket = handshake(firstCertificate.certificate(), protocol);
        assertThat(socket.getSession().getProtocol()).isEqualTo(protocol);
        MinerSocket miner = closeAfterTest(new MinerSocket(socket)).handshake(true);
        assertThat(miner.request(MinerSocket.submit(7, "1"))).isEqualTo("{\"id\":7,\"result\":true,\"error\":null}");
        engine.publish(FakeJob.newBlock(2));
        assertThat(miner.read()).contains("mining.notify", "[\"2\"");
        assertThat(engine.counter("stratum.tls.handshakes")).isEqualTo(1);
    }

    @Test
    void tls12RenegotiationClosesConnection() throws IOException {
        startTls(TlsUse.REQUIRED);
        SSLSocket socket = handshake(firstCertificate.certificate(), "TLSv1.2");
        MinerSocket miner = closeAfterTest(new MinerSocket(socket));
        assertThat(miner.request("{\"id\":1,\"method\":\"mining.ping\"}")).contains("pong");
        assertThatThrownBy(() -> {
                    socket.startHandshake(); // In TLS 1.2 this starts a renegotiation.
                    miner.request("{\"id\":2,\"method\":\"mining.ping\"}");
                })
                .isInstanceOf(IOException.class);
        Awaitility.await().until(() -> Objects.requireNonNull(server).connections() == 0);
        assertThat(engine.counter("stratum.tls.handshakes")).isEqualTo(1);
    }

    @Test
    void tls13KeyUpdateIsAllowed() throws IOException {
        startTls(TlsUse.REQUIRED);
        SSLSocket socket = handshake(firstCertificate.certificate(), "TLSv1.3");
        MinerSocket miner = closeAfterTest(new MinerSocket(socket));
        for (int i = 0; i < 3; i++) {
            socket.startHandshake(); // In TLS 1.3 this only updates the keys.
            assertThat(miner.request("{\"id\":1,\"method\":\"mining.ping\"}")).contains("pong");
        }
    }

    @Test
    void onePortServesAllProtocols() throws Exception {
        engine.job = FakeJob.newBlock(9);
        StratumServer started = startTls(TlsUse.ALLOWED);
        MinerSocket plainV1 = connect().handshake(true);
        MinerSocket tlsV1 = tlsMiner(firstCertificate).handshake(true);
        V2Peer noise = peer();
        NoiseInitiator initiator = new NoiseInitiator(authority.publicKey(), new SecureRandom());
        byte[] act2 = noise.sendRaw(initiator.act1()).readRaw(NoiseInitiator.ACT2_BYTES);
        NoiseKeys keys = initiator.finish(act2, System.currentTimeMillis() / 1000);
        noise.encrypted(keys.sending(), keys.receiving()).setup(0).expect(SetupConnectionSuccess.class);
        V2Peer tlsV2 = closeAfterTest(new V2Peer(handshake(firstCertificate.certificate())));
        tlsV2.setup(0).expect(SetupConnectionSuccess.class);
        long id = openExtended(tlsV2, "addr.w").channelId();
        firstExtendedJob(tlsV2);
        tlsV2.send(new SubmitSharesExtended(id, 0, 9, 1, NTIME, 2, new byte[4]));
        assertThat(tlsV2.expect(SubmitSharesSuccess.class).newSubmitsAcceptedCount())
                .isEqualTo(1);
        for (MinerSocket miner : List.of(plainV1, tlsV1)) {
            assertThat(miner.request(MinerSocket.submit(1, "9"))).contains("true");
        }
        assertThat(started.connections()).isEqualTo(4);
        assertThat(engine.counter("stratum.requests.malformed")).isZero();
    }

    @Test
    void tlsRequiredPortRejectsOtherProtocols() throws IOException {
        startTls(TlsUse.REQUIRED);
        assertThat(connect().send("{\"id\":1,\"method\":\"mining.ping\"}").read())
                .isNull();
        assertThat(peer().setup(0).read()).isNull();
        assertThat(peer().sendRaw(new NoiseInitiator(null, new SecureRandom()).act1())
                        .read())
                .isNull();
        Awaitility.await().until(() -> engine.counter("stratum.requests.malformed") == 3);
        assertThat(tlsMiner(firstCertificate).request("{\"id\":1,\"method\":\"mining.ping\"}"))
                .contains("pong");
    }

    @Test
    void rejectsTlsInsideTls() throws IOException {
        startTls(TlsUse.ALLOWED);
        MinerSocket miner = tlsMiner(firstCertificate);
        byte[] hello = new byte[65]; // One byte longer than Noise act 1, so that it cannot be mistaken for one.
        System.arraycopy(new byte[] {0x16, 3, 1, 0, 60, 1}, 0, hello, 0, 6);
        assertThat(miner.sendRaw(hello).read()).isNull();
    }

    @Test
    void respondsToEveryRequestInFullTlsRecord() throws IOException {
        engine.job = FakeJob.newBlock(1);
        startTls(TlsUse.REQUIRED);
        MinerSocket miner = tlsMiner(firstCertificate).handshake(true);
        StringBuilder all = new StringBuilder();
        for (int i = 0; i < 600; i++) {
            all.append(MinerSocket.submit(i, "1")).append('\n');
        }
        miner.sendRaw(all.toString());
        for (int i = 0; i < 600; i++) {
            assertThat(miner.read()).isEqualTo("{\"id\":" + i + ",\"result\":true,\"error\":null}");
        }
    }

    // ---- certificate reload

    @Test
    void reloadedCertificateAppliesToNewConnectionsAndKeepsExistingOnes() throws IOException {
        engine.job = FakeJob.newBlock(1);
        StratumServer started = startTls(TlsUse.ALLOWED);
        MinerSocket before = tlsMiner(firstCertificate).handshake(true);
        String expires = started.health().facts().get("certificateExpiresAt");
        assertThat(expires)
                .isEqualTo(
                        firstCertificate.certificate().getNotAfter().toInstant().toString());
        TestCertificate second = TestCertificate.of("EC", "second", Duration.ofDays(30));
        write(second);
        awaitCertificateServed(second.certificate());
        assertThatThrownBy(() -> handshake(firstCertificate.certificate())).isInstanceOf(SSLException.class);
        assertThat(before.request(MinerSocket.submit(1, "1"))).contains("true");
        assertThat(tlsMiner(second).handshake(true).request(MinerSocket.submit(1, "1")))
                .contains("true");
        assertThat(started.health().facts().get("certificateExpiresAt")).isNotEqualTo(expires);
        assertThat(started.health().status()).isEqualTo(Status.UP);
    }

    private void awaitCertificateServed(X509Certificate expected) {
        Awaitility.await().ignoreExceptionsInstanceOf(SSLException.class).until(() -> {
            handshake(expected).close();
            return true;
        });
    }

    @Test
    void invalidNewCertificateIsLoggedAndOldOneStaysInUse() throws IOException {
        StratumServer started = startTls(TlsUse.ALLOWED);
        Files.writeString(directory.resolve("tls.crt"), "-----BEGIN CERTIFICATE-----\nbroken");
        Awaitility.await().until(() -> started.health().detail().contains("without an end"));
        assertThat(started.health().status()).isEqualTo(Status.DEGRADED);
        assertThat(started.health().detail()).contains("the old certificate remains");
        assertThat(started.health().facts()).containsKey("certificateExpiresAt");
        assertThat(tlsMiner(firstCertificate).request("{\"id\":1,\"method\":\"mining.ping\"}"))
                .contains("pong");
        write(TestCertificate.of("EC", "late", Duration.ofDays(-1)));
        Awaitility.await().until(() -> started.health().detail().contains("outside its validity period"));
        assertThat(tlsMiner(firstCertificate).request("{\"id\":1,\"method\":\"mining.ping\"}"))
                .contains("pong");
        // The server may also see the new files half written.
        for (String reason : List.of("without an end", "outside its validity period")) {
            assertThat(List.copyOf(logged.list))
                    .as("said once: %s", reason)
                    .filteredOn(event -> event.getFormattedMessage().contains("the old one stays"))
                    .filteredOn(event -> event.getFormattedMessage().contains(reason))
                    .hasSize(1);
        }
    }

    @Test
    void rule32_privateKeyAppearsInNeitherLogNorHealth() throws IOException {
        StratumServer started = startTls(TlsUse.ALLOWED);
        String secret = firstCertificate.keyPem().split("\n", -1)[1];
        Files.writeString(
                directory.resolve("tls.key"), firstCertificate.keyPem().replace("-----END", "#"));
        Awaitility.await().until(() -> started.health().status() == Status.DEGRADED);
        assertThat(started.health().toString()).contains("TLS key file").doesNotContain(secret);
        assertThat(logged.list)
                .noneMatch(event -> event.getFormattedMessage().contains(secret)
                        || String.valueOf(event.getThrowableProxy()).contains(secret));
    }

    // ---- failures

    @Test
    void failedHandshakesAreCountedAndDoNotAffectOtherMiners() throws IOException {
        engine.job = FakeJob.newBlock(1);
        StratumServer started = startTls(TlsUse.ALLOWED);
        MinerSocket existingMiner = tlsMiner(firstCertificate).handshake(true);
        X509Certificate stranger =
                TestCertificate.of("EC", "stranger", Duration.ofDays(1)).certificate();
        assertThatThrownBy(() -> handshake(stranger)).isInstanceOf(SSLException.class);
        byte[] nonsense = new byte[1024];
        System.arraycopy(new byte[] {0x16, 3, 1, 3, (byte) 0xfb, 1}, 0, nonsense, 0, 6);
        assertThat(connect().sendRaw(nonsense).read()).isNotEqualTo("");
        try (MinerSocket leavingMiner = new MinerSocket(started.localAddress())) {
            leavingMiner.sendRaw(new byte[] {0x16, 3, 1, 1, 0, 1});
        }
        Awaitility.await().until(() -> engine.counter("stratum.tls.failed") >= 2);
        Awaitility.await().until(() -> started.connections() == 1);
        assertThat(existingMiner.request(MinerSocket.submit(1, "1"))).contains("true");
    }

    @Test
    @Tag(Tags.SLOW)
    void incompleteHandshakeTimesOut() throws IOException {
        StratumServer started =
                start(limits -> limits.handshakeMillis(2_000), config -> config.tls(write(firstCertificate)));
        List<MinerSocket> slow = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            slow.add(connect().sendRaw(new byte[] {0x16, 3, 1, 1, 0, 1}));
        }
        for (MinerSocket socket : slow) {
            assertThat(socket.socket.getInputStream().readAllBytes()).isNotNull();
        }
        Awaitility.await().until(() -> started.connections() == 0);
        assertThat(engine.counter("stratum.tls.failed")).isEqualTo(5);
    }

    @ParameterizedTest
    @EnumSource(value = TlsUse.class, mode = Mode.EXCLUDE, names = "OFF")
    void unusableCertificateIsConfigurationError(TlsUse use) throws IOException {
        write(firstCertificate);
        Files.delete(directory.resolve("tls.key"));
        InetSocketAddress free = new InetSocketAddress("127.0.0.1", 0);
        assertThatThrownBy(() -> start(
                        limits -> limits,
                        config -> config.ports(List.of(StratumPort.of(free).withTls(use)))
                                .tls(new io.otedama.security.TlsFiles(
                                        directory.resolve("tls.crt"), directory.resolve("tls.key")))))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("stratum.tls")
                .hasMessageContaining("there is no TLS key file");
        assertThat(engine.lanes).as("nothing runs").allMatch(lane -> lane.closed);
    }

    @Test
    void errorListsInconsistentPortSettings() {
        InetSocketAddress free = new InetSocketAddress("127.0.0.1", 0);
        StratumPort encrypted = StratumPort.of(free).withTls(TlsUse.REQUIRED);
        assertThatThrownBy(() -> StratumConfig.builder()
                        .ports(List.of(
                                encrypted,
                                StratumPort.of(free).withProtocols(java.util.Set.of(StratumPort.Protocol.V2))))
                        .proxies(List.of("somewhere"))
                        .build())
                .isInstanceOfSatisfying(
                        ConfigurationException.class,
                        e -> assertThat(e.problems())
                                .extracting(problem -> problem.key())
                                .containsExactly("stratum.tls", "stratum.sv2", "stratum.proxies"));
        assertThat(Objects.requireNonNull(StratumConfig.builder()
                                .ports(List.of(StratumPort.of(free)))
                                .build())
                        .listen())
                .isEqualTo(free);
    }
}
