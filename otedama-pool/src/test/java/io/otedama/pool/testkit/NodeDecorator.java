package io.otedama.pool.testkit;

import io.otedama.chain.Network;
import io.otedama.spi.BlockSubmitter;
import io.otedama.spi.ChainView;
import io.otedama.spi.CoinNode;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.TemplateSource;
import java.util.List;

/** Delegates to another node, except for the methods that a subclass overrides. */
public abstract class NodeDecorator implements CoinNode {
    private final CoinNode node;

    protected NodeDecorator(CoinNode node) {
        this.node = node;
    }

    @Override
    public Network network() {
        return node.network();
    }

    @Override
    public TemplateSource templates() {
        return node.templates();
    }

    @Override
    public List<BlockSubmitter> submitters() {
        return node.submitters();
    }

    @Override
    public ChainView chain() {
        return node.chain();
    }

    @Override
    public String name() {
        return node.name();
    }

    @Override
    public void start() {
        node.start();
    }

    @Override
    public void drain() {
        node.drain();
    }

    @Override
    public void close() {
        node.close();
    }

    @Override
    public ComponentHealth health() {
        return node.health();
    }
}
