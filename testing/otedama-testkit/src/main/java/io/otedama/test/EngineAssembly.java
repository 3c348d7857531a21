package io.otedama.test;

import io.otedama.Pool;
import io.otedama.PoolBuilder;
import io.otedama.PoolLauncher;
import io.otedama.chain.Network;
import io.otedama.event.PoolListener;
import io.otedama.node.CoreNode;
import io.otedama.node.wallet.CoreWallet;
import io.otedama.payout.PayoutTerms;
import io.otedama.stratum.StratumConfig;
import io.otedama.stratum.StratumServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;

/** Assembles the bare engine with {@link Pool#builder()}. Its ledger is in memory. */
final class EngineAssembly implements PoolAssembly {
    private final StratumServer stratum = new StratumServer(StratumConfig.builder()
            .listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .eventLoops(1)
            .build());
    private final PoolBuilder builder;

    EngineAssembly(Presets presets) {
        Network network = presets.node().chain().network();
        builder = Pool.builder()
                .node(CoreNode.builder()
                        .endpoint(presets.node().url())
                        .network(network)
                        .build())
                .network(network)
                .payoutAddress(presets.address())
                .frontEnd(stratum)
                .fixedDifficulty(presets.difficulty())
                .errorHandler(presets.errorHandler());
    }

    PoolBuilder builder() {
        return builder;
    }

    @Override
    public void payout(String terms) {
        builder.payout(PayoutTerms.parse(terms));
    }

    @Override
    public void payFrom(TestPayments wallet) {
        builder.payoutAddress(wallet.newAddress())
                .paymentsFrom(
                        network -> CoreWallet.builder()
                                .endpoint(wallet.url())
                                .network(network)
                                .build(),
                        wallet.policy());
    }

    @Override
    public PoolLauncher.Instance start(PoolListener listener) {
        Pool pool = builder.listener(listener).build();
        pool.start();
        return new Engine(pool, stratum.localAddress());
    }

    @Override
    public void close() {}

    private record Engine(Pool pool, InetSocketAddress stratumAddress) implements PoolLauncher.Instance {
        @Override
        public void close() {
            pool.close();
        }
    }
}
