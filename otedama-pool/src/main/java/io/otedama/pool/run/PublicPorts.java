package io.otedama.pool.run;

import io.otedama.chain.Difficulty;
import io.otedama.gateway.view.StratumEndpoint;
import io.otedama.pool.input.ListenAddress;
import io.otedama.pool.settings.DashboardSettings;
import io.otedama.pool.settings.HttpPort;
import io.otedama.pool.settings.OpenPort;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.pool.settings.Sv2Port;
import io.otedama.session.PortDifficulty;
import io.otedama.stratum.StratumServer;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Describes the open Stratum ports as miners reach them, for the dashboard's Connect panel. */
final class PublicPorts {
    private final PoolSettings settings;
    private final DashboardSettings dashboard;

    PublicPorts(PoolSettings settings) {
        this.settings = settings;
        HttpPort http = settings.http();
        this.dashboard = http == null ? DashboardSettings.DEFAULT : http.dashboard();
    }

    /** Returns the Stratum V1 ports, {@code listen} first, followed by the Stratum V2 port. */
    List<StratumEndpoint> of(StratumServer server) {
        List<StratumEndpoint> endpoints = new ArrayList<>();
        int mainPort = server.localAddress().getPort();
        for (OpenPort port : OpenPort.of(settings, server)) {
            endpoints.add(endpoint(
                    port.configured().listen(),
                    publicPort(port.bound(), mainPort),
                    port.isTls(),
                    port.configured().difficulty(),
                    null));
        }
        Sv2Port sv2 = settings.sv2();
        if (sv2 != null) {
            endpoints.add(endpoint(
                    sv2.listen(),
                    publicPort(server.sv2Address(), mainPort),
                    false,
                    PortDifficulty.POOL,
                    server.authorityKey().toString()));
        }
        return endpoints;
    }

    /** Formats a Stratum V1 endpoint for the API's {@code stratum} field. */
    static String text(StratumEndpoint endpoint) {
        return (endpoint.host() == null ? "port " : endpoint.host() + ":")
                + endpoint.port()
                + (endpoint.tls() ? " (TLS)" : "");
    }

    private int publicPort(InetSocketAddress bound, int mainPort) {
        return bound.getPort() == mainPort
                ? Objects.requireNonNullElse(dashboard.stratumPort(), mainPort)
                : bound.getPort();
    }

    private StratumEndpoint endpoint(
            InetSocketAddress listen,
            int port,
            boolean tls,
            PortDifficulty portDifficulty,
            @Nullable String authorityKey) {
        Difficulty fixed =
                portDifficulty.fixed() == null ? settings.difficulty().fixed() : portDifficulty.fixed();
        Difficulty difficulty = fixed == null ? startDifficulty(portDifficulty) : fixed;
        return new StratumEndpoint(host(listen), port, tls, difficulty.toString(), fixed == null, authorityKey);
    }

    private Difficulty startDifficulty(PortDifficulty portDifficulty) {
        Difficulty initial = portDifficulty.policy() == null
                ? settings.difficulty().vardiff().startDifficulty()
                : portDifficulty.policy().startDifficulty();
        Difficulty floored = Collections.max(List.of(
                initial, settings.difficulty().min(), Objects.requireNonNullElse(portDifficulty.minimum(), initial)));
        return Collections.min(List.of(floored, settings.difficulty().max()));
    }

    /** Returns null where the bound address is of no use to a miner: a wildcard, or any address behind a load balancer. */
    private @Nullable String host(InetSocketAddress listen) {
        if (dashboard.stratumHost() != null) {
            return dashboard.stratumHost();
        }
        if (listen.getAddress().isAnyLocalAddress()
                || !settings.ports().proxies().isEmpty()) {
            return null;
        }
        String address = ListenAddress.format(listen);
        return address.substring(0, address.lastIndexOf(':'));
    }
}
