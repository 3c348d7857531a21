package io.otedama.pool;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/**
 * A JSON-RPC client for one daemon in tests. It uses one connection per call and throws on every failure. Thread-safe.
 */
public final class LitecoinRpc {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int CONNECT_TIMEOUT_MS = 2_000;
    private static final int READ_TIMEOUT_MS = 120_000;

    private final URI base;
    private final String authorization;

    public LitecoinRpc(URI base, String user, String password) {
        this.base = base;
        byte[] credentials = (user + ":" + password).getBytes(StandardCharsets.UTF_8);
        this.authorization = "Basic " + Base64.getEncoder().encodeToString(credentials);
    }

    /**
     * Calls a method of the daemon.
     *
     * @throws RpcFailure when the daemon responds with an error
     * @throws IOException when it cannot be reached
     */
    public JsonNode call(String method, Object... parameters) throws IOException {
        return post(base, method, parameters);
    }

    /** Calls a method of one of the daemon's wallets. */
    JsonNode callWallet(String wallet, String method, Object... parameters) throws IOException {
        return post(base.resolve("/wallet/" + wallet), method, parameters);
    }

    private JsonNode post(URI target, String method, Object... parameters) throws IOException {
        HttpURLConnection connection = (HttpURLConnection) target.toURL().openConnection();
        connection.setConnectTimeout(CONNECT_TIMEOUT_MS);
        connection.setReadTimeout(READ_TIMEOUT_MS);
        connection.setDoOutput(true);
        connection.setRequestProperty("Authorization", authorization);
        connection.setRequestProperty("Connection", "close");
        try (OutputStream out = connection.getOutputStream()) {
            JSON.writeValue(out, Map.of("id", 1, "method", method, "params", List.of(parameters)));
        }
        JsonNode response = read(connection);
        if (response.hasNonNull("error")) {
            JsonNode error = response.get("error");
            throw new RpcFailure(
                    method, error.path("code").asInt(), error.path("message").asText());
        }
        return response.path("result");
    }

    private static JsonNode read(HttpURLConnection connection) throws IOException {
        boolean failed = connection.getResponseCode() >= HttpURLConnection.HTTP_BAD_REQUEST;
        try (InputStream in = failed ? connection.getErrorStream() : connection.getInputStream()) {
            JsonNode response = in == null ? JSON.missingNode() : JSON.readTree(in);
            if (response.isMissingNode()) {
                throw new IOException("empty answer, HTTP " + connection.getResponseCode());
            }
            return response;
        }
    }

    /** An error returned by the daemon. */
    static final class RpcFailure extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final int code;

        RpcFailure(String method, int code, String message) {
            super(method + " failed, " + code + ": " + message);
            this.code = code;
        }

        int code() {
            return code;
        }
    }
}
