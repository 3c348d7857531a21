package io.otedama.node.rpc;

/** The RPC credentials for a daemon. {@code toString} never reveals a secret. Thread-safe. */
interface Credentials {
    /**
     * Value of the {@code Authorization} header.
     *
     * @throws io.otedama.error.NodeException when it cannot be had at the moment
     */
    String authorization();

    /**
     * The node refused a value; true when another try with {@link #authorization()} makes sense.
     *
     * @param refused what the call carried: by now another thread may have found the next one
     */
    boolean refresh(String refused);
}
