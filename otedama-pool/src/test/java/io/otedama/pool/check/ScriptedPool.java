package io.otedama.pool.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A Stratum V1 pool on a free loopback port that responds to each method with fixed lines. In those, {@code $id} stands
 * for the request's id. It serves one connection at a time.
 */
final class ScriptedPool implements AutoCloseable {
    static final String ACCEPTED = "{\"id\":$id,\"result\":true,\"error\":null}";
    static final String DIFFICULTY = call("mining.set_difficulty", "65536");
    static final String VERSION_ROLLING =
            "{\"id\":1,\"result\":{\"version-rolling\":true,\"version-rolling.mask\":\"1fffe000\"}}";

    /** A job at height 840,001. */
    static final String JOB = call(
            "mining.notify",
            "\"1\",\"" + "11".repeat(32) + "\",\"0100000001" + "00".repeat(32) + "ffffffff100341d10c\","
                    + "\"ffffffff01e803000000000000015100000000\",[],\"20000000\",\"17030000\",\"65000000\",true");

    private final ServerSocket server;
    private final Map<String, List<String>> script = new HashMap<>();

    ScriptedPool() throws IOException {
        server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        on("mining.configure", VERSION_ROLLING).grantExtranonce2(8).on("mining.authorize", ACCEPTED, DIFFICULTY, JOB);
        Thread thread = new Thread(this::serve, "scripted-pool");
        thread.setDaemon(true);
        thread.start();
    }

    static String call(String method, String params) {
        return "{\"id\":null,\"method\":\"" + method + "\",\"params\":[" + params + "]}";
    }

    synchronized ScriptedPool on(String method, String... lines) {
        script.put(method, List.of(lines));
        return this;
    }

    ScriptedPool grantExtranonce2(int extranonce2Bytes) {
        return on("mining.subscribe", "{\"id\":$id,\"result\":[[],\"0a0b0c0d\"," + extranonce2Bytes + "]}");
    }

    int port() {
        return server.getLocalPort();
    }

    String url() {
        return "stratum+tcp://127.0.0.1:" + port();
    }

    private synchronized List<String> responseTo(JsonNode request) {
        return script.getOrDefault(request.path("method").asText(), List.of());
    }

    private void serve() {
        while (!server.isClosed()) {
            try (Socket client = server.accept()) {
                handleClient(client);
            } catch (IOException e) {
                // The client disconnected or sent something other than JSON, or the test is over.
            }
        }
    }

    private void handleClient(Socket client) throws IOException {
        BufferedReader in = new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8));
        for (int first = in.read(); first == '{'; first = in.read()) {
            JsonNode request = new ObjectMapper().readTree("{" + in.readLine());
            for (String line : responseTo(request)) {
                String text = line.replace("$id", request.path("id").toString()) + "\n";
                client.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    @Override
    public void close() {
        try {
            server.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
