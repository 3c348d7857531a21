package io.otedama.examples.check;

import io.otedama.error.NodeException;
import io.otedama.node.rpc.RpcException;
import io.otedama.node.rpc.UnauthorizedException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.Map;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** What to do about a daemon that cannot be asked, by what went wrong. */
final class NodeRemedy {
    private static final String RUNNING = "Is it running, with server=1, and may this machine connect (rpcallowip)?";

    private static final String LOG_FILE = "Look into its debug.log";

    /** Where daemons talk to each other, and where the same daemon takes commands. */
    private static final Map<String, String> RPC_OF_PEER_PORT = Map.of(
            "8333", "8332",
            "18333", "18332",
            "48333", "48332",
            "18444", "18443",
            "9333", "9332",
            "19335", "19332",
            "19444", "19443");

    private NodeRemedy() {}

    /** What is wrong, without the question at its end: the remedy asks that. */
    static String problem(NodeException failure) {
        String message = String.valueOf(failure.getMessage());
        int question = message.lastIndexOf("; ");
        return question > 0 && message.endsWith("?") ? message.substring(0, question) : message;
    }

    private static String ofRefusal(RpcException answer) {
        return switch (answer.code()) {
            case RpcException.UNKNOWN_METHOD -> "Use a newer version of the daemon";
            case RpcException.NOT_CONNECTED ->
                answer.isTransient()
                        ? "Wait until it finds a peer, or name one to it (addnode)"
                        : "Install a newer version of the daemon";
            case RpcException.BAD_PARAMETER -> ofRule(answer.nodeMessage());
            default -> answer.isTransient() ? "Wait until it is ready" : LOG_FILE;
        };
    }

    /** Daemons give work to those only that say they know the rules of the chain. */
    private static String ofRule(String said) {
        if (said.contains("must be called with")) {
            return "Name that rule with rules in the description of the chain";
        }
        return said.contains("explicit client support")
                ? "The pool does not know that rule. Name a daemon without it: for Bitcoin, Bitcoin Core"
                : LOG_FILE;
    }

    /**
     * @param name host and port of the daemon
     */
    static String of(String name, NodeException failure) {
        if (failure instanceof UnauthorizedException) {
            return "Compare with rpcauth, rpcuser, rpcpassword or the cookie file of the node; in pool.yaml a password"
                    + " with ' #' goes in 'single quotes'";
        }
        if (failure instanceof RpcException answer) {
            return ofRefusal(answer);
        }
        String message = String.valueOf(failure.getMessage());
        if (message.contains("HTTP 404")) {
            return "Leave the path out of the URL, or correct it";
        }
        if (message.startsWith(name + ": ")) { // it has answered, but not what a pool can use
            return "Name another daemon";
        }
        if (message.contains(" is not used: ")) {
            return "Name a daemon of that chain";
        }
        Throwable cause = failure.getCause();
        return message.startsWith("the cookie file") ? ofCookieFile(cause) : ofSilence(name, cause);
    }

    private static String ofCookieFile(@Nullable Throwable cause) {
        if (cause instanceof NoSuchFileException) {
            return "Start the node, which writes that file, or name the .cookie file in its data directory";
        }
        return cause instanceof FileSystemException
                ? "Let this user read it (Bitcoin Core 28 or newer: rpccookieperms=group), or use rpcauth"
                : "Name the .cookie file in the node's data directory";
    }

    private static String ofSilence(String name, @Nullable Throwable cause) {
        if (cause instanceof UnknownHostException) {
            return "Correct the name, or write its address";
        }
        if (cause instanceof ConnectException
                || cause instanceof NoRouteToHostException
                || !(cause instanceof IOException)) {
            return RUNNING;
        }
        String port = name.substring(name.lastIndexOf(':') + 1);
        String rpc = RPC_OF_PEER_PORT.get(port);
        if (rpc != null) {
            return port + " is its port for other nodes. Write " + rpc;
        }
        if (cause instanceof SSLException) {
            return "The daemon itself speaks http. Of a proxy before it, Java must trust the certificate"
                    + " (keytool -importcert, then java -Djavax.net.ssl.trustStore=FILE)";
        }
        return cause instanceof SocketTimeoutException
                ? RUNNING
                : "Is this its port for commands (rpcport: 8332 for Bitcoin, 9332 for Litecoin)?";
    }
}
