package io.otedama.pool.check;

import io.otedama.chain.Network;
import io.otedama.error.ConfigurationException;
import io.otedama.error.NodeException;
import io.otedama.node.DaemonAge;
import io.otedama.node.rpc.JsonRpcClient;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.node.rpc.RpcLimits;
import io.otedama.node.rpc.RpcRights;
import io.otedama.payout.PayoutTerms;
import io.otedama.pool.input.Problems;
import io.otedama.pool.replica.ClusterKey;
import io.otedama.pool.replica.ReplicaEngine;
import io.otedama.pool.run.OpenPlugins;
import io.otedama.pool.run.PoolAssembly;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.pool.settings.UpstreamSettings;
import io.otedama.pool.store.SessionStores;
import io.otedama.pow.ProofOfWorks;
import io.otedama.storage.jdbc.SqliteStore;
import io.otedama.stratum.template.TemplateProviderConfig;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether a pool with these settings could start and pay miners, without starting it. Used by {@code check},
 * before {@code run --replace} stops the old pool, and by a cluster follower that may have to take over. Blocks up to
 * the RPC timeouts; not thread-safe.
 */
@SuppressWarnings("removal")
public final class StartCheck {
    private static final int CONNECT_MS = 2_000;

    private final PoolSettings settings;
    private final Problems problems;
    private final Problems hints;

    /**
     * @param problems receives what would fail
     * @param hints receives what works but may be unintended
     */
    public StartCheck(PoolSettings settings, Problems problems, Problems hints) {
        this.settings = settings;
        this.problems = problems;
        this.hints = hints;
    }

    /**
     * Asks what {@code check} asks, but for what a pool does without: spare daemons, newer versions of them, and the store.
     *
     * @param keyNames how the user wrote a key
     * @throws io.otedama.error.ConfigurationException with every problem
     */
    public static void require(PoolSettings settings, UnaryOperator<String> keyNames) {
        Problems problems = new Problems(keyNames);
        StartCheck check = new StartCheck(settings, problems, new Problems(keyNames));
        check.ofMachine(problems);
        Path data = settings.data();
        if (settings.replica() != null && data != null) { // check may come before the group is founded
            problems.attempt(key -> key, () -> {
                ReplicaEngine.require();
                return ClusterKey.ofMember(data);
            });
        }
        var unused = new JournalCheck(settings, problems, check.hints).check(check.ofAnyNode(keyNames));
        problems.throwIfAny();
    }

    /** Requires one daemon that gives work, then checks the settings against its chain. Returns that chain or null. */
    private @Nullable Network ofAnyNode(UnaryOperator<String> keyNames) {
        if (settings.family() != null) {
            return ofFamilyChain(
                    new FamilyCheck(settings.family(), Objects.toString(settings.address(), ""), problems).checkAny());
        }
        List<NodeReport> reports = NodeReport.askAll(settings.nodes(), settings.algorithmName());
        if (reports.stream().noneMatch(NodeReport::givesWork)) {
            NodeReport.addFailures(reports, problems, new Problems(keyNames));
            reports.stream()
                    .map(report -> report.work().none())
                    .filter(Objects::nonNull)
                    .forEach(why ->
                            problems.add("nodes", "no block template yet: " + why, "Try again when a node is ready"));
        }
        return ofChain(reports);
    }

    /** Checks the settings and plug-ins against the chain that a coin family's daemons have reported, and returns it. */
    @Nullable
    Network ofFamilyChain(@Nullable Network network) {
        problems.addFurther(settings.problems(network));
        ofLaterWork(network, List.of());
        OpenPlugins.check(settings, network, problems, hints);
        return network;
    }

    /**
     * Files and ports.
     *
     * @param taken for ports that other programs have at the moment
     */
    void ofMachine(Problems taken) {
        new FilesCheck(settings, System.getProperty("user.name"), problems, hints).check();
        new ListenCheck(settings).tryPorts(problems, taken);
        try {
            SessionStores.requireAvailable(settings.sessionStore());
        } catch (ConfigurationException e) {
            problems.addAll(e, key -> key);
        }
        problems.attempt(PoolSettings::key, () -> PoolAssembly.stratum(settings).build());
    }

