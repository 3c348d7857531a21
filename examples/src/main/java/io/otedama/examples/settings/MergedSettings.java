package io.otedama.examples.settings;

import io.otedama.MergedCoin;
import io.otedama.chain.Network;
import io.otedama.node.CoreNode;
import io.otedama.node.CoreNodeBuilder;
import io.otedama.node.rpc.NodeEndpoint;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A coin that is mined along with the pool's own. Shows no secret.
 *
 * @param key of the coin in the settings
 * @param nodes daemons of it, in order of preference
 * @param address of it, where its rewards go
 * @param wallet pays miners who have named an address there; null: nobody does
 */
public record MergedSettings(
        String key,
        Network chain,
        List<NodeEndpoint> nodes,
        String address,
        @Nullable PayingWallet wallet) {
    public MergedSettings {
        nodes = List.copyOf(nodes);
    }

    /**
     * @param data null: there is none
     */
    public MergedCoin open(@Nullable Path data) {
        CoreNodeBuilder builder = CoreNode.builder().network(chain);
        nodes.forEach(builder::endpoint);
        MergedCoin coin = MergedCoin.of(chain, builder.buildMerged(), address);
        return wallet == null ? coin : coin.paidFrom(wallet.open(data, chain), wallet.policy());
    }
}
