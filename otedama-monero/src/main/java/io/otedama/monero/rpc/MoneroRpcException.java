package io.otedama.monero.rpc;

import io.otedama.error.NodeException;

/** A JSON-RPC error returned by {@code monerod} or {@code monero-wallet-rpc}: the call was received and failed. */
public final class MoneroRpcException extends NodeException {
    private static final long serialVersionUID = 1L;

    private final int code;
    private final String reason;

    MoneroRpcException(String server, String method, int code, String reason) {
        super(server + " rejected " + method + " with error " + code + ": " + reason);
        this.code = code;
        this.reason = reason;
    }

    /** Returns the error code, which has different meanings for the daemon and the wallet. */
    public int code() {
        return code;
    }

    /** Returns the server's own message. */
    public String reason() {
        return reason;
    }
}
