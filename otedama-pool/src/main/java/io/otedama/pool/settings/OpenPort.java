package io.otedama.pool.settings;

import io.otedama.pool.input.ListenAddress;
import io.otedama.stratum.StratumPort;
import io.otedama.stratum.StratumServer;
import io.otedama.stratum.TlsUse;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A Stratum port that has been bound.
 *
 * @param configured the port as configured
 * @param bound the actual address, which differs if port 0 was configured
 */
public record OpenPort(StratumPort configured, InetSocketAddress bound) {
    /** Returns all of a pool's ports, with the {@code listen} port first. */
    public static List<OpenPort> of(PoolSettings settings, StratumServer server) {
        List<StratumPort> configured = settings.stratumPorts();
        List<InetSocketAddress> bound = server.localAddresses();
        return IntStream.range(0, configured.size())
                .mapToObj(i -> new OpenPort(configured.get(i), bound.get(i)))
                .toList();
    }

    /** Returns the host as it was configured, with the port that was actually bound. */
    public String address() {
        return ListenAddress.format(configured.listen(), bound.getPort());
    }

    /** Returns whether the port requires TLS. */
    public boolean isTls() {
        return configured.tls() == TlsUse.REQUIRED;
    }
}
