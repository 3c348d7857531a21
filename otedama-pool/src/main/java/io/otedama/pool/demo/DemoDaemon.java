package io.otedama.pool.demo;

import io.otedama.chain.ChainRules;
import io.otedama.chain.Network;
import io.otedama.error.ConfigurationException;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestChainBuilder;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.node.rpc.JsonRpcClient;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.node.rpc.RpcLimits;
import io.otedama.payment.PaymentPolicy;
import io.otedama.pool.input.Problems;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.settings.PayingWallet;
import io.otedama.pow.ProofOfWork;
import io.otedama.pow.ProofOfWorks;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * An in-process regtest chain with a JSON-RPC server that stands in for a node. {@link #close} stops both.
 * Thread-safe.
 */
public final class DemoDaemon implements AutoCloseable {
    private final RegtestServer server;

    public DemoDaemon(RegtestServer server) {
        this.server = server;
    }

    public RegtestServer server() {
        return server;
    }

    /**
     * Creates a chain, or opens the one in the data directory. A network with a merged-mining chain ID is opened as the
     * merge-mined chain.
     *
     * @param data null to save nothing
     * @param poolIndex the pool's index, from 0; each pool has its own wallet
     * @throws ConfigurationException if the directory holds another chain, is in use, or cannot be used
     */
    static DemoDaemon open(
            Network network,
            ProofOfWork algorithm,
            DemoChainParameters parameters,
            @Nullable Path data,
            int poolIndex) {
        OptionalInt mergedId = network.rules().chainId();
        RegtestChainBuilder builder = RegtestChain.builder()
                .network(mergedId.isPresent() ? withMaturity(network, parameters.maturity()) : network)
                .proofOfWork(algorithm)
                .mergedChainId(mergedId.orElse(0))
                .coinbaseMaturity(parameters.maturity())
                .walletSeed(1L + poolIndex)
                .bits(parameters.bits());
        if (data != null) {
            builder.directory(
                    mergedId.isPresent() ? DataDirectory.MERGED_CHAIN.in(data) : DataDirectory.CHAIN.in(data));
        }
        try {
            return new DemoDaemon(RegtestServer.start(builder.build()));
        } catch (ConfigurationException e) {
            throw Problems.renamed(e, key -> key.equals("directory") ? "--data" : "--" + key);
        }
    }

    /** Returns whether the data directory belongs to a demo. */
    public static boolean isDemoDirectory(Path data) {
        return Files.exists(DataDirectory.CHAIN_TERMS.in(data)) && Files.isDirectory(DataDirectory.CHAIN.in(data));
    }

    /**
     * Serves the chain of a stopped demo again, so that its wallet can be used.
     *
     * @param network the demo's primary chain or its merge-mined chain
     * @throws ConfigurationException if the chain is in use or cannot be used
     */
    public static DemoDaemon ofStopped(Path data, Network network) {
        DemoChainParameters parameters = DemoChainParameters.of(data, null, () -> {
            throw new ConfigurationException("--data", "has no chain", "Use the same data directory as for demo");
        });
        return open(network, ProofOfWorks.byName(network.algorithm()), parameters, data, 0);
    }

    /** Returns the network with another coinbase maturity, because a real chain's is too long for a demo. */
    public static Network withMaturity(Network coin, int maturity) {
        return derivedNetwork(
                coin,
                coin.algorithm(),
                coin.subsidyHalvingInterval(),
                coin.rules().withMaturity(maturity));
    }

    /** Returns a network with the name, genesis block and address formats of another. */
    public static Network derivedNetwork(Network other, String algorithm, int halvingInterval, ChainRules rules) {
        return new Network(
                other.name(),
                other.genesis(),
                algorithm,
                other.p2pkhVersion(),
                other.p2shVersions(),
                other.bech32Prefix(),
                halvingInterval,
                other.test(),
                rules);
    }

    /** Returns the policy with short intervals and one confirmation, so that the user sees payouts quickly. */
    public static PaymentPolicy withFastSchedule(PaymentPolicy policy) {
        return policy.withSchedule(Duration.ofSeconds(2), Duration.ofSeconds(1)).withConfirmations(1);
    }

    public NodeEndpoint endpoint() {
        return NodeEndpoint.parse(server.url());
    }

    /** Returns the wallet from which the demo pays its miners. */
    PayingWallet wallet() {
        return new PayingWallet(endpoint(), withFastSchedule(PaymentPolicy.defaults()));
    }

    /** Returns a new address of the demo's wallet. */
    public String newAddress() {
        try (JsonRpcClient wallet = new JsonRpcClient(endpoint(), RpcLimits.DEFAULT)) {
            return wallet.call("getnewaddress").textValue();
        }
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
