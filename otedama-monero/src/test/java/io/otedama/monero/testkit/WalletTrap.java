package io.otedama.monero.testkit;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.otedama.error.NodeException;
import io.otedama.monero.rpc.MoneroRpc;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.Map;

/** A proxy in front of the wallet that runs a fault at a chosen call of a payment, before the pool sees the response. */
public final class WalletTrap implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final MoneroRpc wallet;
    private final HttpServer server;
    private Step step;
    private Runnable fault;
    private int calls;
    private volatile boolean cut;

    /** The points of a payment, in order. */
    public enum Step {
        SIGNED("transfer", 1, true),
        FROZEN("freeze", 1, true),
        STORED("store", 1, true),
        JOURNALED("relay_tx", 1, false),
        RELAYED("relay_tx", 1, true),
        STORED_AGAIN("store", 2, true);

        private final String method;
        private final int call;
        private final boolean after;

        Step(String method, int call, boolean after) {
            this.method = method;
            this.call = call;
            this.after = after;
        }
    }

    public WalletTrap(URI wallet) throws IOException {
        this.wallet = new MoneroRpc("wallet", wallet, Duration.ofMinutes(5));
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::forward);
        server.start();
    }

    public URI url() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    public synchronized void arm(Step at, Runnable action) {
        step = at;
        fault = action;
        calls = 0;
    }

    public synchronized boolean hasFired() {
        return step == null;
    }

    /** Sets whether the link is cut. While it is, no call reaches the wallet and no response reaches the pool. */
    public void cut(boolean isCut) {
        cut = isCut;
    }

    private synchronized void forward(HttpExchange exchange) throws IOException {
        try (exchange) {
            Map<String, Object> request = JSON.readValue(exchange.getRequestBody(), new TypeReference<>() {});
            boolean isDue = step != null && step.method.equals(request.get("method")) && ++calls == step.call;
            fireIf(isDue && !step.after);
            byte[] response = cut ? null : JSON.writeValueAsBytes(wallet.post("json_rpc", request));
            fireIf(isDue && step != null);
            if (!cut) {
                exchange.sendResponseHeaders(200, response.length);
                exchange.getResponseBody().write(response);
            }
        } catch (NodeException walletIsDown) {
            // The pool sees a closed connection.
        }
    }

    private void fireIf(boolean isDue) {
        if (isDue) {
            step = null;
            fault.run();
        }
    }

    @Override
    public void close() {
        server.stop(0);
        wallet.close();
    }
}
