package io.otedama.node.regtest.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Dispatches a JSON-RPC request to its method and wraps the result or error in a response. Thread-safe. */
public final class RpcMethods {
    private final Map<String, RpcMethod> methods;

    public RpcMethods(Map<String, RpcMethod> methods) {
        this.methods = methods;
    }

    /** A complete response: its HTTP status and body. */
    public record Response(int status, JsonNode body) {}

    /** Wraps a method whose result is a JSON object, so that fields can be added to or removed from it. */
    public static void modifyResult(Map<String, RpcMethod> methods, String name, Consumer<ObjectNode> modifier) {
        RpcMethod original = Objects.requireNonNull(methods.get(name), name);
        methods.put(name, arguments -> {
            ObjectNode result = (ObjectNode) Objects.requireNonNull(original.call(arguments));
            modifier.accept(result);
            return result;
        });
    }

    public Response call(JsonNode request) throws InterruptedException {
        try {
            return success(request, dispatch(request));
        } catch (RpcError e) {
            return errorResponse(request, e);
        } catch (RuntimeException e) {
            return errorResponse(request, new RpcError(RpcError.MISC, String.valueOf(e.getMessage())));
        }
    }

    public static Response success(JsonNode request, @Nullable Object result) {
        return new Response(
                200, Json.object().putPOJO("result", result).putNull("error").set("id", request.get("id")));
    }

    public static Response errorResponse(JsonNode request, RpcError error) {
        ObjectNode body = Json.object().putNull("result");
        body.putObject("error").put("code", error.code()).put("message", error.getMessage());
        return new Response(status(error.code()), body.set("id", request.get("id")));
    }

    public static Response parseErrorResponse() {
        return errorResponse(Json.object(), new RpcError(RpcError.PARSE, "Parse error"));
    }

    private @Nullable Object dispatch(JsonNode request) throws InterruptedException {
        if (!request.isObject()) {
            throw new RpcError(RpcError.INVALID_REQUEST, "Invalid Request object");
        }
        if (!request.path("method").isTextual()) {
            throw new RpcError(RpcError.INVALID_REQUEST, "Missing method");
        }
        JsonNode parameters = request.path("params");
        if (request.hasNonNull("params") && !parameters.isArray()) {
            throw new RpcError(RpcError.INVALID_REQUEST, "Params must be an array");
        }
        String name = request.path("method").textValue();
        RpcMethod method = RpcError.requireFound(methods.get(name), RpcError.METHOD_NOT_FOUND, "Method not found");
        return method.call(new RpcArguments(parameters));
    }

    private static int status(int code) {
        return switch (code) {
            case RpcError.INVALID_REQUEST -> 400;
            case RpcError.METHOD_NOT_FOUND -> 404;
            default -> 500;
        };
    }
}