    /** Addresses, wallets, merged coins and plug-ins. Returns the chain that the daemons are on; null when none has told, or they differ. */
    @Nullable
    Network ofChain(List<NodeReport> reports) {
        Network network = settings.isWithoutNodes() ? settings.upstreams().chainWithoutNodes() : commonChain(reports);
        problems.addFurther(settings.problems(network));
        if (network != null && settings.algorithmName() == null) {
            problems.attempt(key -> "chains", () -> ProofOfWorks.of(network));
        }
        List<DaemonAge.Doubt> told =
                reports.stream().map(NodeReport::age).filter(Objects::nonNull).toList();
        ofLaterWork(network, told);
        OpenPlugins.check(settings, network, problems, hints);
        return network;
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

    /**
     * What a pool would stumble over hours after its start: {@code check} refuses because of it, {@code run} warns.
     *
     * @param network that the daemons are on; null when none has told
     * @param told what was said already against the versions of those daemons
     */
    public void ofLaterWork(@Nullable Network network, List<DaemonAge.Doubt> told) {
        new ListenCheck(settings).findLoopbackNames(hints);
        new CertificateCheck(settings, problems, hints).check(Instant.now());
        if (settings.data() != null) {
            hints.tryOut(
                    "data",
                    SqliteStore::requireLibrary,
                    "Until this is fixed the dashboard shows no history of miners and payments");
        }
        if (network != null) {
            checkAlgorithm(network);
            checkProxies(network);
        }
        AmountsCheck amounts = new AmountsCheck(settings, hints);
        amounts.checkReserve(network);
        String address = settings.address(); // a wallet without one is reported with the settings
        List<UpstreamSettings.Entry> upstreams = settings.upstreams().entries();
        if (settings.wallet() != null && (address != null || !upstreams.isEmpty())) {
            WalletCheck wallet = new WalletCheck(settings.wallet(), problems, hints);
            wallet.check(network, address, told);
            if (problems.isEmpty() && !upstreams.isEmpty()) {
                wallet.checkEarningsAccounts(upstreams);
            }
        }
        findMissingWallets();
        IgnoredLedger.addHint(settings, hints);
        settings.merged().forEach(coin -> new MergedCheck(coin, problems, hints).check());
        for (String zmq : settings.zmq()) {
            int colon = zmq.lastIndexOf(':');
            checkReach(
                    "zmq",
                    zmq.substring("tcp://".length(), colon),
                    Integer.parseInt(zmq.substring(colon + 1)),
                    "Start the node with zmqpubhashblock=" + zmq);
        }
        TemplateProviderConfig provider = settings.templateProvider();
        if (provider != null) {
            checkReach(
                    "templateProvider",
                    provider.host(),
                    provider.port(),
                    "Start it; until then block templates come from the nodes");
        }
        amounts.checkUnits(network);
    }

    /** Only a coinbase that pays the block's finder has room for everyone who earns from it. */
    private void findMissingWallets() {
        PayoutTerms terms = settings.payout();
        if (terms == null || settings.engine().manualPayments()) {
            return;
        }
        String remedy = "Set it, or set manualPayments to true if you pay miners yourself";
        if (!settings.hasWallet() && (terms.weighsShares() || !terms.paysInCoinbase())) {
            hints.add(
                    "wallet",
                    terms.paysInCoinbase()
                            ? "is missing, so miners for whom a coinbase has no room stay unpaid; their part goes to the"
                                    + " pool's address"
                            : "is missing, so miners' balances stay unpaid",
                    remedy);
        }
        settings.merged().stream()
                .filter(coin -> coin.wallet() == null)
                .forEach(coin -> hints.add(
                        coin.key() + ".wallet",
                        "is missing, so miners' " + coin.chain().rules().ticker() + " balances stay unpaid",
                        remedy));
    }

    /** Checks a coin family's wallet for a pool that is already running. */
    public void ofFamilyWallet(@Nullable Network network) {
        if (settings.family() != null && network != null) {
            new FamilyCheck(settings.family(), Objects.toString(settings.address(), ""), problems)
                    .checkWallet(network, line -> {});
        }
    }

    /** Some test chains are built for another algorithm than their name says. */
    private void checkAlgorithm(Network network) {
        String algorithm = settings.algorithmName();
        if (algorithm != null && network.test() && !network.rules().algorithms().contains(algorithm)) {
            hints.add(
                    "algorithm",
                    network.name() + " is mined with " + network.algorithm() + ", not with " + algorithm,
                    "Remove this setting, unless the node's test chain really uses that algorithm");
        }
    }

    /** As nginx does by default: nothing shows it before the first block is lost. Daemons speak no TLS themselves. */
    private void checkProxies(Network network) {
        List<NodeEndpoint> nodes = settings.nodes();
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
            return true; // a node that cannot be asked is named elsewhere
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
