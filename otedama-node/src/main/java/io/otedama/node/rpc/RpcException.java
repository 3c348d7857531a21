package io.otedama.node.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.otedama.annotation.Internal;
import io.otedama.error.NodeException;

/** Thrown when a daemon responds to a call with a JSON-RPC error. */
@Internal
public class RpcException extends NodeException {
    private static final long serialVersionUID = 1L;

    /** No such block, transaction or address ({@code RPC_INVALID_ADDRESS_OR_KEY}). */
    public static final int NOT_FOUND = -5;

    /** An invalid parameter, such as a height above the tip ({@code RPC_INVALID_PARAMETER}). */
    public static final int BAD_PARAMETER = -8;

    /** The node has no peers ({@code RPC_CLIENT_NOT_CONNECTED}). */
    public static final int NOT_CONNECTED = -9;

    /** The node is in initial block download ({@code RPC_CLIENT_IN_INITIAL_DOWNLOAD}). */
    public static final int INITIAL_DOWNLOAD = -10;

    /** What was sent is not a block ({@code RPC_DESERIALIZATION_ERROR}). */
    public static final int DECODE_FAILED = -22;

    /** The node is starting ({@code RPC_IN_WARMUP}). */
    public static final int WARM_UP = -28;

    /** The node does not know the method ({@code RPC_METHOD_NOT_FOUND}). */
    public static final int UNKNOWN_METHOD = -32601;

    private final int code;
    private final String nodeMessage;
    private final transient JsonNode data;

    /**
     * Creates the exception.
     *
     * @param node the node's name, without secrets
     * @param code the JSON-RPC error code
     * @param nodeMessage the node's error message
     */
    public RpcException(String node, String method, int code, String nodeMessage) {
        this(node, method, code, nodeMessage, MissingNode.getInstance());
    }

    RpcException(String node, String method, int code, String nodeMessage, JsonNode data) {
        super(describe(node, method, code, nodeMessage));
        this.data = data;
        this.code = code;
        this.nodeMessage = nodeMessage;
    }

    /** Returns the JSON-RPC error code. */
    public int code() {
        return code;
    }

    /** Returns the daemon's error message. */
    public String nodeMessage() {
        return nodeMessage;
    }

    /** Returns the error's {@code data}; a missing node if it has none. */
    public JsonNode data() {
        return data;
    }

    /** Returns whether the daemon is temporarily unable to provide templates and will recover without intervention. */
    @Override
    public boolean isTransient() {
        return (code == NOT_CONNECTED && !isExpired(nodeMessage)) || code == INITIAL_DOWNLOAD || code == WARM_UP;
    }

    @Override
    public String remedy() {
        return switch (code) {
            case UNKNOWN_METHOD -> "Use a newer version of the daemon";
            case NOT_CONNECTED ->
                isTransient()
                        ? "Wait until it finds a peer, or add one (addnode)"
                        : "Install a newer version of the daemon";
            case BAD_PARAMETER -> missingRuleRemedy();
            default -> isTransient() ? "Wait until it is ready" : super.remedy();
        };
    }

    /** Daemons require the client to list the chain's rules, and have no dedicated error code for a missing one. */
    private String missingRuleRemedy() {
        if (nodeMessage.contains("must be called with")) {
            return "Add that rule to rules in the chain definition";
        }
        return nodeMessage.contains("explicit client support")
                ? "The pool does not support that rule. Use a daemon without it: for Bitcoin, Bitcoin Core"
                : super.remedy();
    }

    /**
     * Returns whether the daemon has expired. A Bitcoin Knots release stops providing templates after some years, and
     * reports that with the error code for having no peers.
     */
    private static boolean isExpired(String message) {
        return message.contains("expired");
    }

    private static String describe(String node, String method, int code, String message) {
        String details = " (" + method + " returned " + code + ": " + message + ")";
        return switch (code) {
            case WARM_UP -> node + " is still starting" + details;
            case NOT_CONNECTED ->
                node
                        + (isExpired(message)
                                ? " is too old to provide block templates"
                                : " has no peers yet, so it provides no block templates")
                        + details;
            case INITIAL_DOWNLOAD ->
                node + " is still downloading the block chain, so it provides no block templates" + details;
            default -> node + " rejects " + method + " with error " + code + ": " + message;
        };
    }
}
