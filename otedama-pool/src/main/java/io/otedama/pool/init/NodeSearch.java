package io.otedama.pool.init;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.error.NodeException;
import io.otedama.node.ChainSearch;
import io.otedama.node.UnknownChain;
import io.otedama.node.rpc.CoinRpc;
import io.otedama.node.rpc.ForbiddenException;
import io.otedama.node.rpc.JsonRpcClient;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.node.rpc.RpcException;
import io.otedama.node.rpc.RpcLimits;
import io.otedama.node.rpc.UnauthorizedException;
import io.otedama.operation.Operation;
import io.otedama.pool.settings.NodeReader;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Logs in to daemons and identifies their chains. It collects the nodes that work, and for every other one the reason
 * and the remedy. Blocks up to the RPC time-outs; not thread-safe.
 */
final class NodeSearch {
    /** The environment variable that supplies a password which the daemon's files hold only as a hash. */
    static final String PASSWORD_VARIABLE = "OTEDAMA_RPC_PASSWORD";

    private static final int PASSWORD_ATTEMPTS = 3;
    private static final String TCP = "tcp://";

    private final UserAccount account;
    private final Dialogue dialogue;
    private final List<FoundNode> found = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();

    NodeSearch(UserAccount account, Dialogue dialogue) {
        this.account = account;
        this.dialogue = dialogue;
    }

    List<FoundNode> found() {
        return List.copyOf(found);
    }

    /** Returns why daemons could not be used, as lines for the user. */
    List<String> failures() {
        return List.copyOf(failures);
    }

    /**
     * Connects to a node that the user named.
     *
     * @throws ConfigurationException if the URL is malformed, or is that of another coin family's daemon
     * @throws NodeException if the node is unreachable, rejects the login or is on an unknown chain
     */
    FoundNode connect(RpcLogin login) {
        try {
            return connect(login, null);
        } catch (ConfigurationException | NodeException e) {
            OtherFamilies.reject(login.url());
            throw e;
        }
    }

    void search(Installation installation) {
        LocalDaemon.of(installation).forEach(this::search);
    }

    private void search(LocalDaemon daemon) {
        String failure = daemon.url()
                .map(url -> tryLogins(daemon, url))
                .orElseGet(() -> "the daemon's RPC port is not known. "
                        + addLineHint(daemon, daemon.configLine("rpcport=PORT")));
        if (!failure.isEmpty()) {
            failures.add(daemon.directory() + ": " + failure);
            daemon.warnings().forEach(warning -> failures.add("  " + warning));
        }
    }

    /** Tries each login, and returns the reason why none worked; empty if one did. */
    private String tryLogins(LocalDaemon daemon, String url) {
        List<RpcLogin> logins = new ArrayList<>(daemon.logins(url));
        account.variable(PASSWORD_VARIABLE)
                .flatMap(daemon::userWithPassword)
                .ifPresent(user -> logins.add(RpcLogin.of(url, user, "${" + PASSWORD_VARIABLE + "}")));
        String failure = missingLoginReason(daemon);
        if (logins.isEmpty() && daemon.seemsRunning() && daemon.hasHashedPasswords()) {
            Optional<String> password = askForPassword(daemon);
            password.flatMap(entered -> daemon.userWithPassword(entered).map(user -> RpcLogin.of(url, user, entered)))
                    .ifPresent(logins::add);
            if (password.isPresent() || account.variable(PASSWORD_VARIABLE).isPresent()) {
                failure = "the password " + (password.isPresent() ? "that you entered" : "in " + PASSWORD_VARIABLE)
                        + " matches no rpcauth line of " + daemon.configFile()
                        + ". Give the password that was printed with that line, not its hash";
            }
        }
        for (RpcLogin login : logins) {
            try {
                FoundNode node = connect(login, daemon);
                if (found.stream().noneMatch(other -> other.name().equals(node.name()))) {
                    found.add(node);
                }
                return "";
            } catch (ConfigurationException e) {
                ConfigProblem problem = e.problems().get(0);
                failure = "its RPC settings cannot be used: " + problem.key() + " " + problem.problem()
                        + ". Correct rpcport, rpcuser and rpcpassword, or put the password into " + PASSWORD_VARIABLE;
            } catch (UnauthorizedException e) {
                failure = "the node at " + login + " rejects the login. Restart it if you changed "
                        + daemon.configFile() + ", or give its credentials with --node";
            } catch (RpcException | ForbiddenException | UnsupportedChain e) {
                return e.problem() + ". " + e.remedy();
            } catch (NodeException e) {
                return "no node responds at " + login + ". " + startHint(daemon)
                        + "\n  If it was started with -rpcport, run "
                        + Operation.INIT
                                .command()
                                .with("--node", "http://127.0.0.1:PORT")
                                .with("--cookie", daemon.cookie());
            }
        }
        return failure;
    }

