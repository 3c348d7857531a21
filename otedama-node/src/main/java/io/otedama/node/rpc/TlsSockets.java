package io.otedama.node.rpc;

import io.otedama.internal.ClientTls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.apache.hc.client5.http.socket.LayeredConnectionSocketFactory;
import org.apache.hc.client5.http.socket.PlainConnectionSocketFactory;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.protocol.HttpContext;
import org.apache.hc.core5.util.TimeValue;
import org.jspecify.annotations.Nullable;

/** Opens the TLS connections to one daemon or signer. Thread-safe. */
@SuppressWarnings("deprecation") // The replacement of these types needs HttpClient 5.4.
final class TlsSockets extends PlainConnectionSocketFactory implements LayeredConnectionSocketFactory {
    private final boolean verifiesHostName;
    private @Nullable SSLContext tls;

    /** @param signerTls identifies a signer by its key instead of its host name; null for a daemon */
    TlsSockets(@Nullable SSLContext signerTls) {
        this.tls = signerTls;
        this.verifiesHostName = signerTls == null;
    }

    /** Created on the first TLS connection, because it loads the whole trust store and most daemons do not use TLS. */
    private synchronized SSLContext tls() {
        if (tls == null) {
            tls = ClientTls.newContext();
        }
        return tls;
    }

    /** Since 5.4, HttpClient connects by itself and calls only {@link #createLayeredSocket}. */
    @Override
    public Socket connectSocket(
            TimeValue timeout,
            Socket socket,
            HttpHost host,
            InetSocketAddress remote,
            InetSocketAddress local,
            HttpContext context)
            throws IOException {
        Socket connected = super.connectSocket(timeout, socket, host, remote, local, context);
        connected.setSoTimeout(timeout.toMillisecondsIntBound());
        return createLayeredSocket(connected, host.getHostName(), remote.getPort(), context);
    }

    @Override
    public Socket createLayeredSocket(Socket socket, String host, int port, HttpContext context) throws IOException {
        SSLSocket secure = (SSLSocket) tls().getSocketFactory().createSocket(socket, host, port, true);
        if (verifiesHostName) {
            SSLParameters parameters = secure.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            secure.setSSLParameters(parameters);
        }
        secure.startHandshake();
        return secure;
    }
}
