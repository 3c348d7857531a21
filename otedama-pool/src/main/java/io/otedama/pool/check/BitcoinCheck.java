package io.otedama.pool.check;

import io.otedama.chain.Network;
import io.otedama.error.NodeException;
import io.otedama.internal.Log;
import io.otedama.node.CoreNode;
import io.otedama.node.DaemonAge;
import io.otedama.node.rpc.CoinRpc;
import io.otedama.node.rpc.JsonRpcClient;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.node.rpc.RpcLimits;
import io.otedama.node.rpc.RpcRights;
import io.otedama.pool.input.Problems;
import io.otedama.pool.settings.BitcoinSettings;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.pool.settings.UpstreamSettings;
import io.otedama.stratum.template.TemplateProviderConfig;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Checks the nodes and the wallet of a Bitcoin-like coin over Bitcoin Core's RPC interface. */
final class BitcoinCheck implements CoinCheck {
    private static final Log LOG = Log.of(BitcoinCheck.class);
    private static final int CONNECT_MS = 2_000;

    private final BitcoinSettings coin;
    private final PoolSettings settings;
    private final Problems problems;
    private final Problems hints;
    private final Consumer<String> lines;

    /** The wallet is usually on one of the nodes, and a problem with that node's version is reported only once. */
    private List<DaemonAge.Doubt> reportedVersions = List.of();

    private int bestHeight;

    BitcoinCheck(
            BitcoinSettings coin, PoolSettings settings, Problems problems, Problems hints, Consumer<String> lines) {
        this.coin = coin;
        this.settings = settings;
        this.problems = problems;
        this.hints = hints;
        this.lines = lines;
    }

    @Override
    public @Nullable Network checkEveryNode() {
        List<NodeReport> reports = askNodes();
        NodeReport.addFailures(reports, problems, hints);
        NodeReport.warnOfTemplates(reports);
        return commonChain(reports);
    }

    @Override
    public @Nullable Network checkAnyNode(boolean maySync) {
        List<NodeReport> reports = askNodes();
        if (reports.stream().noneMatch(report -> report.suppliesTemplates() || (maySync && report.isSyncing()))) {
            NodeReport.addFailures(reports, problems, hints);
            reports.stream()
                    .map(report -> report.work().none())
                    .filter(Objects::nonNull)
                    .forEach(why ->
                            problems.add("nodes", "no block template yet: " + why, "Try again when a node is ready"));
        }
        return commonChain(reports);
    }

    private List<NodeReport> askNodes() {
        List<NodeReport> reports =
                NodeReport.queryAll(coin.nodes(), settings.algorithmName(), ProposedCoinbase.of(settings));
        NodeReport.lines(reports).forEach(lines);
        reportedVersions =
                reports.stream().map(NodeReport::age).filter(Objects::nonNull).toList();
        bestHeight = reports.stream()
                .filter(NodeReport::suppliesTemplates)
                .mapToInt(NodeReport::height)
                .max()
                .orElse(0);
        return reports;
    }

    private @Nullable Network commonChain(List<NodeReport> reports) {
        List<Network> networks = reports.stream()
                .map(NodeReport::network)
                .filter(Objects::nonNull)
                .distinct()
                .toList();
        if (networks.size() > 1) {
            problems.add(
                    "nodes",
                    "are on different chains: "
                            + networks.stream().map(Network::name).toList(),
                    "Name nodes of one chain");
            return null;
        }
        return networks.isEmpty() ? null : networks.get(0);
    }

    @Override
    public int bestHeight() {
        return bestHeight;
    }

    @Override
    public void checkWallet(@Nullable Network chain) {
        String address = settings.address(); // a wallet without one is reported with the settings
        List<UpstreamSettings.Entry> upstreams = settings.upstreams().entries();
        if (coin.wallet() != null && (address != null || !upstreams.isEmpty())) {
            WalletCheck wallet = new WalletCheck(coin.wallet(), problems, hints);
            wallet.check(chain, address, reportedVersions);
            if (problems.isEmpty() && !upstreams.isEmpty()) {
                wallet.checkEarningsAccounts(upstreams);
            }
        }
    }

    @Override
    public long nextSubsidy(Network chain) {
        for (NodeEndpoint node : coin.nodes()) {
            try (JsonRpcClient client = new JsonRpcClient(node, RpcLimits.DEFAULT)) {
                return chain.subsidy(new CoinRpc(client).chainState().headers() + 1);
            } catch (NodeException e) {
                LOG.debug("{}", e.getMessage()); // an unreachable node is reported elsewhere
            }
        }
        return 0;
    }

    @Override
    public void checkNotifications() {
        ZmqCheck.check(coin, problems);
    }

    /** Starting the adapter compares the nodes and logs the warnings. */
    @Override
    public void compareBranches() {
        if (coin.nodes().isEmpty()) {
            return;
        }
        try (CoreNode nodes = coin.openRpcOnly(settings.engine(), settings.upstreams())) {
            nodes.start();
        } catch (NodeException e) {
            LOG.warn("{}", e.getMessage());
        }
    }

    @Override
    public void checkConnections(@Nullable Network chain) {
        if (chain != null) {
            checkProxies(chain);
        }
        for (String zmq : coin.zmq()) {
            int colon = zmq.lastIndexOf(':');
            checkReach(
                    "zmq",
                    zmq.substring("tcp://".length(), colon),
                    Integer.parseInt(zmq.substring(colon + 1)),
                    "Start the node with zmqpubhashblock=" + zmq);
        }
        TemplateProviderConfig provider = coin.templateProvider();
        if (provider != null) {
            checkReach(
                    "templateProvider",
                    provider.host(),
                    provider.port(),
                    "Start it; until then block templates come from the nodes");
        }
    }

    /** Nodes do not speak TLS, so HTTPS means a reverse proxy. By default nginx rejects requests as large as a block. */
    private void checkProxies(Network network) {
        List<NodeEndpoint> nodes = coin.nodes();
        for (int i = 0; i < nodes.size(); i++) {
            if (nodes.get(i).scheme().equals("https") && !takesFullBlocks(nodes.get(i), network)) {
                problems.add(
                        "nodes[" + i + "]",
                        nodes.get(i).name()
                                + ": the reverse proxy in front of the node rejects full-size blocks (HTTP 413)",
                        "Raise its request size limit to " + RpcRights.PROXY_SIZE);
            }
        }
    }

    private static boolean takesFullBlocks(NodeEndpoint node, Network network) {
        try (JsonRpcClient client = new JsonRpcClient(node, RpcLimits.DEFAULT)) {
            return new RpcRights(client).takesFullBlocks(network);
        } catch (NodeException e) {
            return true; // an unreachable node is reported elsewhere
        }
    }

    private void checkReach(String key, String host, int port, String remedy) {
        try (Socket probe = new Socket()) {
            probe.connect(new InetSocketAddress(host, port), CONNECT_MS);
        } catch (IOException e) {
            hints.add(key, "cannot connect to " + host + ":" + port, remedy);
        }
    }
}