    /** Returns the last password that was entered, which is wrong if the user gave up or ran out of attempts. */
    private Optional<String> askForPassword(LocalDaemon daemon) {
        Optional<String> password = dialogue.askSecret("RPC password of the node in " + daemon.directory());
        for (int attempt = 1;
                attempt < PASSWORD_ATTEMPTS
                        && password.isPresent()
                        && password.flatMap(daemon::userWithPassword).isEmpty();
                attempt++) {
            Optional<String> retry = dialogue.askSecret("That password matches no rpcauth line. Try again");
            if (retry.isEmpty()) {
                break;
            }
            password = retry;
        }
        return password;
    }

    private static String missingLoginReason(LocalDaemon daemon) {
        String password = daemon.hasHashedPasswords()
                ? "\n  To log in as a user of rpcauth instead, put that user's password into " + PASSWORD_VARIABLE
                : "";
        boolean isInaccessible = Files.exists(daemon.directory()) && !Files.isExecutable(daemon.directory());
        if (isInaccessible || Files.exists(daemon.cookie())) {
            return "this user cannot read " + daemon.cookie() + ". Run " + Operation.INIT.command()
                    + " as the daemon's user, or join its group. " + addLineHint(daemon, "rpccookieperms=group")
                    + password;
        }
        if (daemon.seemsRunning() && daemon.isCookieDisabled()) {
            return "the daemon has no RPC cookie, and no valid password was given. Remove norpccookiefile from its"
                    + " configuration and restart it" + password;
        }
        return (daemon.seemsRunning()
                        ? "the daemon has written no RPC cookie. " + addLineHint(daemon, "server=1")
                        : "the daemon is not running. " + startHint(daemon))
                + password;
    }

    private static String startHint(LocalDaemon daemon) {
        return "Start it. The graphical wallet serves RPC only with this line at the top of " + daemon.configFile()
                + ":\n    server=1";
    }

    private static String addLineHint(LocalDaemon daemon, String line) {
        return "Add this line at the top of " + daemon.configFile() + " and restart the daemon:\n    " + line;
    }

    private FoundNode connect(RpcLogin login, @Nullable LocalDaemon daemon) {
        NodeEndpoint endpoint = NodeReader.endpoint(login.settings(), account.variables());
        try (JsonRpcClient client = new JsonRpcClient(endpoint, RpcLimits.DEFAULT)) {
            CoinRpc rpc = new CoinRpc(client);
            Hash256 genesis = rpc.genesis();
            Network chain = new ChainSearch(rpc)
                    .find(genesis, null)
                    .orElseThrow(() -> new UnsupportedChain(endpoint, UnknownChain.remedy(rpc, genesis)));
            List<String> advice = new ArrayList<>();
            if (!rpc.chainState().sync(chain.isRegtest(), rpc::tipsIfPermitted).allowsMining(chain.test())) {
                advice.add("The node is still synchronising. You can start the pool now; it waits for the node.");
            }
            Optional<List<String>> listed = blockPublishers(client);
            if (daemon != null && listed.filter(List::isEmpty).isPresent()) {
                advice.add("Optional: with ZMQ the pool learns of new blocks sooner. "
                        + addLineHint(daemon, "zmqpubhashblock=" + PoolPlan.DEFAULT_ZMQ)
                        + "\n  Then uncomment zmq in the pool's settings.");
            }
            List<String> publishers = listed.orElse(daemon == null ? List.of() : daemon.unlistedZmq());
            return new FoundNode(login, endpoint, chain, reachableZmq(publishers, endpoint.name()), advice);
        }
    }

    /** Returns the node's ZMQ hashblock endpoints; empty if it cannot list them, or was built without ZMQ. */
    private static Optional<List<String>> blockPublishers(JsonRpcClient client) {
        try {
            List<String> addresses = new ArrayList<>();
            for (JsonNode entry : client.ask("getzmqnotifications")) {
                if (entry.path("type").asText().equals("pubhashblock")) {
                    addresses.add(entry.path("address").asText());
                }
            }
            return Optional.of(addresses);
        } catch (RpcException | ForbiddenException e) {
            return Optional.empty();
        }
    }

    /** Returns the first publisher that this host can reach: not a Unix socket, nor another host's loopback. */
    static @Nullable String reachableZmq(List<String> publishers, String node) {
        String host = node.substring(0, node.lastIndexOf(':'));
        return publishers.stream()
                .filter(address -> address.matches(TCP + ".*:\\d+"))
                .map(address -> LocalDaemon.reachableAddress(address.substring(TCP.length()), "", host))
                .filter(address -> isLoopback(host) || !isLoopback(address))
                .map(address -> TCP + address)
                .findFirst()
                .orElse(null);
    }

    private static boolean isLoopback(String address) {
        return address.startsWith("127.") || address.startsWith("[::1]") || address.startsWith("localhost");
    }

    private static final class UnsupportedChain extends NodeException {
        private static final long serialVersionUID = 1;

        UnsupportedChain(NodeEndpoint node, String remedy) {
            super("the node at " + node.name() + " is on another chain than those that Otedama knows", remedy, null);
        }
    }
}
