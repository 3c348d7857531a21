package io.otedama.pool;

import io.otedama.MergedCoin;
import io.otedama.PoolBuilder;
import io.otedama.chain.ChainRules;
import io.otedama.chain.Network;
import io.otedama.internal.RecordCopy;
import io.otedama.node.CoreMergedNode;
import io.otedama.node.CoreNode;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.node.wallet.CoreWallet;
import io.otedama.payment.PaymentPolicy;
import io.otedama.pool.demo.DemoDaemon;
import io.otedama.pow.ScryptProofOfWork;
import io.otedama.testkit.FreePort;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/** In-process auxiliary chains that grow only by merged mining with a scrypt pool. */
final class MergedChildren implements AutoCloseable {
    private static final int MATURITY = 2;
    private static final PaymentPolicy PAYMENTS = PaymentPolicy.defaults()
            .withSchedule(Duration.ZERO, Duration.ofMillis(100))
            .withConfirmations(1);

    private final Map<Integer, RegtestServer> servers = new LinkedHashMap<>();

    MergedChildren() {
        this(List.of(98, 63));
    }

    /** @param ids the chain IDs, which {@link #network} must know */
    MergedChildren(List<Integer> ids) {
        for (int id : ids) {
            servers.put(
                    id,
                    serve(
                            RegtestChain.builder()
                                    .network(network(id))
                                    .proofOfWork(new ScryptProofOfWork())
                                    .mergedChainId(id)
                                    .coinbaseMaturity(MATURITY)
                                    .build(),
                            FreePort.find())); // A restarted daemon needs the same port.
        }
    }

    private static RegtestServer serve(RegtestChain chain, int port) {
        return RegtestServer.start(chain, "child", "secret", port);
    }

    /** @param pays whether miners are paid these coins from the daemons' wallets */
    PoolBuilder addTo(PoolBuilder pool, boolean pays) throws IOException {
        for (int id : servers.keySet()) {
            pool.merge(coin(id, pays));
        }
        return pool;
    }

    private MergedCoin coin(int chainId, boolean pays) throws IOException {
        RegtestServer server = servers.get(chainId);
        Network chain = network(chainId);
        LitecoinRpc rpc = new LitecoinRpc(server.endpoint(), server.user(), server.password());
        CoreMergedNode node =
                CoreNode.builder().endpoint(server.url()).network(chain).buildMerged();
        MergedCoin coin = MergedCoin.of(chain, node, rpc.call("getnewaddress").textValue());
        return pays
                ? coin.paidFrom(
                        CoreWallet.builder()
                                .endpoint(server.url())
                                .network(chain)
                                .build(),
                        PAYMENTS)
                : coin;
    }

    /**
     * Returns the network of Dogecoin or Pepecoin with a shorter maturity. IDs 1 and 2 are other chains, switched to
     * scrypt.
     */
    static Network network(int chainId) {
        return switch (chainId) {
            case 98 -> network("dogecoin-regtest");
            case 63 -> network("pepecoin-regtest");
            case 1 -> withScrypt(network("namecoin-regtest"), chainId);
            case 2 -> withScrypt(network("bitcoin-cash-regtest"), chainId);
            default -> throw new IllegalArgumentException("chain " + chainId);
        };
    }

    private static Network network(String name) {
        return DemoDaemon.withMaturity(Network.named(name).orElseThrow(), MATURITY);
    }

    private static Network withScrypt(Network network, int chainId) {
        Map<String, Object> changes = Map.of("algorithms", List.of("scrypt"), "chainId", OptionalInt.of(chainId));
        ChainRules rules = RecordCopy.with(network.rules(), changes);
        return RecordCopy.with(network, Map.of("algorithm", "scrypt", "rules", rules));
    }

    /** Returns the daemon's URL, including user and password. */
    String url(int chainId) {
        return servers.get(chainId).url();
    }

    RegtestChain chain(int chainId) {
        return servers.get(chainId).chain();
    }

    /** Returns the height of the shortest chain. */
    int minHeight() {
        return servers.values().stream()
                .mapToInt(server -> server.chain().height())
                .min()
                .orElseThrow();
    }

    int height(int chainId) {
        return servers.get(chainId).chain().height();
    }

    void stopDaemon(int chainId) {
        servers.get(chainId).close();
    }

    void startDaemon(int chainId) {
        RegtestServer before = servers.get(chainId);
        servers.put(chainId, serve(before.chain(), before.port()));
    }

    @Override
    public void close() {
        servers.values().forEach(server -> {
            server.close();
            server.chain().close();
        });
    }
}
