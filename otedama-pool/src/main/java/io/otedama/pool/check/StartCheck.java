package io.otedama.pool.check;

import io.otedama.chain.Network;
import io.otedama.error.ConfigurationException;
import io.otedama.error.NodeException;
import io.otedama.internal.ChainIds;
import io.otedama.node.CoreMergedNode;
import io.otedama.node.CoreNode;
import io.otedama.node.CoreNodeBuilder;
import io.otedama.node.DaemonAge;
import io.otedama.node.rpc.CoinRpc;
import io.otedama.node.rpc.ForbiddenException;
import io.otedama.node.rpc.JsonRpcClient;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.node.rpc.RpcLimits;
import io.otedama.node.rpc.RpcRights;
import io.otedama.pool.input.Problems;
import io.otedama.pool.replica.GroupKey;
import io.otedama.pool.replica.ReplicaEngine;
import io.otedama.pool.run.OpenPlugins;
import io.otedama.pool.run.PoolAssembly;
import io.otedama.pool.settings.MergedSettings;
import io.otedama.pool.settings.PayingWallet;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.pool.store.SessionStores;
import io.otedama.pow.ProofOfWorks;
import io.otedama.spi.MergedWork;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks whether a pool with these settings could start and pay: for {@code check}, before a running pool is replaced, and on a machine that
 * may have to take over. Starts nothing. For one thread; blocks up to the time-outs of the daemons.
 *
 * @param problems with what will fail
 * @param hints at what works, but perhaps not as it was meant
 */
@SuppressWarnings("removal")
public record StartCheck(PoolSettings settings, Problems problems, Problems hints) {
    private static final int CONNECT_MS = 2_000;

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
                return GroupKey.ofMember(data);
            });
        }
        List<NodeReport> reports = NodeReport.askAll(settings.nodes(), settings.algorithmName());
        if (reports.stream().noneMatch(NodeReport::givesWork)) {
            NodeReport.addFailures(reports, problems, new Problems(keyNames));
            reports.stream()
                    .map(report -> report.work().none())
                    .filter(Objects::nonNull)
                    .forEach(why -> problems.add("nodes", "no work yet: " + why, "Try again when there is some"));
        }
        var unused = new JournalCheck(settings, problems, check.hints).check(check.ofChain(reports));
        problems.throwIfAny();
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
        Network network = commonChain(reports);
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
                    "are of different chains: "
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
            hints.tryOut("data", SqliteStore::requireLibrary, "Until then there is no history of miners and payments");
        }
        if (network != null) {
            checkAlgorithm(network);
            checkProxies(network);
        }
        AmountsCheck amounts = new AmountsCheck(settings, hints);
        amounts.checkReserve(network);
        if (settings.wallet() != null) {
            new WalletCheck(settings.wallet(), problems, hints).check(network, settings.address(), told);
        }
        settings.merged().forEach(coin -> new MergedCheck(coin, problems, hints).check());
        for (String zmq : settings.zmq()) {
            int colon = zmq.lastIndexOf(':');
            checkReach(
                    "zmq",
                    zmq.substring("tcp://".length(), colon),
                    Integer.parseInt(zmq.substring(colon + 1)),
                    "Start the daemon with zmqpubhashblock=" + zmq);
        }
        TemplateProviderConfig provider = settings.templateProvider();
        if (provider != null) {
            checkReach(
                    "templateProvider",
                    provider.host(),
                    provider.port(),
                    "Until it is there the daemons give the work");
        }
        amounts.checkUnits();
    }

    /** Some test chains are built for another algorithm than their name says. */
    private void checkAlgorithm(Network network) {
        String algorithm = settings.algorithmName();
        if (algorithm != null && network.test() && !network.rules().algorithms().contains(algorithm)) {
            hints.add(
                    "algorithm",
                    network.name() + " is mined with " + network.algorithm() + ", not with " + algorithm,
                    "Leave it out, unless this test chain is built for it");
        }
    }

    /** As nginx does by default: nothing shows it before the first block is lost. Daemons speak no TLS themselves. */
    private void checkProxies(Network network) {
        List<NodeEndpoint> nodes = settings.nodes();
        for (int i = 0; i < nodes.size(); i++) {
            if (nodes.get(i).scheme().equals("https") && !takesFullBlocks(nodes.get(i), network)) {
                problems.add(
                        "nodes[" + i + "]",
                        nodes.get(i).name() + ": the proxy before the node refuses full blocks (HTTP 413)",
                        "Let it take " + RpcRights.PROXY_SIZE);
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
            hints.add(key, "nobody answers at " + host + ":" + port, remedy);
        }
    }

    /**
     * Asks the daemons of a coin that is mined along whether they could give work. For one thread; blocks up to their time-outs.
     *
     * @param problems that keep it from being mined
     * @param hints at what may be over by itself
     */
    private record MergedCheck(MergedSettings coin, Problems problems, Problems hints) {
        private static final Logger LOG = LoggerFactory.getLogger(MergedCheck.class);

        void check() {
            for (NodeEndpoint endpoint : coin.nodes()) {
                ask(endpoint);
            }
            if (coin.wallet() != null) {
                checkWallet(coin.wallet());
            }
        }

        private void checkWallet(PayingWallet wallet) {
            Problems itsProblems = new Problems(part -> coin.key() + "." + part);
            Problems itsHints = new Problems(part -> coin.key() + "." + part);
            new WalletCheck(wallet, itsProblems, itsHints).check(coin.chain(), coin.address(), List.of());
            itsProblems.list().forEach(p -> problems.add(p.key(), p.problem(), p.remedy()));
            itsHints.list().forEach(p -> hints.add(p.key(), p.problem(), p.remedy()));
        }

        private void ask(NodeEndpoint endpoint) {
            try {
                askForWork(endpoint);
                checkRights(endpoint);
            } catch (ConfigurationException e) {
                problems.addAll(e, wrong -> coin.key());
            } catch (NodeException e) {
                (e.isTransient() ? hints : problems).add(coin.key(), e.problem(), e.remedy());
            }
        }

        private void askForWork(NodeEndpoint endpoint) {
            CoreNodeBuilder builder = CoreNode.builder().endpoint(endpoint).network(coin.chain());
            try (CoreMergedNode node = builder.buildMerged()) {
                MergedWork work = node.work(coin.address());
                ChainIds.require(
                        endpoint.name(),
                        work.chainId(),
                        coin.chain().name(),
                        coin.chain().rules().chainId().orElseThrow());
            } catch (ForbiddenException e) {
                LOG.debug("{}", e.getMessage()); // whoever looks at the rights names all that are missing
            }
        }

        private void checkRights(NodeEndpoint endpoint) {
            try (JsonRpcClient client = new JsonRpcClient(endpoint, RpcLimits.DEFAULT)) {
                NodeReport.addAge(
                        DaemonAge.doubt(new CoinRpc(client), coin.chain()),
                        coin.key(),
                        endpoint.name(),
                        problems,
                        hints);
                List<String> forbidden = new RpcRights(client).forbiddenMergedMethods();
                if (!forbidden.isEmpty()) {
                    NodeException failure = NodeReport.lacking(forbidden, RpcRights.neededMergedMethods());
                    problems.add(coin.key(), endpoint.name() + ": " + failure.problem(), failure.remedy());
                }
            }
        }
    }
}
