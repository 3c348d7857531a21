package io.otedama.pool.check;

import io.otedama.chain.Network;
import io.otedama.error.NodeException;
import io.otedama.error.StoreException;
import io.otedama.node.DaemonAge;
import io.otedama.node.rpc.JsonRpcClient;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.node.rpc.RpcLimits;
import io.otedama.node.rpc.RpcRights;
import io.otedama.pool.input.Problems;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.storage.jdbc.SqliteStore;
import io.otedama.stratum.template.TemplateProviderConfig;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a pool would stumble over hours after its start, looked for beforehand: {@code check} refuses because of it, {@code run}
 * warns. For one thread; blocks up to the time-outs of the daemons.
 *
 * @param problems with what will fail
 * @param hints at what works, but perhaps not as it was meant
 */
@SuppressWarnings("removal")
public record PoolCheck(PoolSettings settings, Problems problems, Problems hints) {
    private static final int CONNECT_MS = 2_000;

    /**
     * @param network that the daemons are on; null when none has told
     * @param told what was said already against the versions of those daemons
     */
    public void find(@Nullable Network network, List<DaemonAge.Doubt> told) {
        new ListenCheck(settings).findLoopbackNames(hints);
        new CertificateCheck(settings, problems, hints).check(Instant.now());
        if (settings.data() != null) {
            checkStore();
        }
        if (network != null) {
            checkAlgorithm(network);
            checkProxies(network);
        }
        if (settings.payout() != null) {
            new ReserveCheck(hints).check(settings.payout(), network, settings.nodes());
        }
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
        AmountUnitsCheck.find(settings, hints);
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

    private void checkStore() {
        try {
            SqliteStore.requireLibrary();
        } catch (StoreException e) {
            hints.add("data", String.valueOf(e.getMessage()), "Until then there is no history of miners and payments");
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
}
