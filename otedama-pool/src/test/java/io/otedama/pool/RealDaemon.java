package io.otedama.pool;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The daemon of any coin on a regtest of its own, with a wallet, and with a peer where it gives no work alone. One test thread. */
final class RealDaemon implements AutoCloseable {
    /** In a file, as daemons refuse options on the command line that they do not know. Nobody asks a router for a port. */
    private static final String SETTINGS = "upnp=0\nnatpmp=0\nfixedseeds=0\n";

    private final List<LitecoinNode> nodes = new ArrayList<>();
    private final Thread lastResort = new Thread(() -> nodes.forEach(LitecoinNode::kill), "daemon-last-resort");

    /** Starts nothing yet. */
    RealDaemon(Path executable, Path directory, RealCoin coin, String... moreOptions) throws IOException {
        Path settings = Files.writeString(Files.createDirectories(directory).resolve("coin.conf"), SETTINGS);
        List<String> options = new ArrayList<>(List.of("-conf=" + settings, "-connect=0"));
        options.addAll(coin.options());
        options.addAll(List.of(moreOptions));
        for (int i = 0; i < (coin.needsPeer() ? 2 : 1); i++) {
            nodes.add(new LitecoinNode(executable, directory.resolve("node" + i), options));
        }
        Runtime.getRuntime().addShutdownHook(lastResort);
    }

    /** Starts what does not run. */
    void start() throws IOException {
        for (LitecoinNode node : nodes) {
            if (!node.isRunning()) {
                node.launch();
            }
        }
        nodes.forEach(LitecoinNode::awaitReady);
        openWallet();
        nodes.stream().skip(1).forEach(peer -> call("addnode", peer.peerAddress(), "onetry"));
        await().atMost(Duration.ofMinutes(2)).until(() -> node().peers() == nodes.size() - 1);
    }

    /** Older daemons always have one. */
    private void openWallet() {
        try {
            call("getwalletinfo");
        } catch (LitecoinRpc.RpcFailure none) {
            call(call("listwalletdir").path("wallets").isEmpty() ? "createwallet" : "loadwallet", "pool");
        }
    }

    LitecoinNode node() {
        return nodes.get(0);
    }

    JsonNode call(String method, Object... parameters) {
        return node().call(method, parameters);
    }

    /** With user and password. */
    String url() {
        return "http://" + LitecoinNode.USER + ":" + LitecoinNode.PASSWORD + "@"
                + node().rpcUrl().getAuthority();
    }

    /** As it calls itself: {@code Satoshi:31.1.0}. */
    String version() {
        return call("getnetworkinfo").path("subversion").asText().replaceAll("/|\\(.*", "");
    }

    String newAddress() {
        return call("getnewaddress").asText();
    }

    /** In hex. */
    String bestBlock() {
        return call("getblock", node().tip(), false).asText();
    }

    @Override
    public void close() {
        nodes.forEach(LitecoinNode::kill);
        Runtime.getRuntime().removeShutdownHook(lastResort);
    }
}
