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
import org.apache.hc.core5.http.ContentTooLongException;
import org.apache.hc.core5.http.NoHttpResponseException;

/** Says why a call got no answer, and what to do about it. */
final class Outage {
    static final String IS_IT_RUNNING = "is the node running?";
    static final String RPC_PORT = "Is this its port for commands (rpcport: 8332 for Bitcoin, 9332 for Litecoin)?";
    private static final String RUNNING = "Is it running, with server=1, and may this machine connect (rpcallowip)?";

    private static final String TRUST =
            "The daemon itself speaks http. Of a proxy before it, Java must trust the certificate"
                    + " (keytool -importcert, then java -Djavax.net.ssl.trustStore=FILE)";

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
        if (e instanceof RequestFailedException) {
            return new BrokenOffException(node + " was not waited for any longer during " + method, e);
        }
        if (e instanceof ConnectException || e instanceof NoRouteToHostException) {
            return new NodeException(
                    node + " cannot be reached: connection refused or no route", IS_IT_RUNNING, RUNNING, e);
        }
        if (e instanceof UnknownHostException) {
            return new NodeException(
                    node + " cannot be reached: the host name is unknown", "Correct the name, or write its address", e);
        }
        Diagnosis found = diagnose(e, method, responseTimeout);
        String port = node.substring(node.lastIndexOf(':') + 1);
        String rpc = RPC_OF_PEER_PORT.get(port);
        String remedy = rpc == null ? found.remedy : port + " is its port for other nodes. Write " + rpc;
        return new NodeException(node + " " + found.problem, found.question, remedy, e);
    }

    /**
     * @param question may be empty
     * @param remedy unless the port is the wrong one
     */
    private record Diagnosis(String problem, String question, String remedy) {}

    private static Diagnosis diagnose(IOException e, String method, Duration timeout) {
        if (e instanceof ConnectTimeoutException) {
            return new Diagnosis("cannot be reached: no connection in time", "", RUNNING);
        }
        if (e instanceof ConnectionRequestTimeoutException) {
            return new Diagnosis("has too many calls under way to take " + method, "", RPC_PORT);
        }
        if (e instanceof SocketTimeoutException) {
            return new Diagnosis("did not answer " + method + " within " + timeout.toMillis() + " ms", "", RUNNING);
        }
        if (e instanceof ContentTooLongException) {
            return new Diagnosis("answers " + method + " with " + e.getMessage(), "", RPC_PORT);
        }
        String said = RpcMessage.excerpt(String.valueOf(e.getMessage()));
        if (e instanceof SSLPeerUnverifiedException || e.getCause() instanceof CertificateException) {
            return new Diagnosis("shows a certificate that this Java does not trust: " + said, "", TRUST);
        }
        if (e instanceof SSLException) {
            return new Diagnosis("broke off TLS during " + method + " (" + said + ")", "is it really https://?", TRUST);
        }
        String broke = "broke the connection during " + method;
        if (e instanceof NoHttpResponseException
                || e instanceof SocketException) { // so does Bitcoin Core 32 to strangers
            return new Diagnosis(
                    broke,
                    "may this machine connect (rpcallowip)?",
                    RPC_PORT + " May this machine connect (rpcallowip)?");
        }
        return new Diagnosis(broke + " (" + e.getClass().getSimpleName() + ")", "", RPC_PORT);
    }
}
