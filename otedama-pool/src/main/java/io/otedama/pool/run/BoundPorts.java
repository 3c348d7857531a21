package io.otedama.pool.run;

import io.otedama.pool.settings.HttpPort;
import io.otedama.pool.settings.OpenPort;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.pool.settings.PoolSettingsBuilder;
import io.otedama.pool.settings.PortSettings;
import io.otedama.pool.settings.Sv2Port;
import io.otedama.stratum.StratumPort;
import java.net.InetSocketAddress;
import java.util.List;

/** Writes the ports that a started run has bound into settings that may have asked for free ones. */
final class BoundPorts {
    private BoundPorts() {}

    static PoolSettings pin(PoolSettings settings, PoolRun run) {
        List<StratumPort> open = OpenPort.of(settings, run.server()).stream()
                .map(BoundPorts::pinPort)
                .toList();
        PortSettings ports = settings.ports();
        PoolSettingsBuilder pinned = settings.toBuilder()
                .listen(open.get(0).listen())
                .ports(new PortSettings(open.subList(1, open.size()), ports.tls(), ports.proxies(), ports.firmware()));
        Sv2Port sv2 = settings.sv2();
        if (sv2 != null) {
            pinned.sv2(sv2.withListen(
                    withPort(sv2.listen(), run.server().sv2Address().getPort())));
        }
        HttpPort http = settings.http();
        if (http != null) {
            pinned.http(http.withListen(withPort(http.listen(), run.httpPort())));
        }
        return pinned.build();
    }

    private static StratumPort pinPort(OpenPort open) {
        StratumPort port = open.configured();
        return new StratumPort(
                withPort(port.listen(), open.bound().getPort()), port.tls(), port.protocols(), port.difficulty());
    }

    private static InetSocketAddress withPort(InetSocketAddress address, int port) {
        return new InetSocketAddress(address.getAddress(), port);
    }
}
