package io.otedama.node.rpc;

/** The RPC credentials for a daemon. {@code toString} never reveals a secret. Thread-safe. */
interface Credentials {
    /**
     * Returns the value of the {@code Authorization} header.
     *
     * @throws io.otedama.error.NodeException if it is currently unavailable
     */
    String authorization();

    /**
     * Handles a rejection of the credentials, and returns whether a retry with {@link #authorization()} may succeed.
     *
     * @param rejected the value that the call sent; another thread may already have loaded a newer one
     */
    boolean refresh(String rejected);
}
