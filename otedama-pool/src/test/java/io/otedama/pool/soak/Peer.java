package io.otedama.pool.soak;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.chain.Work;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * One client in the swarm, which reconnects whenever its connection closes. Subclasses define its behaviour.
 * Confined to the swarm's thread.
 *
 * <pre>
 *   connect -&gt; onConnected -&gt; onTick … onResponse/onNotification … -&gt; either side closes -&gt; pause -&gt; connect
 *
 *   at the end: a peer that mustStayConnected() stops sending and awaits its responses; any other disconnects
 * </pre>
 */
abstract class Peer {
    private static final ObjectMapper JSON =
            new ObjectMapper().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);
    private static final int WRITES_PER_TICK = 4;
    private static final long MIN_PAUSE_MS = 5;
    private static final int MAX_PAUSE_MS = 25;

    final String name;
    final Tally tally = new Tally();
    final Requests requests = new Requests();
    protected final Swarm swarm;
    protected final Random random;
    private Wire wire;
    private long reopenNs;
    private long nextId;
    private boolean settling;

    Peer(Swarm swarm, String name) {
        this.swarm = swarm;
        this.name = name;
        this.random = swarm.newRandom();
    }

    // ---- Subclass hooks

    abstract void onConnected();

    /** Called about every 10 ms while the peer is connected and the soak test runs. */
    abstract void onTick(long nowNs);

    /** Handles a notification from the pool. */
    void onNotification(String method, JsonNode params) {}

    /** Handles the single response to a request; code 0 means success. */
    void onResponse(Requests.Request request, int code, JsonNode result) {}

    /** Called when the connection has closed. */
    void onDisconnected() {}

    /** Returns whether the pool must never disconnect this peer. */
    abstract boolean mustStayConnected();

    /** Returns whether this peer sends data to which the pool can respond only without an id. */
    boolean sendsGarbage() {
        return false;
    }

    int receiveBufferBytes() {
        return 0;
    }

    /** Returns the maximum number of bytes per write. */
    int maxWriteBytes() {
        return Integer.MAX_VALUE;
    }

    /** Returns the prefix of the peer's name. */
    final String kind() {
        return name.substring(0, name.indexOf('.'));
    }

    // ---- Called by the swarm

    final void tick(long nowNs) {
        if (wire == null) {
            if (!settling && nowNs - reopenNs >= 0) {
                open();
            }
        } else if (wire.isConnected()) {
            try {
                for (int i = 0; i < WRITES_PER_TICK && wire.queuedBytes() > 0; i++) {
                    wire.flush(maxWriteBytes());
                }
                if (!settling) {
                    onTick(nowNs);
                }
            } catch (IOException e) {
                onClosedByPool(e);
            }
        }
    }

    final void onReady() {
        try {
            if (!wire.isConnected()) {
                wire.finishConnect();
                startSession();
            } else if (!wire.read(this::handleLine)) {
                onClosedByPool(null);
            }
        } catch (IOException e) {
            if (wire != null) {
                onClosedByPool(e);
            }
        }
    }

    /** Stops sending new requests at the end of the soak test. Returns false while a response is still pending. */
    final boolean settle() {
        if (!settling) {
            settling = true;
            if (!mustStayConnected()) {
                disconnect(false);
            }
        }
        return wire == null || requests.count() == 0;
    }

    final void stop() {
        settling = true;
        if (mustStayConnected() && wire == null) {
            swarm.violation(this, "is not connected at the end");
        }
        disconnect(false);
    }

    // ---- Helpers for subclasses

    /** Sends a request and records which response codes are acceptable. */
    final void request(String id, String method, String params, Requests.Request expected) {
        requests.add(id, expected);
        sendRaw("{\"id\":" + id + ",\"method\":\"" + method + "\",\"params\":" + params + "}\n");
    }

    final void sendControlRequest(String method, String params) {
        request(newId(false), method, params, new Requests.Request(method, Set.of(Requests.OK), Work.ZERO));
    }

    final String newId(boolean string) {
        long id = ++nextId;
        return string ? "\"s-" + id + '"' : Long.toString(id);
    }

    final void sendRaw(String text) {
        sendRaw(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    final void sendRaw(byte[] bytes) {
        if (wire != null) {
            wire.send(bytes);
        }
    }

    final int queuedBytes() {
        return wire == null ? 0 : wire.queuedBytes();
    }

    final void stopReading() {
        wire.stopReading();
    }

    /** Writes all queued bytes at once, then closes the connection from this side. */
    final void flushAndDisconnect(boolean reset) {
        try {
            if (wire != null) {
                wire.flush(Integer.MAX_VALUE);
            }
        } catch (IOException e) {
            onClosedByPool(e);
        }
        disconnect(reset);
    }

    // ---- Internals

    private void open() {
        tally.opened++;
        try {
            wire = swarm.connect(this, receiveBufferBytes());
            if (wire.isConnected()) {
                startSession();
            }
        } catch (IOException e) {
            onClosedByPool(e);
        }
    }

    private void startSession() throws IOException {
        onConnected();
        if (wire != null) {
            wire.flush(maxWriteBytes());
        }
    }

    private void handleLine(String text) {
        if (wire == null) {
            return; // An earlier line of the same read closed the connection.
        }
        try {
            JsonNode node = JSON.readTree(text);
            if (node.has("method")) {
                onNotification(node.get("method").asText(), node.path("params"));
            } else {
                handleResponse(node);
            }
        } catch (JsonProcessingException e) {
            if (sendsGarbage() && !text.startsWith("{")) {
                return; // The server takes 64 bytes of garbage for a Stratum V2 key and responds with its own.
            }
            swarm.violation(this, "got what is no JSON: " + text);
        }
    }

    private void handleResponse(JsonNode node) {
        String id = String.valueOf(node.get("id"));
        if (id.equals("null") && sendsGarbage()) {
            return;
        }
        Requests.Request request = requests.complete(id);
        if (request == null) {
            swarm.violation(this, "got an answer to nothing, or a second one: " + node);
            return;
        }
        JsonNode error = node.path("error");
        int code = error.isArray() ? error.path(0).asInt() : Requests.OK;
        if (!request.expectedCodes().contains(code)) {
            swarm.violation(this, request + " was answered " + node);
        }
        tally.recordResponse(request, code);
        onResponse(request, code, node.path("result"));
    }

    /** Returns whether this connection has received a job. */
    boolean hasWork() {
        return false;
    }

    /** Handles a connection that the pool closed. */
    private void onClosedByPool(IOException cause) {
        tally.closedByPool++;
        tally.closedWithWork += hasWork() ? 1 : 0;
        swarm.closedByPool(this);
        if (mustStayConnected()) {
            swarm.violation(this, "was disconnected" + (cause == null ? "" : ": " + cause));
        }
        disconnect(false);
    }

    private void disconnect(boolean reset) {
        Wire last = wire;
        if (last == null) {
            reopenNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(MIN_PAUSE_MS + random.nextInt(MAX_PAUSE_MS));
            return;
        }
        wire = null;
        onDisconnected();
        last.close(reset);
        requests.abandon().forEach(tally::recordAbandoned);
        reopenNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(MIN_PAUSE_MS + random.nextInt(MAX_PAUSE_MS));
    }
}
