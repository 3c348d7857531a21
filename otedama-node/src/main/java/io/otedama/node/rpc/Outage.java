package io.otedama.node.rpc;

import io.otedama.error.NodeException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Map;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.apache.hc.client5.http.ConnectTimeoutException;
import org.apache.hc.client5.http.impl.classic.RequestFailedException;
import org.apache.hc.core5.http.ConnectionRequestTimeoutException;
import org.apache.hc.core5.http.NoHttpResponseException;

/** Says why a call got no answer, and what to do about it. */
final class Outage {
    static final String IS_IT_RUNNING = "is the node running?";
    static final String RPC_PORT = "Is this its port for commands (rpcport: 8332 for Bitcoin, 9332 for Litecoin)?";
    private static final String RUNNING = "Is it running, with server=1, and may this machine connect (rpcallowip)?";

    /** Where daemons talk to each other, and where the same daemon takes commands. */
    private static final Map<String, String> RPC_OF_PEER_PORT = Map.of(
            "8333", "8332",
            "18333", "18332",
            "48333", "48332",
            "18444", "18443",
            "9333", "9332",
            "19335", "19332",
            "19444", "19443");

    private Outage() {}

    /**
     * @param node its host and port
     */
    static NodeException of(String node, IOException e, String method, Duration responseTimeout) {
        String problem = node + " " + describe(e, method, responseTimeout);
        return e instanceof RequestFailedException
                ? new BrokenOffException(problem, e)
                : new NodeException(problem, question(e), remedy(node, e), e);
    }

    private static String describe(IOException e, String method, Duration responseTimeout) {
        if (e instanceof ConnectTimeoutException) {
            return "cannot be reached: no connection in time";
        }
        if (e instanceof ConnectionRequestTimeoutException) {
            return "has too many calls under way to take " + method;
        }
        if (isRefused(e)) {
            return "cannot be reached: connection refused or no route";
        }
        if (e instanceof UnknownHostException) {
            return "cannot be reached: the host name is unknown";
        }
        if (e instanceof SocketTimeoutException) {
            return "did not answer " + method + " within " + responseTimeout.toMillis() + " ms";
        }
        if (e instanceof Answer.ResponseTooLargeException) {
            return "answers " + method + " with " + e.getMessage();
        }
        if (e instanceof RequestFailedException) {
            return "was not waited for any longer during " + method;
        }
        if (isUntrusted(e)) {
            return "shows a certificate that this Java does not trust: "
                    + RpcMessage.excerpt(String.valueOf(e.getMessage()));
        }
        if (e instanceof SSLException) {
            return "broke off TLS during " + method + " (" + RpcMessage.excerpt(String.valueOf(e.getMessage())) + ")";
        }
        if (isHungUp(e)) {
            return "broke the connection during " + method;
        }
        return "broke the connection during " + method + " (" + e.getClass().getSimpleName() + ")";
    }

    private static String question(IOException e) {
        if (isRefused(e)) {
            return IS_IT_RUNNING;
        }
        if (e instanceof SSLException && !isUntrusted(e)) {
            return "is it really https://?";
        }
        return isHungUp(e) ? "may this machine connect (rpcallowip)?" : "";
    }

    private static String remedy(String node, IOException e) {
        if (e instanceof UnknownHostException) {
            return "Correct the name, or write its address";
        }
        if (isRefused(e)) {
            return RUNNING;
        }
        String port = node.substring(node.lastIndexOf(':') + 1);
        String rpc = RPC_OF_PEER_PORT.get(port);
        if (rpc != null) {
            return port + " is its port for other nodes. Write " + rpc;
        }
        if (e instanceof SSLException) {
            return "The daemon itself speaks http. Of a proxy before it, Java must trust the certificate"
                    + " (keytool -importcert, then java -Djavax.net.ssl.trustStore=FILE)";
        }
        if (e instanceof SocketTimeoutException) {
            return RUNNING;
        }
        return isHungUp(e) ? RPC_PORT + " May this machine connect (rpcallowip)?" : RPC_PORT;
    }

    private static boolean isRefused(IOException e) {
        return e instanceof ConnectException || e instanceof NoRouteToHostException;
    }

    private static boolean isUntrusted(IOException e) {
        return e instanceof SSLPeerUnverifiedException || e.getCause() instanceof CertificateException;
    }

    /** So does Bitcoin Core 32 to strangers. */
    private static boolean isHungUp(IOException e) {
        return e instanceof NoHttpResponseException || e instanceof SocketException;
    }
}
