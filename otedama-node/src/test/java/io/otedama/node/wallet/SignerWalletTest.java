package io.otedama.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.otedama.chain.Address;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.error.SignerRefusedException;
import io.otedama.internal.Streams;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.node.rpc.RpcException;
import io.otedama.spi.FeeRate;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.PreparedTransaction;
import io.otedama.spi.TransactionPlan;
import io.otedama.spi.TransactionPlan.FeePayer;
import io.otedama.spi.TxOutPoint;
import io.otedama.testkit.TestCertificate;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A wallet behind a scripted signer, which passes all other calls to a regtest daemon. */
class SignerWalletTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String SIGN = "signrawtransactionwithwallet";

    private final TestCertificate key =
            TestCertificate.of("EC", "192.0.2.1", Duration.ofDays(1)); // Not the host's address.
    private final Map<String, Map<String, ?>> responses = new ConcurrentHashMap<>();
    private final AtomicInteger connections = new AtomicInteger();
    private volatile String outage = "";

    @TempDir
    private Path directory;

    private RegtestDaemon daemon;
    private HttpsServer server;
    private CoreWallet wallet;

    @BeforeEach
    void start() throws Exception {
        daemon = new RegtestDaemon(directory.resolve("chain"), "", true);
        server = HttpsServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(key.serverContext()) {
            @Override
            public void configure(HttpsParameters connection) {
                SSLParameters parameters = getSSLContext().getDefaultSSLParameters();
                parameters.setNeedClientAuth(true);
                connection.setSSLParameters(parameters);
                connections.incrementAndGet();
            }
        });
        server.createContext("/", this::respond);
        server.start();
        responses.put("getsignerinfo", Map.of("result", Map.of()));
        wallet = connect(key);
    }

    @AfterEach
    void stop() {
        wallet.close();
        server.stop(0);
        daemon.close();
    }

    private CoreWallet connect(TestCertificate trusted) throws Exception {
        return daemon.builder()
                .endpoint(NodeEndpoint.signer("127.0.0.1", server.getAddress().getPort(), trusted.serverContext()))
                .changeAddressFile(directory.resolve("change"))
                .build();
    }

    private void respond(HttpExchange exchange) throws IOException {
        JsonNode request = JSON.readTree(exchange.getRequestBody());
        String method = request.path("method").asText();
        Map<String, Object> response = new HashMap<>(Map.of("id", request.path("id")));
        try {
            response.putAll(Objects.requireNonNullElseGet(
                    responses.get(method),
                    () -> Map.of(
                            "result",
                            daemon.call(
                                    method, Streams.of(request.path("params")).toArray()))));
        } catch (RpcException e) {
            response.put("error", Map.of("code", e.code(), "message", e.nodeMessage()));
        }
        byte[] body = outage.isEmpty() ? JSON.writeValueAsBytes(response) : outage.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(outage.isEmpty() ? 200 : 503, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    private TransactionPlan plan(FeePayer payer) {
        return new TransactionPlan(
                List.of(new PaymentOutput(daemon.stranger(), 700_000)), FeeRate.fixed(2_000), payer, 100_000);
    }

    /** Chooses a new change address, and returns its script. */
    private byte[] initialise() {
        String address = daemon.call("getrawchangeaddress").asText();
        responses.put("getrawchangeaddress", Map.of("result", address));
        return Address.parse(address, Network.BITCOIN_REGTEST).script();
    }

    private static byte[] change(PreparedTransaction transaction) {
        return PaymentTransaction.parse(transaction.raw()).outputs().get(1).script();
    }

    @Test
    void anOldDaemonIsNotMistakenForItsSigner() {
        responses.put("help", Map.of("result", "listunspent"));

        assertThatThrownBy(wallet::spendable)
                .hasMessageContaining("daemon behind the signer at 127.0.0.1:"
                        + server.getAddress().getPort() + " is too old");
    }

    @Test
    void aReleasedSignerReportsNoAllowances() {
        responses.put(
                "getallowances",
                Map.of("id", JSON.nullNode(), "error", Map.of("code", -32601, "message", "not allowed")));

        assertThat(wallet.signer().orElseThrow().allowances(List.of("51"))).isEmpty();
    }

    @Test
    void changeAlwaysGoesToTheSignersCurrentAddress() throws IOException {
        Files.writeString(
                directory.resolve("change"), daemon.call("getrawchangeaddress").asText());
        byte[] first = initialise();
        TransactionPlan plan = plan(FeePayer.WALLET);
        PreparedTransaction payment = wallet.prepare(plan);
        assertThat(change(payment)).isEqualTo(first);

        byte[] second = initialise();
        assertThat(change(wallet.prepare(plan))).isEqualTo(second);
        assertThat(change(wallet.raise(plan, payment.raw(), payment.fee()))).isEqualTo(second);
    }

    @Test
    void anAnchorComesBeforeEveryOtherInput() {
        TxOutPoint preferred = wallet.prepare(plan(FeePayer.WALLET)).inputs().get(0);
        TxOutPoint anchor = wallet.prepare(plan(FeePayer.WALLET)).inputs().get(0);
        wallet.unlock(List.of(preferred, anchor));
        responses.put(
                "getsignerinfo",
                Map.of(
                        "result",
                        Map.of("anchors", List.of(Map.of("txid", anchor.txid().toString(), "vout", anchor.index())))));
        assertThat(wallet.prepare(plan(FeePayer.WALLET), Set.of(preferred)).inputs())
                .containsExactly(anchor, preferred);
    }

    @Test
    void aRefusalHasTheExcessBeforeTheFeeAndLeavesNoLock() {
        TransactionPlan plan = plan(FeePayer.OUTPUTS);
        PreparedTransaction trial = wallet.prepare(plan);
        wallet.unlock(trial.inputs());
        String script = Hex.encode(plan.outputs().get(0).script());
        Map<String, ?> data = Map.of(
                "fees",
                false,
                "payees",
                List.of(Map.of(
                        "script", script, "excess", trial.outputs().get(0).amount())));
        responses.put(SIGN, Map.of("error", Map.of("code", SignerRpc.REFUSED, "message", "refused", "data", data)));
        assertThatThrownBy(() -> wallet.prepare(plan))
                .isInstanceOfSatisfying(
                        SignerRefusedException.class,
                        e -> assertThat(e.excess()).isEqualTo(Map.of(script, 700_000L)));
        assertThat(daemon.call("listlockunspent")).isEmpty();
    }

    @Test
    void callsReuseTheirConnection() {
        for (int i = 0; i < 20; i++) {
            assertThat(wallet.signer().orElseThrow().undivided()).isEmpty();
        }
        assertThat(connections).hasValueLessThan(5); // On a slow host, a connection may reach the end of its life.
    }

    @Test
    void failuresNameTheirRemedies() throws Exception {
        responses.put(SIGN, Map.of("error", Map.of("code", -13, "message", "locked")));
        assertThatThrownBy(() -> wallet.prepare(plan(FeePayer.WALLET))).hasMessageContaining("signer.yaml");

        outage = "its file is outdated; ".repeat(20) + "run init again";
        assertThatThrownBy(wallet::spendable).hasMessageContaining(outage);

        try (CoreWallet stranger = connect(TestCertificate.of("EC", "other", Duration.ofDays(1)))) {
            assertThatThrownBy(stranger::spendable).hasMessageContaining("does not have the pool's walletKey");
        }
    }
}
