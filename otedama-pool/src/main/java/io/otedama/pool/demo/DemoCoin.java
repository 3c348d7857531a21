package io.otedama.pool.demo;

import io.otedama.MergedCoinStatus;
import io.otedama.chain.Network;
import io.otedama.internal.RecordCopy;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestChainBuilder;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.node.rpc.JsonRpcClient;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.node.rpc.RpcLimits;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.settings.MergedSettings;
import io.otedama.pool.settings.PayingWallet;
import java.util.List;
import java.util.Map;

/** A second chain of the demo, mined along with the first: Namecoin's beside Bitcoin's, Dogecoin's beside Litecoin's. */
public record DemoCoin(Network network, RegtestServer server) implements AutoCloseable {
    private static final List<String> COINS = List.of("namecoin-regtest", "dogecoin-regtest");

    /** A new chain as hard as the first, or the one in the data directory. */
    static DemoCoin open(DemoSettings settings, ChainTerms terms) {
        Network coin = COINS.stream()
                .map(name -> Network.named(name).orElseThrow())
                .filter(network ->
                        network.algorithm().equals(settings.algorithm().name()))
                .findFirst()
                .orElseThrow();
        Network quick = withMaturity(coin, terms.maturity());
        RegtestChainBuilder builder = RegtestChain.builder()
                .network(quick)
                .proofOfWork(settings.algorithm())
                .mergedChainId(coin.rules().chainId().orElseThrow())
                .coinbaseMaturity(terms.maturity())
                .bits(terms.bits());
        if (settings.pool().data() != null) {
            builder.directory(DataDirectory.mergedChain(settings.pool().data()));
        }
        return new DemoCoin(quick, RegtestServer.start(builder.build()));
    }

    /** Real chains let nobody wait for a demo. */
    public static Network withMaturity(Network coin, int maturity) {
        return RecordCopy.with(coin, Map.of("rules", coin.rules().withMaturity(maturity)));
    }

    String ticker() {
        return network.rules().ticker();
    }

    /** As {@code pool.yaml} would say it. */
    MergedSettings settings() {
        NodeEndpoint endpoint = NodeEndpoint.parse(server.url());
        try (JsonRpcClient wallet = new JsonRpcClient(endpoint, RpcLimits.DEFAULT)) {
            String address = wallet.call("getnewaddress").textValue();
            return new MergedSettings(
                    "merged", network, List.of(endpoint), address, new PayingWallet(endpoint, DemoChain.PAYMENTS));
        }
    }

    /** For scripts. */
    static String line(MergedCoinStatus coin) {
        return "merged: chain=" + coin.chain() + " blocks=" + coin.blocks().size() + " paid=" + coin.paid();
    }

    @Override
    public void close() {
        try {
            server.close();
        } finally {
            server.chain().close();
        }
    }
}
