package io.otedama.stratum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.otedama.security.Guard;
import io.otedama.security.GuardConfig;
import io.otedama.spi.PoolControl.StandingEvent;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnectionSuccess;
import io.otedama.stratum.v2.noise.NoiseInitiator;
import io.otedama.stratum.v2.noise.NoiseKeys;
import io.otedama.testkit.Tags;
import io.otedama.testkit.TestCertificate;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * RULE 21: a miner that does not trust the pool, or uses an unsupported protocol, is admitted once its settings are
 * corrected.
 */
class AbandonedHandshakeIT extends TlsServerTest {
    private static final String LOOPBACK = "127.0.0.1";

    /** At four points each, these attempts exceed the ban threshold of 100. */
    private static final int ATTEMPTS = 30;

    private final SecureRandom random = new SecureRandom();

    @BeforeEach
    void noExemptNetworks() {
        GuardConfig config = GuardConfig.builder()
                .exempt(List.of())
                .halfLife(Duration.ofDays(1))
                .build();
        engine.guard = new Guard(config, engine.clock(), engine.metrics, event -> {});
    }

    /** Returns the kinds of events that the guard has recorded for the loopback address. */
    private List<String> guardEventKinds() {
        return Objects.requireNonNull(engine.guard).standing(LOOPBACK).stream()
                .flatMap(standing -> standing.events().stream())
                .map(StandingEvent::kind)
                .toList();
    }

    private void awaitNoConnections() {
        await().until(() -> Objects.requireNonNull(server).connections() == 0);
    }

    private void connectWithCorrectKey() throws Exception {
        V2Peer peer = peer();
        NoiseInitiator initiator = new NoiseInitiator(authority.publicKey(), random);
        byte[] act2 = peer.sendRaw(initiator.act1()).readRaw(NoiseInitiator.ACT2_BYTES);
        NoiseKeys keys = initiator.finish(act2, System.currentTimeMillis() / 1000);
        peer.encrypted(keys.sending(), keys.receiving()).setup(0).expect(SetupConnectionSuccess.class);
        peer.close();
        awaitNoConnections();
    }

    @ParameterizedTest
    @Tag(Tags.SLOW)
    @ValueSource(booleans = {false, true})
    void rule21MinerWithWrongAuthorityKeyIsAdmittedOnceCorrected(boolean reset) throws Exception {
        startV2();
        for (int i = 0; i < ATTEMPTS; i++) {
            V2Peer peer = peer();
            byte[] act1 = new NoiseInitiator(null, random).act1();
            assertThat(peer.sendRaw(act1).readRaw(NoiseInitiator.ACT2_BYTES)).hasSize(NoiseInitiator.ACT2_BYTES);
            if (reset) {
                peer.socket.setSoLinger(true, 0);
            }
            peer.close();
            awaitNoConnections();
        }
        connectWithCorrectKey();
        assertThat(guardEventKinds()).containsExactly("ABANDONED_HANDSHAKE");
    }

    @Test
    void rule21MinerThatDisconnectsAfterFirstMessageIsNotPenalised() throws Exception {
        startV2();
        connectWithCorrectKey();
        assertThat(guardEventKinds()).isEmpty();
    }

    @Test
    void rule21SilentConnectionIsNotPenalised() throws IOException {
        startTls(TlsUse.ALLOWED);
        int port = Objects.requireNonNull(server).localAddress().getPort();
        for (int i = 0; i < ATTEMPTS; i++) {
            new Socket(LOOPBACK, port).close();
        }
        handshake(firstCertificate.certificate()).close();
        awaitNoConnections();
        assertThat(guardEventKinds()).isEmpty();
    }

    @Test
    @Tag(Tags.SLOW)
    void rule21MinerThatDistrustsCertificateIsAdmittedOnceItTrustsIt() throws IOException {
        startTls(TlsUse.ALLOWED);
        TestCertificate other = TestCertificate.of("EC", "other", Duration.ofDays(365));
        for (int i = 0; i < ATTEMPTS; i++) {
            assertThatThrownBy(() -> handshake(other.certificate())).isInstanceOf(SSLException.class);
            awaitNoConnections();
        }
        handshake(firstCertificate.certificate()).close();
        assertThat(guardEventKinds()).containsExactly("ABANDONED_HANDSHAKE");
    }

    @Test
    void peerThatLeavesDuringTlsHandshakeIsPenalised() throws Exception {
        startTls(TlsUse.ALLOWED);
        try (Socket socket = sendClientHello()) {
            assertThat(socket.getInputStream().read()).as("the server's hello").isNotNegative();
        }
        awaitNoConnections();
        assertThat(guardEventKinds()).containsExactly("ABANDONED_HANDSHAKE");
    }

    /**
     * bfgminer tries TLS on every connect and then falls back to plaintext. cpuminer speaks HTTP when its URL lacks
     * {@code stratum+tcp://}, and a Bitaxe sends a Noise handshake when it is set to Stratum V2.
     */
    @ParameterizedTest
    @CsvSource({"tls, false", "tls, true", "http, false", "http, true", "noise, false"})
    void rule21MinerUsingUnsupportedProtocolIsNotPenalised(String protocol, boolean v2) throws IOException {
        start(limits -> limits, config -> v2 ? config.sv2(Sv2Config.of(authority)) : config);
        byte[] firstBytes = switch (protocol) {
            case "tls" -> new byte[] {0x16, 3, 1, 2, 0, 1, '\n', '\n'};
            case "http" ->
                "POST / HTTP/1.1\r\nHost: pool.example:3333\r\nContent-Type: application/json\r\n\r\n"
                        .getBytes(StandardCharsets.US_ASCII);
            default -> new byte[] {-27, 7, -27, '\n'};
        };
        for (int i = 0; i < ATTEMPTS; i++) {
            MinerSocket socket = connect().sendRaw(firstBytes);
            String response = socket.read();
            assertThat(response == null ? null : socket.read()).as("the end").isNull();
        }
        awaitNoConnections();
        assertThat(guardEventKinds()).isEmpty();
        assertThat(engine.counter("stratum.requests.malformed")).isEqualTo(ATTEMPTS);
    }

    @Test
    void serverShutdownPenalisesNoMiner() throws IOException {
        startV2();
        V2Peer peer = peer();
        peer.sendRaw(new NoiseInitiator(null, random).act1()).readRaw(NoiseInitiator.ACT2_BYTES);
        Objects.requireNonNull(server).close();
        assertThat(peer.readRaw(1)).isEmpty();
        assertThat(guardEventKinds()).isEmpty();
    }

    @Test
    void failedHandshakeIsCountedOnce() throws IOException {
        startV2();
        byte[] noise = new byte[65];
        Arrays.fill(noise, (byte) 0xe5);
        peer().sendRaw(noise).sendRaw(noise).read();
        awaitNoConnections();
        assertThat(engine.counter("stratum.requests.malformed")).isEqualTo(1);
        assertThat(guardEventKinds()).containsExactly("FAILED_HANDSHAKE");
    }
}
