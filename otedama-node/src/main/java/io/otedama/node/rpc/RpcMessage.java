package io.otedama.node.rpc;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.otedama.chain.Hex;
import io.otedama.error.NodeException;
import io.otedama.internal.ResponseBudget;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.http.io.entity.EntityTemplate;

/**
 * Encodes requests and decodes responses in the JSON-RPC dialect of Bitcoin-family daemons: version 1.0, with errors in
 * the body of HTTP 500 or 404 responses.
 *
 * <pre>
 *   -> {"jsonrpc":"1.0","id":7,"method":"getblockhash","params":[0]}
 *   &lt;- {"result":"0f91…","error":null,"id":7}
 *   &lt;- {"result":null,"error":{"code":-8,"message":"…"},"id":7}
 * </pre>
 */
final class RpcMessage {
    /** The maximum number of characters of a node's text that an exception quotes. */
    static final int MAX_EXCERPT = 200;

    /** The number of bytes that {@link #hexRequest} encodes at a time. */
    static final int CHUNK_BYTES = 16 * 1024;

    private static final int WARM_UP_BYTES = 256 * 1024;
    private static final int MAX_NESTING = 64;
    private static final byte[] HEX_TAIL = "\"]}".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] PROPOSAL_TAIL = "\"}]}".getBytes(StandardCharsets.US_ASCII);

    static final ObjectMapper JSON = JsonMapper.builder(JsonFactory.builder()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxNestingDepth(MAX_NESTING)
                            .maxStringLength(RpcLimits.MAX_TEMPLATE_BYTES)
                            .build())
                    .build())
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS) // keeps amounts exact
            .build();

    private RpcMessage() {}

    /** @param params a list of positional parameters, or a map of named ones */
    static HttpEntity request(long id, String method, Object params) {
        try {
            Map<String, ?> call = Map.of("jsonrpc", "1.0", "id", id, "method", method, "params", params);
            return new ByteArrayEntity(JSON.writeValueAsBytes(call), ContentType.APPLICATION_JSON);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("parameters of " + method + " cannot be written as JSON", e);
        }
    }

    /**
     * Creates a request whose only parameter is a long hex string. It is encoded in chunks while it is sent, so the
     * first bytes of a 2 MB block go out immediately and the node reads while the rest is encoded.
     *
     * @param bytes the data to hex-encode; not copied
     * @param beforeEnd runs on each attempt, when all but the end has been sent
     */
    static HttpEntity hexRequest(long id, String method, byte[] bytes, Runnable beforeEnd) {
        return streamed(requestStart(id, method) + "\"", bytes, HEX_TAIL, beforeEnd);
    }

    /** Creates the proposal of a block (BIP 23). It is encoded like a {@link #hexRequest}, which needs no heap. */
    static HttpEntity proposalRequest(long id, String method, byte[] block) {
        return streamed(
                requestStart(id, method) + "{\"mode\":\"proposal\",\"data\":\"", block, PROPOSAL_TAIL, () -> {});
    }

    private static String requestStart(long id, String method) {
        return "{\"jsonrpc\":\"1.0\",\"id\":" + id + ",\"method\":\"" + method + "\",\"params\":[";
    }

    private static HttpEntity streamed(String start, byte[] bytes, byte[] tail, Runnable beforeEnd) {
        byte[] head = start.getBytes(StandardCharsets.US_ASCII);
        long length = head.length + 2L * bytes.length + tail.length;
        return new EntityTemplate(length, ContentType.APPLICATION_JSON, null, out -> {
            out.write(head);
            out.flush(); // Lets the node wake up while the first chunk is encoded.
            byte[] digits = new byte[2 * CHUNK_BYTES]; // Reused, so that no garbage collection delays the block.
            for (int offset = 0; offset < bytes.length; offset += CHUNK_BYTES) {
                int end = Math.min(bytes.length, offset + CHUNK_BYTES);
                Hex.encode(bytes, offset, end, digits);
                out.write(digits, 0, 2 * (end - offset));
            }
            out.flush();
            beforeEnd.run();
            out.write(tail);
        });
    }

    /** Encodes a block's worth of zeros and discards them, so that the first real block finds the code compiled. */
    static void warmUpHexRequest() {
        try {
            hexRequest(0, "submitblock", new byte[WARM_UP_BYTES], () -> {}).writeTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the {@code result} of a response, or throws the exception that corresponds to its error. */
    static JsonNode result(String node, String method, long id, RpcResponse response) {
        JsonNode reply = parse(node, method, response);
        JsonNode error = reply.path("error");
        if (error.isObject()) {
            throw new RpcException(
                    node,
                    method,
                    error.path("code").asInt(),
                    excerpt(error.path("message").asText()),
                    error.path("data"));
        }
        if (!error.isNull() && !error.isMissingNode()) {
            throw new NodeException(node + " responded to " + method + " with an error that is not an object: "
                    + excerpt(error.toString()));
        }
        if (response.status() != 200) {
            throw badStatus(node, method, response);
        }
        JsonNode result = reply.get("result");
        if (result == null) {
            throw new NodeException(node + " responded to " + method + " with JSON that has neither result nor error");
        }
        JsonNode responseId = reply.path("id");
        if (!responseId.isIntegralNumber() || responseId.asLong() != id) {
            throw new NodeException(node + " responded to " + method + " with the id " + excerpt(responseId.toString())
                    + " instead of " + id);
        }
        return result;
    }

    private static JsonNode parse(String node, String method, RpcResponse response) {
        if (response.json().isObject()) {
            return response.json();
        }
        String responded = node + " responded to " + method + " with ";
        NodeException malformed = switch (response.syntax()) {
            case VALID -> new NodeException(responded + "JSON that is not an object: " + response.excerpt());
            case TOO_COMPLEX ->
                new NodeException(
                        responded + "JSON that is too large or too deeply nested. It begins with: "
                                + response.excerpt(),
                        ResponseBudget.REMEDY,
                        null);
            case INVALID ->
                new NodeException(
                        responded + response.lengthBytes()
                                + " bytes that are not valid JSON; is this really the RPC port of a node? It begins with: "
                                + response.excerpt(),
                        Outage.RPC_PORT_REMEDY,
                        null);
        };
        throw response.status() == 200 ? malformed : badStatus(node, method, response);
    }

    /** Thrown when a proxy in front of the daemon rejects a request as too large. */
    static final class TooLongException extends NodeException {
        private static final long serialVersionUID = 1L;

        TooLongException(String message) {
            super(
                    message + "; a proxy in front of it rejects requests as large as a block: raise its limit to "
                            + RpcRights.PROXY_SIZE,
                    "Change the proxy's configuration",
                    null);
        }
    }

    private static NodeException badStatus(String node, String method, RpcResponse response) {
        String message = node + " responded to " + method + " with HTTP " + response.status();
        return switch (response.status()) {
            case 403 ->
                new ForbiddenException(message + "; its configuration does not let this user call " + method
                        + " (rpcwhitelist), or this host connect (rpcallowip): " + response.excerpt());
            case 404 ->
                new NodeException(
                        message + "; it serves no Bitcoin-style RPC at that path",
                        "Check the port and the path. A daemon with a single wallet takes no /wallet/NAME, and the daemon of"
                                + " another coin family needs the setting family",
                        null);
            case 413 -> new TooLongException(message);
            case 503 ->
                new NodeException(
                        message + "; it is overloaded or shutting down: " + response.excerpt(),
                        "Try again later",
                        null);
            default -> new NodeException(message + ": " + response.excerpt(), Outage.RPC_PORT_REMEDY, null);
        };
    }

    /** At most {@link #MAX_EXCERPT} characters on one line. */
    static String excerpt(String text) {
        String oneLine = oneLine(text);
        return oneLine.length() <= MAX_EXCERPT ? oneLine : oneLine.substring(0, MAX_EXCERPT) + "…";
    }

    static String oneLine(String text) {
        return text.replaceAll("[\\p{Cntrl}\\s]+", " ").strip();
    }
}
