package io.otedama.node;

import io.otedama.annotation.Internal;
import io.otedama.spi.CoinNode;
import io.otedama.spi.NodeProvider;

/** Creates the {@link CoreNode} behind {@code Pool.builder().node(url)}. */
@Internal
public final class CoreNodeProvider implements NodeProvider {
    /** Called by {@link java.util.ServiceLoader}. */
    public CoreNodeProvider() {}

    @Override
    public CoinNode node(String url) {
        return CoreNode.builder().endpoint(url).build();
    }
}
