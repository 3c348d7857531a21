package io.otedama.node.rpc;

import io.otedama.annotation.Internal;
import io.otedama.error.ConfigurationException;
import io.otedama.internal.HostPorts;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * The address and credentials of a daemon's JSON-RPC server. Immutable, except that a cookie file is read again when
 * the daemon rejects its content. Neither {@link #name()} nor {@link #toString()} reveals a password.
 */
public final class NodeEndpoint {
    private final String scheme;
    private final String host;
    private final int port;
    private final String path;
    private final Credentials credentials;
    private final @Nullable SSLContext signerTls;

    NodeEndpoint(String scheme, String host, int port, String path, Credentials credentials) {
        this(scheme, host, port, path, credentials, null);
    }

    private NodeEndpoint(
            String scheme,
            String host,
            int port,
            String path,
            Credentials credentials,
            @Nullable SSLContext signerTls) {
        this.signerTls = signerTls;
        this.scheme = scheme;
        this.host = host;
        this.port = port;
        this.path = path;
        this.credentials = credentials;
    }

    /**
     * Parses {@code http://user:password@host:port}, optionally with {@code https} and a path. Special characters in
     * the user and password may be percent-encoded; an unescaped {@code @} or {@code /} in the password is accepted
     * too.
     *
     * @throws ConfigurationException if the URL is invalid; the message never includes the password
     */
    public static NodeEndpoint parse(String url) {
        return EndpointParser.withPassword(url);
    }

    /**
     * Creates an endpoint from {@code http://host:port} and the {@code .cookie} file in the node's data directory. The
     * file need not exist yet.
     *
     * @throws ConfigurationException if the URL is invalid or includes a user name
     */
    public static NodeEndpoint cookie(String url, Path cookieFile) {
        return EndpointParser.withCookie(url, cookieFile);
    }

    /**
     * Creates the endpoint of a signer.
     *
     * @param tls authenticates both sides by the wallet key, so the host name is not verified and there is no password
     */
    @Internal
    public static NodeEndpoint signer(String host, int port, SSLContext tls) {
        return new NodeEndpoint(
                "https", host, port, "/", new UserPassword("", "", ":"), Objects.requireNonNull(tls, "tls"));
    }

    /** Returns whether this is a {@link #signer} rather than a daemon. */
    @Internal
    public boolean isSigner() {
        return signerTls != null;
    }

    @Nullable
    SSLContext signerTls() {
        return signerTls;
    }

    /**
     * Returns the endpoint of one of this daemon's wallets, with the path {@code /wallet/NAME}.
     *
     * @throws ConfigurationException when the name is empty
     */
    public NodeEndpoint forWallet(String walletName) {
        if (walletName.isEmpty()) {
            throw new ConfigurationException(
                    "wallet", "the wallet's name is empty", "Omit the setting, or give a wallet name");
        }
        String escaped = URLEncoder.encode(walletName, StandardCharsets.UTF_8).replace("+", "%20");
        return new NodeEndpoint(scheme, host, port, "/wallet/" + escaped, credentials, signerTls);
    }

    /**
     * Returns the endpoint at another URL of this daemon, such as a wallet's, with this endpoint's credentials.
     *
     * @param url without credentials
     * @return empty if the URL has another scheme, host or port
     * @throws ConfigurationException when the URL is malformed
     */
    @Internal
    public Optional<NodeEndpoint> forUrl(String url) {
        return Optional.of(EndpointParser.withCredentials(url, credentials))
                .filter(other -> other.scheme.equals(scheme) && other.name().equalsIgnoreCase(name()));
    }

    /** Returns the name of the wallet that the path selects; empty if it selects none. */
    public String walletName() {
        String prefix = "/wallet/";
        return path.startsWith(prefix)
                ? URLDecoder.decode(path.substring(prefix.length()).replace("+", "%2B"), StandardCharsets.UTF_8)
                : "";
    }

    /** Returns {@code host:port}, which identifies the node in logs, health checks and errors. */
    public String name() {
        return HostPorts.text(host, port);
    }

    /** Returns {@code http}, or {@code https} for a daemon behind a TLS proxy. */
    public String scheme() {
        return scheme;
    }

    String host() {
        return host;
    }

    int port() {
        return port;
    }

    String path() {
        return path;
    }

    Credentials credentials() {
        return credentials;
    }

    /** Describes the endpoint without secrets. */
    @Override
    public String toString() {
        return isSigner() ? "signer://" + name() : scheme + "://" + name() + path + " (" + credentials + ")";
    }
}
