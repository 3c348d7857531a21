package io.otedama.node.regtest.rpc;

import org.jspecify.annotations.Nullable;

/** A JSON-RPC error, with Bitcoin Core's code and message. */
public final class RpcError extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public static final int MISC = -1;
    public static final int WRONG_TYPE = -3;
    public static final int WALLET = -4;
    public static final int UNKNOWN_KEY = -5;
    public static final int BAD_PARAMETER = -8;
    public static final int UNLOCK_NEEDED = -13;
    public static final int WRONG_PASSPHRASE = -14;
    public static final int WRONG_ENCRYPTION_STATE = -15;
    public static final int NOT_DECODABLE = -22;
    public static final int VERIFY = -25;
    public static final int VERIFY_REJECTED = -26;
    public static final int ALREADY_IN_UTXO_SET = -27;
    public static final int METHOD_NOT_FOUND = -32601;
    public static final int INVALID_REQUEST = -32600;
    public static final int PARSE = -32700;

    private final int code;

    public RpcError(int code, String message) {
        super(message, null, false, false);
        this.code = code;
    }

    /** Fails the call with {@link #BAD_PARAMETER} if the condition is true. */
    public static void badParameterIf(boolean invalid, String message) {
        if (invalid) {
            throw new RpcError(BAD_PARAMETER, message);
        }
    }

    /** Returns the value, or fails the call with this code and message if it is null. */
    public static <T> T requireFound(@Nullable T value, int code, String message) {
        if (value == null) {
            throw new RpcError(code, message);
        }
        return value;
    }

    public int code() {
        return code;
    }
}
