package io.otedama.pool.settings;

import io.otedama.PoolConfig;
import io.otedama.chain.Address;
import io.otedama.chain.Network;
import io.otedama.error.ConfigurationException;
import io.otedama.error.ErrorHandler;
import io.otedama.family.CoinFamilies;
import io.otedama.node.CoreNode;
import io.otedama.node.CoreNodeBuilder;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.payment.PaymentPolicy;
import io.otedama.pool.input.Section;
import io.otedama.pow.ProofOfWork;
import io.otedama.session.VardiffConfig;
import io.otedama.spi.CoinNode;
import io.otedama.stratum.template.TemplateProviderConfig;
import io.otedama.stratum.template.TemplateProviderNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The nodes and the wallet of Bitcoin or of a coin derived from it.
 *
 * @param nodes in order of preference
 * @param zmq the addresses of the nodes' block notifications
 * @param templateProvider the source of block templates; null to use the nodes
 * @param emptyBlocks whether to send a coinbase-only job on a new tip until a node returns a template
 */
public record BitcoinSettings(
        List<NodeEndpoint> nodes,
        List<String> zmq,
        @Nullable TemplateProviderConfig templateProvider,
        boolean emptyBlocks,
        @Nullable PayingWallet wallet)
        implements CoinSettings {
    private static final String TEMPLATE_PROVIDER = "templateProvider";

    public BitcoinSettings {
        nodes = List.copyOf(nodes);
        zmq = List.copyOf(zmq);
    }

    /** Returns the default settings for these nodes, without a wallet. */
    public static BitcoinSettings of(List<NodeEndpoint> nodes) {
        return new BitcoinSettings(nodes, List.of(), null, true, null);
    }

    static BitcoinSettings read(Section root, CustomParts custom, UpstreamSettings upstreams) {
        List<NodeEndpoint> nodes = custom.node() == null ? readNodes(root, upstreams) : List.of();
        return new BitcoinSettings(
                nodes,
                NodeReader.zmq(root, nodes),
                readTemplateProvider(root),
                !root.has("emptyBlocks") || root.flag("emptyBlocks"),
                null);
    }

    /** A pool that takes all its work from upstreams may do without nodes. */
    private static List<NodeEndpoint> readNodes(Section root, UpstreamSettings upstreams) {
        if (upstreams.open().usesOwnNodes() || !root.elements("nodes", "url").isEmpty()) {
            return NodeReader.nodes(root);
        }
        root.rejectWithout("nodes", "Remove it, or set nodes", "zmq", TEMPLATE_PROVIDER, "federation");
        return List.of();
    }

    private static @Nullable TemplateProviderConfig readTemplateProvider(Section root) {
        String text = root.text(TEMPLATE_PROVIDER);
        try {
            return text == null ? null : TemplateProviderConfig.parse(text);
        } catch (ConfigurationException e) {
            if (text.indexOf('@') < 0) {
                root.problems().addAll(e, key -> TEMPLATE_PROVIDER);
            } else { // the exception's message repeats what may be a password
                root.addProblem(
                        TEMPLATE_PROVIDER,
                        "contains credentials, which a Template Provider does not use",
                        "Write HOST:PORT/KEY");
            }
            return null;
        }
    }

    @Override
    public BitcoinSettings readWallet(Section root) {
        return withWallet(PayingWallet.read(root, PaymentPolicy.defaults()));
    }

    public BitcoinSettings withWallet(@Nullable PayingWallet other) {
        return new BitcoinSettings(nodes, zmq, templateProvider, emptyBlocks, other);
    }

    /** Detects a missing {@code family} key from an address that belongs to a plug-in's coin. */
    @Override
    public void validate(Section root, @Nullable String poolAddress) {
        if (poolAddress != null && root.has("nodes")) {
            Network.known().stream()
                    .filter(chain -> Address.isValid(poolAddress, chain))
                    .flatMap(chain -> CoinFamilies.of(chain).stream())
                    .findFirst()
                    .ifPresent(family -> root.addProblem(
                            "address", "is an address of " + family.name(), "Set family to " + family.name()));
        }
    }

    /** Many Bitcoin-like chains share their address formats, so only a node can identify the chain. */
    @Override
    public Optional<Network> expectedChain(@Nullable String poolAddress) {
        return Optional.empty();
    }

    @Override
    public VardiffConfig defaultVardiff() {
        return VardiffConfig.defaults();
    }

    @Override
    public List<String> nodeNames() {
        return nodes.stream().map(NodeEndpoint::name).toList();
    }

    @Override
    public Map<String, String> selectingKeys() {
        return Map.of();
    }

    @Override
    public CoinNode openNode(PoolConfig engine, UpstreamSettings upstreams, ErrorHandler errors) {
        CoreNode core = builder(zmq, engine, upstreams)
                .errorHandler(errors)
                .emptyBlocks(emptyBlocks)
                .optional(upstreams.canStartWithoutNodes())
                .build();
        return templateProvider == null ? core : new TemplateProviderNode(core, templateProvider);
    }

    /** Like {@link #openNode}, but the adapter uses nothing except the nodes' RPC interface. */
    public CoreNode openRpcOnly(PoolConfig engine, UpstreamSettings upstreams) {
        return builder(List.of(), engine, upstreams).build();
    }

    private CoreNodeBuilder builder(List<String> zmqAddresses, PoolConfig engine, UpstreamSettings upstreams) {
        CoreNodeBuilder builder = NodeReader.builder(nodes, zmqAddresses);
        if (upstreams.chain() != null) {
            builder.network(upstreams.chain());
        }
        ProofOfWork algorithm = engine.algorithm();
        return algorithm == null ? builder : builder.algorithm(algorithm.name());
    }
}
