package io.otedama.testkit;

import java.io.IOException;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Replaces the JVM's proxy selector until it is closed, and records for which HTTP servers a client asks. It names no proxy. */
public final class JvmProxy extends ProxySelector implements AutoCloseable {
    private final ProxySelector before = ProxySelector.getDefault();
    private final List<URI> requests = new CopyOnWriteArrayList<>();

    private JvmProxy() {}

    public static JvmProxy install() {
        JvmProxy selector = new JvmProxy();
        ProxySelector.setDefault(selector);
        return selector;
    }

    public boolean wasAskedFor(URI server) {
        return requests.stream()
                .anyMatch(uri -> uri.getScheme().startsWith("http") && uri.getPort() == server.getPort());
    }

    @Override
    public List<Proxy> select(URI uri) {
        requests.add(uri);
        return List.of(Proxy.NO_PROXY);
    }

    @Override
    public void connectFailed(URI uri, SocketAddress address, IOException failure) {}

    @Override
    public void close() {
        ProxySelector.setDefault(before);
    }
}
