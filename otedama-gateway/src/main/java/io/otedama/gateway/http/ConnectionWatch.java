package io.otedama.gateway.http;

import io.otedama.security.AddressCounter;
import io.otedama.security.AddressVerdict;
import io.otedama.spi.PoolClock;
import io.vertx.core.http.HttpConnection;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Limits the number of connections and closes slow ones. Timeouts apply to whole requests, because headers that trickle in
 * (Slowloris) never leave a connection idle. At the limit, the connection that has gone longest without a request is closed,
 * so idle connections cannot lock out other clients or health probes. Thread-safe.
 */
public final class ConnectionWatch {
    /** The interval between timeout checks. */
    public static final long SWEEP_MILLIS = 500;

    private final HttpLimits limits;
    private final PoolClock clock;
    private final Predicate<InetAddress> welcome;
    private final Predicate<InetAddress> proxy;
    private final AddressCounter counter;
    private final AddressCounter proxies;

    /** Ordered by the time of the last request, oldest first. */
    private final Map<HttpConnection, Watched> open = new LinkedHashMap<>();

    private record Watched(InetAddress address, boolean patient, long deadlineNs) {}

    /**
     * @param welcome false for an address that is banned or connects too often
     * @param proxy whether an address is a trusted reverse proxy, which is always admitted and has no per-address limit
     */
    public ConnectionWatch(
            HttpLimits limits, PoolClock clock, Predicate<InetAddress> welcome, Predicate<InetAddress> proxy) {
        this.limits = limits;
        this.welcome = welcome;
        this.proxy = proxy;
        this.clock = clock;
        this.counter = new AddressCounter(limits.maxConnectionsPerAddress(), limits.maxConnections());
        this.proxies = new AddressCounter(limits.maxConnections(), limits.maxConnections());
    }

    /** Admits and counts a new connection, or closes it. */
    public void onConnection(HttpConnection connection) {
        InetAddress address = Addresses.of(connection.remoteAddress());
        if (!proxy.test(address) && !welcome.test(address)) {
            connection.close();
            return;
        }
        List<HttpConnection> ended = new ArrayList<>();
        boolean admitted = enter(connection, address, ended);
        ended.forEach(HttpConnection::close);
        if (admitted) {
            connection.closeHandler(closed -> onClosed(connection));
        } else {
            connection.close();
        }
    }

    private synchronized boolean enter(HttpConnection connection, InetAddress address, List<HttpConnection> ended) {
        AddressVerdict verdict = counterOf(address).acquire(address);
        while (verdict != AddressVerdict.ADMITTED) {
            HttpConnection oldest = oldest(address, verdict == AddressVerdict.ADDRESS_FULL);
            if (oldest == null) {
                return false;
            }
            onClosed(oldest);
            ended.add(oldest);
            verdict = counterOf(address).acquire(address);
        }
        open.put(connection, new Watched(address, false, deadline(limits.headerTimeout())));
        return true;
    }

    private AddressCounter counterOf(InetAddress address) {
        return proxy.test(address) ? proxies : counter;
    }

    private @Nullable HttpConnection oldest(InetAddress address, boolean ofThatAddress) {
        AddressCounter full = counterOf(address);
        for (Map.Entry<HttpConnection, Watched> entry : open.entrySet()) {
            Watched watched = entry.getValue();
            boolean counts = ofThatAddress
                    ? AddressCounter.isSame(watched.address, address)
                    : counterOf(watched.address) == full;
            if (counts && !watched.patient) {
                return entry.getKey();
            }
        }
        return null;
    }

    private long deadline(Duration time) {
        return clock.nanoTime() + time.toNanos();
    }

    /** Forgets a closed connection. Idempotent. */
    public synchronized void onClosed(HttpConnection connection) {
        Watched watched = open.remove(connection);
        if (watched != null) {
            counterOf(watched.address).release(watched.address);
        }
    }

    /**
     * Restarts the deadline when a request's headers have arrived. It covers the rest of this request and the next
     * request's headers.
     */
    public synchronized void onRequest(HttpConnection connection) {
        Watched watched = open.remove(connection);
        if (watched != null) {
            open.put(connection, new Watched(watched.address, false, deadline(limits.requestTimeout())));
        }
    }

    /** Exempts an upgraded WebSocket from the request timeouts. {@link #onClosed} must still be called for it. */
    public synchronized void release(HttpConnection connection) {
        open.computeIfPresent(connection, (c, w) -> new Watched(w.address, true, 0));
    }

    /** Closes the connections whose deadline has passed. */
    public void sweep() {
        late().forEach(HttpConnection::close);
    }

    private synchronized List<HttpConnection> late() {
        long now = clock.nanoTime();
        return open.entrySet().stream()
                .filter(entry -> !entry.getValue().patient && entry.getValue().deadlineNs - now < 0)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the number of open connections. */
    public int connections() {
        return counter.total() + proxies.total();
    }
}
