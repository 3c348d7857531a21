package io.otedama.signer.policy;

import io.otedama.error.PoolException;

/** Thrown for a request that the signer does not carry out. It has changed nothing. */
public class RejectedRequestException extends PoolException {
    public static final int UNKNOWN_METHOD = -32601;
    public static final int INVALID = -32602;
    public static final int OVER_BUDGET = -32050;
    public static final int DIVIDED_DIFFERENTLY = -32051;

    private static final long serialVersionUID = 1L;

    private final int code;

    public RejectedRequestException(String message) {
        this(INVALID, message);
    }

    public RejectedRequestException(int code, String message) {
        super(message);
        this.code = code;
    }

    /** Rejects the request as invalid unless the condition holds. */
    public static void require(boolean condition, String problem) {
        if (!condition) {
            throw new RejectedRequestException(problem);
        }
    }

    /** Returns the JSON-RPC error code. */
    public int code() {
        return code;
    }
}
