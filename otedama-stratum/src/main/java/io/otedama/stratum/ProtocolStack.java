package io.otedama.stratum;

import io.netty.channel.EventLoop;
import io.otedama.security.ReloadingKeys;
import io.otedama.spi.ComponentHealth;
import io.otedama.stratum.loop.MinerService;
import io.otedama.stratum.loop.ServerTerms;
import io.otedama.stratum.transport.TlsHandshakes;
import io.otedama.stratum.v1.V1Service;
import io.otedama.stratum.v2.NoiseHandshakes;
import io.otedama.stratum.v2.Sv2Settings;
import io.otedama.stratum.v2.V2Service;
import io.otedama.stratum.v2.noise.ServerIdentity;
import java.net.InetAddress;
import java.security.SecureRandom;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one server speaks, with all that a connection needs before it is decided what it speaks. Any thread.
 *
 * @param v2 Stratum V2; null: not spoken
 * @param tls null: the server has no certificate
 */
record ProtocolStack(
        ServerTerms terms,
        V1Service v1,
        @Nullable V2 v2,
        @Nullable TlsHandshakes tls) implements AutoCloseable {

    /** Stratum V2. */
    record V2(Sv2Settings settings, V2Service service, NoiseHandshakes noise) {}

    /** Opens the services and starts them. */
    static ProtocolStack open(
            StratumConfig config, ServerTerms terms, List<EventLoop> loops, @Nullable ReloadingKeys keys) {
        TlsHandshakes tls = keys == null
                ? null
                : new TlsHandshakes(
                        config.name(),
                        keys,
                        TlsHandshakes.MAX_UNDER_WAY,
                        terms.limits().handshakeMillis(),
                        terms.ingress().metrics());
        V1Service v1 = new V1Service(terms, loops);
        v1.start();
        Sv2Config sv2 = config.sv2();
        if (sv2 == null) {
            return new ProtocolStack(terms, v1, null, tls);
        }
        V2Service service = new V2Service(terms, sv2.settings(), loops);
        service.start();
        NoiseHandshakes noise = new NoiseHandshakes(
                config.name(),
                new ServerIdentity(sv2.authority(), ServerIdentity.DEFAULT_VALIDITY, terms.clock(), new SecureRandom()),
                sv2.settings(),
                terms.clock());
        return new ProtocolStack(terms, v1, new V2(sv2.settings(), service, noise), tls);
    }

    /** Stratum V2 in the clear is for this machine, and for networks of which the operator says that they are safe. */
    static boolean allowsPlaintext(boolean anywhere, InetAddress address) {
        return anywhere || address.isLoopbackAddress();
    }

    List<MinerService<?, ?>> services() {
        return v2 == null ? List.of(v1) : List.of(v1, v2.service());
    }

    /** Adds how many connections speak each protocol. */
    ComponentHealth facts(ComponentHealth health) {
        ComponentHealth known = health.with("connectionsV1", v1.connections());
        return v2 == null ? known : known.with("connectionsV2", v2.service().connections());
    }

    @Override
    public void close() {
        if (v2 != null) {
            v2.noise().close();
            v2.service().close();
        }
        v1.close();
        if (tls != null) {
            tls.close();
        }
    }
}
