package io.otedama.pool.testkit;

import io.otedama.Pool;
import io.otedama.PoolBuilder;
import io.otedama.node.CoreNode;
import io.otedama.session.FrontEnd;

/** What every pool with a daemon needs, so that a test says only what it is about. */
public final class RegtestPool {
    private RegtestPool() {}

    /**
     * @param url of the daemon, with its login
     */
    public static PoolBuilder builder(String url, String payoutAddress, FrontEnd frontEnd) {
        return Pool.builder()
                .node(CoreNode.builder().endpoint(url).build())
                .payoutAddress(payoutAddress)
                .frontEnd(frontEnd);
    }
}
