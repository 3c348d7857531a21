package io.otedama.pool.settings;

import io.otedama.security.TlsFiles;
import io.otedama.stratum.StratumPort;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What stands between the network and the pool's protocols. Immutable.
 *
 * @param further ports beside {@code listen}, each on its own terms
 * @param tls certificate and key; null: nobody can encrypt with TLS
 * @param proxies networks of load balancers that must send a PROXY header
 * @param firmware file of the operator's own rows on what miners can take; null: none
 */
public record PortSettings(
        List<StratumPort> further,
        @Nullable TlsFiles tls,
        List<String> proxies,
        @Nullable Path firmware) {
    /** One port, without TLS, behind no proxy. */
    public static final PortSettings PLAIN = new PortSettings(List.of(), null, List.of(), null);

    public PortSettings {
        further = List.copyOf(further);
        proxies = List.copyOf(proxies);
    }
}
