package io.otedama.pool.testkit;

import io.otedama.Pool;
import io.otedama.PoolBuilder;
import io.otedama.node.CoreNode;
import io.otedama.session.FrontEnd;

/** The setup common to every pool with a daemon, so that a test specifies only what it is about. */
public final class RegtestPool {
    private RegtestPool() {}

    /** @param url the daemon's URL, including its credentials */
    public static PoolBuilder builder(String url, String payoutAddress, FrontEnd frontEnd) {
        return Pool.builder()
                .node(CoreNode.builder().endpoint(url).build())
                .payoutAddress(payoutAddress)
                .frontEnd(frontEnd);
    }
}
