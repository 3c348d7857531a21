package io.otedama.signer;

import static io.otedama.signer.policy.RejectedRequestException.require;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.otedama.internal.Streams;
import io.otedama.node.rpc.BoundedParser;
import io.otedama.signer.policy.RejectedRequestException;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** A request of the pool that has one of the {@link RpcShapes}. Its bytes never reach the daemon, only these values. */
record RpcRequest(long id, String method, List<JsonNode> params) {
    static final int MAX_BYTES = 16 << 20;

    private static final long MAX_TOKENS = 5L * RpcShapes.MAX_DIVISION_ADDRESSES;
    private static final Set<String> FIELDS = Set.of("jsonrpc", "id", "method", "params");

    private static final ObjectMapper JSON = JsonMapper.builder(JsonFactory.builder()
                    .streamReadConstraints(
                            StreamReadConstraints.builder().maxNestingDepth(8).build())
                    .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                    .build())
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    /** @throws RejectedRequestException for any other request */
    static RpcRequest parse(byte[] body) {
        JsonNode request;
        try {
            request = BoundedParser.readTree(JSON, JSON.createParser(body), MAX_TOKENS);
        } catch (IOException e) {
            throw new RejectedRequestException("the request is not valid JSON: " + e.getMessage());
        }
        require(request.isObject(), "the request must be one JSON object; batches are not accepted");
        require(
                request.properties().stream().allMatch(field -> FIELDS.contains(field.getKey()))
                        && RpcShapes.isLong(request.path("id")),
                "the request must have an integer id, a method, params, and no other fields but jsonrpc");
        String method = request.path("method").asText();
        Predicate<JsonNode> shape = RpcShapes.PARAMETERS.get(method);
        if (shape == null) {
            throw new RejectedRequestException(
                    RejectedRequestException.UNKNOWN_METHOD,
                    "the signer does not allow this method; call it on the signer's host");
        }
        JsonNode params = request.path("params");
        require(
                shape.test(params),
                "the signer accepts " + method + " only with the positional parameters that a pool uses");
        return new RpcRequest(
                request.path("id").asLong(), method, Streams.of(params).toList());
    }
}
