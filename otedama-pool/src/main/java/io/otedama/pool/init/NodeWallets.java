package io.otedama.pool.init;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.error.NodeException;
import io.otedama.node.rpc.ForbiddenException;
import io.otedama.node.rpc.JsonRpcClient;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.node.rpc.RpcException;
import io.otedama.node.rpc.RpcLimits;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Lists, creates and loads the wallets of one node. The methods block up to the RPC time-outs, and throw {@link
 * NodeException} if the node fails. Not thread-safe.
 */
final class NodeWallets {
    /** The wallet name for a daemon that supports only one wallet, such as Dogecoin Core 1.14. */
    static final String ONLY_WALLET = "";

    private static final String DEFAULT_NAME = "otedama";

    /** Creating a wallet derives thousands of keys, and loading one may rescan blocks. */
    private static final Duration OPEN_TIMEOUT = Duration.ofMinutes(5);

    private final NodeEndpoint node;
    private final List<String> advice = new ArrayList<>();

    NodeWallets(NodeEndpoint node) {
        this.node = node;
    }

    /**
     * Returns an unused wallet name, or {@link #ONLY_WALLET} for a single-wallet daemon; empty if the node has no
     * wallet that this RPC user may use.
     */
    Optional<String> proposeName() {
        return existingWallets()
                .map(usedNames -> IntStream.iterate(1, number -> number + 1)
                        .mapToObj(number -> number == 1 ? DEFAULT_NAME : DEFAULT_NAME + "-" + number)
                        .filter(name -> !usedNames.contains(name))
                        .findFirst()
                        .orElseThrow())
                .or(() -> tryCall(node, "getwalletinfo").map(wallet -> ONLY_WALLET));
    }

    boolean exists(String name) {
        return name.equals(ONLY_WALLET) || existingWallets().orElse(List.of()).contains(name);
    }

    /** Creates or loads the wallet as needed, and asks the daemon to load it at every start. */
    void open(String name) {
        if (name.equals(ONLY_WALLET)) {
            advice.add("This daemon has a single wallet, so the pool pays from that. Keep your own coins elsewhere.");
        } else if (!exists(name)) {
            openOnStartup("createwallet", "wallet_name", name);
            advice.add("Created the wallet '" + name + "' on the node. It holds miners' money and is not encrypted:"
                    + " back it up now with the RPC call backupwallet.");
        } else if (loadedWallets().contains(name)) {
            advice.add("If the daemon does not load '" + name
                    + "' at every start, add this line to its configuration:\n" + "    wallet=" + name);
        } else {
            openOnStartup("loadwallet", "filename", name);
        }
    }

    private void openOnStartup(String method, String nameParameter, String name) {
        try (JsonRpcClient client = new JsonRpcClient(node, RpcLimits.DEFAULT)) {
            try {
                JsonNode result = client.callOnceByName(
                        OPEN_TIMEOUT, method, Map.of(nameParameter, name, "load_on_startup", true));
                // A daemon that cannot write its settings.json returns a warning with this text.
                if (!result.toString().contains("load on startup")) {
                    return;
                }
            } catch (RpcException e) {
                // The parameter is unknown before Bitcoin Core 0.21. With nosettings=1, the call fails halfway.
                if (!e.nodeMessage().contains("load_on_startup")
                        && !e.nodeMessage().contains("settings")) {
                    throw e;
                }
                if (!loadedWallets().contains(name)) {
                    client.callOnceByName(OPEN_TIMEOUT, method, Map.of(nameParameter, name));
                }
            }
        }
        advice.add("The daemon will not load '" + name + "' again by itself. Add this line to its configuration:\n"
                + "    wallet=" + name);
    }

    String newAddress(String name) {
        try (JsonRpcClient client = new JsonRpcClient(endpoint(name), RpcLimits.DEFAULT)) {
            return client.call("getnewaddress").asText();
        }
    }

    /** Returns whether the wallet can spend from the address; true if the daemon does not report it. */
    boolean owns(String name, String address) {
        return tryCall(endpoint(name), "getaddressinfo", address)
                .or(() -> tryCall(endpoint(name), "validateaddress", address))
                .map(addressInfo -> addressInfo.path("ismine").asBoolean(true))
                .orElse(true);
    }

    /** Returns the wallet's URL without credentials, so that the pool logs in as it does to the node. */
    String url(String name) {
        String path =
                "/wallet/" + URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
        return node.scheme() + "://" + node.name() + (name.equals(ONLY_WALLET) ? "" : path);
    }

    /** Returns what the operator should know about the wallet that was opened. */
    List<String> advice() {
        return List.copyOf(advice);
    }

    private NodeEndpoint endpoint(String name) {
        return node.forUrl(url(name)).orElseThrow();
    }

    /** Returns the names of all wallets; empty if the daemon has no named wallets. */
    private Optional<List<String>> existingWallets() {
        return tryCall(node, "listwalletdir").map(directory -> {
            List<String> names = new ArrayList<>(loadedWallets());
            names.addAll(directory.findValuesAsText("name"));
            return names;
        });
    }

    private List<String> loadedWallets() {
        List<String> names = new ArrayList<>();
        tryCall(node, "listwallets").ifPresent(list -> list.forEach(name -> names.add(name.asText())));
        return names;
    }

    /** Calls an RPC method; empty if the daemon lacks the method or does not let this user call it. */
    private static Optional<JsonNode> tryCall(NodeEndpoint endpoint, String method, Object... parameters) {
        try (JsonRpcClient client = new JsonRpcClient(endpoint, RpcLimits.DEFAULT)) {
            return Optional.of(client.call(method, parameters));
        } catch (ForbiddenException e) {
            return Optional.empty();
        } catch (RpcException e) {
            if (e.code() == RpcException.UNKNOWN_METHOD) {
                return Optional.empty();
            }
            throw e;
        }
    }
}
