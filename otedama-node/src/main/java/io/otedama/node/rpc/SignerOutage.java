package io.otedama.node.rpc;

import static io.otedama.operation.Operation.SIGNER_RUN;

import io.otedama.error.NodeException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.security.cert.CertificateException;
import java.time.Duration;
import javax.net.ssl.SSLException;
import org.apache.hc.client5.http.ConnectTimeoutException;
import org.apache.hc.core5.http.NoHttpResponseException;
import org.jspecify.annotations.Nullable;

/** Like {@link Outage}, for a signer, to which the advice about a daemon's settings does not apply. */
final class SignerOutage {
    private static final String KEY = "a copy of wallet.key in the signer's data directory";

    private SignerOutage() {}

    /** @param signer its {@code host:port} */
    static NodeException of(String signer, IOException e, String method, Duration timeout) {
        if (e instanceof ConnectException
                || e instanceof NoRouteToHostException
                || e instanceof ConnectTimeoutException) {
            return failure(
                    signer,
                    "cannot be reached",
                    "Check that " + SIGNER_RUN.command()
                            + " is running, and that this host may connect to its listen address",
                    e);
        }
        if (e instanceof SocketTimeoutException) {
            return failure(
                    signer,
                    "did not respond to " + method + " within " + timeout.toMillis() + " ms",
                    "Check the signer's log, and that its daemon responds",
                    e);
        }
        if (e.getCause() instanceof CertificateException) {
            return failure(signer, "does not have the pool's walletKey", "Set walletKey to " + KEY, e);
        }
        // In TLS 1.3, a server that rejects the client's key may just close the connection.
        if (e instanceof SSLException || e instanceof SocketException || e instanceof NoHttpResponseException) {
            return failure(
                    signer,
                    "ended the TLS connection during " + method + " ("
                            + RpcMessage.excerpt(String.valueOf(e.getMessage())) + ")",
                    "Check that the signer is running at this address, and that walletKey is " + KEY,
                    e);
        }
        return Outage.of(signer, e, method, timeout);
    }

    /** Translates HTTP 503, whose body is the signer's own reason. */
    static NodeException unavailable(String signer, RpcResponse response) {
        return failure(signer, "is unavailable: " + response.longExcerpt(), "Resolve this on the signer's host", null);
    }

    /** Repeats the remedy in the message, which is all that a wallet's failure shows. */
    private static NodeException failure(String signer, String problem, String remedy, @Nullable IOException cause) {
        String hint = Character.toLowerCase(remedy.charAt(0)) + remedy.substring(1);
        return new NodeException("the signer at " + signer + " " + problem, hint, remedy, cause);
    }
}
