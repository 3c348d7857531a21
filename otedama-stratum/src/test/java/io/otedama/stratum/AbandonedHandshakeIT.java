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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * RULE 21: a miner that does not trust the pool, or uses an unsupported protocol, is admitted once its settings are
 * corrected.
 */
class AbandonedHandshakeIT extends TlsServerTest {
    private static final String HERE = "127.0.0.1";

    /** At four points each, these attempts exceed the ban threshold of 100. */
    private static final int TRIES = 30;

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
    private List<String> kinds() {
        return Objects.requireNonNull(engine.guard).standing(HERE).stream()
                .flatMap(standing -> standing.events().stream())
                .map(StandingEvent::kind)
                .toList();
    }

    private void allAreGone() {
        await().until(() -> Objects.requireNonNull(server).connections() == 0);
    }

    private void setUpWithTheRightKey() throws Exception {
        V2Peer peer = peer();
        NoiseInitiator initiator = new NoiseInitiator(authority.publicKey(), random);
        byte[] act2 = peer.sendRaw(initiator.act1()).readRaw(NoiseInitiator.ACT2_BYTES);
        NoiseKeys keys = initiator.finish(act2, System.currentTimeMillis() / 1000);
        peer.encrypted(keys.sending(), keys.receiving()).setup(0).expect(SetupConnectionSuccess.class);
        peer.close();
        allAreGone();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void rule21WhoHasAnotherKeyIsLetInOnceItIsRight(boolean reset) throws Exception {
        startV2();
        for (int i = 0; i < TRIES; i++) {
            V2Peer peer = peer();
            byte[] act1 = new NoiseInitiator(null, random).act1();
            assertThat(peer.sendRaw(act1).readRaw(NoiseInitiator.ACT2_BYTES)).hasSize(NoiseInitiator.ACT2_BYTES);
            if (reset) {
                peer.socket.setSoLinger(true, 0);
            }
            peer.close();
            allAreGone();
        }
        setUpWithTheRightKey();
        assertThat(kinds()).containsExactly("ABANDONED_HANDSHAKE");
    }

    @Test
    void rule21AMinerThatLeavesAfterItsFirstMessageIsNotBlamed() throws Exception {
        startV2();
        setUpWithTheRightKey();
        assertThat(kinds()).isEmpty();
    }

    @Test
    void rule21WhoConnectsAndSaysNothingIsNotBlamed() throws IOException {
        startTls(TlsUse.ALLOWED);
        int port = Objects.requireNonNull(server).localAddress().getPort();
        for (int i = 0; i < TRIES; i++) {
            new Socket(HERE, port).close();
        }
        handshake(first.certificate()).close();
        allAreGone();
        assertThat(kinds()).isEmpty();
    }

    @Test
    void rule21WhoDoesNotTrustTheCertificateIsLetInOnceItDoes() throws IOException {
        startTls(TlsUse.ALLOWED);
        TestCertificate other = TestCertificate.of("EC", "other", Duration.ofDays(365));
        for (int i = 0; i < TRIES; i++) {
            assertThatThrownBy(() -> handshake(other.certificate())).isInstanceOf(SSLException.class);
            allAreGone();
        }
        handshake(first.certificate()).close();
        assertThat(kinds()).containsExactly("ABANDONED_HANDSHAKE");
    }

    /**
     * bfgminer tries TLS on every connect and then falls back to plaintext. cpuminer speaks HTTP when its URL lacks
     * {@code stratum+tcp://}, and a Bitaxe sends a Noise handshake when it is set to Stratum V2.
     */
    @ParameterizedTest
    @CsvSource({"tls, false", "tls, true", "http, false", "http, true", "noise, false"})
    void rule21WhoSpeaksWhatIsNotSpokenHereIsNotBlamed(String protocol, boolean v2) throws IOException {
        start(limits -> limits, config -> v2 ? config.sv2(Sv2Config.of(authority)) : config);
        byte[] begin = switch (protocol) {
            case "tls" -> new byte[] {0x16, 3, 1, 2, 0, 1, '\n', '\n'};
            case "http" ->
                "POST / HTTP/1.1\r\nHost: pool.example:3333\r\nContent-Type: application/json\r\n\r\n"
                        .getBytes(StandardCharsets.US_ASCII);
            default -> new byte[] {-27, 7, -27, '\n'};
        };
        for (int i = 0; i < TRIES; i++) {
            MinerSocket socket = connect().sendRaw(begin);
            String answer = socket.read();
            assertThat(answer == null ? null : socket.read()).as("the end").isNull();
        }
        allAreGone();
        assertThat(kinds()).isEmpty();
        assertThat(engine.counter("stratum.requests.malformed")).isEqualTo(TRIES);
    }

    @Test
    void aServerThatEndsBlamesNobody() throws IOException {
        startV2();
        V2Peer peer = peer();
        peer.sendRaw(new NoiseInitiator(null, random).act1()).readRaw(NoiseInitiator.ACT2_BYTES);
        Objects.requireNonNull(server).close();
        assertThat(peer.readRaw(1)).isEmpty();
        assertThat(kinds()).isEmpty();
    }

    @Test
    void oneReasonIsCountedOnce() throws IOException {
        startV2();
        byte[] noise = new byte[65];
        Arrays.fill(noise, (byte) 0xe5);
        peer().sendRaw(noise).sendRaw(noise).read();
        allAreGone();
        assertThat(engine.counter("stratum.requests.malformed")).isEqualTo(1);
        assertThat(kinds()).containsExactly("FAILED_HANDSHAKE");
    }
}
