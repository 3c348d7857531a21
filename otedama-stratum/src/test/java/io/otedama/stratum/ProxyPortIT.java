package io.otedama.stratum;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.stratum.transport.ProxyHeaders;
import io.otedama.stratum.transport.StratumLimitsBuilder;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnectionSuccess;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the PROXY protocol over real sockets. 127.0.0.2 is a trusted load balancer and 127.0.0.3 is not. */
class ProxyPortIT extends TlsServerTest {
    private static final String PROXY = "127.0.0.2";
    private static final String UNTRUSTED = "127.0.0.3";
    private static final String PING = "{\"id\":1,\"method\":\"mining.ping\"}";

    private StratumServer startBehindProxy(UnaryOperator<StratumLimitsBuilder> limits) {
        return start(
                limits,
                config -> config.proxies(List.of(PROXY + "/32"))
                        .sv2(Sv2Config.of(authority))
                        .tls(write(firstCertificate)));
    }

    private Socket connectFrom(String address) throws IOException {
        int port = Objects.requireNonNull(server).localAddress().getPort();
        return closeAfterTest(new Socket(InetAddress.getLoopbackAddress(), port, InetAddress.getByName(address), 0));
    }

    private MinerSocket proxied(byte[] header) throws IOException {
        return closeAfterTest(new MinerSocket(connectFrom(PROXY))).sendRaw(header);
    }

    @Test
    void acceptsBothHeaderVersionsFromTrustedProxy() throws IOException {
        engine.job = FakeJob.newBlock(1);
        startBehindProxy(limits -> limits);
        MinerSocket text = proxied(ProxyHeaders.text("203.0.113.7")).handshake(true);
        MinerSocket binary = proxied(ProxyHeaders.binary("2001:db8::7", 100)).handshake(true);
        assertThat(text.request(MinerSocket.submit(1, "1"))).contains("true");
        assertThat(binary.request(MinerSocket.submit(1, "1"))).contains("true");
        assertThat(engine.counter("stratum.proxy.accepted")).isEqualTo(2);
    }

    @Test
    void limitsApplyToClientAddressNotProxyAddress() throws IOException {
        startBehindProxy(limits -> limits.maxConnectionsPerAddress(2));
        byte[] one = ProxyHeaders.text("203.0.113.7");
        byte[] same = ProxyHeaders.binary("203.0.113.7", 0);
        byte[] other = ProxyHeaders.binary("203.0.113.8", 0);
        assertThat(proxied(one).request(PING)).contains("pong");
        MinerSocket second = proxied(same);
        assertThat(second.request(PING)).contains("pong");
        assertThat(proxied(one).send(PING).read()).as("a third from there").isNull();
        assertThat(engine.counter("stratum.connections.refused")).isEqualTo(1);
        assertThat(proxied(other).request(PING)).contains("pong");
        second.close();
        Awaitility.await().until(() -> Objects.requireNonNull(server).connections() == 2);
        assertThat(proxied(same).request(PING)).as("there is room again").contains("pong");
    }

    @Test
    void headerFromUntrustedAddressIsMalformed() throws IOException {
        startBehindProxy(limits -> limits);
        for (byte[] header : new byte[][] {ProxyHeaders.text("203.0.113.7"), ProxyHeaders.binary("203.0.113.7", 0)}) {
            MinerSocket spoofer = closeAfterTest(new MinerSocket(connectFrom(UNTRUSTED)));
            assertThat(spoofer.sendRaw(header).send(PING).read()).isNull();
        }
        Awaitility.await().until(() -> engine.counter("stratum.requests.malformed") == 2);
        assertThat(engine.counter("stratum.proxy.accepted")).isZero();
        assertThat(closeAfterTest(new MinerSocket(connectFrom(UNTRUSTED))).request(PING))
                .contains("pong");
    }

    @Test
    void rejectsHeaderWhenNoProxyIsConfigured() throws IOException {
        start();
        MinerSocket spoofer = connect().sendRaw(ProxyHeaders.text("203.0.113.7"));
        assertThat(spoofer.send(PING).read()).isNull();
    }

    @Test
    @Tag(Tags.SLOW)
    void proxyMustSendCompleteHeaderInTime() throws IOException {
        StratumServer started = startBehindProxy(limits -> limits.handshakeMillis(300));
        assertThat(proxied(new byte[0]).send(PING).read()).as("another word").isNull();
        assertThat(proxied(new byte[0]).read()).as("no word").isNull();
        assertThat(proxied("PROXY TCP4 203.0.113.7".getBytes(java.nio.charset.StandardCharsets.US_ASCII))
                        .read())
                .as("half a word")
                .isNull();
        Awaitility.await().until(() -> engine.counter("stratum.proxy.refused") == 3);
        Awaitility.await().until(() -> started.connections() == 0);
    }

    @Test
    void tlsAndStratumV2WorkAfterHeader() throws IOException {
        engine.job = FakeJob.newBlock(1);
        startBehindProxy(limits -> limits);
        Socket raw = connectFrom(PROXY);
        raw.getOutputStream().write(ProxyHeaders.binary("203.0.113.7", 64));
        Socket tls = firstCertificate.clientContext().getSocketFactory().createSocket(raw, "localhost", 1, true);
        MinerSocket miner = closeAfterTest(new MinerSocket(tls)).handshake(true);
        assertThat(miner.request(MinerSocket.submit(1, "1"))).contains("true");
        Socket second = connectFrom(PROXY);
        second.getOutputStream().write(ProxyHeaders.text("203.0.113.9"));
        Socket inner = firstCertificate.clientContext().getSocketFactory().createSocket(second, "localhost", 1, true);
        closeAfterTest(new V2Peer(inner)).setup(0).expect(SetupConnectionSuccess.class);
    }

    @Test
    void minerBehindLocalProxyIsNotTreatedAsLocal() throws IOException {
        startBehindProxy(limits -> limits);
        Socket raw = connectFrom(PROXY);
        raw.getOutputStream().write(ProxyHeaders.text("203.0.113.7"));
        assertThat(closeAfterTest(new V2Peer(raw)).setup(0).read())
                .as("Stratum V2 in the clear")
                .isNull();
        Socket own = connectFrom(PROXY);
        own.getOutputStream().write(ProxyHeaders.binary(0x20, 0, new byte[0]));
        closeAfterTest(new V2Peer(own)).setup(0).expect(SetupConnectionSuccess.class);
    }
}
