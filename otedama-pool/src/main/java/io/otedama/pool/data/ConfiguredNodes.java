package io.otedama.pool.data;

import io.otedama.OfflineCoin;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.pool.settings.PoolLocation;
import io.otedama.spi.ChainView;
import io.otedama.spi.CoinNode;
import java.util.function.Function;

/** The nodes in a pool's settings, which a command contacts only if its action asks about a block. */
record ConfiguredNodes(PoolLocation location, OfflineCoin coin, Network chain) implements ChainView {
    @Override
    public BlockPosition find(Hash256 block) {
        return ask(view -> view.find(block));
    }

    @Override
    public BlockPosition find(Hash256 block, int height) {
        return ask(view -> view.find(block, height));
    }

    private BlockPosition ask(Function<ChainView, BlockPosition> query) {
        try (CoinNode node = location.node(coin, chain)) {
            return query.apply(node.chain());
        }
    }
}
