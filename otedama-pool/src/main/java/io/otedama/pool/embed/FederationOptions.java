package io.otedama.pool.embed;

/** The settings of a federation of pools; see {@link OtedamaBuilder#federation}. Not thread-safe. */
public final class FederationOptions extends SectionOptions {
    FederationOptions() {}

    /**
     * Adds a peer pool as {@code KEY@HOST:PORT}, or as a bare key whose address is discovered. At least one is
     * required.
     */
    public FederationOptions member(String peer) {
        add("members", peer);
        return this;
    }

    /** Sets the {@code HOST:PORT} on which peer pools connect. By default this pool only connects to them. */
    public FederationOptions listen(String hostAndPort) {
        put("listen", hostAndPort);
        return this;
    }

    /** Sets the name of the federation. Pools with different names do not connect to each other. */
    public FederationOptions name(String name) {
        put("name", name);
        return this;
    }

    /** Sets this pool's public host name, so that peers can offer it to their miners as a backup pool. */
    public FederationOptions publicHost(String host) {
        put("publicHost", host);
        return this;
    }

    /** Sets whether found blocks are exchanged with peers. The default is true. */
    public FederationOptions relay(boolean enabled) {
        put("relay", enabled);
        return this;
    }

    /** Sets whether a peer on a different chain raises an alarm. The default is true. */
    public FederationOptions watch(boolean enabled) {
        put("watch", enabled);
        return this;
    }

    /** Sets whether the addresses of peers are discovered. The default is true. */
    public FederationOptions lookUp(boolean enabled) {
        put("lookUp", enabled);
        return this;
    }
}
