package io.otedama.upstream;

import io.otedama.annotation.Internal;
import io.otedama.chain.Network;
import io.otedama.error.NodeException;
import io.otedama.spi.BlockSubmitter;
import io.otedama.spi.ChainView;
import io.otedama.spi.CoinNode;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.TemplateListener;
import io.otedama.spi.TemplateSource;
import java.util.List;

/** Stands in for the node of a pool that takes all its work from upstreams. It knows no block and supplies no template. */
@Internal
public final class NoNode implements CoinNode, TemplateSource {

    private final Network chain;

    public NoNode(Network chain) {
        this.chain = chain;
    }

    @Override
    public String name() {
        return "node";
    }

    @Override
    public Network network() {
        return chain;
    }

    @Override
    public TemplateSource templates() {
        return this;
    }

    @Override
    public List<BlockSubmitter> submitters() {
        return List.of();
    }

    /**
     * Returns a view that always throws. Reporting blocks as unknown would orphan those that the pool found when it had
     * a node.
     */
    @Override
    public ChainView chain() {
        return block -> {
            throw new NodeException("no node is configured, so the pool cannot follow its earlier blocks");
        };
    }

    @Override
    public ComponentHealth health() {
        return ComponentHealth.up(name(), "none is configured; all work comes from upstream pools");
    }

    @Override
    public void subscribe(TemplateListener listener) {}

    @Override
    public void refresh() {}

    @Override
    public void start() {}

    @Override
    public void close() {}
}
